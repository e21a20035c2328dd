/**
 * Builds the app. Whatever Vite would write inline (small images as data:, the module preload polyfill) stays
 * out, because the page is served under a strict content security policy.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';
import { labBeside } from './lab.config.ts';
import { chunkRetry } from './scripts/build/chunk-retry.ts';
import { guestPageBeside } from './scripts/build/guest-page.ts';
import { guide } from './scripts/build/guide.ts';
import { hashesOfCurvesApart } from './scripts/build/hashes-of-curves-apart.mjs';
import { compiledMessages } from './scripts/build/messages.ts';
import { playgroundBeside } from './scripts/build/playground.ts';
import { serviceWorker } from './scripts/build/service-worker.ts';
import { slimMammoth } from './scripts/build/slim-mammoth.ts';
import { slimSimplePeer } from './scripts/build/slim-simple-peer.mjs';
import { browsers } from './scripts/build/browsers.ts';

/** What a style sheet in a template is written with for people, and the page can do without: its comments and its indents. */
const plainStyles: Plugin = {
  name: 'plain-styles',
  enforce: 'pre',
  apply: 'build',
  transform: {
    filter: { id: /\.styles\.ts$/ },
    handler: code =>
      code.replace(/css`[^`]*`/g, sheet =>
        sheet
          .replace(/\/\*.*?\*\//gs, '')
          .replace(/\s+/g, ' ')
          .replace(/([:;{]) | (?=\{)/g, '$1')
          .replace(/;\} ?/g, '}'),
      ),
  },
};

/**
 * Drops the indentation of templates. The line breaks stay, so white space between elements does too,
 * and so do the two spaces that indent code in a `<pre>`.
 */
const plainTemplates: Plugin = {
  name: 'plain-templates',
  enforce: 'pre',
  apply: 'build',
  transform: {
    filter: { id: /\/src\/(?:app|ui)\/.*\.ts$/, code: /\b(?:html|svg)`/ },
    handler: code => code.replace(/^ {4,}/gm, ''),
  },
};

/**
 * The policy of signaling-server/http/headers.ts in the page itself, for a host that serves the build
 * with another server. A page knows neither its address nor its signaling servers beforehand, so
 * sockets may go anywhere here; who may frame it only a header can say.
 */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' blob: data:",
  'media-src blob:',
  "font-src 'self'",
  "frame-src 'self'",
  "connect-src 'self' ws: wss:",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types lit-html dompurify peerloom',
].join('; ');

const policyInPage: Plugin = {
  name: 'peerloom-policy',
  apply: 'build',
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: policy },
      injectTo: 'head-prepend',
    },
    { tag: 'meta', attrs: { name: 'referrer', content: 'no-referrer' }, injectTo: 'head-prepend' },
  ],
};

/** What each page of ours is built with. */
export const pagePlugins: readonly Plugin[] = [plainStyles, policyInPage];

const inPackage = (path: string): string => fileURLToPath(new URL(`node_modules/${path}`, import.meta.url));

/** Forms of packages that our policy allows, where another one is the usual. */
export const allowedForms = {
  // The usual one asks the page's parser, which no Worker has and Trusted Types refuse.
  'decode-named-character-reference': inPackage('decode-named-character-reference/index.js'),
};

/**
 * The first page's screens and styles, the bundler's runtime and the document engine load beside the
 * entry, instead of a round trip after it. They keep a slow line busy until the entry asks for the editor.
 */
const shellBesideEntry: Plugin = {
  name: 'peerloom-shell',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (_html, { bundle = {} }) =>
      Object.keys(bundle)
        .filter(name => /^assets\/(?:shell|rolldown-runtime|document-engine)-/.test(name))
        // A Worker's own runtime is among the assets.
        .filter(name => name.endsWith('.css') || bundle[name]?.type === 'chunk')
        .map(name => ({
          tag: 'link',
          // A style sheet would hold up the entry until another connection has opened. The shell's import applies it.
          attrs: {
            ...(name.endsWith('.css')
              ? { rel: 'preload', as: 'style', crossorigin: true }
              : { rel: 'modulepreload' }),
            href: `./${name}`,
          },
          injectTo: 'head',
        })),
  },
};

/**
 * Preloads for everything that opening a space waits for, in a comment that the service worker removes
 * from its copy of the page. From the device, all of it can load at once. Over the network the order
 * matters (src/app/main.ts).
 *
 * They are plain preloads, because Chromium uses its code cache for a service worker's response only if
 * it was requested as a classic script. A module would be compiled again each time, which takes 80 ms
 * for the editor (`MaybeCreateConsumeCodeCacheTask`, Chromium 150). The module then uses what the
 * preload has loaded. If a browser does not share the two, it reads the file from the device twice.
 */
const preloadsWhenCached: Plugin = {
  name: 'peerloom-preloads-when-cached',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => {
      const links = ['first', 'rolldown-runtime', 'shell', 'document-engine', 'editor']
        .flatMap(chunk => Object.keys(bundle).filter(name => name.startsWith(`assets/${chunk}-`)))
        .filter(name => bundle[name]?.type === 'chunk')
        .map(name => `<link rel="preload" as="script" crossorigin href="./${name}">`);
      const styles = Object.keys(bundle).filter(name => /^assets\/shell-.*\.css$/.test(name));
      links.push(...styles.map(name => `<link rel="stylesheet" crossorigin href="./${name}">`));
      return html.replace('<script type="module"', `<!--cached ${links.join('')}-->$&`);
    },
  },
};

