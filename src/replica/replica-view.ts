/** The queries of a replica: its documents, log, disk and peers. `Replica` adds the commands. */
import type { Numbered, Named } from '../sync/branches.ts';
import type { Subtree } from '../sync/merkle-nodes.ts';
import type { BatchId, DeviceId, DocumentId, ReplicaId } from '../base/ids.ts';
import type { Counters } from '../base/trace.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { Document } from '../crdt/document/document.ts';
import type { Text } from '../crdt/text/text.ts';
import type { LinkId } from '../net/transport.ts';
import type { Batch } from '../sync/batch.ts';
import type { Deliveries } from '../sync/delivery-order.ts';
import type { Reading } from '../sync/pasts.ts';
import type { RaftGroup } from './raft-group/raft-group.ts';
import type { Copies } from './peers/devices.ts';
import { fingerprintOf } from './log/fingerprint.ts';
import type { OwnLogState } from './log/own-log.ts';
import type { PresenceState } from './peers/presence.ts';
import type { Link } from './peers/peers.ts';
import type { Verification } from './history/history.ts';
import type { History } from './history/history.ts';
import type { InboxUsage } from './log/inbox.ts';
import type { Gate } from './access/gate.ts';
import { otherVersionsOf, type OtherVersions } from './peers/other-versions.ts';
import type { Wiring } from './wiring.ts';
import type { Member } from './peers/members.ts';
import { deriveStatus, type SyncStatus } from './status.ts';
import { statusFactsOf } from './status-facts.ts';
import { publishedKey } from './access/published-key.ts';

export class ReplicaView {
  readonly replicaId: ReplicaId;
  readonly incarnation: number;
  readonly #wiring: Wiring;

  constructor(wiring: Wiring) {
    this.replicaId = wiring.config.replicaId;
    this.incarnation = wiring.config.incarnation;
    this.#wiring = wiring;
  }

  /** What was refused or dropped, by reason. */
  get refusals(): Counters {
    return this.#wiring.output.refusals;
  }
  get deviceId(): DeviceId {
    return this.#wiring.devices.ownId;
  }
  /** The device that owns a log, or a branch of a forked log. */
  deviceOf(name: ReplicaId): DeviceId | undefined {
    return this.#wiring.devices.owners.get(name);
  }
  /** The key that signs this log. */
  keyOf(replicaId: ReplicaId): Uint8Array | undefined {
    return this.#wiring.devices.keyOf(replicaId);
  }
  /** Undefined if the space has no access list. */
  get gate(): Gate | undefined {
    return this.#wiring.config.gate;
  }
  get isAlwaysOn(): boolean {
    return this.#wiring.config.role === 'always-on';
  }
  /** Whether the log has batches of another device. */
  get knowsOthers(): boolean {
    return this.#wiring.devices.others.length > 0;
  }
  /** Other devices whose batches are in the log, and that may no longer write. */
  get removedDevices(): readonly DeviceId[] {
    return this.#wiring.devices.out;
  }
  /** This device joined by a reading link: it has no log, and its edits are ignored. */
  get isReader(): boolean {
    return this.gate?.isReader === true;
  }
  text(documentId: DocumentId): Text {
    return this.#wiring.delivery.documents.text(documentId);
  }
  /** The texts that were requested or edited. */
  textIds(): Iterable<DocumentId> {
    return this.#wiring.delivery.documents.textIds();
  }
  /**
   * A document of named values: a board, a poll, what the space holds. Edit it through `transact`
   * only.
   */
  document(documentId: DocumentId): Document {
    return this.#wiring.delivery.documents.document(documentId);
  }
  /** The log in delivery order, for history. Undefined entries are on disk only. */
  get delivered(): Deliveries {
    return this.#wiring.log.delivered;
  }
  /** The delivered batches that no other batch builds on. */
  get frontier(): Iterable<BatchId> {
    return this.#wiring.log.frontier;
  }
  /**
   * For a search backwards through recent changes: doubles the end of `delivered` that is in memory, up to a
   * limit. True while that is being read; `status-changed` follows. Older history is streamed by a `LogReader`.
   */
  readFurther(): boolean {
    return this.#wiring.history?.readFurther() === true;
  }
  /** The clock name of a delivered batch's log. After a fork, that is not its author. */
  nameOf(batch: Named): ReplicaId {
    return this.#wiring.log.nameOf(batch);
  }
  /** The sequence number with which this branch of a forked log begins; 0 for any other log. */
  baseOf(name: ReplicaId): number {
    return this.#wiring.log.branchNamed(name)?.base ?? 0;
  }
  /** Undefined while the log is short. */
  get history(): History | undefined {
    return this.#wiring.history;
  }
  /** A reader's clock covers all below its floor, but its documents do so only once the floor's states have come. */
  get lacksStates(): boolean {
    const { log, delivery } = this.#wiring;
    return log.floor !== undefined && !delivery.documents.document(log.floor.hash).root.has(publishedKey);
  }
  /** The other members that are present or left recently. */
  members(): Iterable<Member> {
    return this.#wiring.peerNetwork?.members.list() ?? [];
  }
  /** How ids in a batch are renamed because of forks; undefined if no log has forked. */
  readingOf(batch: Batch): Reading | undefined {
    return this.#wiring.log.readingOf(batch);
  }
  get isOnline(): boolean {
    return this.#wiring.connection.isOnline;
  }
  /** Whether the network switch and the browser's connectivity let messages pass to this peer. */
  canReach(peer: ReplicaId): boolean {
    return this.#wiring.canReach(peer);
  }
  /** The links on which a peer has sent its hello. */
  get links(): Iterable<Link> {
    return this.#wiring.peerNetwork?.exchange.linkTable.upByPeer.values() ?? [];
  }
  /** The link to a peer that we have connected to, up or down. */
  linkOf(peer: ReplicaId): LinkId | undefined {
    return this.#wiring.peerNetwork?.exchange.linkTable.peers.get(peer)?.linkId;
  }
  /**
   * The peers that we have or had a link with, and every other member that is there, in no order.
   */
  peerIds(): Iterable<ReplicaId> {
    return this.#wiring.peerNetwork?.peerIds() ?? [];
  }
  /** Our caret, as sent to peers. */
  get selection(): PresenceState['selection'] {
    return this.#wiring.carets.own.selection;
  }
  presenceOf(peer: ReplicaId): PresenceState | undefined {
    return this.#wiring.peerNetwork?.presence.of(peer);
  }
  /** A field that the peer gave to `setPresenceField`. It is untrusted JSON: validate it. */
  presenceFieldOf(peer: ReplicaId, name: string): unknown {
    return this.#wiring.peerNetwork?.presence.fieldOf(peer, name);
  }
  /** Our member of the space's Raft group, once it has joined. Change it through `withRaftGroup` only. */
  get group(): RaftGroup | undefined {
    return this.#wiring.raftGroup;
  }
  get clock(): ReadonlyMap<ReplicaId, number> {
    return this.#wiring.log.clock;
  }
  get verification(): Verification {
    return this.#wiring.history?.unverified?.verification ?? { type: 'verified' };
  }

