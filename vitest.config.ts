/**
 * The projects. `core`: whatever needs no browser, in Node. `costs`: those of them that need a process of
 * their own. `simulation` and `plants`: the simulator, and the planted bugs. `browser`: the two adapters
 * and the components, in a real headless Chromium, because IndexedDB, WebRTC and focus are exactly
 * what an imitation gets wrong.
 */
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import type { Duplex } from 'node:stream';
import { playwright } from '@vitest/browser-playwright';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { slimSimplePeer } from './scripts/build/slim-simple-peer.mjs';
import { shellLaunch, wholeLaunch } from './scripts/chromium.mjs';
import { LARGE_NURSERY } from './scripts/run.mjs';
import { seededProperties } from './scripts/test/seeded-properties.ts';
import { failuresDir, traceCommands } from './scripts/test/trace-commands.ts';
import { createSignalingServer, type SignalingServer } from './signaling-server/server.ts';
import { signalingPath } from './src/net/signaling.ts';
import { allowedForms } from './vite.config.ts';

const IN_BROWSER = [
  'src/{ui,services/bookings,recording/diagram,workspace/merge,app}/**/*.test.ts',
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
  'src/toolkit/cluster/costs.test.ts',
  'src/crdt/document/causal-order.test.ts',
  'src/crdt/testing/hostile-{bytes,costs,memory}.test.ts',
  'src/crdt/tree/link-cut.test.ts',
];

/**
 * These lower a limit with `vi.mock`, so they too have a process of their own. Where files share their modules,
 * a mock outlives a file whose tests are all in another tier, since its `afterAll` does not run.
 */
const MOCKING = ['src/replica/crowded.test.ts', 'src/space/access/many-devices.test.ts'];

/** Browser tests share a page (src/app/testing/reset-page.ts). These need modules that no other file has used. */
const OWN_PAGE = [
  'src/app/documents/bookings/slot-details.test.ts',
  'src/app/editor/composition-on-android.test.ts',
  'src/ui/keys-first.test.ts',
];

const SIMULATION = ['src/sim/**/*.test.ts', 'scripts/sim/*.test.mjs'];
const PLANTS = ['scripts/plants/*.test.mjs'];

/** A test without a tag is in `npm test`. One with both is slow. */
const tags = [
  { name: 'rest', description: 'Run by `npm run test:rest`, not by `npm test`.' },
  { name: 'slow', description: 'Run by `npm run test:slow`, not by `npm test`.', timeout: 1_800_000 },
  { name: 'no-data', description: 'Stands in for tests whose conformance data is absent.' },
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
  maxWorkers: availableParallelism(),
  sequence: { groupOrder: 0 },
};

const inBrowser = {
  tags,
  setupFiles: [
    'scripts/test/job-failures.ts',
    'scripts/test/trace-failures.ts',
    'src/app/testing/reset-page.ts',
  ],
  // Generous, because a busy machine is no failure.
  testTimeout: 300_000,
  expect: { poll: { timeout: 60_000 } },
  browser: {
    enabled: true,
    headless: true,
    // As in the end-to-end tests.
    locators: { exact: false },
    provider: playwright({ launchOptions: shellLaunch() ?? wholeLaunch() }),
    // Instances share the project's server. Another project would bundle and transform everything again.
    instances: [
      { browser: 'chromium' as const, exclude: OWN_PAGE },
      ...OWN_PAGE.map(file => ({
        browser: 'chromium' as const,
        name: `browser (${basename(file, '.test.ts')})`,
        include: [file],
      })),
    ],
    screenshotDirectory: failuresDir,
    commands: traceCommands,
  },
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

export default defineConfig({
  test: {
    // The parts and tiers of a run transform the same modules.
    fsModuleCache: true,
    attachmentsDir: 'test-results/attachments',
    coverage: {
      include: ['{src,headless,signaling-server}/**/*.ts'],
      exclude: ['**/*.{model,testing,d}.ts', '**/*-suite.ts', '**/testing/**'],
      reporter: ['text-summary', 'html'],
      reportOnFailure: true,
    },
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
          exclude: [...IN_BROWSER, ...COUNTING, ...MOCKING, ...SIMULATION, ...PLANTS],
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
          include: [...COUNTING, ...MOCKING],
          env: { PEERLOOM_OWN_PROCESS: 'yes' },
        },
      },
      {
        plugins: [signaling(), seededProperties],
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
            '@formatjs/icu-messageformat-parser',
            'intl-messageformat',
            '@lezer/common',
            'react',
            'react-dom/client',
            '@lezer/highlight',
            '@lezer/markdown',
            '@noble/hashes/hmac.js',
            '@noble/hashes/sha2.js',
            '@noble/hashes/legacy.js',
            '@rgrove/parse-xml',
            '@zip.js/zip.js/lib/zip-core-custom.js',
            'chardet',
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
            'write-excel-file/universal-single-thread',
            'simple-peer/index.js',
            'y-protocols/awareness',
            'yaml',
          ],
        },
        test: {
          ...inBrowser,
          name: 'browser',
          isolate: false,
          sequence: { groupOrder: 1 },
          include: IN_BROWSER,
        },
      },
    ],
  },
});
