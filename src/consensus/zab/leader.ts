/**
 * Zab's leader role (the paper's algorithms 1 to 3, `l`). A server that is connected and no voter is served
 * all the same, and does not count.
 */
import { raftUncommittedBytesMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import { done, type ProposeResult, type StepResult } from '../results.ts';
import type { Value } from './history.ts';
import { everybody, isQuorum, quorumReached } from './members.ts';
import type { ZabMessage } from './messages.ts';
import { lie, type RoleHost } from './role-host.ts';
import { isBefore, isBehind, isSame, type Standing, type Zxid } from './zxid.ts';

export const bytesOf = (value: Value): number =>
  16 + (value.type === 'command' ? value.data.length : 8 * value.voters.length);

export class Leader {
  readonly #server: RoleHost;
  /** 0 until a majority has told which epochs it had accepted. */
  #epoch = 0;
  /** Who is connected, and the epoch that it had accepted. */
  readonly #connected = new Map<MemberId, number>();
  /** They accepted this epoch, and no other leader's of the same number. */
  readonly #accepted = new Set<MemberId>();
  /** They accepted this epoch, and are to be synchronised from their last entry on. */
  readonly waiting = new Map<MemberId, Zxid>();
  /** Their logs end before this one begins: they need a snapshot first. */
  readonly behind = new Set<MemberId>();
  /** They are sent all that is proposed. */
  readonly #forwarding = new Set<MemberId>();
  /** They have the epoch and its beginning on disk, and whether they are still here. */
  readonly #joined = new Map<MemberId, boolean>();
  /** Up to which index each has the log on disk; also those who left, who keep it. */
  readonly #acked = new Map<MemberId, number>();
  /** Its epoch and last zxid when it was elected. Nobody in its quorum may be ahead of that. */
  readonly #standing: Standing;
  #uncommittedBytes = 0;

  constructor(server: RoleHost) {
    this.#server = server;
    this.#standing = server.history.standing;
    this.#connected.set(server.id, server.history.acceptedEpoch);
  }
  lost(peer: MemberId): void {
    const { waiting, behind } = this;
    for (const some of [this.#connected, this.#accepted, waiting, behind, this.#forwarding])
      some.delete(peer);
    if (this.#joined.has(peer)) this.#joined.set(peer, false);
    // Those whom a change brings may still be on their way.
    const { voters } = this.#server.history.members;
    const isConnected = (id: MemberId): boolean => this.#connected.has(id);
    if (this.#server.phase !== 'discovery' && !isQuorum({ voters }, isConnected)) this.#server.look();
  }
  /** Among those who vote, or may soon. */
  #isMember(id: MemberId): boolean {
    return everybody(this.#server.history.members).includes(id);
  }
  #isQuorum(of: { has(id: MemberId): boolean }): boolean {
    return isQuorum(this.#server.history.members, id => of.has(id));
  }

  receive(from: MemberId, message: ZabMessage): StepResult {
    switch (message.type) {
      case 'follower-info':
        this.#onFollower(from, message.acceptedEpoch);
        return done;
      case 'ack-epoch':
        if (message.epoch === this.#epoch) this.#onAccepted(from, message, message.isNew);
        return done;
      case 'ack-new-leader':
        if (message.epoch === this.#epoch) this.#onJoined(from);
        return done;
      case 'ack':
        return this.#onAck(from, message.zxid);
      default:
        return lie;
    }
  }

  // ── Discovery ─────────────────────────────────────────────────────────────────────────────────────────────

  #onFollower(from: MemberId, acceptedEpoch: number): void {
    const server = this.#server;
    this.#connected.set(from, acceptedEpoch);
    if (this.#epoch === 0) this.open();
    else if (acceptedEpoch <= this.#epoch) server.send(from, { type: 'leader-info', epoch: this.#epoch });
    // That server would never follow this epoch, so a higher one has to be opened.
    else if (this.#isMember(from)) server.look();
  }
  /** Opens the epoch after all that a majority has accepted, once that is known. */
  open(): void {
    const server = this.#server;
    if (!this.#isQuorum(this.#connected)) return;
    const epoch = Math.max(...this.#connected.values()) + 1;
    this.#epoch = epoch;
    server.change({ acceptedEpoch: epoch });
    for (const follower of this.#connected.keys())
      if (follower !== server.id) server.send(follower, { type: 'leader-info', epoch });
    server.promise(server.id, { type: 'ack-epoch', epoch, isNew: true, ...this.#standing });
  }
  #onAccepted(from: MemberId, standing: Standing, isNew: boolean): void {
    const server = this.#server;
    this.behind.delete(from);
    if (from !== server.id) this.waiting.set(from, standing.last);
    if (server.phase !== 'discovery') return;
    // A follower that is ahead may have committed entries that this leader lacks, so the quorum must come
    // from the others.
    if (isNew && !isBehind(this.#standing, standing)) this.#accepted.add(from);
    if (!this.#isQuorum(this.#accepted)) return;
    server.phase = 'synchronization';
    server.change({ currentEpoch: this.#epoch });
    server.promise(server.id, { type: 'ack-new-leader', epoch: this.#epoch });
  }

  // ── Synchronisation ───────────────────────────────────────────────────────────────────────────────────────

  synchronise(follower: MemberId): void {
    const server = this.#server;
    const { history } = server;
    const last = this.waiting.get(follower);
    if (last === undefined || server.phase === 'discovery') return;
    this.waiting.delete(follower);
    if (isBefore(last, history.compacted.zxid)) {
      this.behind.add(follower);
      return;
    }
    // All that it was elected with is to be committed.
    const committed = server.phase === 'broadcast' ? server.committed : server.begunWith;
    const common = Math.min(history.upTo(last), committed);
    const zxid = history.zxidAt(common);
    server.send(follower, { type: isSame(zxid, last) ? 'diff' : 'trunc', zxid });
    for (let index = common + 1; index <= history.lastIndex; index++) {
      const entry = history.at(index);
      if (entry === undefined) break;
      server.send(follower, { type: 'proposal', entry });
      if (index <= committed) server.send(follower, { type: 'commit', zxid: entry.zxid });
    }
    server.send(follower, { type: 'new-leader', epoch: this.#epoch });
    // Whatever it had beyond that is gone, and does not count any more.
    this.#acked.set(follower, common);
    this.#forwarding.add(follower);
  }
  #onJoined(from: MemberId): void {
    const server = this.#server;
    const { history } = server;
    this.#joined.set(from, true);
    if (server.phase === 'broadcast') {
      server.send(from, { type: 'up-to-date', epoch: this.#epoch });
      return;
    }
    if (!this.#isQuorum(this.#joined)) return;
    server.broadcast(history.lastIndex);
    for (const [follower, isHere] of this.#joined)
      if (isHere && follower !== server.id) server.send(follower, { type: 'up-to-date', epoch: this.#epoch });
  }

  // ── Broadcast ─────────────────────────────────────────────────────────────────────────────────────────────

  propose(value: Value): ProposeResult {
    const server = this.#server;
    const { history } = server;
    if (!this.#isMember(server.id)) return { ok: false, reason: 'not-member' };
    if (this.#uncommittedBytes > raftUncommittedBytesMax) return { ok: false, reason: 'too-much-pending' };
    // One change at a time.
    if (value.type === 'members' && history.members.next !== undefined)
      return { ok: false, reason: 'too-much-pending' };
    const counter = history.last.epoch === this.#epoch ? history.last.counter + 1 : 1;
    const entry = { zxid: { epoch: this.#epoch, counter }, value };
    this.#uncommittedBytes += bytesOf(value);
    server.append(entry);
    for (const follower of this.#forwarding) server.send(follower, { type: 'proposal', entry });
    server.promise(server.id, { type: 'ack', zxid: entry.zxid });
    return { ok: true, index: history.lastIndex };
  }
  #onAck(from: MemberId, zxid: Zxid): StepResult {
    const index = this.#server.history.indexOf(zxid);
    if (index === undefined) return isBefore(this.#server.history.compacted.zxid, zxid) ? lie : done;
    this.#acked.set(from, Math.max(index, this.#acked.get(from) ?? 0));
    if (this.#server.phase === 'broadcast') this.#commit();
    return done;
  }
  #commit(): void {
    const server = this.#server;
    const { history } = server;
    const before = server.committed;
    for (;;) {
      const reached = quorumReached(history.members, id => this.#acked.get(id));
      if (reached <= server.committed) break;
      for (let index = server.committed + 1; index <= reached; index++) {
        const entry = history.at(index);
        if (entry !== undefined) this.#uncommittedBytes -= bytesOf(entry.value);
      }
      // With a change of members others count from then on.
      server.commit(reached);
    }
    if (server.committed === before) return;
    const zxid = history.zxidAt(server.committed);
    for (const follower of this.#forwarding) server.send(follower, { type: 'commit', zxid });
  }
}
