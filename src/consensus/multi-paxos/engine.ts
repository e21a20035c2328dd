/**
 * Multi-Paxos as an implementation of the engine interface (`../engine.ts`). It encodes messages, and sends
 * promises and acknowledgements only once the disk has them.
 */
import { raftEntriesMax, snapshotBytesMax } from '../../base/limits.ts';
import type { Engine, EngineHost, IsReadable, Write } from '../engine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import type { InstallSnapshot, Message } from './messages.ts';
import { Paxos, type Outgoing, type PaxosConfig } from './paxos.ts';
import { MemorySlots, type Snapshot, type SlotChange, type StoredSlots } from './slots.ts';

export type MultiPaxosEngineConfig = Omit<PaxosConfig, 'messageBytesMax'> & {
  readonly messageBytesMax?: number;
};

interface PaxosWrite extends Write<SlotChange> {
  /** Messages to send once this write is on disk. */
  readonly promises: readonly Outgoing[];
  readonly restores?: boolean;
}
const nothing = new Uint8Array(0);

export class MultiPaxosEngine implements Engine<SlotChange> {
  /** Slots are forgotten only below a snapshot, so a member that needs one is sent the last. */
  readonly wantsSnapshot = false;
  /** Any member sends snapshots: after a change of voters, only removed members may have one. */
  readonly sendsSnapshots = true;
  readonly paxos: Paxos;
  readonly slots: MemorySlots;
  readonly #host: EngineHost<SlotChange>;
  /** The prefix of each message. */
  readonly #before: Uint8Array;
  /** Writes in progress. */
  #writes: PaxosWrite[] = [];
  #stored: Outgoing[] = [];
  /** Commands to forward to the leader. */
  #commands: Uint8Array[] = [];
  readonly #sendingSnapshot = new Set<MemberId>();
  #hasWork = true;

  constructor(
    config: MultiPaxosEngineConfig,
    stored: StoredSlots,
    host: EngineHost<SlotChange>,
    before: Uint8Array,
  ) {
    this.#host = host;
    this.#before = before;
    this.slots = MemorySlots.restored(stored);
    this.paxos = new Paxos({ messageBytesMax: 256 * 1024, ...config }, this.slots);
  }

