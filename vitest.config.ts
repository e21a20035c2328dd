/**
 * The projects. `core`: whatever needs no browser, in Node. `costs`: those of them that count steps or
 * memory. `simulation` and `plants`: the simulator, and the planted bugs. `browser`: the two adapters
 * and the components, in a real headless Chromium, because IndexedDB, WebRTC and focus are exactly
 * what an imitation gets wrong.
 */
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { availableParallelism } from 'node:os';
import type { Duplex } from 'node:stream';
import { playwright } from '@vitest/browser-playwright';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { slimSimplePeer } from './scripts/build/slim-simple-peer.mjs';
import { shellLaunch, wholeLaunch } from './scripts/chromium.mjs';
import { LARGE_NURSERY } from './scripts/run.mjs';
import { seededProperties } from './scripts/test/seeded-properties.ts';
import { createSignalingServer, type SignalingServer } from './signaling-server/server.ts';
import { signalingPath } from './src/net/signaling.ts';
import { allowedForms } from './vite.config.ts';

const IN_BROWSER = [
  'src/{ui,bookings,loom,app}/**/*.test.ts',
  'src/lab/page/*.test.ts',
  'src/space/tab/**/*.test.ts',
  'src/net/webrtc/**/*.test.ts',
  'src/storage/indexeddb/**/*.test.ts',
  // Whether the simulator does the same on another engine.
  'src/sim/in-chromium/**/*.test.ts',
  'src/lab/in-chromium/**/*.test.ts',
];

/**
 * Each of these has a process of its own. Counting steps turns the optimizing compiler off for the
 * rest of a process, and misses code that was compiled before. Measuring memory collects the whole
 * heap again and again.
 */
const COUNTING = [
  'src/cluster/costs.test.ts',
  'src/crdt/document/causal-order.test.ts',
  'src/crdt/testing/hostile-{bytes,costs,memory}.test.ts',
  'src/crdt/tree/link-cut.test.ts',
];

const SIMULATION = ['src/sim/**/*.test.ts', 'scripts/sim/*.test.mjs'];
const PLANTS = ['scripts/plants/*.test.mjs'];

/** A test without a tag is in `npm test`. One with both is slow. */
const tags = [
  { name: 'rest', description: 'Run by `npm run test:rest`, not by `npm test`.' },
  { name: 'slow', description: 'Run by `npm run test:slow`, not by `npm test`.', timeout: 1_800_000 },
];

const inNode = {
  environment: 'node',
  tags,
  // Many tests play hundreds of worlds. A busy machine takes long for that, which is no fault.
  // A full run does four times the random runs.
  testTimeout: process.env.PEERLOOM_FULL_RUN === undefined ? 300_000 : 1_200_000,
  hookTimeout: 300_000,
  // The default is one second, which would make every poll an assertion about wall-clock time.
  expect: { poll: { timeout: 60_000 } },
  execArgv: [LARGE_NURSERY],
  setupFiles: ['scripts/equal-bytes.mjs', 'scripts/test/job-failures.ts'],
  // Some files wait more than they compute.
  maxWorkers: availableParallelism() + 1,
  sequence: { groupOrder: 0 },
};

/**
 * The real signaling server behind the address that tests in the browser have, as in the app. Tests
 * drop sockets on purpose, and Vite's own proxy prints a stack trace for each.
 */
function signaling(): Plugin {
  let server: Promise<SignalingServer> | undefined;
  return {
    name: 'peerloom-signaling',
    async configureServer({ httpServer }) {
      server ??= createSignalingServer({ distDir: 'dist', host: '127.0.0.1', port: 0 });
      const started = await server;
      // Asked for whichever project runs, and closed only where the browser's did.
      started.unref();
      httpServer?.on('upgrade', ({ url = '', headers }: IncomingMessage, page: Duplex) => {
        if (!url.startsWith(signalingPath)) return;
        const upstream = connect({ host: '127.0.0.1', port: started.port, noDelay: true });
        const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
        upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
        // Each end learns of the other's failure as it would without a proxy.
        page.on('error', () => upstream.destroy());
        upstream.on('error', () => page.destroy());
        page.pipe(upstream).pipe(page);
      });
    },
    async closeBundle() {
      await (await server)?.close();
    },
  };
}

/**
 * Each test file loads the app anew, as hundreds of modules. Unless files are watched none of them
 * changes during a run, so the browser need not ask for it again.
 */
