/** Types for `build-package.mjs`, for the TypeScript that imports it. All reject with what a tool says. */
export function buildCommands(root?: string): Promise<void>;
export function buildLibraries(root?: string): Promise<void>;
export function bundleLibraries(outDir: string): Promise<void>;
export function writeCommands(root: string): void;
