/** A batch on its way through an overlay: a tree that forms, is torn, and grows together. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { knownPeersMax } from '../../base/limits.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import { batchOf, breaksWithTypists, hunt, idOf, Ring } from '../ring.testing.ts';
import { graftAfterMs, nameAfterMs, Broadcast } from './broadcast.ts';

describe('a broadcast tree', () => {
  test('[SYNC70] after one batch, whatever is pushed comes to each member once', { tags: 'rest' }, () => {
    for (const seed of [1, 2, 3]) {
      const ring = new Ring(40, seed);
      ring.write(0, 1);
      ring.run(2000);
      expect(ring.holders(1)).toBe(40);
      for (let n = 2; n < 12; n++) {
        ring.pushes = 0;
        ring.write(0, n);
        ring.run(2000);
        expect(ring.holders(n)).toBe(40);
        expect(ring.pushes).toBe(39);
      }
    }
  });

  test('[SYNC70] any member’s batches reach everyone', () => {
    const ring = new Ring(30, 4);
    for (let n = 1; n < 30; n++) {
      ring.write(n, n);
      ring.run(1500);
      expect(ring.holders(n)).toBe(30);
    }
  });

  test('[SYNC70] authors who write at once do not prune each other’s trees', () => {
    for (const seed of [1, 2, 3]) expect(breaksWithTypists(new Ring(30, seed))).toBeUndefined();
  });

  test('[SYNC71] when the tree breaks, announced batches are requested, and the tree is repaired', () => {
    for (const seed of [1, 2, 3, 4]) {
      const ring = new Ring(40, seed);
      for (const n of [1, 2]) {
        ring.write(0, n);
        ring.run(2000);
      }
      // Kills a fifth of them at once, never two neighbours on the ring.
      for (let n = 3; n < 40; n += 5) ring.kill(n);
      ring.write(0, 3);
      ring.run(30 * (nameAfterMs + graftAfterMs));
      expect(ring.holders(3)).toBe(32);
      ring.write(0, 4);
      ring.run(30 * (nameAfterMs + graftAfterMs));
      ring.pushes = 0;
      ring.write(0, 5);
      ring.run(2000);
      expect(ring.holders(5)).toBe(32);
      expect(ring.pushes).toBeLessThan(40);
    }
  });

  test('[SYNC72] an announced batch that has arrived meanwhile is not requested', () => {
    const ring = new Ring(20, 7);
    ring.write(0, 1);
    ring.run(2000);
    ring.loses = 'graft';
    ring.write(0, 2);
    ring.run(5000);
    expect(ring.holders(2)).toBe(20);
    expect(ring.nodes.every(({ broadcast }) => broadcast.nextDueMs() === Infinity)).toBe(true);
  });
});

describe('one member of a broadcast tree', () => {
  const alone = (isCrowd: boolean, roundTripMs?: number) => {
    const sent: { peer: ReplicaId; message: SyncMessage }[] = [];
    const clock = { ms: 0 };
    const broadcast = new Broadcast({
      nowMs: () => clock.ms,
      isCrowd: () => isCrowd,
      neighbours: () => [idOf(1), idOf(2), idOf(3)],
      roundTripMsTo: () => roundTripMs,
      send: (peer, message) => sent.push({ peer, message }),
    });
    return { broadcast, sent, clock };
  };

  test('[SYNC73] in a full mesh nothing is forwarded, announced or pruned', () => {
    const { broadcast, sent, clock } = alone(false);
    broadcast.came(idOf(1), batchOf(1), true);
    broadcast.admitted(batchOf(1), idOf(1));
    broadcast.came(idOf(2), batchOf(1), false);
    clock.ms = 5000;
    broadcast.tick(5000);
    expect(sent).toEqual([]);
  });

  test('[SYNC74] what is forged is not passed on, and its sender is no parent', () => {
    const { broadcast, sent } = alone(true);
    broadcast.came(idOf(1), batchOf(1), true);
    broadcast.forged(batchOf(1), idOf(1));
    expect(broadcast.eager(idOf(0))).toEqual([idOf(2), idOf(3)]);
    broadcast.came(idOf(2), batchOf(1), true);
    broadcast.admitted(batchOf(1), idOf(2));
    expect(sent.map(({ peer, message }) => [peer, message.type])).toEqual([[idOf(3), 'push']]);
  });

  test('[SYNC70] a second copy prunes its sender for that author, unless it is the parent', () => {
    const { broadcast, sent } = alone(true);
    for (const peer of [1, 1, 2]) broadcast.came(idOf(peer), batchOf(1, 7), true);
    expect(sent).toEqual([{ peer: idOf(2), message: { type: 'prune', author: idOf(7) } }]);
  });

  test('[SYNC70] invented authors evict trees, and take no more memory', () => {
    const { broadcast } = alone(true);
    for (let n = 0; n <= knownPeersMax; n++) broadcast.pruned(idOf(1), idOf(100 + n));
    expect(broadcast.eager(idOf(100))).toContain(idOf(1));
    expect(broadcast.eager(idOf(101))).not.toContain(idOf(1));
  });

  test.each([
    [10, 150],
    [100, 200],
    [900, 500],
    [undefined, 500],
  ])(
    '[SYNC71] with a round trip of %s ms, an announced batch is requested after %i ms',
    (roundTripMs, waitMs) => {
      const { broadcast } = alone(true, roundTripMs);
      broadcast.named(idOf(1), ['ab'.repeat(16)]);
      expect(broadcast.nextDueMs()).toBe(waitMs);
    },
  );

  test('[SYNC75] a batch received in answer to a request is not broadcast, but left to anti-entropy', () => {
    const { broadcast, sent } = alone(true);
    broadcast.admitted(batchOf(1), idOf(1));
    expect(sent).toEqual([]);
  });

  test('[SYNC71] announced batches that never arrive are forgotten once each announcer was asked', () => {
    const { broadcast, sent, clock } = alone(true);
    const keys = ['ab'.repeat(16), 'cd'.repeat(16)];
    for (const peer of [1, 2]) broadcast.named(idOf(peer), keys);
    for (; clock.ms < 5000; clock.ms += 50) broadcast.tick(clock.ms);
    expect(sent).toEqual([
      { peer: idOf(1), message: { type: 'graft', keys } },
      { peer: idOf(2), message: { type: 'graft', keys } },
    ]);
    expect(broadcast.nextDueMs()).toBe(Infinity);
  });
});

test(
  '[SYNC70] [SYNC71] sixty overlays: each batch comes to all, once, and a torn tree grows together',
  { tags: 'rest' },
  () => {
    expect(hunt(60)).toBeUndefined();
  },
);
