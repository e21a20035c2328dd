/**
 * One running replica: the synchronous machine that joins log, documents, disk and links.
 *
 * An input comes in, effects come out, and nothing else happens: there is no promise, no timer and
 * no clock of its own. So the same code runs in a tab, in Node and in a simulator, and "a crash at
 * every await" is "stop between two inputs". ARCHITECTURE.md follows one keystroke through it.
 *
 * This file has what you can ask of a replica and do to it. The files beside it take a batch on its
 * way: it is closed (`own-log.ts`) or received (`inbox.ts`), delivered and applied (`delivery.ts`),
 * kept (`commits.ts`), told (`peer-network.ts`) and acknowledged (`devices.ts`).
 */
import type { Subtree } from '../sync/merkle-nodes.ts';
import { assertNever } from '../base/assert.ts';
import type { BatchId, DeviceId, DocumentId, ReplicaId } from '../base/ids.ts';
import type { Counters } from '../base/trace.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { Document } from '../crdt/document/document.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { Text } from '../crdt/text/text.ts';
import type { TextEdit } from '../crdt/undo/text-edit.ts';
import type { LinkId, SignalingState } from '../net/transport.ts';
import type { StoredSpace } from '../storage/store.ts';
import type { Batch, RecordBody } from '../sync/batch.ts';
import type { Deliveries } from '../sync/delivery-order.ts';
import type { Reading } from '../sync/pasts.ts';
import type { GroupHost } from './group/config.ts';
import type { Group } from './group/group.ts';
import { JoinedGroup } from './joined-group.ts';
import type { HallWord } from './peers/hall-word.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import type { ReplicaConfig } from './config.ts';
import type { Copies } from './peers/devices.ts';
import type { Effect, Input } from './effects.ts';
import { fingerprintOf } from './log/fingerprint.ts';
import type { ResumedSpace } from './disk/loader.ts';
import type { Preview } from './peers/preview.ts';
import type { OwnLogState } from './log/own-log.ts';
import type { PresenceState } from './peers/presence.ts';
import type { Link } from './peers/peers.ts';
import type { Profile } from './peers/profile.ts';
import type { Verification } from './disk/snapshot-proof.ts';
import type { Past } from './disk/read-back.ts';
import type { InboxUsage } from './log/inbox.ts';
import type { Gate } from './locks/gate.ts';
import { Parts } from './parts.ts';
import type { Seam } from './documents/seams.ts';
import type { Member } from './peers/members.ts';
import { deriveStatus, type SyncStatus } from './status.ts';
import { statusFactsOf } from './status-facts.ts';

export class Replica {
  readonly replicaId: ReplicaId;
  readonly incarnation: number;
  readonly #parts: Parts;
  readonly #joined: JoinedGroup;
  /** Sessions of copies of our store that we have met. */
  readonly #copies = new Set<LinkId>();
  #online = true;
  #signaling: SignalingState = 'connecting';

  /** `from`: the batches in `stored` come after this state, and the log is read later. */
  constructor(config: ReplicaConfig, stored: StoredSpace, from?: ResumedSpace) {
    this.replicaId = config.replicaId;
    this.incarnation = config.incarnation;
    this.#parts = new Parts(config, stored, from);
    this.#joined = new JoinedGroup(this.#parts, () => this.#online);
  }

  /** Undefined if the saved documents cannot be read. */
  static resume(config: ReplicaConfig, stored: StoredSpace, from: ResumedSpace): Replica | undefined {
    const replica = new Replica(config, stored, from);
    return replica.#parts.isReadable ? replica : undefined;
  }

  // ── What the app reads ────────────────────────────────────────────────────────────────────────────────────

