/** Types for `run.mjs`, for the TypeScript that imports it. */
export const ROOT: string;
export function binOf(name: string, command: string): string;
export function run(script: string, args: readonly string[]): Promise<{ ok: boolean; output: string }>;
