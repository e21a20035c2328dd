/**
 * What memory keeps of the log, and how the rest is read back: one replica, with its disk and its
 * peers played by hand.
 */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import type { BatchKey, DamagedRecord, ScrubStep, StoredBatch } from '../../storage/store.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { shortOf } from '../../sync/merkle-walk.ts';
import { Author, Lone, page } from '../lone.testing.ts';
import { recalledForMs } from './read-back.ts';
import { scrubEveryMs } from './scrubber.ts';
import { TextTimeline } from '../documents/text-timeline.ts';

const recentBatches = 20;

const isBehind = (key: BatchKey, after: BatchKey): boolean =>
  key.replicaId === after.replicaId
    ? key.sequence === after.sequence
      ? key.batchId > after.batchId
      : key.sequence > after.sequence
    : key.replicaId > after.replicaId;

/** Reads what a replica has kept. */
class Disk {
  /** Only the keys of these are left. */
  readonly rotten = new Set<string>();
  readonly #lone: Lone;
  reads = 0;

  constructor(lone: Lone) {
    this.#lone = lone;
    lone.scrub = (after, recordsMax) => this.#read(after, recordsMax);
  }
  #read(after: BatchKey | undefined, recordsMax: number): ScrubStep {
    this.reads++;
    const rows = new Map<string, StoredBatch>();
    for (const { batches = [] } of this.#lone.transactions)
      for (const batch of batches) rows.set(batch.batchId, batch);
    const all = [...rows.values()].filter(row => after === undefined || isBehind(row, after));
    const some = all.sort((a, b) => (isBehind(a, b) ? 1 : -1)).slice(0, recordsMax);
    const damaged = some
      .filter(({ batchId }) => this.rotten.has(batchId))
      .map(({ replicaId, sequence, batchId }): DamagedRecord => {
        return { kind: 'batch', replicaId, sequence, batchId };
      });
    const whole = some.filter(({ batchId }) => !this.rotten.has(batchId));
    return { ok: true, whole, damaged, next: some.length < recordsMax ? undefined : some.at(-1) };
  }
}

/**
 * A replica that has heard and kept the certificates and `count` further batches of two authors,
 * who wrote in turns.
 */
function heard(count: number) {
  const lone = new Lone({ recentBatches });
  const disk = new Disk(lone);
  const authors = [new Author(1), new Author(2)] as const;
  lone.meet('link', authors[0].replicaId);
  const batches: Batch[] = authors.map(author => author.certificate());
  for (let n = 0; n < count; n++) {
    const [author, other] = n % 2 === 0 ? authors : ([authors[1], authors[0]] as const);
    batches.push(
      author.write(
        String(n % 10),
        [other.previous].flatMap(id => id ?? []),
      ),
    );
  }
  lone.batches('link', ...batches);
  lone.pass(1000);
  return { lone, disk, authors, batches };
}
const inMemory = ({ replica }: Lone): number =>
  [...replica.delivered].filter(batch => batch !== undefined).length;
const idsIn = (messages: readonly { readonly batches: readonly Uint8Array[] }[]) =>
  messages
    .flatMap(({ batches }) => batches)
    .map(bytes => {
      const batch = decodeBatch(nobleCrypto, bytes);
      return batch.ok ? batch.value.id : batch.reason;
    });

test('[SYNC120] of what the disk has the latest batches stay in memory, whatever came before', () => {
  const { lone, authors } = heard(200);
  expect(lone.replica.delivered.length).toBe(203);
  expect(inMemory(lone)).toBe(recentBatches);
  for (let n = 0; n < 50; n++) lone.batches('link', authors[0].write('x'));
  expect(inMemory(lone)).toBe(recentBatches);
  expect(lone.text().length).toBe(250);
});

test('[SYNC120] what the disk has not taken stays, however much it is', () => {
  const { lone, authors } = heard(0);
  lone.disk = { ok: false, reason: 'full' };
  lone.batches('link', ...Array.from({ length: 100 }, () => authors[0].write('x')));
  lone.pass(5000);
  expect(inMemory(lone)).toBeGreaterThanOrEqual(100);
  lone.disk = { ok: true };
  lone.pass(5000);
  expect(inMemory(lone)).toBe(recentBatches);
});

test('[SYNC121] a newcomer is sent all of it from the disk, in the order of delivery, and what it asks for by id as well', () => {
  const { lone, disk, batches } = heard(200);
  const newcomer = new Author(3);
  lone.meet('new', newcomer.replicaId);
  disk.reads = 0;
  lone.hear('new', { type: 'request', goesOn: false, clock: new Map() });
  const own = lone.certificate().id;
  expect(idsIn(lone.sentOf('batches', 'new'))).toEqual([own, ...batches.map(({ id }) => id)]);
  expect(lone.sentOf('end', 'new')).toEqual([{ type: 'end', more: false }]);
  // One stretch of each of the three logs.
  expect(disk.reads).toBe(3);
  lone.sent.length = 0;
  const [some, other] = [batches[60] as Batch, batches[61] as Batch];
  lone.hear('new', { type: 'want', keys: [some.id, other.id].map(shortOf).sort() });
  expect(idsIn(lone.sentOf('batches', 'new'))).toEqual([some.id, other.id]);
  expect(inMemory(lone)).toBe(recentBatches);
});

