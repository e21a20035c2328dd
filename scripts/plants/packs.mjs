/** A bug to plant for each rule of src/space/history/SPEC.md (docs/adr/0010). */
const history = file => `src/space/history/${file}.ts`;
const SUMMARY = 'src/replica/history/summary.ts';
const SHELF = 'src/replica/documents/shelf.ts';
/** Each test starts its search at a seed that is known to find the bug. */
const plant = (rule, name, fromSeed, says, file, ...edits) => ({
  rule,
  name,
  area: 'packs',
  fromSeed,
  says,
  file,
  edits,
});

export const packPlants = [
  plant(
    'PACK1',
    'one-proof-is-enough',
    1,
    'a pack counts if any of its signatures holds',
    history('intake'),
    ['holds.includes(false)', '!holds.includes(true)'],
  ),
  plant(
    'PACK2',
    'unsigned-sent-alone',
    3,
    'a batch without its signature leaves without its pack',
    'src/sync/packs/items.ts',
    ['pack === undefined || !needed.has(pack.key)', 'true'],
  ),
  plant(
    'PACK3',
    'unproven-run-stored',
    8,
    'a pack is stored with the runs that nobody could verify',
    history('intake'),
    ['if (pack !== undefined) batch.pack = pack;', ''],
  ),
  plant(
    'PACK4',
    'records-deleted-first',
    0,
    'single records are deleted before their pack is stored',
    history('packer'),
    [
      'await context.commit({\n',
      'await context.commit({ packed: batches.map(one => ({ ...one, batchId: one.id })) });\nawait context.commit({\n',
    ],
  ),
  plant('PACK5', 'unstored-acknowledged', 1, 'a copy counts before its disk has the batches', SUMMARY, [
    'if (ends === undefined) return durable;',
    'if (ends === undefined) return port.log.clock;',
  ]),
  plant(
    'PACK6',
    'later-packs-skipped',
    27,
    'a pack that reaches beyond the checkpoint is not read',
    history('open'),
    ['from + count > (beyond?.clock.get(replicaId) ?? 0)', 'beyond === undefined'],
  ),
  plant('PACK7', 'lost-not-requested', 0, 'nobody is asked for what has rotted', history('scrubber'), [
    'link !== undefined && from.size > 0',
    'false',
  ]),
  plant(
    'PACK7',
    'backup-hides-damage',
    2,
    'a backup with a hole looks whole',
    'src/space/backup/copy-log.ts',
    ['Math.max(unread, replica.status().lost) + replica.undeliveredCount', '0'],
  ),
  plant('PACK8', 'tree-never-built', 3, 'a long log cannot find where a fork begins', SUMMARY, [
    'if (!this.#context.isReceiving())',
    'if (false)',
  ]),
  plant(
    'PACK9',
    'packs-taken-for-obsolete',
    1,
    'packs are deleted with the old signatures',
    'src/sync/packs/key.ts',
    ["key.startsWith('01')", "key.startsWith('0')"],
  ),
  plant(
    'PACK10',
    'backup-without-packs',
    1,
    'a backup gets single batches that lack their signatures',
    'src/space/backup/copy-log.ts',
    ['history?.itemsOf(batches).flatMap(withRecords) ?? batches', 'batches'],
  ),
  plant(
    'PACK11',
    'old-ids-not-searched',
    1,
    'the packs are never searched for an old dependency',
    history('long-history'),
    ['await log.readDisk(some.filter(logIndex => index.isUnknown(logIndex)));', ''],
  ),
  plant(
    'PACK12',
    'rounded-stamp-goes-back',
    1,
    'a rounded stamp ignores the earlier ones',
    'src/replica/log/own-batches.ts',
    [
      'hybridClock.stamp(timeOf(body, log.lastOf(name), clock.wallMs()))',
      '{ wallMs: Math.floor(timeOf(body, log.lastOf(name), clock.wallMs())), logical: 0 }',
    ],
  ),
  plant('PACK13', 'undecoded-shown-empty', 1, 'a document that was not decoded yet is empty', SHELF, [
    'bytes ? this.#codec.open(bytes)',
    'false ? this.#codec.open(bytes)',
  ]),
  plant(
    'PACK14',
    'edited-counts-as-saved',
    1,
    'a checkpoint has a document as it was before an edit',
    SHELF,
    ['    this.#saved.delete(id);\n', ''],
  ),
];
