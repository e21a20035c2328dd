/** Carets and acknowledgements of members that we have no link with. */
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { noticesMax } from '../../base/limits.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { signatureOf, isSignedBy } from '../../sim/signer.ts';
import { noticeMessage, type Notice } from '../../sync/notice.ts';
import type { Effect } from '../effects.ts';
import { Notices } from './notices.ts';

const idOf = (n: number) => n.toString(16).padStart(32, '0') as ReplicaId;
const keyOf = (n: number) => new Uint8Array(32).fill(n);
const hashOf = (n: number) => new Uint8Array(8).fill(n);
const sessionOf = (n: number) => n.toString(16).padStart(32, 'a');

function noticeOf(n: number, { session = sessionOf(n), sequence = 1, hash = 9, update = [n] } = {}): Notice {
  const said = {
    replicaId: idOf(n),
    session,
    sequence,
    stateHash: hashOf(hash),
    update: Uint8Array.from(update),
  };
  return { ...said, signature: signatureOf(keyOf(n), noticeMessage(said)) };
}

/** One member among others that are only names. */
class Lone {
  nowMs = 0;
  hash = hashOf(1);
  update = Uint8Array.of(0);
  crowd = true;
  neighbours: ReplicaId[] = [idOf(1), idOf(2)];
  readonly members = new Map<ReplicaId, { session: string; deviceKey: Uint8Array }>();
  readonly sent: (readonly [ReplicaId, Notice])[] = [];
  readonly came: ReplicaId[] = [];
  readonly agreed: ReplicaId[] = [];
  readonly refused: string[] = [];
  presentCount = 10;
  messages = 0;
  verifies = 0;
  #token = 0;
  readonly notices: Notices;

  constructor() {
    for (let n = 1; n <= 9; n++) this.members.set(idOf(n), { session: sessionOf(n), deviceKey: keyOf(n) });
    this.notices = new Notices({
      replicaId: idOf(0),
      session: sessionOf(0),
      nowMs: () => this.nowMs,
      newToken: () => ++this.#token,
      emit: effect => this.#do(effect),
      refuse: reason => this.refused.push(reason),
      hasDistantMembers: () => this.crowd,
      neighbours: () => this.neighbours,
      memberOf: peer => this.members.get(peer),
      presentCount: () => this.presentCount,
      send: (peer, notices) => {
        this.messages++;
        for (const notice of notices) this.sent.push([peer, notice]);
      },
      stateHash: () => this.hash,
      presence: () => this.update,
      presenceCame: peer => this.came.push(peer),
      agrees: peer => this.agreed.push(peer),
    });
  }
  /** Does what its driver does, which wakes when something is due. */
  passUntil(nowMs: number): void {
    for (let due = this.notices.nextDueMs(); due <= nowMs; due = this.notices.nextDueMs()) {
      this.nowMs = Math.max(this.nowMs, due);
      this.notices.tick(this.nowMs);
    }
    this.nowMs = nowMs;
  }
  #do(effect: Effect): void {
    if (effect.type === 'sign') this.notices.signed(effect.token, signatureOf(keyOf(0), effect.message));
    else if (effect.type === 'verify') {
      this.verifies++;
      const holds = isSignedBy(effect.deviceKey, effect.message, effect.signature);
      this.notices.verified(effect.token, holds);
    }
  }
}

