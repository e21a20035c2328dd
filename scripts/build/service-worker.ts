/**
 * Writes the web app manifest and `sw.js`: the service worker (src/app/offline/service-worker.ts)
 * behind the list of the app's files. The list says which of them a page needs.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { writeServiceWorker } from './precache.ts';

/** The paper of the light theme; the page overrides it with a `theme-color` per colour scheme. */
const PAPER = '#fbf9f4';

const manifest = {
  name: 'Peerloom',
  short_name: 'Peerloom',
  description: "A shared workspace that lives only on its members' devices.",
  start_url: './',
  scope: './',
  lang: 'en',
  display: 'standalone',
  theme_color: PAPER,
  background_color: PAPER,
  icons: [
    { src: 'icon-192.png', sizes: '192x192', type: 'image/png' },
    { src: 'icon-512.png', sizes: '512x512', type: 'image/png' },
    { src: 'icon-maskable-512.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
  ],
};

/** What opens a page, lets one write on it, and saves it. Their static imports come along. */
const PAGE_MODULES = [
  'app/main.ts',
  'app/start.ts',
  'app/editor/editor.ts',
  'app/editor/preview/preview.ts',
  'replica/documents/document-engine.ts',
  'app/runtime/links.ts',
  'replica/peers/peer-network.ts',
  'app/shell/beside.ts',
  'app/runtime/raft-group-services.ts',
  'app/mailbox/local-mailbox.ts',
  'app/shell/tools.ts',
  'app/clipboard/clipboard.ts',
  'app/page/writing-aids.ts',
  'app/page/ws-reading.ts',
  'app/export/print.ts',
  'app/news/ws-news.ts',
  'app/runtime/offline-app.ts',
  'app/runtime/carried-changes.ts',
  // It is needed only when nothing can be loaded.
  'app/nearby/ws-nearby.ts',
];
const PAGE_ASSETS = /^index\.html$|^icon\.svg$|\.css$|\/commit\.worker-|-latin-wght-normal-/;
/** Fonts for other scripts and for mathematics are cached when they are first used. The Lab has its own worker. */
const CACHED =
  /^(?!(?:assets\/)?lab[-.]|sw\.js$).*(?:\.(?:js|json|css|html|svg|png|webmanifest)|-latin-wght-.*\.woff2)$/;

function chunksOfPage(bundle: Rolldown.OutputBundle): Set<string> {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk');
  const names = new Set(
    PAGE_MODULES.flatMap(path => {
      const isIt = (id: string | null): boolean => id?.endsWith(`/src/${path}`) === true;
      const found = chunks.filter(chunk => chunk.moduleIds.some(isIt) || isIt(chunk.facadeModuleId));
      if (found.length === 0) throw new Error(`PAGE_MODULES names src/${path}, which is in no chunk.`);
      return found.map(({ fileName }) => fileName);
    }),
  );
  for (const name of names)
    for (const imported of chunks.find(({ fileName }) => fileName === name)?.imports ?? [])
      names.add(imported);
  return names;
}

export function serviceWorker(): Plugin {
  let publicDir = '';
  return {
    name: 'peerloom-service-worker',
    apply: 'build',
    configResolved: config => void ({ publicDir } = config),
    transformIndexHtml: {
      order: 'post',
      handler: () => [
        { tag: 'link', attrs: { rel: 'manifest', href: './manifest.webmanifest' }, injectTo: 'head' },
      ],
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'manifest.webmanifest', source: JSON.stringify(manifest) });
    },
    async writeBundle({ dir = 'dist' }, bundle) {
      const ofPage = chunksOfPage(bundle);
      const files = [...Object.keys(bundle), ...readdirSync(publicDir)]
        .filter(url => CACHED.test(url))
        .map(url => ({ url, bytes: readFileSync(resolve(url in bundle ? dir : publicDir, url)) }))
        // Small files first: most features then work offline before the large readers have arrived.
        .sort((a, b) => a.bytes.length - b.bytes.length);
      const listed = files.map(file => {
        const language = /\/catalogue-app-([a-z]+)-/.exec(file.url)?.[1];
        if (language !== undefined) return { ...file, fields: { language } };
        return ofPage.has(file.url) || PAGE_ASSETS.test(file.url)
          ? file
          : { ...file, fields: { later: true } };
      });
      await writeServiceWorker(join(dir, 'sw.js'), 'src/app/offline/service-worker.ts', listed);
    },
  };
}
