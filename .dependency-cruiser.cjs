/**
 * The import table of ARCHITECTURE.md, one rule per folder. Each rule says what a folder may reach; whatever
 * it does not name is refused, so a new dependency is a decision and not an accident.
 *
 * Tests, models and contract suites are held to no folder's rule: they may use what tests need.
 */
const TEST = String.raw`((\.test|\.model|\.testing|-suite)\.ts$|^src/app/testing/)`;
const ADAPTERS = '^src/(net/webrtc|net/node-webrtc|storage/indexeddb)/';
/** A package, wherever the package manager put it. */
const npm = name => `(^|/)node_modules/${name}/`;
const src = (...folders) => `^src/(${folders.join('|')})/`;

/** What `folder` may import, besides itself. */
const mayImport = (folder, allowed, comment, { pathNot = [TEST], node = false } = {}) => ({
  name: `${folder.replaceAll('/', '-')}-imports`,
  comment,
  severity: 'error',
  from: { path: `^(src/)?${folder}/`, pathNot },
  to: { pathNot: [`^(src/)?${folder}/`, ...allowed], ...(node ? { dependencyTypesNot: ['core'] } : {}) },
});
const pure = { pathNot: [TEST, ADAPTERS] };

/** A package that one place alone may import. */
const onlyIn = (place, packagePath, name, comment) => ({
  name: `only-${name}`,
  comment,
  severity: 'error',
  from: { pathNot: [place] },
  to: { path: packagePath },
});

/**
 * The folders of src/app, lowest first. Each may import only those before it, so no two can import
 * each other. Features load later ones through the lazy imports of chunks.ts alone.
 */
const APP_ORDER = [
  // What a screen sees of an open space.
  'session',
  // Features.
  'people',
  'status',
  'images',
  'attachments',
  'documents',
  'comments',
  'news',
  'search',
  'tables',
  'editor',
  'merge',
  'page',
  'clipboard',
  'history',
  'changes',
  'files',
  'settings',
  'intake',
  'network',
  'guests',
  'sharing',
  'locks',
  'vault',
  'mailbox',
  'safety',
  'push',
  'offline',
  // What composes them: the session on a real replica, and the frame around the screens.
  'runtime',
  'workspace',
];
const appOrder = [
  ...APP_ORDER.map((folder, at) => ({
    name: `app-${folder}-imports-lower-folders`,
    comment: 'A folder of the app imports only those before it in APP_ORDER (.dependency-cruiser.cjs).',
    severity: 'error',
    from: { path: `^src/app/${folder}/`, pathNot: [TEST] },
    to: {
      path: '^src/app/',
      pathNot: [
        `^src/app/(${APP_ORDER.slice(0, at + 1).join('|')})/`,
        ...(at > 0 ? ['^src/app/chunks\\.ts$'] : []),
      ],
    },
  })),
  {
    name: 'app-folder-has-a-place',
    comment: 'A new folder of the app needs a place in APP_ORDER (.dependency-cruiser.cjs).',
    severity: 'error',
    from: { pathNot: [TEST] },
    to: { path: `^src/app/(?!(${APP_ORDER.join('|')})/)[^/]+/` },
  },
  {
    name: 'chunks-are-lazy',
    comment: 'Every feature may import chunks.ts, so it may name features only in import().',
    severity: 'error',
    from: { path: '^src/app/chunks\\.ts$' },
    to: {
      pathNot: ['^src/app/session/', '^src/ui/', '^src/space/(runtime/(jobs|platform)|web/system)\\.ts$'],
      dependencyTypesNot: ['dynamic-import'],
    },
  },
];
const LIT = npm('(lit|lit-html|lit-element|@lit)');

