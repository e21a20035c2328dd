/**
 * What each folder may import. Whatever a table does not name is refused, so a new dependency is a decision.
 * Tests, models and contract suites may import what they need.
 *
 * Paths are regular expressions, separated by spaces. `a/b` is the folder src/a/b or the file src/a/b.ts,
 * and `/a` is a folder beside src.
 */
const TEST = String.raw`(\.(test|model|testing)|-suite)\.ts$|^src/app/testing/`;
const CORES = 'clocks crdt net membership consensus sync storage';
const ADAPTERS = 'net/(node-)?webrtc storage/indexeddb';
/** Simulations of whole spaces, which run the runtime and the server that ship. */
const SPACE_SIMS = 'sim/(main|access|mailbox|packs|raft-group|year)';

/**
 * The architecture. A folder may import itself, `base`, and its row. A subfolder with a row of its own is held to
 * that row instead.
 */
// prettier-ignore
const IMPORTS = {
  'base': '',
  'clocks': '',
  // The cores know nothing of each other: each can be tested, simulated and shipped alone.
  'crdt': 'clocks',
  'net': '',
  'membership': 'clocks',
  'consensus': 'clocks',
  'sync': 'clocks crdt',
  'storage': '',
  'replica': CORES,
  'services/files': 'net/transport storage/(file-store|whole-copy)',
  'services/mailbox': 'clocks sync',
  'services/vault': 'clocks',
  'services/push': '',
  'services/bookings': 'crdt replica',
  'services/guest-links': 'crdt sync/access replica/access services/mailbox',
  'space': 'clocks crdt net sync storage consensus/machine replica services',
  'workspace': 'clocks crdt net/webrtc/ed25519 sync replica services/(bookings|guest-links) space',
  'ui': 'crdt replica services/bookings',
  'recording': 'membership consensus sync storage/crc32c replica',
  'recording/diagram': 'recording ui',
  // A guest has no replica. Only `members`, the side that serves guests, runs in a space.
  'guests': 'sync/access/(noble-)?curves services/(guest-links|mailbox|push) space/web/(aes-gcm|mailbox-http) workspace/export/(safe-href|bare-address) ui',
  'guests/members': 'clocks crdt sync replica services space workspace guests/[^/]+\\.ts',
  // The app shows what a replica reports. It never reaches past it into membership or Raft.
  'app': 'clocks crdt net sync/(packs/key|session-token) storage replica services space workspace ui recording guests /package\\.json',

  // Beside the product, which imports none of these.
  'toolkit/replication': 'clocks consensus/member(-codec)? sync/merkle-[a-z]+',
  'toolkit/gossip': 'membership sync/merkle-[a-z]+',
  'toolkit/consistency': '',
  'toolkit/cluster': 'clocks crdt/value net/webrtc/ed25519 consensus storage space toolkit/replication',
  'toolkit/coursework': 'recording/node-run toolkit/consistency /scripts/kill-tree',
  'sim': `${CORES} replica services toolkit/(replication|consistency)`,
  [SPACE_SIMS]: `${CORES} replica services space workspace guests toolkit sim /signaling-server`,
  'lab': `${CORES} replica services/bookings ui recording toolkit sim`,
  // The page reads recordings. The simulator runs in its Workers.
  'lab/page': 'clocks replica/documents/changes-between ui recording lab/([^/]+\\.ts|experiments|hunt)',

  // Its frames run the app, and its page draws the app's panes.
  'playground': 'replica/peers/profile space/runtime/peer-conditions storage/indexeddb/profile-store services/bookings workspace/model ui app',

  // It runs in Playwright's workers, and starts a server.
  'playwright': 'clocks space /signaling-server',

  '/headless': 'clocks net sync storage replica services/vault space guests/members /scripts/(command-line|peer|with-npm)',
  '/signaling-server': 'net/(signaling|stun|ice|node-webrtc/node-fetch) services/(mailbox|push|guest-links/keys) space/process/(durable-files|stop-signals) /headless /scripts/(command-line|start|coursework|mailboxes|with-npm)',
};

/** The folders of src/app. Each may import only those before it, and later ones lazily through chunks.ts. */
const APP_ORDER =
  `session links people status images attachments documents comments news search tables technical
  editor merge page clipboard history changes export settings import network guests sharing nearby access vault mailbox safety push
  offline runtime shell`.split(/\s+/);

