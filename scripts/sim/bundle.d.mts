/** Types for `bundle.mjs`, for the TypeScript that imports it. */
export interface Plant {
  readonly name: string;
  readonly says: string;
  readonly file: string;
  readonly edits: readonly (readonly [before: string, after: string, file?: string])[];
}
export function planted(code: string, file: string, plant: Plant): string;
export function filesOf(plant: Plant): string[];
export function bundle(
  input: string,
  cache: string,
  plant?: Plant,
  external?: readonly string[],
): Promise<{ script: string; remove: () => void }>;