const modulesKept: Plugin = {
  name: 'peerloom-modules-kept',
  apply: () => process.argv.some(arg => arg === 'run' || arg === '--run'),
  configureServer(server) {
    server.middlewares.use((request, response, next) => {
      if (/^\/(?:src|node_modules)\//.test(request.url ?? '')) {
        const setHeader = response.setHeader.bind(response);
        response.setHeader = (name, value) =>
          setHeader(name, name === 'Cache-Control' ? 'max-age=3600' : value);
      }
      next();
    });
  },
};

export default defineConfig({
  test: {
    projects: [
      {
        plugins: [seededProperties],
        test: {
          ...inNode,
          name: 'core',
          // To load all modules anew for each file takes a minute of processor time.
          isolate: false,
          include: [
            'src/**/*.test.ts',
            'signaling-server/**/*.test.ts',
            'headless/**/*.test.ts',
            'scripts/**/*.test.{ts,mjs}',
            'bench/*/*.test.ts',
          ],
          exclude: [...IN_BROWSER, ...COUNTING, ...SIMULATION, ...PLANTS],
        },
      },
      {
        plugins: [seededProperties],
        test: { ...inNode, name: 'simulation', isolate: false, include: SIMULATION, exclude: IN_BROWSER },
      },
      { plugins: [seededProperties], test: { ...inNode, name: 'plants', isolate: false, include: PLANTS } },
      {
        plugins: [seededProperties],
        test: {
          ...inNode,
          name: 'costs',
          execArgv: [],
          include: COUNTING,
          env: { PEERLOOM_OWN_PROCESS: 'yes' },
        },
      },
      {
        plugins: [signaling(), modulesKept, seededProperties],
        resolve: { alias: { ...allowedForms, 'simple-peer/simplepeer.min.js': 'simple-peer/index.js' } },
        // Named here, since a package that Vite finds only while tests run makes it reload the page under them.
        optimizeDeps: {
          rolldownOptions: { plugins: [slimSimplePeer] },
          include: [
            '@codemirror/commands',
            '@codemirror/language',
            '@codemirror/search',
            '@codemirror/state',
            '@codemirror/view',
            '@lezer/common',
            '@lezer/highlight',
            '@lezer/markdown',
            '@noble/hashes/hmac.js',
            '@noble/hashes/sha2.js',
            '@noble/hashes/legacy.js',
            '@rgrove/parse-xml',
            '@zip.js/zip.js/lib/zip-core-custom.js',
            'mammoth',
            'modern-tar',
            'numfmt',
            'windows-iana',
            ...['de', 'en', 'es', 'fr'].map(language => `chrono-node/${language}`),
            'axe-core',
            'diff',
            'dompurify',
            'fast-check',
            'fflate',
            'hast-util-from-dom',
            'hast-util-to-mdast',
            'ical.js',
            'idb',
            'lib0/decoding',
            'lib0/encoding',
            'lit',
            'lit/decorators.js',
            'lit/directives/guard.js',
            'lit/directives/keyed.js',
            'lit/directive.js',
            'lit/directives/join.js',
            'lit/directives/live.js',
            'lit/directives/repeat.js',
            'mdast-util-gfm',
            'mdast-util-to-markdown',
            'micromark',
            'micromark-extension-frontmatter',
            'micromark-extension-gfm-autolink-literal',
            'micromark-extension-gfm-footnote',
            'micromark-extension-gfm-strikethrough',
            'micromark-extension-gfm-table',
            'micromark-extension-gfm-task-list-item',
            'minisearch',
            'papaparse',
            'qr',
            'qr/decode.js',
            'temporal-polyfill',
            'tinykeys',
            'write-excel-file/sync',
            'simple-peer/index.js',
            'y-protocols/awareness',
            'yaml',
          ],
        },
        test: {
          name: 'browser',
          tags,
          sequence: { groupOrder: 1 },
          include: IN_BROWSER,
          setupFiles: ['scripts/test/job-failures.ts'],
          // How long is waited for what must come: the same for all, and long, since machines are busy at times.
          testTimeout: 300_000,
          expect: { poll: { timeout: 60_000 } },
          browser: {
            enabled: true,
            headless: true,
            provider: playwright({ launchOptions: shellLaunch() ?? wholeLaunch() }),
            instances: [{ browser: 'chromium' }],
            screenshotFailures: false,
          },
        },
      },
    ],
  },
});