/** Who may import which packages. A library with I/O or native code stays behind its adapter. */
// prettier-ignore
const PACKAGES = {
  '@noble/(hashes|curves)': 'base/crypto sync app/import',
  '@noble/ciphers': 'net/webrtc replica',
  'fflate': 'sync services/guest-links recording guests app',
  'simple-peer': 'net/(node-)?webrtc',
  'node-datachannel': 'net/node-webrtc /headless',
  'ws': 'net/node-webrtc /signaling-server',
  'idb': 'storage/indexeddb',
  'classic-level': 'space/process /headless/natives',
  // The rest of y-protocols pulls in Yjs, a second CRDT engine.
  'y-protocols/awareness': 'replica space/yjs',
  '(yjs|y-protocols)': 'space/yjs',
  '(react|diff)': 'space',
  '@codemirror': 'space/codemirror app',
  '(@lezer|papaparse)': 'workspace app',
  '(lit|lit-html|lit-element|@lit|@lit-labs|@fontsource-variable)': 'ui recording/diagram guests/page app lab/page playground',
  '(intl-messageformat|@formatjs)': 'ui',
  'qr': 'ui app /signaling-server',
  '(temporal-polyfill|ical.js|chrono-node|windows-iana|tinykeys|dompurify|yaml|temml|write-excel-file)': 'app',
  '(@playwright|playwright(-core)?)': 'playwright',
  'minisearch': 'app lab',
  '(micromark[-a-z]*|[hm]d?ast-util-[-a-z]+|chardet|mammoth|numfmt|modern-tar|@rgrove|@zip.js)': 'app',
  '(selfsigned|@nats-io)': '/signaling-server',
  'pg': '/signaling-server/mailboxes/database',
};
const NODE_BUILTINS = `net/node-webrtc space/(process|testing) toolkit/coursework playwright ${SPACE_SIMS} /headless /signaling-server`;

const paths = list =>
  list
    .split(' ')
    .filter(Boolean)
    .map(path => `^${path.startsWith('/') ? path.slice(1) : `src/${path}`}(/|\\.m?[jt]s$|$)`);
const npm = name => `(^|/)node_modules/(@types/)?${name}[/.]`;
const OURS = '^(src|headless|signaling-server)/';
const rule = (name, comment, from, to) => ({
  name: `${name}: ${comment}`,
  severity: 'error',
  from: { path: OURS, ...from, pathNot: [TEST, ...(from.pathNot ?? [])] },
  to,
});
const atRunTime = { dependencyTypesNot: ['type-only'] };
const statically = { dependencyTypesNot: ['dynamic-import'] };
/** Only `importers` may import `targets`. */
const only = (importers, targets, why, how = {}) =>
  rule('restricted', why, { pathNot: paths(importers) }, { path: paths(targets), ...how });
/** `importers` may not import `targets`. */
const never = (importers, targets, why, how = {}) =>
  rule('banned', why, { path: paths(importers) }, { path: paths(targets), ...how });

const folders = Object.keys(IMPORTS);
const tableRules = [
  ...Object.entries(IMPORTS).map(([folder, allowed]) =>
    rule(
      'imports',
      `See the row of ${folder} in IMPORTS.`,
      { path: paths(folder), pathNot: folders.filter(sub => sub.startsWith(`${folder}/`)).flatMap(paths) },
      { path: `${OURS}|^(scripts|e2e|bench)/|^package`, pathNot: paths(`base ${folder} ${allowed}`) },
    ),
  ),
  rule('unlisted-folder', 'Add a row to IMPORTS.', { pathNot: folders.flatMap(paths) }, {}),
  ...APP_ORDER.map((folder, index) =>
    rule(
      'app-order',
      `app/${folder} may import only the folders before it in APP_ORDER.`,
      { path: paths(`app/${folder}`) },
      {
        path: '^src/app/',
        pathNot: paths(`app/(${APP_ORDER.slice(0, index + 1).join('|')}) ${index > 0 ? 'app/chunks' : ''}`),
      },
    ),
  ),
  rule('unlisted-feature', 'Add it to APP_ORDER.', {}, { path: `^src/app/(?!(${APP_ORDER.join('|')})/).+/` }),
  // The first row that matches a package counts.
  ...Object.entries(PACKAGES).map(([name, importers], index, rows) =>
    rule(
      'packages',
      `See the row of ${name} in PACKAGES.`,
      { pathNot: paths(importers) },
      { path: npm(name), pathNot: ['^$', ...rows.slice(0, index).map(([earlier]) => npm(earlier))] },
    ),
  ),
  rule(
    'unlisted-package',
    'Add a row to PACKAGES, and its reason to docs/adr.',
    {},
    { path: 'node_modules/', pathNot: Object.keys(PACKAGES).map(npm) },
  ),
  rule('node', 'Browsers lack it.', { pathNot: paths(NODE_BUILTINS) }, { dependencyTypes: ['core'] }),
];