  get leaderId(): MemberId {
    return this.paxos.leaderId;
  }
  get isLeader(): boolean {
    return this.paxos.isLeader;
  }
  get era(): number {
    return this.paxos.ballot.round;
  }
  get snapshot(): Snapshot | undefined {
    return this.slots.snapshot;
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.#hasWork = true;
    this.paxos.tick();
  }
  propose(data: Uint8Array): ProposeResult {
    this.#hasWork = true;
    const { leaderId } = this.paxos;
    if (this.isLeader || leaderId === nobody) return this.paxos.propose({ type: 'command', data });
    this.#commands.push(data);
    return { ok: true };
  }
  changeVoters(voters: readonly MemberId[]): ProposeResult {
    this.#hasWork = true;
    return this.paxos.changeVoters(voters);
  }
  read(context: Uint8Array): void {
    this.#hasWork = true;
    const { leaderId, id } = this.paxos;
    if (leaderId === id) this.paxos.read(id, context);
    else if (leaderId !== nobody) this.#send({ to: [leaderId], message: { type: 'read', context } });
  }
  receive(from: MemberId, bytes: Uint8Array): void {
    const decoded = decodeMessage(bytes);
    if (!decoded.ok || decoded.value.type === 'install-snapshot') {
      this.#host.misread(from, 'malformed', decoded.ok ? 'a snapshot in one piece' : decoded.reason);
      return;
    }
    const message = decoded.value;
    // Only a ballot's owner may send in its name.
    const isOwn =
      message.type === 'prepare' ||
      message.type === 'canvass' ||
      message.type === 'accept' ||
      message.type === 'heartbeat';
    if (isOwn && message.ballot.owner !== from) this.#host.misread(from, 'misnamed', 'not its ballot');
    else this.#step(from, message);
  }
  receiveSnapshot(_from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void {
    const decoded = decodeMessage(bytes, snapshotBytesMax);
    if (!decoded.ok || decoded.value.type !== 'install-snapshot') return;
    const { snapshot } = decoded.value;
    if (snapshot.index <= this.slots.decidedTo || !isReadable(snapshot.index, snapshot.data)) return;
    this.#keep(snapshot, snapshot.index, true);
  }
  snapshotSent(to: MemberId): void {
    this.#sendingSnapshot.delete(to);
  }
  #step(from: MemberId, message: Exclude<Message, InstallSnapshot>): void {
    this.#hasWork = true;
    const result = this.paxos.step(from, message);
    if (!result.ok) this.#host.refused(from, result.reason);
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  hasWork(): boolean {
    return this.#hasWork;
  }
  work(): void {
    this.#hasWork = false;
    const { paxos } = this;
    this.#keepPromises();
    paxos.work();
    const { messages, promises, readable } = paxos;
    paxos.messages = [];
    paxos.promises = [];
    paxos.readable = [];
    for (const outgoing of messages) this.#send(outgoing);
    if (this.#commands.length > 0) this.#passOn();
    const change = paxos.acceptor.take();
    if (change !== undefined || promises.length > 0) {
      const decidedTo = this.slots.decidedTo;
      const entries = change?.accepted.length ?? 0;
      // What was promised before may still be on its way to the disk, so this waits for that write.
      if (change !== undefined || this.#writes.length > 0)
        this.#write({ change: change ?? { decidedTo, accepted: [] }, entries, promises });
      else this.#store(promises);
    }
    for (const { context, index } of readable) this.#host.readable(context, index);
    for (let next = paxos.learner.next(); next !== undefined; next = paxos.learner.next())
      this.#host.decided(next.slot, next.value.type === 'command' ? next.value.data : nothing);
  }
  #write(write: PaxosWrite): void {
    this.#writes.push(write);
    this.#host.write(write);
  }
  #store(promises: readonly Outgoing[]): void {
    if (promises.length > 0) this.#hasWork = true;
    this.#stored.push(...promises);
  }
  /** Neighbouring slots that were accepted are acknowledged in one message. */
  #keepPromises(): void {
    const all = this.#stored;
    this.#stored = [];
    for (let at = 0; at < all.length; at++) {
      const { to, message } = all[at] as Outgoing;
      const next = all[at + 1];
      if (
        message.type === 'accept-response' &&
        next?.message.type === 'accept-response' &&
        next.to[0] === to[0] &&
        next.message.ballot === message.ballot &&
        next.message.slot === message.upTo + 1
      )
        all[at + 1] = { to, message: { ...next.message, slot: message.slot } };
      else if (to[0] === this.paxos.id && message.type !== 'install-snapshot')
        this.#step(this.paxos.id, message);
      else this.#send({ to, message });
    }
  }
  written(write: Write<SlotChange>): void {
    this.#hasWork = true;
    const done = this.#writes.shift();
    if (done === undefined || done !== write) return;
    this.#store(done.promises);
    const { kept } = done.change;
    if (kept === undefined) return;
    this.slots.keep(kept.snapshot, kept.compactTo);
    if (done.restores === true && this.paxos.restored(kept.snapshot))
      this.#host.restore(kept.snapshot.index, kept.snapshot.data);
  }
  hasStored(index: number): boolean {
    return this.#writes.every(({ change }) => change.accepted.every(({ slot }) => slot > index));
  }
  keep(index: number, data: Uint8Array, compactTo: number): void {
    this.#keep(this.paxos.learner.snapshot(index, data), compactTo, false);
  }
  #keep(snapshot: Snapshot, compactTo: number, restores: boolean): void {
    const change = { decidedTo: this.slots.decidedTo, accepted: [], kept: { snapshot, compactTo } };
    this.#write({ change, entries: 0, promises: [], restores });
  }
  /** A message that goes to several is encoded once. */
  #send({ to, message }: Outgoing): void {
    if (message.type !== 'install-snapshot') {
      const bytes = encodeMessage(message, this.#before);
      for (const id of to) this.#host.send(id, bytes);
      return;
    }
    for (const id of to) {
      if (this.#sendingSnapshot.has(id)) continue;
      this.#sendingSnapshot.add(id);
      this.#host.sendSnapshot(id, encodeMessage(message));
    }
  }
  #passOn(): void {
    const { leaderId } = this.paxos;
    const commands = this.#commands;
    this.#commands = [];
    if (leaderId === nobody || this.isLeader) return;
    for (let at = 0; at < commands.length; at += raftEntriesMax)
      this.#send({
        to: [leaderId],
        message: { type: 'propose', commands: commands.slice(at, at + raftEntriesMax) },
      });
  }
}
