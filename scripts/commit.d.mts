/** Types for `commit.mjs`, for the TypeScript that imports it. */
export function commitSeed(env?: Readonly<Record<string, string | undefined>>): number;
export function share(runs: number): number;
export function atLeast(count: number): number;
export function runsFactor(): number;
export function fuzzRuns(runs: number): number;
