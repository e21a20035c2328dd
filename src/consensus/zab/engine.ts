/**
 * Zab as an implementation of the engine interface (`../engine.ts`). It encodes messages, and sends promises
 * and acknowledgements only once the disk has them.
 */
import { snapshotBytesMax } from '../../base/limits.ts';
import type { Engine, EngineHost, IsReadable, Write } from '../engine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { decodeDatagram, encodeDatagram } from './codec.ts';
import { History, type HistoryChange, type Snapshot, type StoredHistory } from './history.ts';
import { Peer, type PeerConfig } from './peer.ts';
import type { Promised } from './server.ts';

export type ZabEngineConfig = Omit<PeerConfig, 'messageBytesMax'> & { readonly messageBytesMax?: number };

interface ZabWrite extends Write<HistoryChange> {
  /** The log's last index after this write. */
  readonly lastIndex: number;
  /** Messages to send once this write is on disk. */
  readonly promises: readonly Promised[];
}
const nothing = new Uint8Array(0);

export class ZabEngine implements Engine<HistoryChange> {
  /** Entries are forgotten only below a snapshot, so a follower that needs one is sent the last. */
  readonly wantsSnapshot = false;
  readonly peer: Peer;
  readonly #host: EngineHost<HistoryChange>;
  /** The prefix of each message. */
  readonly #before: Uint8Array;
  readonly #retryTicks: number;
  #ticks = 0;
  /** Writes in progress. */
  #writes: ZabWrite[] = [];
  #stored: Promised[] = [];
  #storedTo: number;
  #appliedTo: number;
  /** Who is sent a snapshot: when to send it again, `Infinity` while it is under way. */
  readonly #snapshots = new Map<MemberId, number>();
  #hasWork = true;

  constructor(
    config: ZabEngineConfig,
    stored: StoredHistory,
    host: EngineHost<HistoryChange>,
    before: Uint8Array,
  ) {
    this.#host = host;
    this.#before = before;
    this.#retryTicks = config.electionTicks;
    const history = History.restored(stored);
    this.#storedTo = history.lastIndex;
    this.#appliedTo = history.snapshot?.index ?? 0;
    this.peer = new Peer({ messageBytesMax: 256 * 1024, ...config }, history);
  }
  get history(): History {
    return this.peer.server.history;
  }

  get leaderId(): MemberId {
    const { phase, leaderId } = this.peer.server;
    return phase === 'broadcast' ? leaderId : nobody;
  }
  /** Also while it synchronises: somebody may need a snapshot for that. */
  get isLeader(): boolean {
    const { phase, isLeading } = this.peer.server;
    return isLeading && phase !== 'discovery';
  }
  get sendsSnapshots(): boolean {
    return this.isLeader;
  }
  get era(): number {
    return this.peer.server.era;
  }
  get snapshot(): Snapshot | undefined {
    return this.history.snapshot;
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.#hasWork = true;
    this.#ticks++;
    this.peer.tick();
  }
  propose(data: Uint8Array): ProposeResult {
    this.#hasWork = true;
    return this.peer.propose({ type: 'command', data });
  }
  changeVoters(voters: readonly MemberId[]): ProposeResult {
    this.#hasWork = true;
    return this.peer.propose({ type: 'members', voters: [...new Set(voters)].sort((a, b) => a - b) });
  }
  read(context: Uint8Array): void {
    this.#hasWork = true;
    this.peer.read(this.peer.id, context);
  }
  receive(from: MemberId, bytes: Uint8Array): void {
    const decoded = decodeDatagram(bytes);
    if (!decoded.ok) {
      this.#host.misread(from, 'malformed', decoded.reason);
      return;
    }
    this.#hasWork = true;
    const result = this.peer.receive(from, decoded.value);
    if (!result.ok) this.#host.refused(from, result.reason);
  }
  receiveSnapshot(from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void {
    const decoded = decodeDatagram(bytes, snapshotBytesMax);
    if (!decoded.ok || decoded.value.type !== 'install-snapshot') return;
    const { snapshot } = decoded.value;
    const { server } = this.peer;
    if (from !== server.leaderId || !isReadable(snapshot.index, snapshot.data)) return;
    if (!server.restore(snapshot)) return;
    this.#hasWork = true;
    this.#appliedTo = snapshot.index;
    this.#host.restore(snapshot.index, snapshot.data);
  }
  snapshotSent(to: MemberId): void {
    // The receiver needs time to write the snapshot, too.
    this.#snapshots.set(to, this.#ticks + this.#retryTicks);
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  hasWork(): boolean {
    return this.#hasWork;
  }
  work(): void {
    this.#hasWork = false;
    const { peer } = this;
    const { server } = peer;
    server.stored(this.#stored.splice(0));
    peer.work();
    this.#write();
    const { datagrams, readable } = peer;
    peer.datagrams = [];
    peer.readable = [];
    for (const { to, datagram } of datagrams) this.#host.send(to, encodeDatagram(datagram, this.#before));
    this.#sendSnapshots();
    for (const { context, index } of readable) this.#host.readable(context, index);
    if (server.phase !== 'broadcast') return;
    while (this.#appliedTo < server.committed) {
      const value = this.history.at(++this.#appliedTo)?.value;
      this.#host.decided(this.#appliedTo, value?.type === 'command' ? value.data : nothing);
    }
  }
  #write(): void {
    const { server } = this.peer;
    const changes = server.takeChanges();
    const { promises } = server;
    server.promises = [];
    for (const [at, change] of changes.entries()) {
      this.#storedTo = Math.min(
        this.#storedTo,
        change.restored === undefined ? (change.cutTo ?? Infinity) : 0,
      );
      const isLast = at === changes.length - 1;
      this.#queue(change, isLast ? promises : []);
    }
    if (changes.length > 0 || promises.length === 0) return;
    // What was promised before may still be on its way to the disk, so this waits for that write.
    if (this.#writes.length > 0) this.#queue({ entries: [] }, promises);
    else {
      this.#stored.push(...promises);
      this.#hasWork = true;
    }
  }
  #queue(change: HistoryChange, promises: readonly Promised[]): void {
    const { lastIndex } = this.history;
    const write = { change, entries: change.entries.length, lastIndex, promises };
    this.#writes.push(write);
    this.#host.write(write);
  }
  #sendSnapshots(): void {
    const { snapshot } = this.history;
    const { behind } = this.peer.server;
    if (!this.isLeader) this.#snapshots.clear();
    if (behind.size === 0) return;
    for (const id of behind) {
      if (snapshot === undefined || this.#ticks < (this.#snapshots.get(id) ?? 0)) continue;
      this.#snapshots.set(id, Infinity);
      this.#host.sendSnapshot(id, encodeDatagram({ type: 'install-snapshot', snapshot }));
    }
  }
  written(write: Write<HistoryChange>): void {
    this.#hasWork = true;
    const done = this.#writes.shift();
    if (done === undefined || done !== write) return;
    this.#stored.push(...done.promises);
    if (this.#writes.length === 0) this.#storedTo = done.lastIndex;
  }
  hasStored(index: number): boolean {
    return index <= this.#storedTo;
  }
  keep(index: number, data: Uint8Array, compactTo: number): void {
    const { history } = this;
    const snapshot = { index, zxid: history.zxidAt(index), voters: history.votersAt(index), data };
    this.#hasWork = true;
    this.peer.server.change({ kept: { snapshot, compactTo } });
  }
}