/** Not `tab-history` and `peer-network`: reopening a long space waits for them without a code cache, and calls little of them. */
const beforeFirstText = /^assets\/(?:shell|document-engine|editor|links|local-mailbox)-/;

/**
 * Has Chromium compile what the first text waits for whole, on another thread, while it downloads. Otherwise each
 * function is compiled on the page's thread when it is first called. (V8, "Explicit compile hints", 2025: the comment has to be the file's first.)
 */
const compiledAhead: Plugin = {
  name: 'peerloom-compiled-ahead',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && beforeFirstText.test(file.fileName))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
};

/** Small modules that several lazy chunks share, and that need only the shell. Each would be a request of its own. */
const commonModules = [
  'lit(?:-html)?/directives/(?:live|guard|repeat)',
  'src/ui/(?:(?:form|dialog|panel)\\.styles|save-file|back|ws-switch|mentions|ask)',
  'src/app/(?:people/(?:device-name|directory)|session/(?:space-news|guide-link)|vault/vault-watch|safety/own-code)',
  'src/app/documents/(?:values-controller|stored-title)',
  'src/(?:workspace/model/folders|base/cell-keys)',
  'src/(?:space/files/file-list|space/mailbox/entry|services/guest-links/limits)',
  'src/(?:space/text-diff|space/backup/whole-log|space/files/claims|replica/history/read-further|sync/packs/key)',
];

export default defineConfig({
  // One build serves any path (src/app/session/app-root.ts).
  base: './',
  resolve: { alias: allowedForms },
  build: {
    target: browsers,
    sourcemap: false,
    // It goes into the package, and is served to anyone who asks: what is bundled is under these.
    license: { fileName: 'licenses.md' },
    assetsInlineLimit: 0,
    modulePreload: {
      polyfill: false,
      // Chunks are few and large. To ask for what they import ahead of them takes the page's thread longer than it saves.
      // The exceptions are those that the first text waits for, which would otherwise load their imports a round trip later.
      resolveDependencies: (file, dependencies) =>
        dependencies.filter(
          name => name.endsWith('.css') || /\/(links|local-mailbox|tab-history)-/.test(file),
        ),
    },
    reportCompressedSize: false,
    rolldownOptions: {
      // Most of it is the Lab's build, which runs within this one.
      checks: { bundlerTimings: false },
      // Otherwise the first chunk exports every limit that a later one reads.
      optimization: { inlineConst: { mode: 'all', pass: 3 } },
      output: {
        // The entry, and what the first page is made of, come as one file each: a browser asks for six at a time, and what is shared with later
        // chunks would be a dozen.
        codeSplitting: {
          groups: [
            // The entry, and what links share with the shell: a guest's do not wait for it.
            {
              name: 'first',
              test: /\/src\/(?:app\/main|net\/(?:frames|webrtc\/ed25519)|base\/weak-keys)\.ts$/,
              priority: 1,
            },
            // The last three would go with the editor otherwise, and the history and the mailbox would wait for it.
            {
              name: 'shell',
              test: /\/src\/(?:app\/start|replica\/raft-group\/person-keys|space\/files\/list-id|workspace\/model\/(?:people|edits))\.ts$/,
            },
            { name: 'links', test: /\/src\/app\/runtime\/links\.ts$/ },
            // The network view reads the same messages later. In a chunk of their own they would be a round trip more for everybody.
            { name: 'peer-network', test: /\/src\/replica\/peers\/peer-network\.ts$/ },
            { name: 'editor', test: /\/src\/app\/editor\/(?:editor|preview\/preview)\.ts$/ },
            {
              name: 'document-engine',
              test: /\/src\/replica\/documents\/document-engine\.ts$/,
            },
            { name: 'common', test: new RegExp(`/(?:${commonModules.join('|')})\\.[jt]s$`) },
            // Opening an old space waits for it, so it imports no further chunk.
            { name: 'tab-history', test: /\/src\/space\/tab\/tab-history\.ts$/ },
            // So does a guest's first text.
            { name: 'local-mailbox', test: /\/src\/app\/mailbox\/local-mailbox\.ts$/ },
            // A locked space needs these to open, and must not wait for the group's code.
            { name: 'persons', test: /\/src\/space\/persons\// },
            { name: 'raft-group', test: /\/src\/app\/runtime\/raft-group-services\.ts$/ },
          ],
        },
        // The preloads go by name: whichever chunk carries CodeMirror's view is the editor, and the colours of shell scripts are not the shell.
        chunkFileNames: ({ moduleIds }) => {
          const carries = (folder: string) => moduleIds.some(id => id.includes(folder));
          if (carries('/@codemirror/view/')) return 'assets/editor-[hash].js';
          return carries('/legacy-modes/') ? 'assets/mode-[name]-[hash].js' : 'assets/[name]-[hash].js';
        },
      },
    },
  },
  worker: { format: 'es', plugins: () => [slimMammoth()] },
  plugins: [
    ...pagePlugins,
    compiledMessages('app'),
    plainTemplates,
    shellBesideEntry,
    preloadsWhenCached,
    compiledAhead,
    hashesOfCurvesApart,
    slimSimplePeer,
    labBeside(pagePlugins),
    guestPageBeside(pagePlugins),
    playgroundBeside(pagePlugins),
    chunkRetry,
    guide,
    serviceWorker(),
  ],
});
