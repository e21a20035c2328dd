/** The contract of the Store port. Every adapter passes these tests in its own environment. */
import { afterEach, describe, expect, test } from 'vitest';
import type { BatchId, ReplicaId } from '../base/ids.ts';
import { SeededRandom } from '../base/random.ts';
import { damage, flipped } from './damage.testing.ts';
import type { RecordKind } from './records.ts';
import type { AgreementRow, BatchKey, DamagedRecord, Snapshot, Store, StoredBatch } from './store.ts';

const alice = 'a'.repeat(32) as ReplicaId;
const bob = 'b'.repeat(32) as ReplicaId;

function batchOf(replicaId: ReplicaId, sequence: number, mark = 'c'): StoredBatch {
  const bytes = Uint8Array.of(sequence, 1, 2, 3);
  return { replicaId, sequence, batchId: mark.repeat(64) as BatchId, bytes };
}

export type Change = readonly [n: number, value: Uint8Array];

/** What the disk has under a store, for tests that damage it. */
export interface StoredValues {
  /** The stored values, in the order of their keys. */
  read(kind: RecordKind): Promise<Uint8Array[]>;
  /** Replaces the n-th of them by other bytes, past the store. */
  write(kind: RecordKind, changes: readonly Change[]): Promise<void>;
}

interface OpenedStores {
  readonly first: Store;
  readonly second: Store;
  readonly values: StoredValues;
}

/**
 * `open` returns two handles on one fresh store, like two tabs of a device. If only one process can
 * have a store open, both are the same handle.
 */