  /** What was refused or dropped, by reason. */
  get refusals(): Counters {
    return this.#parts.output.refusals;
  }
  get deviceId(): DeviceId {
    return this.#parts.devices.ownId;
  }
  /** Whose log this is, or which branch of one. */
  deviceOf(name: ReplicaId): DeviceId | undefined {
    return this.#parts.devices.owners.get(name);
  }
  /** The key that signs this log. */
  keyOf(replicaId: ReplicaId): Uint8Array | undefined {
    return this.#parts.devices.keyOf(replicaId);
  }
  /** Undefined if the space has no lock. */
  get gate(): Gate | undefined {
    return this.#parts.config.gate;
  }
  /** Other devices whose batches are in the log, and that may no longer write. */
  get removedDevices(): readonly DeviceId[] {
    return this.#parts.devices.out;
  }
  /** It came by a reading link: it writes no log, and edits change nothing. */
  get isReader(): boolean {
    return this.gate?.isReader === true;
  }
  text(documentId: DocumentId): Text {
    return this.#parts.delivery.documents.text(documentId);
  }
  /**
   * A document of named values: a board, a poll, what the space holds. Edit it through `transact`
   * only.
   */
  document(documentId: DocumentId): Document {
    return this.#parts.delivery.documents.document(documentId);
  }
  /**
   * The log in the order of its delivery, for looking back (`text-timeline.ts`). It grows as
   * batches come. Undefined entries are on the disk only.
   */
  get delivered(): Deliveries {
    return this.#parts.log.delivered;
  }
  /** The delivered batches that no other batch builds on. */
  get frontier(): Iterable<BatchId> {
    return this.#parts.log.frontier;
  }
  /**
   * Whether everything delivered from this place on is in memory. Ask before you look back. If it
   * is not, it is read back from the disk; effect `status-changed` comes when that is done, and it
   * stays for a while.
   */
  past(from = 0): Past {
    if (this.verification.type === 'reading') return 'reading';
    return this.#parts.readBack.past(from, this.#parts.config.clock.monotonicMs());
  }
  /** Everyone who is there or left lately, except ourselves. */
  members(): Iterable<Member> {
    return this.#parts.peerNetwork?.members.list() ?? [];
  }
  /**
   * How to read a delivered batch; undefined if no log has forks and its names hold as they stand.
   */
  readingOf(batch: Batch): Reading | undefined {
    return this.#parts.log.readingOf(batch);
  }
  get isOnline(): boolean {
    return this.#online;
  }
  /** The links on which a peer has said hello. */
  get links(): Iterable<Link> {
    return this.#parts.peerNetwork?.exchange.linkTable.upByPeer.values() ?? [];
  }
  /** The link to a peer that we have met, up or down. */
  linkOf(peer: ReplicaId): LinkId | undefined {
    return this.#parts.peerNetwork?.exchange.linkTable.peers.get(peer)?.linkId;
  }
  /**
   * The peers that we have or had a link with, and every other member that is there, in no order.
   */
  peerIds(): Iterable<ReplicaId> {
    return this.#parts.peerNetwork?.peerIds() ?? [];
  }
  /** Our own caret, as the others are told it. */
  get selection(): PresenceState['selection'] {
    return this.#parts.carets.own.selection;
  }
  presenceOf(peer: ReplicaId): PresenceState | undefined {
    return this.#parts.peerNetwork?.presence.of(peer);
  }
  get clock(): ReadonlyMap<ReplicaId, number> {
    return this.#parts.loader.ends.clock;
  }
  /**
   * How far what a snapshot shows has been compared with the log. While it is `reading`,
   * `delivered` is not complete.
   */
  get verification(): Verification {
    const { look } = this;
    if (look !== undefined) return { type: 'looking', from: look.from };
    return this.#parts.loader.snapshotProof?.verification ?? { type: 'verified' };
  }
  /** Words shown of the space while nothing of it is here. Nobody can write on them. */
  get look(): Preview | undefined {
    return this.#parts.peerNetwork?.exchange.looking.look;
  }
  /** How many batches `clock` has that we lack. */
  lacks(clock: ReadonlyVectorClock): number {
    return this.#parts.log.countLacked(clock);
  }
  /** Whether this batch is part of the documents here. */
  has(id: BatchId): boolean {
    return this.#parts.loader.ends.has(id);
  }
  /** For readers that load too rarely to be part of this class. `read` must change nothing. */
  inspect<Value>(read: (parts: Parts) => Value): Value {
    return read(this.#parts);
  }
  /** What this replica's disk holds. */
  get durableClock(): ReadonlyMap<ReplicaId, number> {
    return this.#parts.writeQueue.durable;
  }

  /** The Merkle root over the ids of what the disk holds: equal roots, equal batches. */
  get durableRoot(): Uint8Array {
    return this.durableTree.hash();
  }
  get durableTree(): Subtree {
    return this.#parts.writeQueue.held.root;
  }

  /**
   * A copy of this replica's store is running elsewhere, under its name. Others keep the link to
   * one of the two.
   */
  get hasCopy(): boolean {
    return this.#copies.size > 0;
  }

  /** Devices that have signed two batches with one number, and ours while we meet a copy of it. */
  get forkedDevices(): ReadonlySet<DeviceId> {
    const devices = new Set<DeviceId>();
    for (const author of this.#parts.log.forked.keys()) {
      const device = this.#parts.devices.owners.get(author);
      if (device !== undefined) devices.add(device);
    }
    if (this.hasCopy) devices.add(this.deviceId);
    return devices;
  }

  /**
   * Whether this replica may continue its log. `lost`: the end of the log, `head`, cannot be read
   * back, or this disk has no head of it and others have brought it. `forked`: a copy of the
   * profile has written it as well, and `branch` is the name of what was written here.
   */
  ownLog(head: BatchId | undefined): OwnLogState {
    return this.#parts.own.stateAt(head);
  }

  /** Equal on two replicas if and only if both have the same changes. */
  fingerprint(): Uint8Array {
    return fingerprintOf(this.#parts.config.crypto, this.#parts.loader.ends);
  }
  /**
   * How many devices have a delivered batch, as far as they have said since we opened; undefined if
   * it is not in the log.
   */
  copiesOf(id: BatchId): Copies | undefined {
    const batch = this.#parts.log.find(id);
    if (batch === undefined) return undefined;
    return this.#parts.devices.copiesOf(
      this.#parts.log.nameOf(batch),
      batch.sequence,
      this.#parts.writeQueue.held.has(id),
    );
  }
  /** What a device's disk holds, as far as it has said since we opened. */
  ackedBy(device: DeviceId): ReadonlyVectorClock | undefined {
    return this.#parts.devices.ackedByDevice.get(device);
  }
  /** What each peer's disk holds, as it last said; an empty clock until then. */
  *peerClocks(): Iterable<readonly [ReplicaId, ReadonlyVectorClock]> {
    for (const { replicaId, acknowledged } of this.#parts.peerNetwork?.exchange.linkTable.peers.values() ??
      [])
      yield [replicaId, acknowledged];
  }

  /**
   * What the disk holds and `clock` lacks, signed, in an order that meets every dependency. It
   * covers only what is in memory, so ask `past` first.
   */
  *batchesBeyond(clock: ReadonlyMap<ReplicaId, number>): Iterable<Uint8Array> {
    for (const batch of this.#parts.log.delivered) {
      if (batch === undefined) continue;
      // Each branch of a parted log has its own name in clocks.
      const name = this.#parts.log.nameOf(batch);
      const durable = batch.sequence < (this.#parts.writeQueue.durable.get(name) ?? 0);
      if (durable && batch.sequence >= (clock.get(name) ?? 0)) yield batch.bytes;
    }
  }

  /**
   * The end of our log as this device has written it. The app can note it when it closes in order,
   * and compare it when it opens again.
   */
  get ownEnd(): BatchId | undefined {
    return this.#parts.own.end;
  }

  /**
   * True after an unclean stop, until others have said what they know of our log. Nobody should
   * write meanwhile: `recovery.ts`.
   */
  get isAsking(): boolean {
    return this.#parts.own.recovery.isAsking;
  }

  /** Whether there are local edits or records that no batch of the log holds yet. */
  get isBatching(): boolean {
    return this.#parts.delivery.documents.hasPending || this.#parts.own.records.length > 0;
  }

  /** What came from outside and waits here, for checks of the limits. */
  get held(): InboxUsage {
    const { verifyingBytes, uncertifiedBytes } = this.#parts.inbox;
    const { waitingCount: waitingBatches, waitingBytes } = this.#parts.log;
    return { verifyingBytes, uncertifiedBytes, waitingBatches, waitingBytes };
  }

  status(): SyncStatus {
    const { forkedDevices: forked, verification, isBatching } = this;
    const [online, signaling] = [this.#online, this.#signaling];
    return deriveStatus(statusFactsOf(this.#parts, { online, signaling, forked, verification, isBatching }));
  }

  /** False if two ticks a second will do: no peer is overdue, and no election waits for our vote. */
  get needsQuickTicks(): boolean {
    return (
      this.#parts.peerNetwork?.exchange.linkTable.isAnyOverdue === true ||
      this.group?.votesWithOthers === true
    );
  }

  /** When it next needs a `tick`, in monotonic milliseconds. */
  nextDueMs(): number | undefined {
    const dueMs = Math.min(
      this.#parts.writeQueue.nextDueMs() ?? Infinity,
      this.#parts.peerNetwork?.exchange.nextDueMs() ?? Infinity,
      this.group?.nextDueMs() ?? Infinity,
    );
    return dueMs === Infinity ? undefined : dueMs;
  }

  // ── What the app does ─────────────────────────────────────────────────────────────────────────────────────

  /** Begins the log with its certificate when there is none yet. */
  open(profile: Profile): readonly Effect[] {
    this.#parts.open(profile);
    return this.#parts.output.take();
  }

  /**
   * A local edit. Each change refers to the text after the ones before it. The document has it at
   * once. `isApart`: undo takes it back alone.
   */
  edit(documentId: DocumentId, changes: readonly TextChange[], isApart = false): readonly Effect[] {
    if (this.isReader) return [];
    const caret = this.#parts.carets.ownIn(documentId);
    const nowMs = this.#parts.config.clock.monotonicMs();
    this.#parts.delivery.documents.edit(documentId, changes, nowMs, isApart);
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, changes);
    return this.#edited();
  }

  /**
   * Inserts the line breaks that a seam lacks (`seams.ts`). It is an edit of ours, but `revert`
   * does not take it back.
   */
  closeSeam({ documentId, at, before, insert }: Seam): readonly Effect[] {
    if (this.isReader) return [];
    const caret = this.#parts.carets.ownIn(documentId);
    this.#parts.delivery.documents.insertBefore(documentId, before ?? at, insert);
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, [{ from: at, to: at, insert }]);
    return this.#edited();
  }

  /**
   * Undoes our own last edits of a text, or redoes them. `changes` is empty if nothing is left to
   * do.
   */
  revert(
    documentId: DocumentId,
    which: 'undo' | 'redo',
  ): { readonly changes: readonly TextChange[]; readonly effects: readonly Effect[] } {
    if (this.isReader) return { changes: [], effects: [] };
    const caret = this.#parts.carets.ownIn(documentId);
    const changes = this.#parts.delivery.documents.revert(documentId, which);
    if (changes.length === 0) return { changes, effects: [] };
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, changes);
    return { changes, effects: this.#edited() };
  }

  /** What `revert` can still undo: for the tab that comes after a reload. */
  undoable(documentId: DocumentId): readonly TextEdit[] {
    return this.#parts.delivery.documents.undoable(documentId);
  }
  resumeUndo(documentId: DocumentId, edits: readonly TextEdit[]): void {
    this.#parts.delivery.documents.resumeUndo(documentId, edits);
  }

  /**
   * Takes back what anybody did to a text, as far as it still stands. Taking back `back` restores
   * what went. `isUndoable`: `revert` knows about it.
   */
  takeBack(
    documentId: DocumentId,
    edit: TextEdit,
    isUndoable: boolean,
  ):
    | {
        readonly back: TextEdit;
        readonly changes: readonly TextChange[];
        readonly effects: readonly Effect[];
      }
    | undefined {
    if (this.isReader) return undefined;
    const caret = this.#parts.carets.ownIn(documentId);
    const nowMs = isUndoable ? this.#parts.config.clock.monotonicMs() : undefined;
    const taken = this.#parts.delivery.documents.takeBack(documentId, edit, nowMs);
    if (taken === undefined) return undefined;
    const { edit: back, changes } = taken;
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, changes);
    return { back, changes, effects: this.#edited() };
  }

  /** A local transaction on a document of named values. What follows is the same as for `edit`. */
  transact(documentId: DocumentId, edits: (document: Document) => void): readonly Effect[] {
    return !this.isReader && this.#parts.delivery.documents.transact(documentId, edits)
      ? this.#edited()
      : this.#parts.output.take();
  }

  /** Writes a lock or a link into our log (`sync/locks/records.ts`). */
  record(body: RecordBody): readonly Effect[] {
    if (this.isReader) return [];
    this.#parts.own.records.push(body);
    return this.#edited();
  }

  #edited(): readonly Effect[] {
    this.#parts.edited();
    return this.#parts.output.take();
  }

  /**
   * Takes batches that did not come over a link, such as those in a file. Each is checked and
   * merged as if a peer had sent it.
   */
  take(batches: readonly Uint8Array[]): readonly Effect[] {
    this.#parts.take(batches);
    this.#parts.commits.commit();
    return this.#parts.output.take();
  }

  /** Learns who may write from those of them that are records, before `take` gets the others. */
  takeRecords(batches: readonly Uint8Array[]): readonly Effect[] {
    this.#parts.takeRecords(batches);
    return this.#parts.output.take();
  }

  /** Somebody has come by an invitation, and should see this text before the log is here. */
  requestPreview(documentId: DocumentId): readonly Effect[] {
    if (this.gate === undefined) this.#parts.peerNetwork?.exchange.looking.want(documentId);
    return this.#parts.output.take();
  }

  setProfile(profile: Profile): readonly Effect[] {
    this.#parts.carets.setProfile(profile);
    this.#parts.peerNetwork?.members.setProfile(profile);
    this.#parts.peerNetwork?.exchange.presenceChanged('moved');
    return this.#parts.output.take();
  }

  /**
   * Our page was hidden, or is visible again. We say so at once: a hidden page may be frozen a
   * moment later.
   */
  setAway(away: boolean): readonly Effect[] {
    this.#parts.carets.setAway(away);
    this.group?.setAway(away);
    this.#parts.peerNetwork?.members.setAway(away);
    this.#parts.peerNetwork?.exchange.sayPresence();
    return this.#parts.output.take();
  }

  /** Whether our disk is kept. Others want to know this when they count the copies of the space. */
  setProtected(isProtected: boolean): readonly Effect[] {
    this.#parts.carets.setProtected(isProtected);
    this.#parts.peerNetwork?.exchange.sayPresence();
    return this.#parts.output.take();
  }

  /** What we say in a lecture that is held here. */
  setHall(word: HallWord | undefined): readonly Effect[] {
    this.#parts.carets.setHall(word);
    this.#parts.peerNetwork?.exchange.sayPresence();
    return this.#parts.output.take();
  }

  /** We leave, and tell everyone with a link. After this the caller closes the replica. */
  leave(): readonly Effect[] {
    this.#parts.peerNetwork?.members.leave();
    return this.#parts.output.take();
  }

  /** Where our caret is, shared with the others; undefined if it is nowhere. */
  select(place: { documentId: DocumentId; anchor: number; head: number } | undefined): readonly Effect[] {
    const how = this.#parts.carets.select(place);
    this.#parts.peerNetwork?.exchange.presenceChanged(how);
    return this.#parts.output.take();
  }

  // ── Others ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Called once, before the first link. Until then this replica is alone. */
  meet(Others: typeof PeerNetwork): readonly Effect[] {
    this.#parts.meet(Others, (peer, bytes) => this.#joined.message(peer, bytes));
    return this.#parts.output.take();
  }

  // ── The group that decides ────────────────────────────────────────────────────────────────────────────────

  /** Our member of the space's group, once it has joined. Change it through `withGroup` only. */
  get group(): Group | undefined {
    return this.#joined.group;
  }
  /**
   * Replaces the earlier member, if there was one: it is unknown what became of that member's
   * questions.
   */
  join(begin: (host: GroupHost) => Group): readonly Effect[] {
    const group = this.#joined.join(begin);
    if (this.hasCopy) group?.copied();
    return this.#parts.output.take();
  }
  /** As `Group.setPaused`. */
  pauseGroup(isPaused: boolean): readonly Effect[] {
    this.#joined.setPaused(isPaused);
    return this.#parts.output.take();
  }
  withGroup(run: (group: Group) => void): readonly Effect[] {
    if (this.group !== undefined) run(this.group);
    return this.#parts.output.take();
  }

  // ── Inputs ────────────────────────────────────────────────────────────────────────────────────────────────

  step(input: Input): readonly Effect[] {
    const { output, peerNetwork, own, delivery, commits, loader } = this.#parts;
    switch (input.type) {
      case 'tick':
        this.#parts.fresh.tick(this.#parts.config.clock.monotonicMs());
        peerNetwork?.exchange.tick();
        loader.snapshotProof?.begin();
        peerNetwork?.members.tick();
        if (this.isBatching) own.grow();
        if (!loader.isReading) commits.scrub();
        if (this.verification.type === 'verified' && !delivery.isOutdated) {
          commits.snapshot(delivery.documents);
          this.#parts.forget();
        }
        this.group?.tick();
        break;
      case 'idle':
        loader.snapshotProof?.idle(input.token);
        break;
      case 'rows-kept':
        this.group?.rowsKept(input.token, input.result);
        break;
      case 'scrubbed':
        if (loader.snapshotProof?.answered(input.token, input.step) === true) break;
        if (this.#parts.readBack.answered(input.token, input.step)) break;
        if (peerNetwork?.exchange.answers.answered(input.token, input.step) === true) break;
        commits.scrubber.answered(input.token, input.step, this.#parts.config.clock.monotonicMs());
        output.emit({ type: 'status-changed' });
        break;
      case 'verified':
        if (this.group?.verified(input.token, input.holds) === true) break;
        this.#parts.verified(input.token, input.holds);
        break;
      case 'signed':
        if (this.group?.signed(input.token, input.signature) === true) break;
        peerNetwork?.signed(input.token, input.signature);
        break;
      case 'met':
        peerNetwork?.members.met(input.session, input.isMet);
        break;
      case 'copy':
        if (input.isThere) this.#copies.add(input.session);
        else this.#copies.delete(input.session);
        if (input.isThere) this.group?.copied();
        output.emit({ type: 'status-changed' });
        break;
      case 'committed':
        this.#parts.committed(input);
        break;
      case 'link-up':
        this.#parts.linkUp(input.linkId, input.replicaId);
        break;
      case 'link-down':
        this.#parts.linkDown(input.linkId, input.reason);
        break;
      case 'message':
        peerNetwork?.exchange.message(input.linkId, input.bytes);
        break;
      case 'alive':
        peerNetwork?.exchange.alive(input.linkId);
        break;
      case 'signaling':
        this.#signaling = input.state;
        output.emit({ type: 'status-changed' });
        break;
      case 'online':
        this.#online = input.online;
        // Nobody's caret is where it was when we last heard of it.
        if (peerNetwork !== undefined) output.emit({ type: 'presence-changed' });
        if (input.online) peerNetwork?.exchange.linkTable.resync();
        else own.recovery.nobodyThere();
        output.emit({ type: 'status-changed' });
        break;
      case 'link-switched':
        peerNetwork?.exchange.linkTable.switched(input.peer, input.on);
        break;
      default:
        assertNever(input);
    }
    peerNetwork?.exchange.looking.check();
    commits.commit();
    return output.take();
  }
}
