/**
 * Bugs to plant in access control (docs/adr/0010); each name begins with the rule of src/sync/access/SPEC.md
 * that it breaks.
 */
const plant = (name, fromSeed, says, file, ...edits) => ({
  name,
  area: 'locks',
  fromSeed,
  says,
  file,
  edits,
});
const [access, aside, keys, keyring, notes, records, succession] = [
  'access',
  'aside',
  'key-rotation',
  'keyring',
  'notes',
  'records',
  'succession',
].map(name => `src/sync/access/${name}.ts`);
const gate = 'src/replica/access/gate.ts';
const spaceLocks = 'src/space/access/space-access.ts';
const runtime = 'src/space/runtime/space-runtime.ts';

/**
 * @type {readonly { name: string, area: string, fromSeed: number, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const lockPlants = [
  plant(
    'lock1-keys-by-arrival',
    1049,
    'the keys of two locks are combined in the order in which the locks came',
    access,
    ["record.type === 'lock').sort(byId);", "record.type === 'lock');"],
    ['!before.has(batch.id)).sort(byId);', '!before.has(batch.id));'],
  ),
  plant('lock1-nobody-asks', 1, 'a device that is told of a later lock does not ask for it', notes, [
    'asks || lacked.length > 0 ?',
    'lacked.length > 0 ?',
  ]),
  plant(
    'lock2-removed-logs-closed',
    0,
    'the log of a removed device ends for good where the lock found it',
    aside,
    ['this.#named.size < asideBatchesMax) this.#named.add(id);', 'false) this.#named.add(id);'],
    [
      'const item = id && this.#items.get(id);',
      'const item = id && first.from === undefined && this.#items.get(id);',
    ],
  ),
  plant(
    'lock3-disk-counts',
    5,
    'what the disk had before the lock stays in the log',
    'src/replica/disk/loader.ts',
    ['config.gate?.open(decoded) ?? decoded', '(config.gate?.open(decoded), decoded)'],
  ),
  plant(
    'lock3-old-snapshot',
    2110,
    'a checkpoint from before the lock is opened, whatever it holds',
    'src/replica/history/history-port.ts',
    ['if (config.gate === undefined || !restored.frontier.every(counts)) return false;', ''],
  ),
  plant(
    'lock4-cut-by-number',
    66,
    'a removed log counts up to a number, not up to an id',
    aside,
    [
      '        taken.push(top.item);',
      '        taken.push(top.item);\n        const { replicaId, sequence } = top.item.batch;\n        (this.cuts ??= {})[replicaId] = Math.max(this.cuts[replicaId] ?? 0, sequence);',
    ],
    [
      "counts({ id, replicaId }: Pick<Batch, 'id' | 'replicaId'>): boolean {",
      'counts({ id, replicaId, sequence }: Batch): boolean {\n    if (sequence <= this.#aside.cuts?.[replicaId]) return true;',
      gate,
    ],
  ),
  plant(
    'lock5-removed-listed-again',
    16,
    'the next lock lists every device that has a log',
    'src/replica/access/new-access-list.ts',
    [' && gate?.mayWrite(body.deviceKey) !== false', ''],
    [' || replica.gate?.mayWrite(key) === false', '', 'src/space/access/log-ends.ts'],
  ),
  plant(
    'lock5-links-stay-open',
    1062,
    'links that were open stay open until the tab opens again',
    spaceLocks,
    ['    if (this.#isOpen()) driver.leave();\n    network.mesh.leave();\n', ''],
  ),
  plant('lock6-either-list', 1034, 'of two locks, the list of one is enough', access, [
    'if (others.every(accessList => isListed(accessList, deviceKey))) writers.add(deviceKey);',
    'writers.add(deviceKey);',
  ]),
  plant('lock6-one-key', 1049, 'of two locks, the key of one is the key of the space', keys, [
    'keys.length === 1 && only ?',
    'only ?',
  ]),
  plant(
    'lock6-links-under-either',
    1034,
    'links under one of two locks are good',
    access,
    [
      "record.type === 'link' && isUnder(record.under, accessLists)",
      "record.type === 'link' && record.under.some(id => idsOf(accessLists).includes(id))",
    ],
    [
      'writers.has(record.signer) && isUnder(record.under, accessLists);',
      'writers.has(record.signer) && record.under.some(id => idsOf(accessLists).includes(id));',
      gate,
    ],
  ),
  plant('lock7-only-before', 1034, 'only `before` is looked at, not who has signed', access, [
    'if (follows && isByAdmin(accessList, [...chain.values()]))',
    'if (follows)',
  ]),
  plant('lock7-signer-believed', 1034, 'a lock is by the signer that it names', records, [
    'if (!curves.verify(fromHex(signer), signedMessage(batch.id), batch.signature)) return false;',
    '',
  ]),
  plant(
    'lock8-entry-before-link',
    1034,
    'an entry passes before its link is known',
    gate,
    [
      "if (record.type === 'entry') return links.has(record.link);",
      "if (record.type === 'entry') return true;",
    ],
    [' || !links.has(record.link)) continue;', ') continue;', access],
  ),
  plant('lock8-entry-without-seed', 2074, 'the public half of a link is enough to come in', records, [
    "if (record.type !== 'entry') return true;",
    'return true;',
  ]),
  plant('lock8-reader-writes', 1024, 'a reader begins a log', 'src/replica/log/own-log.ts', [
    'if (config.gate?.isReader === true) return;',
    '',
  ]),
  plant('lock9-key-unsealed', 1034, 'the pad that seals a key is zero', keys, [
    'byte ^ (pad[at] ?? 0)',
    'byte',
  ]),
  plant(
    'lock10-opens-too-soon',
    1049,
    'the lock is taken before what was typed is kept',
    spaceLocks,
    ["await until(driver, () => replica.status().keeping.type === 'kept');", ''],
    ['driver.isAtRest && (request', '(request', runtime],
  ),
  plant('lock15-offers-followed', 1062, 'a first lock by anybody is followed unasked', succession, [
    'else if (!isTrusted) found',
    'else if (false) found',
  ]),
  plant('lock16-link-followed-at-once', 1034, 'a device with a copy goes where a link says', keyring, [
    'hasFirstSecret || keyring.under !== undefined ?',
    'false ?',
  ]),
  plant(
    'lock19-keyring-not-reread',
    1024,
    'a tab that slept through its device’s lock links under the old key',
    spaceLocks,
    ['await this.reread();\n    } while', '} while'],
    ['await this.current();', 'await this.#handedOver;', 'src/space/services/access.ts'],
  ),
  plant(
    'lock19-old-link-sends',
    1034,
    'the keyring is reread before a link, and not before a batch',
    runtime,
    ["network.mesh.leave();\n      locks.onHostEvent('keyring');", ''],
  ),
  plant('lock20-acceptance-unsaid', 1077, 'notes carry an offer, and not who has accepted it', notes, [
    '[...chain, ...acceptances]',
    'line',
  ]),
  plant(
    'lock21-one-owner-told',
    1064,
    'a conflict stays with the members of the epoch that lost',
    'src/services/bookings/request-submitter.ts',
    ['if (conflicts.length > 0)', 'if (false)'],
  ),
];
