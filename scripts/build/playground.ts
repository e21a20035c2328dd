/**
 * Builds the playground beside the app: its page, and the page of its frames. A frame runs the app's own
 * files, behind the seal (src/playground/README.md).
 */
import { readdirSync } from 'node:fs';
import { build, type Plugin } from 'vite';

/** For each of the app's Workers, a script that runs the seal first. Static imports lose no early message. */
const sealedWorkers = (workers: readonly string[]): Plugin => ({
  name: 'peerloom-sealed-workers',
  generateBundle(_options, bundle) {
    const seal = Object.keys(bundle).find(name => name.startsWith('assets/playground-seal-worker-'));
    if (seal === undefined) throw new Error('The seal of the playground’s Workers was not built.');
    const relative = (name: string): string => name.replace('assets/', './');
    // The name holds both hashes, since assets are cached for good.
    for (const worker of workers)
      this.emitFile({
        type: 'asset',
        fileName: seal.replace(/\.js$/, `-${worker.replace('assets/', '')}`),
        source: `import '${relative(seal)}';\nimport '${relative(worker)}';\n`,
      });
  },
});

/** `plugins`: what every page of ours is built with. */
export function playgroundBeside(plugins: readonly Plugin[]): Plugin {
  return {
    name: 'peerloom-playground',
    apply: 'build',
    buildStart() {
      if (!this.meta.watchMode) return;
      for (const name of readdirSync('src/playground', { recursive: true, encoding: 'utf8' }))
        this.addWatchFile(`src/playground/${name}`);
    },
    async writeBundle(_options, bundle) {
      const { outDir, target } = this.environment.config.build;
      const entry = Object.values(bundle).find(
        file => file.type === 'chunk' && file.moduleIds.some(id => id.endsWith('/src/app/main.ts')),
      );
      if (entry === undefined) throw new Error('The app has no entry for the playground’s frames to load.');
      const workers = Object.keys(bundle).filter(name => /^assets\/[\w-]+\.worker-[\w-]+\.js$/.test(name));
      const names = { entryFileNames: 'assets/playground-[name]-[hash].js' };
      await build({
        configFile: false,
        logLevel: 'warn',
        base: './',
        publicDir: false,
        define: { appEntry: JSON.stringify(entry.fileName) },
        worker: { format: 'es', rolldownOptions: { output: names } },
        plugins: [...plugins, sealedWorkers(workers)],
        build: {
          outDir,
          target,
          emptyOutDir: false,
          assetsInlineLimit: 0,
          modulePreload: { polyfill: false },
          reportCompressedSize: false,
          rolldownOptions: {
            input: { page: 'playground.html', frame: 'device.html' },
            checks: { bundlerTimings: false },
            output: { ...names, chunkFileNames: names.entryFileNames },
          },
        },
      });
    },
  };
}
