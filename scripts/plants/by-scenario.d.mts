/** Types for `by-scenario.mjs`, for the TypeScript that imports it. */
import type { Plant } from '../sim/bundle.mjs';
/** Each under its name once. */
export const allPlants: readonly Plant[];
