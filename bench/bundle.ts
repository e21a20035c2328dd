/**
 * Bundles what is measured as Vite bundles the app: what a person's browser runs is not what Node
 * would run.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, preview, type InlineConfig, type Rolldown } from 'vite';
import { ROOT } from './report.ts';
import { freePort } from '../scripts/test/free-port.ts';

/** With `PEERLOOM_BUILT=1`, the build that is there is measured. */
export async function buildApp(): Promise<void> {
  if (process.env.PEERLOOM_BUILT !== '1') await build({ root: ROOT, logLevel: 'error' });
}

/**
 * The file to run: `entry`, a path from the root, with all of Peerloom that it imports. `name`: a
 * folder of its own.
 */
export async function bundle(entry: string, name: string, minify = false): Promise<string> {
  // Inside bench/node_modules, so that a worker finds the others' libraries there.
  const outDir = join(ROOT, 'bench', 'node_modules', '.cache', name);
  rmSync(outDir, { recursive: true, force: true });
  const built = (await build({
    configFile: false,
    logLevel: 'error',
    root: ROOT,
    build: {
      target: 'es2022',
      minify,
      ssr: true,
      outDir,
      reportCompressedSize: false,
      rolldownOptions: { input: join(ROOT, entry), output: { entryFileNames: '[name].mjs' } },
    },
  })) as Rolldown.RolldownOutput;
  return join(outDir, built.output[0].fileName);
}

/** Builds the `index.html` in `root`, and serves it. `name`: as for `bundle`. */
export async function servePages(root: string, name: string) {
  const port = await freePort();
  const config: InlineConfig = {
    configFile: false,
    logLevel: 'error',
    root,
    // Two copies of Yjs do not mix.
    resolve: { dedupe: ['yjs'] },
    worker: { format: 'es' },
    build: {
      target: 'es2022',
      outDir: join(ROOT, 'bench', 'node_modules', '.cache', name),
      emptyOutDir: true,
    },
    preview: { host: '127.0.0.1', port, strictPort: true, headers: { 'Cache-Control': 'max-age=3600' } },
  };
  await build(config);
  const server = await preview(config);
  return { url: `http://127.0.0.1:${port}/`, close: () => server.close() };
}
