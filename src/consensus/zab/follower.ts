/**
 * Zab's follower role (the paper's algorithms 1 to 3, `f`): it accepts an epoch, takes over the log of its
 * leader, and then acknowledges what that one proposes.
 */
import { done, type StepResult } from '../results.ts';
import type { Entry, Snapshot } from './history.ts';
import type { ZabMessage } from './messages.ts';
import { lie, type RoleHost } from './role-host.ts';
import { isNext, isSame, type Zxid } from './zxid.ts';

export class Follower {
  readonly #server: RoleHost;
  /** Entries that came while it joins, and are not in its log yet. */
  #held: Entry[] = [];
  #committed: number;
  /** Its log is that of its leader, up to what it holds. */
  #isJoined = false;

  constructor(server: RoleHost) {
    this.#server = server;
    this.#committed = server.begunWith;
    server.send(server.leaderId, {
      type: 'follower-info',
      acceptedEpoch: server.history.acceptedEpoch,
    });
  }
  /** The entries in `#held` belong to the leader's log as much as those that it has stored. */
  stop(): void {
    if (this.#isJoined) for (const entry of this.#held) this.#server.append(entry);
  }
  /** Installs the leader's snapshot, and goes on as if it had joined with that state. */
  restore(snapshot: Snapshot): boolean {
    const server = this.#server;
    const { index } = snapshot;
    if (server.phase !== 'synchronization' || this.#isJoined || index <= server.delivered) return false;
    server.change({ restored: snapshot });
    server.settle(index);
    server.begunWith = server.committed = this.#committed = index;
    this.#held = [];
    const { acceptedEpoch: epoch, standing } = server.history;
    server.promise(server.leaderId, { type: 'ack-epoch', epoch, isNew: false, ...standing });
    return true;
  }

  receive(from: number, message: ZabMessage): StepResult {
    if (from !== this.#server.leaderId) return done;
    const isTrue = this.#take(message);
    if (isTrue) return done;
    this.#server.look();
    return lie;
  }
  /** Returns false if no correct leader sends this. */
  #take(message: ZabMessage): boolean {
    const { history, phase } = this.#server;
    switch (message.type) {
      case 'leader-info':
        return phase === 'discovery' && this.#accept(message.epoch);
      case 'diff':
        return phase === 'synchronization' && isSame(message.zxid, history.last);
      case 'trunc':
        return phase === 'synchronization' && this.#cut(message.zxid);
      case 'proposal':
        return phase !== 'discovery' && this.#onProposal(message.entry);
      case 'commit':
        return phase !== 'discovery' && this.#onCommit(message.zxid);
      case 'new-leader':
        if (phase !== 'synchronization' || message.epoch !== history.acceptedEpoch) return false;
        this.#join(message.epoch);
        return true;
      case 'up-to-date':
        if (phase !== 'synchronization' || !this.#isJoined) return false;
        this.#logHeld();
        this.#server.broadcast(this.#committed);
        return true;
      default:
        return false;
    }
  }

  #accept(epoch: number): boolean {
    const server = this.#server;
    const { acceptedEpoch, standing } = server.history;
    const isNew = epoch > acceptedEpoch;
    if (epoch < acceptedEpoch) {
      // Returns to the election. That leader will learn of the later epoch, and open one above it.
      server.look();
      return true;
    }
    if (isNew) server.change({ acceptedEpoch: epoch });
    server.phase = 'synchronization';
    server.promise(server.leaderId, { type: 'ack-epoch', epoch, isNew, ...standing });
    return true;
  }
  #cut(zxid: Zxid): boolean {
    const server = this.#server;
    const index = server.history.indexOf(zxid);
    if (index === undefined || index < server.delivered) return false;
    server.change({ cutTo: index });
    server.begunWith = server.committed = this.#committed = index;
    return true;
  }
  #onProposal(entry: Entry): boolean {
    const server = this.#server;
    const last = this.#held.at(-1)?.zxid ?? server.history.last;
    if (!isNext(last, entry.zxid)) return false;
    if (server.phase === 'broadcast') this.#log(entry);
    else this.#held.push(entry);
    return true;
  }
  #onCommit(zxid: Zxid): boolean {
    const server = this.#server;
    const held = this.#held.length === 0 ? -1 : this.#held.findIndex(entry => isSame(entry.zxid, zxid));
    const index = held < 0 ? server.history.indexOf(zxid) : server.history.lastIndex + held + 1;
    if (index === undefined) return false;
    this.#committed = Math.max(this.#committed, index);
    if (server.phase === 'broadcast') server.commit(index);
    return true;
  }
  /** The epoch and its entries are one atomic write, which is acknowledged once it is on disk. */
  #join(epoch: number): void {
    const server = this.#server;
    const entries = this.#held;
    this.#held = [];
    this.#isJoined = true;
    server.change({ currentEpoch: epoch, entries });
    server.promise(server.leaderId, { type: 'ack-new-leader', epoch });
    for (const { zxid } of entries) server.promise(server.leaderId, { type: 'ack', zxid });
  }
  #logHeld(): void {
    const held = this.#held;
    this.#held = [];
    for (const entry of held) this.#log(entry);
  }
  #log(entry: Entry): void {
    this.#server.append(entry);
    this.#server.promise(this.#server.leaderId, { type: 'ack', zxid: entry.zxid });
  }
}