export function storeSuite(name: string, open: () => Promise<OpenedStores>): void {
  describe(name, () => {
    const opened: Store[] = [];
    const openBoth = async () => {
      const stores = await open();
      opened.push(stores.first, stores.second);
      return stores;
    };
    afterEach(() => {
      for (const store of opened.splice(0)) store.close();
    });

    test('[DISK1] what was committed is loaded, by replica and sequence', async () => {
      const { first } = await openBoth();
      const batches = [batchOf(bob, 0), batchOf(alice, 300), batchOf(alice, 2)];
      const head = { replicaId: alice, sequence: 300, batchId: batchOf(alice, 300).batchId };
      const outbox = [{ replicaId: alice, sequence: 300 }];
      expect(await first.commit({ batches, heads: [head], outbox, durability: 'strict' })).toEqual({
        ok: true,
      });
      const loaded = await first.load();
      expect(loaded.batches.map(batch => [batch.replicaId, batch.sequence])).toEqual([
        [alice, 2],
        [alice, 300],
        [bob, 0],
      ]);
      expect([...(loaded.batches[1]?.bytes ?? [])]).toEqual([...batchOf(alice, 300).bytes]);
      expect(loaded.heads).toEqual([head]);
      expect(loaded.outbox).toEqual(outbox);
    });

    test('[DISK2] a batch written twice is one batch; two batches of a fork are two', async () => {
      const { first } = await openBoth();
      await first.commit({ batches: [batchOf(alice, 1), batchOf(alice, 1)], durability: 'relaxed' });
      await first.commit({ batches: [batchOf(alice, 1), batchOf(alice, 1, 'd')], durability: 'relaxed' });
      expect((await first.load()).batches.map(batch => batch.batchId[0])).toEqual(['c', 'd']);
    });

    test('[DISK3] a settled row leaves the outbox, others stay', async () => {
      const { first } = await openBoth();
      const rows = [1, 2, 3].map(sequence => ({ replicaId: alice, sequence }));
      await first.commit({ outbox: rows, durability: 'strict' });
      await first.commit({ settled: rows.slice(0, 2), durability: 'relaxed' });
      expect((await first.load()).outbox).toEqual(rows.slice(2));
    });

    test('[DISK4] a view into a larger buffer is stored as its own bytes only', async () => {
      const { first } = await openBoth();
      const whole = new Uint8Array(1000).fill(7);
      await first.commit({
        batches: [{ ...batchOf(alice, 0), bytes: whole.subarray(10, 14) }],
        durability: 'relaxed',
      });
      expect([...((await first.load()).batches[0]?.bytes ?? [])]).toEqual([7, 7, 7, 7]);
    });

    test('[DISK5] a closed store refuses and does not throw', async () => {
      const { first } = await openBoth();
      first.close();
      expect(await first.commit({ batches: [batchOf(alice, 0)], durability: 'strict' })).toMatchObject({
        ok: false,
        reason: 'closed',
      });
    });

    test('[DISK6] what one tab committed, another tab of the device loads', async () => {
      const { first, second } = await openBoth();
      await first.commit({ batches: [batchOf(alice, 0)], durability: 'strict' });
      await second.commit({ batches: [batchOf(bob, 0)], durability: 'strict' });
      expect((await first.load()).batches.length).toBe(2);
    });

    test('[DISK8] a value with a flipped bit, cut or under another key is reported as damaged and not loaded', async () => {
      const { first, values } = await openBoth();
      const batches = [0, 1, 2, 3].map(sequence => batchOf(alice, sequence));
      const head = { replicaId: alice, sequence: 3, batchId: batchOf(alice, 3).batchId };
      const outbox = [1, 2, 3].map(sequence => ({ replicaId: alice, sequence }));
      await first.commit({ batches, heads: [head], outbox, durability: 'strict' });
      const stored = await values.read('batch');
      await values.write('batch', [[0, flipped(stored[0]!, 3)]]);
      await values.write('batch', [[1, stored[1]!.slice(0, -1)]]);
      await values.write('batch', [[2, stored[3]!]]);
      const loaded = await first.load();
      expect(loaded.batches.map(({ sequence }) => sequence)).toEqual([3]);
      const damaged = batches.slice(0, 3).map(({ replicaId, sequence, batchId }) => {
        return { kind: 'batch', replicaId, sequence, batchId };
      });
      expect(loaded.damaged).toEqual(damaged);

      await values.write('head', [[0, flipped((await values.read('head'))[0]!, 90)]]);
      await values.write('outbox', [[1, new Uint8Array()]]);
      const again = await first.load();
      expect(again.heads).toEqual([]);
      // Its key is there, and an extra row does no harm.
      expect(again.outbox).toEqual(outbox);
      expect(again.damaged.filter(({ kind }) => kind !== 'batch')).toEqual([
        { kind: 'head', replicaId: alice },
        { kind: 'outbox', replicaId: alice, sequence: 2 },
      ]);
    });

    const snapshotOf = (mark: number, ...clock: [ReplicaId, number][]): Snapshot => {
      return { clock: new Map(clock), state: Uint8Array.of(mark, 2, 3) };
    };
    const positions = (batches: readonly StoredBatch[]) =>
      batches.map(({ replicaId, sequence, batchId }) => [replicaId, sequence, batchId[0]]);

    test('[DISK15] resuming loads the last snapshot and the batches after it', async () => {
      const { first, second } = await openBoth();
      const batches = [0, 1, 2, 3].map(sequence => batchOf(alice, sequence));
      const carol = 'c'.repeat(32) as ReplicaId;
      await first.commit({ batches: [...batches, batchOf(bob, 0), batchOf(carol, 0)], durability: 'strict' });
      expect((await first.resume()).batches.length).toBe(6);
      await first.commit({ snapshot: snapshotOf(1, [alice, 1]), durability: 'strict' });
      await second.commit({ snapshot: snapshotOf(7, [alice, 2], [bob, 1]), durability: 'strict' });
      const resumed = await first.resume();
      expect(resumed.snapshot?.clock).toEqual(
        new Map([
          [alice, 2],
          [bob, 1],
        ]),
      );
      expect([...(resumed.snapshot?.state ?? [])]).toEqual([7, 2, 3]);
      expect(positions(resumed.batches)).toEqual([
        [alice, 2, 'c'],
        [alice, 3, 'c'],
        [carol, 0, 'c'],
      ]);
      // Both batches of a fork are there.
      await first.commit({ batches: [batchOf(alice, 2, 'd')], durability: 'relaxed' });
      expect(positions((await first.resume()).batches).slice(0, 2)).toEqual([
        [alice, 2, 'c'],
        [alice, 2, 'd'],
      ]);
      const whole = await first.load();
      expect([whole.batches.length, whole.snapshot]).toEqual([7, undefined]);
    });

    test('[DISK15] resuming loads at least the first outbox row of each log', async () => {
      const { first } = await openBoth();
      const rows = [alice, bob].flatMap(replicaId => [3, 4, 300].map(sequence => ({ replicaId, sequence })));
      await first.commit({ outbox: rows, durability: 'strict' });
      const { outbox, damaged } = await first.resume();
      expect(damaged).toEqual([]);
      for (const replicaId of [alice, bob]) expect(outbox).toContainEqual({ replicaId, sequence: 3 });
    });

    test('[DISK16] without a snapshot, or with a damaged one, resuming loads everything', async () => {
      const { first, values } = await openBoth();
      const batches = [0, 1, 2].map(sequence => batchOf(alice, sequence));
      await first.commit({ batches, snapshot: snapshotOf(1, [alice, 3]), durability: 'strict' });
      expect((await first.resume()).batches).toEqual([]);
      await values.write('snapshot', [[0, flipped((await values.read('snapshot'))[0]!, 100)]]);
      const resumed = await first.resume();
      expect([resumed.batches.length, resumed.snapshot]).toEqual([3, undefined]);
      expect(resumed.damaged).toEqual([{ kind: 'snapshot' }]);
      const step = await first.scrub(undefined, 10);
      expect(step).toMatchObject({ damaged: [{ kind: 'snapshot' }] });
      await first.commit({ snapshot: null, durability: 'relaxed' });
      const without = await first.resume();
      expect([without.batches.length, without.snapshot, without.damaged]).toEqual([3, undefined, []]);
    });

    test('[DISK9] a scrub goes through everything, a few records at a time, and finds what is damaged', async () => {
      const { first, values } = await openBoth();
      const batches = [alice, bob].flatMap(replicaId => [0, 1, 2, 300].map(n => batchOf(replicaId, n)));
      const head = { replicaId: bob, sequence: 300, batchId: batchOf(bob, 300).batchId };
      await first.commit({ batches, heads: [head], durability: 'strict' });
      await values.write('batch', [[4, flipped((await values.read('batch'))[4]!, 77)]]);
      await values.write('head', [[0, flipped((await values.read('head'))[0]!, 77)]]);
      const whole: BatchKey[] = [];
      const damaged: DamagedRecord[] = [];
      let steps = 0;
      for (let after: BatchKey | undefined; steps === 0 || after !== undefined; steps++) {
        const step = await first.scrub(after, 3);
        if (!step.ok) throw new Error(step.reason);
        whole.push(...step.whole);
        damaged.push(...step.damaged);
        after = step.next;
      }
      expect(steps).toBe(3);
      expect(whole.map(({ replicaId, sequence }) => [replicaId, sequence])).toEqual([
        [alice, 0],
        [alice, 1],
        [alice, 2],
        [alice, 300],
        [bob, 1],
        [bob, 2],
        [bob, 300],
      ]);
      const { batchId } = batchOf(bob, 0);
      expect(damaged).toEqual([
        { kind: 'head', replicaId: bob },
        { kind: 'batch', replicaId: bob, sequence: 0, batchId },
      ]);
    });

    test('[DISK9] a closed store is not scrubbed', async () => {
      const { first } = await openBoth();
      first.close();
      expect(await first.scrub(undefined, 10)).toEqual({ ok: false, reason: 'closed' });
    });

    test('[DISK8] what is damaged is whole again once it is written again', async () => {
      const { first, values } = await openBoth();
      await first.commit({ batches: [batchOf(alice, 0)], durability: 'strict' });
      await values.write('batch', [[0, new Uint8Array([1, 2, 3])]]);
      expect((await first.load()).damaged.length).toBe(1);
      await first.commit({ batches: [batchOf(alice, 0)], durability: 'relaxed' });
      const { batches, damaged } = await first.load();
      expect([...(batches[0]?.bytes ?? [])]).toEqual([...batchOf(alice, 0).bytes]);
      expect(damaged).toEqual([]);
    });

    test('[DISK15] Raft’s records are loaded by key, overwritten, deleted, and reported when damaged', async () => {
      const { first, values } = await openBoth();
      const row = (n: number, ...bytes: number[]) => ({
        key: Uint8Array.of(0, n),
        value: Uint8Array.of(...bytes),
      });
      await first.commit({ agreement: [row(3, 3), row(1, 1), row(2, 2, 2)], durability: 'strict' });
      const forgotten = [row(3).key, row(1).key];
      await first.commit({ agreement: [row(1, 9)], forgotten, durability: 'strict' });
      const plain = ({ key, value }: AgreementRow) => [...key, ...value];
      const loaded = await first.load();
      expect(loaded.agreement.map(plain)).toEqual([
        [0, 1, 9],
        [0, 2, 2, 2],
      ]);
      await values.write('agreement', [[0, flipped((await values.read('agreement'))[0]!, 75)]]);
      const again = await first.load();
      expect(again.agreement.map(plain)).toEqual([[0, 2, 2, 2]]);
      expect(again.damaged.map(one => one.kind === 'agreement' && [...one.key])).toEqual([[0, 1]]);
    });

    test(
      '[DISK8] 10,000 flips and cuts of stored values: every one is found, and nothing else is',
      { tags: 'rest' },
      async () => {
        const { first, values } = await openBoth();
        const random = new SeededRandom(7);
        const bytesOfLength = (length: number) => Uint8Array.from({ length }, () => random.below(256));
        const batches = Array.from({ length: 100 }, (_, sequence): StoredBatch => {
          return { ...batchOf(alice, sequence), bytes: bytesOfLength(1 + random.below(400)) };
        });
        await first.commit({ batches, durability: 'strict' });
        const stored = await values.read('batch');
        const rounds = 10_000 / batches.length;
        for (let round = 0; round < rounds; round++) {
          // All except one, which has to stay whole.
          const spared = random.below(batches.length);
          const changes = stored.map(
            (value, n) => [n, n === spared ? value : damage(value, random)] as const,
          );
          await values.write('batch', changes);
          const { batches: loaded, damaged } = await first.load();
          expect(loaded.map(({ sequence }) => sequence)).toEqual([spared]);
          expect(loaded[0]?.bytes).toEqual(batches[spared]?.bytes);
          expect(damaged.length).toBe(batches.length - 1);
        }
      },
    );
  });
}