test('[SYNC121] an answer that the disk cannot give in whole has no end, and the next one is given', () => {
  const { lone, batches } = heard(200);
  const newcomer = new Author(3);
  lone.meet('new', newcomer.replicaId);
  const { scrub } = lone;
  lone.scrub = () => ({ ok: false, reason: 'failed' });
  lone.hear('new', { type: 'request', goesOn: false, clock: new Map() });
  expect(lone.sentOf('end', 'new')).toEqual([]);
  expect(idsIn(lone.sentOf('batches', 'new')).length).toBe(recentBatches);
  lone.scrub = scrub;
  lone.sent.length = 0;
  lone.hear('new', { type: 'request', goesOn: false, clock: new Map() });
  expect(idsIn(lone.sentOf('batches', 'new')).length).toBe(1 + batches.length);
  expect(lone.sentOf('end', 'new').length).toBe(1);
});

test('[SYNC121] a peer that asks without end while a disk hangs is refused, and others are answered in turn', () => {
  const { lone } = heard(200);
  lone.meet('new', new Author(3).replicaId);
  lone.scrub = () => undefined;
  for (let n = 0; n < 100; n++) lone.hear('new', { type: 'request', goesOn: false, clock: new Map() });
  expect(lone.refused('request: too many at once')).toBeGreaterThan(80);
});

test('[SYNC122] looking back reads the whole log again, and a while later memory drops it', () => {
  const { lone } = heard(200);
  const { replica } = lone;
  expect(replica.past()).toBe('reading');
  lone.pass(1000);
  expect(replica.past()).toBe('here');
  expect(inMemory(lone)).toBe(203);
  const timeline = new TextTimeline(replica.text(page), page, replica);
  expect(timeline.moments().length).toBe(200);
  expect(timeline.textAt(200)).toBe(lone.text());
  lone.pass(recalledForMs + 500);
  expect(inMemory(lone)).toBe(recentBatches);
  expect(replica.past(timeline.read)).toBe('here');
});

test('[SYNC122] a disk that fails says so, and one on which something has rotted gives the rest', () => {
  const { lone, disk, batches } = heard(200);
  const { scrub } = lone;
  lone.scrub = () => ({ ok: false, reason: 'failed' });
  expect(lone.replica.past()).toBe('reading');
  lone.pass(500);
  expect(lone.replica.past()).toBe('failed');
  lone.scrub = scrub;
  disk.rotten.add((batches[40] as Batch).id);
  lone.pass(11_000);
  expect(lone.replica.past()).toBe('damaged');
  expect([...lone.replica.batchesBeyond(new Map())].length).toBe(202);
  lone.pass(recalledForMs + 500);
  expect(inMemory(lone)).toBe(recentBatches);
});

test('[SYNC122] a log that parts where memory has let go of it waits until all is read again', () => {
  const { lone, authors, batches } = heard(100);
  const [author] = authors;
  const copy = new Author(1);
  copy.certificate();
  const stray = copy.write('stray ');
  expect(stray.previous).toBe(batches[0]?.id);
  lone.hear('link', { type: 'batches', batches: [stray.bytes] });
  expect(lone.replica.has(stray.id)).toBe(false);
  lone.pass(1000);
  expect(lone.replica.has(stray.id)).toBe(true);
  expect(lone.text()).toContain('stray ');
  expect(lone.text().length).toBe(100 + 'stray '.length);
  // From now on all of it stays: names may have to be read again.
  lone.batches('link', author.write('x'));
  lone.pass(recalledForMs + 500);
  expect(inMemory(lone)).toBe(lone.replica.delivered.length);
});

test('[SYNC41] what rots while memory does without it is told as lost, differs from what peers hold, and is taken from them', () => {
  const { lone, disk, authors, batches } = heard(100);
  const [lost] = batches.slice(40) as [Batch];
  const root = toHex(lone.replica.durableRoot);
  disk.rotten.add(lost.id);
  lone.pass(scrubEveryMs + 1000);
  expect(lone.replica.status().lost).toBe(1);
  expect(toHex(lone.replica.durableRoot)).not.toBe(root);
  lone.meet('again', authors[0].replicaId);
  lone.batches('again', lost);
  lone.pass(1000);
  expect(lone.replica.status().lost).toBe(0);
  expect(toHex(lone.replica.durableRoot)).toBe(root);
  expect(lone.transactions.at(-1)?.batches?.map(({ batchId }) => batchId)).toEqual([lost.id]);
  expect(lone.text().length).toBe(100);
});
