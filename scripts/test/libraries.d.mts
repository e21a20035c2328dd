export function copyOrBuild(outDir: string, build: (outDir: string) => Promise<void>): Promise<void>;