module.exports = {
  forbidden: [
    mayImport('base', [], 'Everything imports base, so base imports nothing.'),
    mayImport('clocks', [src('base')], 'Clocks are arithmetic on ids: they know no protocol and no library.'),
    mayImport(
      'crdt',
      [src('base', 'clocks')],
      'A document merges the same wherever its operations came from: it may not know sync, storage or network.',
    ),
    mayImport(
      'membership',
      [src('base', 'clocks')],
      'Membership is played in the simulator alone: it may not know what the members talk about.',
    ),
    mayImport(
      'consensus',
      [src('base', 'clocks')],
      'Raft agrees on bytes: it may not know documents, batches or links.',
    ),
    mayImport(
      'replication',
      [
        src('base', 'clocks'),
        '^src/consensus/member(-codec)?\\.ts$',
        '^src/sync/(merkle-[a-z]+|crypto)\\.ts$',
      ],
      'Replication copies bytes: it shares member ids with consensus, and the Merkle tree with sync.',
    ),
    mayImport(
      'cluster',
      [
        src('base', 'clocks', 'consensus', 'replication'),
        '^src/(crdt/value|sync/crypto|net/webrtc/ed25519|space/(space|runtime/platform))\\.ts$',
        '/member-storage\\.ts$',
        '^src/storage/crc32c\\.ts$',
      ],
      'The host runs the cores on a space that it is handed, and stores them as a space does.',
    ),
    mayImport(
      'gossip',
      [src('base', 'membership'), '^src/sync/(merkle-[a-z]+|crypto)\\.ts$'],
      'The entry point for membership and Merkle trees outside a space.',
    ),
    mayImport(
      'consistency',
      [src('base')],
      'Checkers and schedulers ship as a library, so they need no simulator.',
    ),
    mayImport(
      'sync',
      [src('base', 'clocks', 'crdt'), npm('@noble/(hashes|curves)'), npm('fflate')],
      'Sync carries batches: from crdt it needs the types of operations, and hashing behind the Crypto port.',
    ),
    {
      name: 'sync-imports-crdt-types-only',
      comment: 'Sync orders and stores operations and never applies one: the types of crdt are enough.',
      severity: 'error',
      from: { path: '^src/sync/', pathNot: [TEST] },
      to: { path: '^src/crdt/', dependencyTypesNot: ['type-only'] },
    },
    mayImport(
      'net',
      [src('base')],
      'The pure part of net is ports, frames and the conditioner: the same in a tab and in the simulator.',
      pure,
    ),
    mayImport(
      'storage',
      [src('base')],
      'The pure part of storage is the port and its obvious implementation: no database, no protocol.',
      pure,
    ),
    {
      name: 'pure-parts-know-no-adapter',
      comment:
        'A port does not know its adapters: they are the edge, and only who opens a space puts them together.',
      severity: 'error',
      from: { path: '^src/', pathNot: [TEST, ADAPTERS, '^src/(app|space|workspace|cluster)/'] },
      to: { path: ADAPTERS },
    },
    mayImport(
      'replica',
      [
        src('base', 'clocks', 'crdt', 'membership', 'consensus', 'sync', 'net', 'storage'),
        String.raw`(^|/)node_modules/y-protocols/awareness\.`,
      ],
      'A replica joins the pure cores and presence; storage, network and time come in through ports.',
    ),
    mayImport(
      'blobs',
      [src('base'), '^src/(net/transport|storage/(file-store|whole-copy))\\.ts$'],
      'Files are placed and moved beside the replica: their rules know no batch and no document.',
    ),
    mayImport(
      'vault',
      [src('base', 'clocks')],
      'A vault keeps files that it cannot read: its rules know no batch, no document and no space.',
    ),
    mayImport(
      'mailbox',
      [
        src('base', 'clocks'),
        '^src/sync/(backup|batch|batch-log|branches|delivery-order|packs/(items|key))\\.ts$',
      ],
      'The rules of a mailbox, for its host and for devices: they know batches, and no document or link.',
    ),
    {
      name: 'runtime-uses-only-its-platform',
      comment: 'The runtime and its services also run in virtual time, so they import no adapter.',
      severity: 'error',
      from: { path: src('space/(runtime|services|locks|mailbox|files|history)'), pathNot: [TEST] },
      to: { path: [ADAPTERS, src('space/(tab|process|web)')], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'only-the-runtime-opens-a-space',
      comment: 'A second place that assembles a replica would drift from the first. Use SpaceRuntime.',
      severity: 'error',
      from: {
        // The Worker fills signatures into the driver's commits.
        pathNot: [
          TEST,
          src('replica', 'sim', 'space/(runtime|history)'),
          '^src/space/tab/courier\\.worker\\.ts$',
        ],
      },
      to: {
        path: '^src/(replica/(replica|replica-driver|open-replica)|space/runtime/platform-driver)\\.ts$',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'only-services-join-a-space',
      comment: 'The group, the decision record, names and the mailbox are services of the runtime.',
      severity: 'error',
      from: { path: '^(src/(app|space)|headless)/', pathNot: [TEST, src('space/(services|mailbox)')] },
      to: {
        path: '^src/(replica/(group/(group|decision-record)|peers/device-names)|mailbox/exchange)\\.ts$',
        dependencyTypesNot: ['type-only'],
      },
    },
    mayImport(
      'space/vault',
      [
        src('base', 'vault', 'net/webrtc', 'space/(backup|reading)'),
        '^src/(net/transport|sync/crypto|clocks/vector-clock|replica/locks/gate|replica/replica|space/until)\\.ts$',
      ],
      'How a device meets its vault, in a tab and in Node: the rules of src/vault on the mesh.',
    ),
    mayImport(
      'space/backup',
      [
        src('base', 'space/reading'),
        '^src/(sync/(backup|batch|crypto|packs/items)|clocks/vector-clock|replica/replica|space/until)\\.ts$',
      ],
      'Backups are sealed and opened the same way in a tab and in Node.',
    ),
    mayImport(
      'sim',
      [
        src(
          'base',
          'clocks',
          'crdt',
          'membership',
          'consensus',
          'consistency',
          'replication',
          'blobs',
          'sync',
          'net',
          'storage',
          'replica',
          'mailbox',
          'bookings',
        ),
      ],
      'The simulator runs the very cores that ship, and only those: what it cannot replay it may not import.',
      { pathNot: [TEST, '^src/sim/(main\\.ts$|year/|locks/|mailbox/|packs/)'] },
    ),
    mayImport(
      'sim/(year|locks|mailbox|packs)',
      [
        src(
          'base',
          'blobs',
          'bookings',
          'clocks',
          'crdt',
          'guests',
          'mailbox',
          'net',
          'replica',
          'sim',
          'space',
          'storage',
          'sync',
          'workspace',
        ),
        '^signaling-server/',
      ],
      'A whole space is simulated with the runtime and the mailbox host that ship.',
      { node: true },
    ),
    mayImport(
      'net/webrtc',
      [src('base', 'net'), npm('(@types/)?simple-peer')],
      'An adapter knows its port and its library. This is the only network input and output in src.',
    ),
    mayImport(
      'net/node-webrtc',
      [src('base', 'net'), npm('(node-datachannel|(@types/)?simple-peer|(@types/)?ws)')],
      'The mesh of net/webrtc on libraries for Node. No page imports it, so nothing of it is in the app.',
      { node: true },
    ),
    mayImport(
      'storage/indexeddb',
      [src('base', 'storage'), npm('idb')],
      'An adapter knows its port and its library. This is the only disk input and output in src.',
    ),
    mayImport(
      'space',
      [
        src(
          'base',
          'blobs',
          'bookings',
          'clocks',
          'mailbox',
          'replica',
          'crdt',
          'sync/(locks|packs)',
          'net/webrtc',
          'storage/indexeddb',
        ),
        '^src/(net/transport|storage/(store|file-store|whole-copy|failpoints)|sync/(batch|certificate|messages)|sync/crypto|sync/session-token|vault/link)\\.ts$',
        // Mailboxes and erasing end guest links.
        '^src/guests/members/(endings|links|records)\\.ts$',
        // Erasing history replays a log outside a replica.
        '^src/sync/(batch-log|branches|delivery-order|generation|numbers|pasts|spot)\\.ts$',
        '^src/consensus/machine/(client-transaction|machine)\\.ts$',
        npm('(@types/)?react'),
        npm('diff'),
      ],
      'What opens a space for the app and for other programs: it knows no screen of ours.',
      {
        pathNot: [TEST, '^src/space/(process/|vault/|backup/|codemirror|yjs|(node|testing)\\.ts$)'],
      },
    ),
    mayImport(
      'space/process',
      [
        src('base', 'replica', 'net/webrtc', 'net/node-webrtc', 'space/(locks|runtime|web)'),
        '^src/(space/(open-failure|new-secret|files/running)|blobs/layout)\\.ts$',
        '^src/storage/[^/]+\\.ts$',
        '^src/(net/transport|sync/crypto|clocks/vector-clock)\\.ts$',
        npm('classic-level'),
      ],
      'A space in a Node process: src/replica with adapters for Node, and nothing of the browser.',
      { node: true },
    ),
    {
      name: 'space-yjs-imports',
      comment: 'The Yjs provider is handed an open space, from a page or from Node.',
      severity: 'error',
      from: { path: '^src/space/yjs', pathNot: [TEST] },
      to: { pathNot: [src('base', 'crdt', 'space'), '^src/sync/crypto\\.ts$', npm('(yjs|y-protocols)')] },
    },
    {
      name: 'space-codemirror-imports',
      comment: 'One editor binding serves the library and the app, so it knows nothing of the app.',
      severity: 'error',
      from: { path: '^src/space/codemirror', pathNot: [TEST] },
      to: {
        pathNot: [src('base', 'crdt', 'replica', 'space'), npm('@codemirror')],
      },
    },
    mayImport(
      'ui',
      [
        src('base'),
        src('crdt', 'replica', 'bookings'),
        LIT,
        npm('(qr|intl-messageformat|@formatjs|@fontsource-variable)'),
      ],
      'Styles, controls and wording that the app and the Lab share. It lies below both.',
    ),
    {
      name: 'ui-imports-types-only',
      comment: 'Shared UI describes the state of a space and never runs one.',
      severity: 'error',
      from: { path: '^src/ui/', pathNot: [TEST] },
      to: { path: src('crdt', 'replica', 'bookings'), dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'models-know-no-language',
      comment: 'What is stored, exported or returned to a program must not depend on the language of a page.',
      severity: 'error',
      from: { path: [src('bookings', 'space', 'workspace', 'guests')], pathNot: [TEST, src('guests/page')] },
      to: { path: src('ui') },
    },
    {
      name: 'messages-are-in-words-files',
      comment: 'Only words files are extracted and compiled (scripts/messages/extract.ts).',
      severity: 'error',
      from: { pathNot: [TEST, '[/-]words\\.ts$'] },
      to: { path: '^src/ui/messages\\.ts$', dependencyTypesNot: ['type-only'] },
    },
    onlyIn(
      '^src/ui/(format|messages)\\.ts$',
      '^src/ui/intl-cache\\.ts$',
      'format-uses-intl',
      'One module formats dates, times, numbers and lists.',
    ),
    mayImport(
      'bookings',
      [src('base', 'crdt', 'replica')],
      'The rules of booking sheets, without screens: the app and the Lab run the same ones.',
    ),
    mayImport(
      'workspace',
      [
        src('base', 'crdt', 'replica', 'space', 'bookings'),
        '^src/(sync/crypto|net/webrtc/ed25519)\\.ts$',
        npm('(@types/)?papaparse'),
        npm('@lezer'),
      ],
      'Pages, boards, polls and sheets without screens: the app and programs share them, also in Node.',
      { pathNot: [TEST, '^src/workspace/changes/'] },
    ),
    mayImport(
      'workspace/changes',
      [src('base', 'bookings', 'clocks', 'crdt', 'replica', 'space', 'sync', 'workspace/model')],
      'Listing and undoing a person’s changes reads the batches of the log.',
    ),
    mayImport(
      'guests',
      [
        src('base', 'mailbox', 'push', 'ui'),
        '^src/(sync/(crypto|locks/(noble-)?curves)|space/web/(aes-gcm|mailbox-http)|workspace/export/(safe-href|bare-address))\\.ts$',
        LIT,
        npm('fflate'),
      ],
      'A guest is no replica: its page knows mailboxes, and nothing of a space.',
      { pathNot: [TEST, '^src/guests/members/'] },
    ),
    mayImport('push', [src('base')], 'Bells are made in a page and opened on the server.'),
    mayImport(
      'guests/members',
      [
        src('base', 'bookings', 'clocks', 'crdt', 'mailbox', 'replica', 'space', 'sync', 'workspace/model'),
        '^src/guests/[^/]+\\.ts$',
      ],
      'Members serve guests without screens: in a tab, in an always-on copy and in the simulator.',
    ),
    mayImport(
      'experiment',
      [src('base', 'membership', 'consensus', 'sync', 'replica'), '^src/storage/crc32c\\.ts$', npm('fflate')],
      'Experiments and recordings as data: the Lab and the network view both produce them.',
    ),
    mayImport(
      'loom',
      [src('experiment', 'ui'), LIT],
      'The Loom draws a recording, whether it came from the simulator or from a live tab.',
    ),
    {
      name: 'tools-read-shown-text',
      comment:
        'Only what draws, edits or repairs Markdown may parse it. Every other tool uses src/workspace/text/shown-text.ts and stored-text.ts.',
      severity: 'error',
      from: {
        path: '^src/',
        pathNot: [
          TEST,
          src('workspace/text', 'app/editor', 'app/merge/text'),
          // The reading view, past versions, Review's versions, and the links of imported files.
          '^src/app/(page/page-elements|merge/formatted|intake/references|history/past-view)\\.ts$',
        ],
      },
      to: {
        path: [
          npm('@lezer'),
          npm('@codemirror/language'),
          src('workspace/text/syntax', 'app/editor/markup'),
          '^src/app/editor/markdown\\.ts$',
        ],
      },
    },
    ...appOrder,
    mayImport(
      'app',
      [
        src(
          'base',
          'replica',
          'crdt',
          'net/webrtc',
          'storage/indexeddb',
          'space/(runtime|services|tab|web|locks|recovery|backup|reading|codemirror|files|tables|pages|persons)',
        ),
        src('ui', 'bookings', 'guests', 'push', 'workspace/(changes|model|export|text)'),
        '^package\\.json$',
        '^src/space/(documents|link|new-secret|until|history/guest/verifier-port)\\.ts$',
        // main.ts hands these to the replica or reads them from it; they are ports and forms, never protocols.
        '^src/(net/transport|net/condition|net/framed-links|net/ice|net/join|net/pasted|net/signaling|storage/store|sync/crypto|sync/packs/key|sync/session-token|clocks/vector-clock)\\.ts$',
        src('vault', 'space/vault', 'mailbox', 'space/mailbox'),
        // For spreadsheets.
        npm('(@types/)?papaparse'),
        '^write-excel-file/sync$',
        npm('(temporal-polyfill|ical.js|chrono-node|windows-iana)'),
        npm('(lit|lit-html|lit-element|@lit|@lit-labs|@codemirror|@lezer|@fontsource-variable|qr)'),
        npm('(minisearch|tinykeys|micromark[-a-z]*|dompurify|fflate|(@types/)?papaparse|yaml)'),
        npm('(hast-util-(from-dom|to-mdast)|mdast-util-(gfm|to-markdown))'),
        // Readers of other programs' files.
        npm('(mammoth|numfmt|modern-tar|@rgrove/parse-xml|@zip.js)'),
        '^node_modules/@noble/hashes/legacy\\.js$',
        '\\.(css|svg)$',
      ],
      'The interface shows what a replica tells it; it may not reach past it into sync, membership or Raft.',
      { pathNot: [TEST, '^src/app/network/loom/'] },
    ),
    mayImport(
      'app/network/loom',
      [src('base', 'ui', 'experiment', 'loom', 'app'), '^src/net/transport\\.ts$', LIT],
      "The network view draws this tab's last minute on the Loom, which loads with the view.",
    ),
    mayImport(
      'lab',
      [
        src('base', 'clocks', 'crdt', 'membership', 'consensus', 'sync', 'net', 'storage', 'replica', 'sim'),
        // What the app does for bookings, and what it tells people: the Lab has no words of its own for that.
        src('experiment', 'bookings'),
        src('replication', 'gossip', 'consistency'),
        '^src/(ui/(pill-words|booking-words|format)|loom/timeline)\\.ts$',
      ],
      'The Lab runs the production code on the simulator.',
      { pathNot: [TEST, '^src/lab/page/'] },
    ),
    mayImport(
      'lab/page',
      [
        '^src/lab/[^/]+\\.ts$',
        '^src/lab/(experiments|hunt)/',
        src('base', 'ui', 'experiment', 'loom'),
        '^src/replica/documents/changes-between\\.ts$',
        LIT,
        '^virtual:lab-(catalogue|workers)$',
      ],
      'The page reads recordings: what it knows of a world came out of the Worker.',
    ),
    mayImport(
      'coursework',
      [
        src('base'),
        '^src/(consistency/(index|transactions/check)|sim/event-heap|experiment/node-run)\\.ts$',
        '^scripts/kill-tree\\.mjs$',
      ],
      'A student’s node runs in Node only. The Lab shares nothing with the runner but the format of a recording.',
      { node: true },
    ),
    mayImport(
      'headless',
      [
        src(
          'base',
          'replica',
          'net/webrtc',
          'net/node-webrtc',
          'space/(runtime|services|process|web|locks|backup|files)',
        ),
        '^src/(net|storage)/[^/]+\\.ts$',
        '^src/(sync/crypto|sync/backup|clocks/vector-clock)\\.ts$',
        '^src/guests/members/serve\\.ts$',
        '^src/(vault/|space/vault/room\\.ts$)',
        npm('(classic-level|node-datachannel)'),
        // The command ends with npm, and in a clone runs from its sources, as `npm start` does.
        '^scripts/(peer|with-npm)\\.mjs$',
      ],
      'An always-on replica is src/replica with adapters for Node, and nothing of the browser.',
      { node: true },
    ),
    mayImport(
      'signaling-server',
      [
        '^src/base/',
        '^src/net/(signaling|stun|ice)\\.ts$',
        npm('(@types/)?ws'),
        // Asked for by `--nats` alone.
        npm('@nats-io/transport-node'),
        // Asked for by `--mailboxes` alone.
        '^src/(mailbox/(admission|announcements|keys|list-delta|messages)|space/process/durable-files)\\.ts$',
        // For `--push` and `--lan`.
        '^src/push/(bell|client|encryption)\\.ts$',
        '^src/net/node-webrtc/node-fetch\\.ts$',
        npm('selfsigned'),
        npm('qr'),
        // Asked for by `--keep` alone.
        '^headless/(household|natives|options)\\.ts$',
        // The command ends with npm, and in a clone runs from its sources.
        '^scripts/(start|coursework|with-npm)\\.mjs$',
      ],
      'The server relays sealed signals, answers STUN and serves files: it knows the envelopes and nothing of what is inside.',
      { node: true },
    ),
    onlyIn(
      '^(src/net/node-webrtc|headless)/',
      npm('node-datachannel'),
      'node-webrtc-imports-node-datachannel',
      'A native library stays behind our transport, and out of every page.',
    ),
    onlyIn(
      '^src/net/(node-)?webrtc/',
      npm('simple-peer'),
      'webrtc-imports-simple-peer',
      'simple-peer stays behind our transport, which limits, conditions and closes its links.',
    ),
    onlyIn(
      // natives.ts only asks whether it loads, and the test damages a folder.
      '^(src/space/process/|headless/(natives|backup\\.test)\\.ts$)',
      npm('classic-level'),
      'space-imports-classic-level',
      'A native library stays behind the store port, and out of every page.',
    ),
    onlyIn(
      '^src/storage/indexeddb/',
      npm('idb'),
      'indexeddb-imports-idb',
      'The database stays behind the store port, whose contract suite every adapter passes.',
    ),
    onlyIn(
      '^src/(replica|space/yjs)/',
      npm('y-protocols'),
      'replica-imports-awareness',
      'Only presence and the Yjs provider use y-protocols.',
    ),
    {
      name: 'no-yjs',
      comment: 'y-protocols/sync pulls in Yjs: a second CRDT engine, and its size, for nothing.',
      severity: 'error',
      from: { path: '^(src|signaling-server|headless)/', pathNot: ['^src/space/(yjs/|released\\.test)'] },
      to: { path: ['(^|/)node_modules/y-protocols/(dist/)?(sync|auth)\\.', npm('yjs')] },
    },
    {
      name: 'mailboxes-on-request',
      comment: 'A server without `--mailboxes` loads nothing of them.',
      severity: 'error',
      from: { path: '^signaling-server/', pathNot: ['^signaling-server/(mailboxes|push)/', TEST] },
      to: { path: ['^signaling-server/mailboxes/', '^src/mailbox/'], dependencyTypesNot: ['dynamic-import'] },
    },
    {
      name: 'nats-on-request',
      comment: 'A server without `--nats` loads nothing of it.',
      severity: 'error',
      from: { path: '^signaling-server/', pathNot: ['^signaling-server/nats/'] },
      to: { path: ['^signaling-server/nats/', npm('@nats-io')], dependencyTypesNot: ['dynamic-import'] },
    },
    {
      name: 'node-in-node-only',
      comment: 'Browser and cores have no Node. The server, the always-on replica and tests do.',
      severity: 'error',
      from: {
        path: '^src/',
        pathNot: [
          '^src/space/testing\\.ts$',
          TEST,
          '^src/sim/(main\\.ts$|year/|locks/|mailbox/|packs/)',
          '^src/(space/process|net/node-webrtc|coursework)/',
        ],
      },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'tests-stay-outside',
      comment: 'What ships imports no test, no suite and no test library.',
      severity: 'error',
      from: { path: '^(src|signaling-server|headless)/', pathNot: [TEST] },
      to: { path: [TEST, npm('(vitest|@vitest|fast-check|axe-core|playwright|@playwright)')] },
    },
    {
      name: 'replica-parts',
      comment: 'Other folders change a replica through its commands and ports, which keep its invariants.',
      severity: 'error',
      from: { pathNot: '^src/replica/' },
      to: { path: '^src/replica/parts\\.ts$' },
    },
    {
      name: 'no-cycles',
      comment: 'Two modules that need each other are one module, or hide a third.',
      severity: 'error',
      from: {},
      // Types may name each other: nothing of them is left when the code runs. And a chunk may ask for others, which come after it.
      to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only', 'dynamic-import'] } },
    },
    {
      name: 'no-orphans',
      comment: 'A module that nobody imports and that imports nothing is forgotten.',
      severity: 'error',
      from: { orphan: true, pathNot: ['\\.d\\.m?ts$', '^src/app/(main|offline/service-worker)\\.ts$', TEST] },
      to: {},
    },
    {
      name: 'resolvable',
      comment: 'An import that leads nowhere slips past every rule above.',
      severity: 'error',
      from: {},
      // The build knows where that form of the package is (vite.config.ts).
      to: { couldNotResolve: true, pathNot: ['^virtual:', '^write-excel-file/sync$'] },
    },
    {
      name: 'declared',
      comment: 'What is imported stands in package.json, also where the build bundles it (docs/adr/0027).',
      severity: 'error',
      from: { path: '^(src|signaling-server|headless)/', pathNot: [TEST] },
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'], dependencyTypesNot: ['type-only', 'npm-dev'] },
    },
  ],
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