  /** How many batches `clock` has that we lack. */
  lacks(clock: ReadonlyVectorClock): number {
    return this.#wiring.log.countLacked(clock);
  }
  /** Whether this batch is part of the documents here. */
  has(id: BatchId, batch?: Numbered): boolean {
    return this.#wiring.log.has(id, batch);
  }
  /** For reading only, like the next four. */
  get batchLog(): Wiring['log'] {
    return this.#wiring.log;
  }
  get membership(): NonNullable<Wiring['peerNetwork']>['members'] | undefined {
    return this.#wiring.peerNetwork?.members;
  }
  get session(): Wiring['config']['session'] {
    return this.#wiring.config.session;
  }
  /** Peers had a tail of our own log that the disk had lost. */
  get hadLostTail(): boolean {
    return this.#wiring.ownLog.recovery.takenBack.size > 0;
  }
  get nextTextCounter(): number {
    return this.#wiring.delivery.documents.nextTextCounter;
  }
  /** Empty documents, into which a part of the log can be replayed. */
  newDocuments(): ReturnType<Wiring['delivery']['newDocuments']> {
    return this.#wiring.delivery.newDocuments();
  }
  /** For src/replica and for tests. History and erasure change a replica through their ports. */
  inspect<Value>(read: (wiring: Wiring) => Value): Value {
    return read(this.#wiring);
  }
  /** How many batches were delivered before this opening, and now wait for one that the disk lacks. */
  get undeliveredCount(): number {
    return this.#wiring.loader.undeliveredCount;
  }
  /** What this replica's disk holds. */
  get durableClock(): ReadonlyMap<ReplicaId, number> {
    return this.#wiring.writeQueue.durable;
  }

  /** The Merkle root over the ids of what the disk holds: equal roots, equal batches. */
  get durableRoot(): Uint8Array {
    return this.#wiring.history?.summary.root() ?? this.durableTree.hash();
  }
  /** Not maintained for a long log. */
  get durableTree(): Subtree {
    return this.#wiring.writeQueue.merkleTree.root;
  }

  /**
   * A copy of this replica's store is running elsewhere, under its name. Others keep the link to
   * one of the two.
   */
  get hasCopy(): boolean {
    return this.#wiring.connection.copies.size > 0;
  }

  get otherVersions(): OtherVersions {
    return otherVersionsOf(this.#wiring.connection.otherVersions.values());
  }

  /** Devices that have signed two batches with one number, and ours while a copy of it is connected. */
  get forkedDevices(): ReadonlySet<DeviceId> {
    const devices = new Set<DeviceId>();
    for (const author of this.#wiring.log.forked.keys()) {
      const device = this.#wiring.devices.owners.get(author);
      if (device !== undefined) devices.add(device);
    }
    if (this.hasCopy) devices.add(this.deviceId);
    return devices;
  }

  /**
   * Whether this replica may continue its log. `lost`: the last batch, `head`, is unreadable, or
   * only peers had it. `forked`: a copy of the profile also wrote to the log, and `branch` names
   * the part written here.
   */
  ownLog(head: BatchId | undefined): OwnLogState {
    return this.#wiring.ownLog.stateAt(head);
  }

  /** Equal on two replicas if and only if both have the same changes. */
  fingerprint(): Uint8Array {
    return fingerprintOf(this.#wiring.config.crypto, this.#wiring.log);
  }
  /** How many devices have acknowledged a batch since we opened; undefined if it is not in the log. */
  copiesOf(id: BatchId): Copies | undefined {
    const batch = this.#wiring.log.find(id);
    if (batch === undefined) return undefined;
    return this.#wiring.devices.copiesOf(
      this.#wiring.log.nameOf(batch),
      batch.sequence,
      this.#wiring.writeQueue.has(id),
    );
  }
  /** The clock that a device has acknowledged since we opened. */
  ackedBy(device: DeviceId): ReadonlyVectorClock | undefined {
    return this.#wiring.devices.ackedByDevice.get(device);
  }
  /**
   * What each peer's disk holds, as it last acknowledged; an empty clock until then. Without a link, that is what
   * its device has acknowledged, also through others.
   */
  *peerClocks(): Iterable<readonly [ReplicaId, ReadonlyVectorClock]> {
    const linkTable = this.#wiring.peerNetwork?.exchange.linkTable;
    for (const peer of this.peerIds()) {
      const device = linkTable?.upByPeer.has(peer) === true ? undefined : this.deviceOf(peer);
      const clock = (device && this.ackedBy(device)) ?? linkTable?.peers.get(peer)?.acknowledged;
      if (clock !== undefined) yield [peer, clock];
    }
  }
  /** The start of the Merkle root of each linked peer's disk, where it is known for the clock above. */
  *peerRoots(): Iterable<readonly [ReplicaId, Uint8Array]> {
    for (const { peer, root } of this.links) if (peer !== undefined && root !== undefined) yield [peer, root];
  }
  get tabIndex(): number {
    return this.#wiring.config.tabIndex;
  }

  /**
   * What the disk holds and `clock` lacks, in an order that meets every dependency. It
   * covers only what is in memory, which is all of a short log.
   */
  *storedBeyond(clock: ReadonlyVectorClock): Iterable<Batch> {
    for (const batch of this.#wiring.log.delivered.inMemory()) {
      // Each branch of a forked log has its own name in clocks.
      const name = this.#wiring.log.nameOf(batch);
      const durable = batch.sequence < (this.#wiring.writeQueue.durable.get(name) ?? 0);
      if (durable && batch.sequence >= (clock.get(name) ?? 0)) yield batch;
    }
  }
  /** The same as bytes. */
  batchesBeyond(clock: ReadonlyVectorClock): Iterable<Uint8Array> {
    return [...this.storedBeyond(clock)].map(({ bytes }) => bytes);
  }
  /** The last batch written here. Record it at a clean shutdown to detect a lost tail later. */
  get ownEnd(): BatchId | undefined {
    return this.#wiring.ownLog.end;
  }

  /**
   * True after a crash, until peers have reported what they have of our log. Callers should not
   * edit meanwhile (`disk/recovery.ts`).
   */
  get isRecovering(): boolean {
    return this.#wiring.ownLog.recovery.isRecovering;
  }

  /** Whether there are local edits or records that no batch of the log holds yet. */
  get isBatching(): boolean {
    return this.#wiring.delivery.documents.hasPending || this.#wiring.ownLog.records.length > 0;
  }

  /** How much received data is buffered, for checks of the limits. */
  get held(): InboxUsage {
    const { verifyingBytes, uncertifiedBytes } = this.#wiring.inbox;
    const { waitingCount: waitingBatches, waitingBytes } = this.#wiring.log;
    return { verifyingBytes, uncertifiedBytes, waitingBatches, waitingBytes };
  }

  status(): SyncStatus {
    const { forkedDevices: forked, verification, isBatching } = this;
    const { isOnline: online, signaling } = this.#wiring.connection;
    return deriveStatus(statusFactsOf(this.#wiring, { online, signaling, forked, verification, isBatching }));
  }

  /** False if two ticks a second will do: no peer is overdue, and no election waits for our vote. */
  get needsQuickTicks(): boolean {
    return (
      this.#wiring.peerNetwork?.exchange.linkTable.isAnyOverdue === true ||
      this.group?.votesWithOthers === true
    );
  }

  /** When it next needs a `tick`, in monotonic milliseconds. */
  nextDueMs(): number | undefined {
    const dueMs = Math.min(
      this.#wiring.writeQueue.nextDueMs() ?? Infinity,
      this.#wiring.peerNetwork?.exchange.nextDueMs() ?? Infinity,
      this.group?.nextDueMs() ?? Infinity,
    );
    return dueMs === Infinity ? undefined : dueMs;
  }
}
