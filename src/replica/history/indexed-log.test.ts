/** What a log says about its batches, whether they are in memory or on the disk alone. */
import { expect, test } from 'vitest';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { BatchLog, type Admission } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { BatchIndex, indexKeyBytes } from './batch-index.ts';
import { keyOf } from '../../sync/merkle.testing.ts';

const authors = 5;

/** Each batch uses three counters and has no signature. */
function after(author: number, previous: Batch | undefined, firstCounter: number, salt = ''): Batch {
  const replicaId = author.toString(16).padStart(32, '0') as ReplicaId;
  const sequence = previous === undefined ? 0 : previous.sequence + 1;
  const operations = {
    documentId: '0'.repeat(32) as never,
    kind: 1,
    counters: 3,
    operations: new Uint8Array(),
  };
  return {
    spaceId: '0'.repeat(32) as SpaceId,
    replicaId,
    incarnation: author,
    sequence,
    previous: previous?.id,
    dependencies: [],
    stamp: { wallMs: 0, logical: 0 },
    id: keyOf(`${replicaId} ${String(sequence)} ${salt}`) as BatchId,
    body: { type: 'operations', firstCounter, sections: [operations] },
    signature: new Uint8Array(64),
    bytes: new Uint8Array(16 * (1 + (sequence % 50))),
  };
}

/**
 * Logs of some authors, delivered and on the disk. One author writes as much as all others
 * together.
 */
function written(count: number) {
  const log: BatchLog = new BatchLog(nobleCrypto, {
    holdsBack: (_, forkIndex) => forkIndex !== undefined && !log.delivered.isWhole,
  });
  const index = new BatchIndex(
    log,
    Uint8Array.from({ length: indexKeyBytes }, (_, n) => n ** 2 + 7 * n + 1),
  );
  log.delivered.useStoredIndex(index);
  const batches: Batch[] = [];
  const last = new Map<number, Batch>();
  for (let n = 0; n < count; n++) {
    const author = n % 2 === 0 ? 0 : n % authors;
    const previous = last.get(author);
    const batch = after(author, previous, previous === undefined ? 0 : 3 * (previous.sequence + 1));
    log.admit(batch, one => index.add(one));
    last.set(author, batch);
    batches.push(batch);
  }
  return { log, batches };
}

/** Everything that one can ask a log. */
const saidBy = (log: BatchLog, batches: readonly Batch[]) =>
  batches.map(({ id, replicaId, sequence, bytes }, logIndex) => [
    log.logIndexOf(id),
    ...[log.find(id)!, log.at(logIndex)].map(known => ({ ...known, length: known.length >= bytes.length })),
    log.nameAt(logIndex),
    log.isTip(id),
    log.logIndexIn(replicaId, sequence),
    log.countBeyond(new Map([[replicaId, sequence]])),
    log.firstBeyond(new Map([[replicaId, sequence]])),
  ]);

test(
  '[SYNC120] a log says the same of its batches after memory has dropped them, and keeps only the rest',
  { tags: 'slow' },
  () => {
    const { log, batches } = written(3000);
    const before = saidBy(log, batches);
    log.delivered.letGo(2900);
    expect([...log.delivered]).toEqual(
      batches.map((batch, logIndex) => (logIndex < 2900 ? undefined : batch)),
    );
    expect(saidBy(log, batches)).toEqual(before);
    log.delivered.putBack(batches.slice(0, 2900).reverse());
    expect(log.delivered.isWhole).toBe(true);
    expect([...log.delivered]).toEqual(batches);
    log.delivered.letGo(3000);
    expect([...log.delivered].every(batch => batch === undefined)).toBe(true);
    expect(saidBy(log, batches)).toEqual(before);
    // Each log goes on.
    const end = log.tailOf(batches[0]!.replicaId)!.nextCounter;
    expect(log.admit(after(0, batches[2998], end + 1, 'early'), () => undefined)).toBe('counter-jump');
    expect(log.admit(after(0, batches[2998], end), () => undefined)).toBe('delivered');
  },
);

test('[SYNC122] a fork in a part of the log that is not in memory waits, and is then refused if its counters do not fit', () => {
  const { log, batches } = written(100);
  log.delivered.letGo(90);
  const nextCounter = 3 * (batches[40]!.sequence + 1);
  const [good, bad] = [
    after(0, batches[40], nextCounter, 'good'),
    after(0, batches[40], nextCounter + 1, 'bad'),
  ];
  expect(log.admit(bad, () => undefined)).toBe('waiting');
  expect(log.admit(good, () => undefined)).toBe('waiting');
  log.delivered.putBack(batches);
  const [delivered, refused]: [Batch[], [Batch, Admission][]] = [[], []];
  log.release(
    batch => delivered.push(batch),
    (batch, why) => refused.push([batch, why]),
  );
  expect(delivered).toEqual([good]);
  expect(refused).toEqual([[bad, 'counter-jump']]);
  const before = saidBy(log, batches);
  log.pasts.update();
  log.delivered.letGo(90);
  expect(saidBy(log, batches)).toEqual(before);
  expect(log.tailOf(batches[0]!.replicaId)).toEqual({ id: batches[40]?.id, nextCounter });
});