describe('a notice (a member’s signed presence and state hash, flooded to peers)', () => {
  test('[SYNC100] is signed and goes to all neighbours, soon after the caret moves and when disk writes have settled', () => {
    const lone = new Lone();
    lone.notices.tick(0);
    lone.passUntil(0);
    expect(lone.sent.map(([peer]) => peer)).toEqual([idOf(1), idOf(2)]);
    const [, first] = lone.sent[0] ?? [];
    expect(first && isSignedBy(keyOf(0), noticeMessage(first), first.signature)).toBe(true);
    lone.passUntil(1100);
    expect(lone.sent.length).toBe(2);
    lone.update = Uint8Array.of(7);
    lone.notices.presenceChanged();
    lone.passUntil(1100);
    expect(lone.sent.length).toBe(4);
    lone.hash = hashOf(2);
    lone.notices.diskChanged();
    lone.passUntil(2000);
    expect(lone.sent.length).toBe(4);
    lone.passUntil(2200);
    expect(lone.sent.length).toBe(6);
    expect(lone.sent.at(-1)?.[1].stateHash).toEqual(hashOf(2));
  });

  test('[SYNC100] is not sent in a full mesh', () => {
    const lone = new Lone();
    lone.crowd = false;
    lone.notices.tick(0);
    expect(lone.sent).toEqual([]);
    expect(lone.notices.nextDueMs()).toBe(Infinity);
  });

  test('[SYNC101] is accepted once, and forwarded to all but the peers that sent it', () => {
    const lone = new Lone();
    lone.neighbours = [idOf(1), idOf(2), idOf(3)];
    const notice = noticeOf(5);
    lone.notices.came(idOf(1), notice);
    lone.notices.came(idOf(2), notice);
    lone.passUntil(0);
    expect(lone.sent.filter(([, { replicaId }]) => replicaId === idOf(5))).toEqual([[idOf(3), notice]]);
    expect(lone.came).toEqual([idOf(5)]);
    expect(lone.verifies).toBe(1);
    lone.notices.came(idOf(2), noticeOf(5, { sequence: 0 }));
    expect(lone.came.length).toBe(1);
  });

  test('[SYNC101] shares a message with those that come within a tenth of a second, so that a large idle group sends little', () => {
    const lone = new Lone();
    lone.passUntil(200);
    lone.messages = lone.sent.length = 0;
    lone.notices.came(idOf(1), noticeOf(4));
    lone.passUntil(200);
    expect(lone.messages).toBe(1);
    for (const n of [5, 6, 7, 8]) lone.notices.came(idOf(1), noticeOf(n));
    // What the other side says meanwhile is no news to that side.
    for (const n of [5, 6]) lone.notices.came(idOf(2), noticeOf(n));
    lone.passUntil(299);
    expect(lone.messages).toBe(1);
    lone.passUntil(300);
    expect(lone.messages).toBe(2);
    expect(lone.sent.slice(1).map(([, { replicaId }]) => replicaId)).toEqual([idOf(7), idOf(8)]);
  });

  test('[SYNC102] that the member did not sign is neither applied nor forwarded', () => {
    const lone = new Lone();
    lone.notices.came(idOf(1), { ...noticeOf(5), update: Uint8Array.of(66) });
    expect(lone.refused).toEqual(['notice: signature']);
    expect([lone.sent, lone.came, lone.agreed]).toEqual([[], [], []]);
    // It does not shut out the true one.
    lone.notices.came(idOf(2), noticeOf(5));
    expect(lone.came).toEqual([idOf(5)]);
  });

  test('[SYNC102] from a new session waits for that session’s membership record; from a departed member, it is never applied', () => {
    const lone = new Lone();
    const later = noticeOf(5, { session: sessionOf(50) });
    lone.notices.came(idOf(1), noticeOf(5, { sequence: 40 }));
    lone.notices.came(idOf(1), later);
    expect(lone.came.length).toBe(1);
    lone.members.set(idOf(5), { session: sessionOf(50), deviceKey: keyOf(5) });
    lone.notices.memberCame(idOf(5));
    expect(lone.came.length).toBe(2);
    lone.members.delete(idOf(5));
    lone.notices.memberGone(idOf(5));
    lone.notices.came(idOf(1), noticeOf(5, { session: sessionOf(50), sequence: 2 }));
    expect(lone.came.length).toBe(2);
  });

  test('[SYNC103] with the hash of our own disk says that its member’s disk holds all that ours does, now or later', () => {
    const lone = new Lone();
    lone.notices.came(idOf(1), noticeOf(5, { hash: 1 }));
    lone.notices.came(idOf(1), noticeOf(6, { hash: 2 }));
    expect(lone.agreed).toEqual([idOf(5)]);
    lone.hash = hashOf(2);
    lone.notices.tick(100);
    expect(lone.agreed).toEqual([idOf(5), idOf(6)]);
  });

  test('[SYNC104] of every known member is sent to a new neighbour, unless that neighbour sent it', () => {
    const lone = new Lone();
    lone.notices.came(idOf(1), noticeOf(5));
    lone.notices.came(idOf(1), noticeOf(3));
    lone.passUntil(500);
    lone.sent.length = 0;
    lone.neighbours.push(idOf(3));
    lone.notices.neighbourUp(idOf(3));
    lone.passUntil(1000);
    const told = lone.sent.filter(([, { replicaId }]) => replicaId !== idOf(0));
    expect(told.map(([peer, { replicaId }]) => [peer, replicaId])).toEqual([[idOf(3), idOf(5)]]);
  });

  test('[SYNC102] from an unknown member takes bounded memory, and does not block those of known members', () => {
    const lone = new Lone();
    for (let n = 100; n < 100 + 2 * noticesMax; n++)
      lone.notices.came(idOf(1), noticeOf(n % 250, { session: sessionOf(n) }));
    expect(lone.came).toEqual([]);
    lone.notices.came(idOf(1), noticeOf(5));
    expect(lone.came).toEqual([idOf(5)]);
  });
});

test(
  '[SYNC100] [SYNC103] each of fourteen sees the carets of all others, and counts all their copies once they rest',
  { tags: 'slow' },
  () => {
    const scene = new Scene({ replicas: 14, seed: 'notices' });
    scene.run(20_000);
    scene.type(3, 'words ');
    expect(scene.converge()).toBeDefined();
    for (const { index } of scene.running()) {
      const { process } = scene.peer(index);
      process.select(scene.document(), 2, 2);
    }
    scene.run(4000);
    for (const { index } of scene.running()) {
      const { replica } = scene.peer(index);
      const { pill, peers } = replica.status();
      expect(pill).toMatchObject({ type: 'together', holding: 14, known: 14 });
      for (const { replicaId, behind } of peers) {
        expect(replica.presenceOf(replicaId)?.selection).toBeDefined();
        expect(behind).toBe(0);
      }
    }
  },
);