// prettier-ignore
const finerRules = [
  never('sync', 'crdt', 'Sync orders operations and never applies one.', atRunTime),
  never('ui', 'crdt replica services', 'Shared UI describes a space and never runs one.', atRunTime),
  only(`${ADAPTERS} space workspace app playground/frame toolkit/cluster /headless /signaling-server`, ADAPTERS, 'A port does not know its adapters.'),
  only('net/node-webrtc space/(process|node) /headless /signaling-server', 'net/node-webrtc', 'No page has Node.'),
  never('space/(runtime|services|access|mailbox|files|history)', `${ADAPTERS} space/(tab|process|web)`, 'These also run in virtual time.', atRunTime),
  only('replica sim lab space/(runtime|history|tab/commit\\.worker)', 'replica/(replica|replica-driver|open-replica) space/runtime/platform-driver', 'Only SpaceRuntime opens a space.', atRunTime),
  only('replica services/mailbox space/(services|mailbox) workspace/context guests/members sim lab', 'replica/(raft-group/(raft-group|decision-record)|peers/device-names) services/mailbox/exchange', 'These run as services of SpaceRuntime.', atRunTime),
  only('replica', 'replica/wiring', 'Use the commands and ports of Replica, which keep its invariants.'),
  only('.*[/-]strings', 'ui/messages', 'Only strings files are extracted for translation.', atRunTime),
  only('ui/(format|messages)', 'ui/intl-cache', 'One module formats dates, numbers and lists.'),
  never('app/chunks', 'app/(?!session/)[^/]+', 'Every feature imports chunks.ts, so it loads them lazily.', statically),
  only('.+ /signaling-server/(mailboxes|push)', '/signaling-server/mailboxes services/mailbox', 'Loaded on request.', statically),
  only('/signaling-server/nats', '/signaling-server/nats', 'Loaded on request.', statically),
  rule(
    'markdown',
    'Only what draws, edits or repairs Markdown parses it. Other tools use workspace/text/shown-text.ts.',
    { pathNot: paths('workspace/(text|merge/(text|markup)) app/(editor|merge/formatted|page/page-elements|documents/dialects|import/(references|page-checker)|history/past-view)') },
    { path: [npm('(@lezer|@codemirror/language)'), ...paths('workspace/text/syntax app/editor/(markup|markdown)')] },
  ),
];

// prettier-ignore
const hygieneRules = [
  rule('no-tests', 'What ships imports no test.', {}, { path: TEST }),
  rule('no-orphans', 'Nothing imports it.', { orphan: true, pathNot: ['\\.d\\.m?ts$', 'service-worker\\.ts$'] }, {}),
  rule('declared', 'Add it to package.json.', {}, { dependencyTypes: ['npm-no-pkg', 'npm-unknown'], dependencyTypesNot: ['type-only', 'npm-dev'] }),
  // Types may name each other, and a chunk may load later ones.
  { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only', 'dynamic-import'] } } },
  // It would slip past every rule above. The build resolves the exceptions.
  { name: 'resolvable', severity: 'error', from: {}, to: { couldNotResolve: true, pathNot: '^virtual:' } },
];

module.exports = {
  forbidden: [...tableRules, ...finerRules, ...hygieneRules],
  options: {
    doNotFollow: { path: ['node_modules'] },
    exclude: { path: ['^(e2e|bench)/'] },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'module', 'browser', 'default', 'types'],
      extensions: ['.ts', '.mts', '.js', '.mjs', '.cjs', '.json', '.d.ts'],
      mainFields: ['module', 'main', 'types'],
    },
  },
};
