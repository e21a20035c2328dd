/**
 * Builds the Lab beside the app: a page of its own, which shares no script with it, so that neither
 * loads anything of the other. Its first pictures are recordings of the real run, made here.
 */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, type InlineConfig, type Plugin } from 'vite';
import { chunkRetry } from './scripts/build/chunk-retry.ts';
import { writeServiceWorker } from './scripts/build/precache.ts';
import { workers } from './scripts/lab/workers.ts';
import type { Listing } from './src/lab/story.ts';
import type { Recording } from './src/recording/recording.ts';
import { browsers } from './scripts/build/browsers.ts';

/** JSON knows no infinity, and a device that is gone for good has that phi. */
const asJson = (recording: Recording): string =>
  JSON.stringify(recording, (_key, value: unknown) => (value === Infinity ? Number.MAX_VALUE : value));

interface World {
  readonly recorded: () => readonly (readonly [Listing, Recording])[];
}

/** As one script: to load its modules one by one takes longer than the plays. */
async function world(): Promise<World> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { ssr: 'src/lab/recorded.ts', write: false, minify: false },
  });
  const [script] = 'output' in built ? built.output : [];
  if (script === undefined) throw new Error('The world of the Lab was not built.');
  return (await import(
    `data:text/javascript;base64,${Buffer.from(script.code).toString('base64')}`
  )) as World;
}

/** `virtual:lab-catalogue`: the listing of each story, where its recording lies, and how to load it. */
const catalogue: Plugin = {
  name: 'peerloom-lab-catalogue',
  resolveId: { filter: { id: /^virtual:lab-catalogue$/ }, handler: id => `\0${id}` },
  load: {
    filter: { id: /^\0virtual:lab-catalogue$/ },
    async handler() {
      const { recorded } = await world();
      const entries = recorded().map(([listing, recording]) => {
        const source = gzipSync(asJson(recording), { level: 9 });
        const hash = createHash('sha256').update(source).digest('base64url').slice(0, 8);
        // Some servers would have the browser decompress a file that ends in .gz.
        const fileName = `assets/lab-${listing.id}-${hash}.bin`;
        this.emitFile({ type: 'asset', fileName, source });
        return `{
          ...${JSON.stringify(listing)},
          recording: import.meta.env.BASE_URL + '${fileName}',
          load: () => import('/src/lab/experiments/${listing.id}.ts').then(module => module.story),
        }`;
      });
      return `export const catalogue = [${entries.join(',')}];`;
    },
  },
};

/**
 * The page's own script comes beside the few lines that ask for it, not a round trip behind them.
 */
const pageBesideEntry: Plugin = {
  name: 'peerloom-lab-page',
  transformIndexHtml: {
    order: 'post',
    handler: (_html, { bundle = {} }) =>
      Object.keys(bundle)
        .filter(name => /^assets\/lab-start-.*\.js$/.test(name))
        .map(name => ({ tag: 'link', attrs: { rel: 'modulepreload', href: `./${name}` }, injectTo: 'head' })),
  },
};

/**
 * After one visit the browser has all of the Lab, also without a network. A space has a
 * service worker of its own, which knows nothing of the Lab, as this one knows nothing of spaces.
 */
const keptOffline = (page: string): Plugin => ({
  name: 'peerloom-lab-service-worker',
  async writeBundle({ dir = 'dist' }, bundle) {
    const assets = Object.keys(bundle).filter(url => /^assets\/(?:lab-|.*-latin-.*\.woff2$)/.test(url));
    const files = [page, 'icon.svg', ...assets].map(url => ({ url, bytes: readFileSync(join(dir, url)) }));
    await writeServiceWorker(join(dir, 'lab-sw.js'), 'src/lab/page/service-worker.ts', files);
  },
});

/** `isAlone`: in a folder of its own, and not beside the app. */
const configOf = (outDir: string, isAlone: boolean, plugins: readonly Plugin[]): InlineConfig => ({
  configFile: false,
  logLevel: 'warn',
  base: './',
  publicDir: isAlone ? 'public' : false,
  define: { 'import.meta.env.VITE_IS_BESIDE_APP': String(!isAlone) },
  worker: { format: 'es', rolldownOptions: { output: { entryFileNames: 'assets/lab-[name]-[hash].js' } } },
  plugins: [
    ...plugins,
    catalogue,
    workers,
    pageBesideEntry,
    chunkRetry,
    keptOffline(isAlone ? 'index.html' : 'lab.html'),
  ],
  build: {
    outDir,
    emptyOutDir: isAlone,
    target: browsers,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: {
      // Plays take their time, and that is no news.
      checks: { bundlerTimings: false },
      input: 'lab.html',
      output: {
        entryFileNames: 'assets/lab-first-[hash].js',
        chunkFileNames: ({ name, facadeModuleId }) => {
          const prefix = facadeModuleId?.includes('/lab/experiments/') === true ? 'lab-story-' : 'lab-';
          return `assets/${prefix}${name.replace(/^lab-/, '')}-[hash].js`;
        },
      },
    },
  },
});

/** `plugins`: what every page of ours is built with. */
export function labBeside(plugins: readonly Plugin[]): Plugin {
  let outDir = 'dist';
  return {
    name: 'peerloom-lab',
    apply: 'build',
    configResolved: ({ build: { outDir: chosen } }) => {
      outDir = chosen;
    },
    buildStart() {
      if (!this.meta.watchMode) return;
      for (const name of readdirSync('src', { recursive: true, encoding: 'utf8' }))
        if (/^(?:lab|recording)\b.*\.ts$/.test(name)) this.addWatchFile(`src/${name}`);
    },
    async writeBundle() {
      await build(configOf(outDir, false, plugins));
    },
  };
}

/** The whole Lab as one folder, for any server of plain files. */
export async function buildLabFolder(outDir: string, plugins: readonly Plugin[]): Promise<void> {
  await build(configOf(outDir, true, [...plugins, firstPage]));
}
/** What such a server shows for the folder itself. */
const firstPage: Plugin = {
  name: 'peerloom-lab-first-page',
  enforce: 'post',
  generateBundle(_options, bundle) {
    const page = bundle['lab.html'];
    if (page !== undefined) page.fileName = 'index.html';
  },
};
