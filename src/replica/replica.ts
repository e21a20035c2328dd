/**
 * One running replica: the synchronous state machine that joins an operation log, its CRDTs, the disk and the
 * links.
 *
 * An input comes in, effects come out, and nothing else happens: there is no promise, no timer and no clock
 * of its own. So the same code runs in a tab, in Node and in a simulator, and "a crash at every await" is
 * "stop between two inputs". ARCHITECTURE.md follows one keystroke through it.
 *
 * This file has the commands, `replica-view.ts` the queries, and `wiring.ts` the components. A batch is
 * created (`own-log.ts`) or received (`inbox.ts`), applied (`delivery.ts`), stored (`commits.ts`), sent
 * (`pushes.ts`) and acknowledged (`acknowledgements.ts`).
 */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { TextTransaction } from '../crdt/undo/text-transaction.ts';
import type { TextEdit } from '../crdt/undo/text-edit.ts';
import type { StoredSpace } from '../storage/store.ts';
import type { RecordBody } from '../sync/batch.ts';
import type { RaftGroupHost } from './raft-group/config.ts';
import type { RaftGroup } from './raft-group/raft-group.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import type { ReplicaConfig } from './config.ts';
import type { Effect, Input } from './effects.ts';
import type { Profile } from './peers/profile.ts';
import { Wiring, type Restore } from './wiring.ts';
import type { Seam } from './documents/seams.ts';
import { erasurePortOf, type ErasurePort } from './erasure-port.ts';
import type { HistoryPort } from './history/history-port.ts';
import { handleInput } from './inputs.ts';
import { ReplicaView } from './replica-view.ts';

export class Replica extends ReplicaView {
  readonly #wiring: Wiring;

  constructor(config: ReplicaConfig, stored: StoredSpace, restore?: Restore) {
    const wiring = new Wiring(config, stored, restore);
    super(wiring);
    this.#wiring = wiring;
  }

  get historyPort(): HistoryPort {
    return this.#wiring.historyPort;
  }
  get erasurePort(): ErasurePort {
    return erasurePortOf(this.#wiring);
  }

  step(input: Input): readonly Effect[] {
    handleInput(this.#wiring, this, input);
    return this.#wiring.output.drain();
  }

  /** Begins the log with its certificate when there is none yet. */
  open(profile: Profile): readonly Effect[] {
    this.#wiring.open(profile);
    return this.#wiring.output.drain();
  }

  /**
   * Applies a local edit at once. Each change refers to the text after the previous one. `isApart`
   * makes it a separate undo step.
   */
  edit(
    documentId: DocumentId,
    changes: readonly TextChange[],
    isApart = false,
    isUntracked?: boolean,
  ): readonly Effect[] {
    if (this.isReader) return [];
    const caret = this.#wiring.carets.ownIn(documentId);
    const nowMs = this.#wiring.config.clock.monotonicMs();
    this.#wiring.delivery.documents.edit(documentId, changes, nowMs, isApart, isUntracked);
    if (caret !== undefined) this.#wiring.carets.ownTyped(caret, changes);
    return this.#edited();
  }

  /** Edits a text and its marks in one step. Undefined if that changed nothing. */
  transactText(
    documentId: DocumentId,
    edits: (transaction: TextTransaction) => void,
  ): { readonly changes: readonly TextChange[]; readonly effects: readonly Effect[] } | undefined {
    if (this.isReader) return undefined;
    const caret = this.#wiring.carets.ownIn(documentId);
    const nowMs = this.#wiring.config.clock.monotonicMs();
    const { ops, changes } = this.#wiring.delivery.documents.transactText(documentId, edits, nowMs);
    if (ops.length === 0) return undefined;
    if (caret !== undefined) this.#wiring.carets.ownTyped(caret, changes);
    return { changes, effects: this.#edited() };
  }

  /**
   * Inserts the line breaks that a seam lacks (`seams.ts`). It is an edit of ours, but `revert` does not undo
   * it.
   */
  closeSeam({ documentId, at, before, insert }: Seam): readonly Effect[] {
    if (this.isReader) return [];
    const caret = this.#wiring.carets.ownIn(documentId);
    this.#wiring.delivery.documents.insertBefore(documentId, before, insert);
    if (caret !== undefined) this.#wiring.carets.ownTyped(caret, [{ from: at, to: at, insert }]);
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
    const caret = this.#wiring.carets.ownIn(documentId);
    const changes = this.#wiring.delivery.documents.revert(documentId, which);
    if (changes.length === 0) return { changes, effects: [] };
    if (caret !== undefined) this.#wiring.carets.ownTyped(caret, changes);
    return { changes, effects: this.#edited() };
  }

  /** The undo stack, which `resumeUndo` restores after a reload. */
  undoable(documentId: DocumentId): readonly TextEdit[] {
    return this.#wiring.delivery.documents.undoable(documentId);
  }
  resumeUndo(documentId: DocumentId, edits: readonly TextEdit[]): void {
    this.#wiring.delivery.documents.resumeUndo(documentId, edits);
  }

  /**
   * Reverts what is still in effect of anybody's edit. `back` is the inverse edit. `isUndoable`
   * puts it on the undo stack.
   */
  revertEdit(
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
    const caret = this.#wiring.carets.ownIn(documentId);
    const nowMs = isUndoable ? this.#wiring.config.clock.monotonicMs() : undefined;
    const reverted = this.#wiring.delivery.documents.revertEdit(documentId, edit, nowMs);
    if (reverted === undefined) return undefined;
    const { edit: back, changes } = reverted;
    if (caret !== undefined) this.#wiring.carets.ownTyped(caret, changes);
    return { back, changes, effects: this.#edited() };
  }

  /** A local transaction on a document of named values. What follows is the same as for `edit`. */
  transact(documentId: DocumentId, edits: (document: Document) => void): readonly Effect[] {
    return !this.isReader && this.#wiring.delivery.documents.transact(documentId, edits)
      ? this.#edited()
      : this.#wiring.output.drain();
  }

  /** As `Documents.automatically`. */
  automatically<Result>(edits: () => Result): Result {
    return this.#wiring.delivery.documents.automatically(edits);
  }

  /** Writes an access record into our log (`sync/access/records.ts`). */
  record(body: RecordBody): readonly Effect[] {
    if (this.isReader) return [];
    this.#wiring.ownLog.records.push(body);
    return this.#edited();
  }

  #edited(): readonly Effect[] {
    this.#wiring.edited();
    return this.#wiring.output.drain();
  }

  /**
   * Ingests batches that did not come over a link, such as those in a file. Each is checked and merged as if
   * a peer had sent it.
   */
  ingest(batches: readonly Uint8Array[]): readonly Effect[] {
    this.#wiring.ingest(batches);
    this.#wiring.commits.commit();
    return this.#wiring.output.drain();
  }

  /** Applies the access records among `batches`. Call it before `ingest`, so that writers are known. */
  ingestRecords(batches: readonly Uint8Array[]): readonly Effect[] {
    this.#wiring.ingestRecords(batches);
    return this.#wiring.output.drain();
  }

  setProfile(profile: Profile): readonly Effect[] {
    this.#wiring.carets.setProfile(profile);
    this.#wiring.peerNetwork?.members.setProfile(profile);
    this.#wiring.peerNetwork?.exchange.presence.changed('moved');
    return this.#wiring.output.drain();
  }

  /** Reports page visibility to peers at once, since a hidden page may be frozen soon after. */
  setAway(away: boolean): readonly Effect[] {
    this.#wiring.carets.setAway(away);
    this.group?.setAway(away);
    this.#wiring.peerNetwork?.members.setAway(away);
    this.#wiring.peerNetwork?.exchange.presence.sendNow();
    return this.#wiring.output.drain();
  }

  /** Reports whether our storage is safe from eviction. Peers use that when counting copies. */
  setProtected(isProtected: boolean): readonly Effect[] {
    this.#wiring.carets.setProtected(isProtected);
    this.#wiring.peerNetwork?.exchange.presence.sendNow();
    return this.#wiring.output.drain();
  }

  /** Adds a feature's own JSON field to our presence. Undefined removes it. */
  setPresenceField(name: string, value: unknown): readonly Effect[] {
    this.#wiring.carets.setField(name, value);
    this.#wiring.peerNetwork?.exchange.presence.sendNow();
    return this.#wiring.output.drain();
  }

  /** Notifies linked peers that we are leaving. The caller then closes the replica. */
  leave(): readonly Effect[] {
    this.#wiring.peerNetwork?.members.leave();
    return this.#wiring.output.drain();
  }

  /** Where our caret is, shared with the others; undefined if it is nowhere. */
  select(caret: { documentId: DocumentId; anchor: number; head: number } | undefined): readonly Effect[] {
    const how = this.#wiring.carets.select(caret);
    this.#wiring.peerNetwork?.exchange.presence.changed(how);
    return this.#wiring.output.drain();
  }

  /** Attaches the lazily loaded network code. Call it once, before the first link. */
  attachNetwork(Network: typeof PeerNetwork): readonly Effect[] {
    this.#wiring.attachNetwork(Network);
    return this.#wiring.output.drain();
  }

  /** Joins the space's Raft group. An earlier member is replaced, and its pending requests end as unknown. */
  join(begin: (host: RaftGroupHost) => RaftGroup): readonly Effect[] {
    this.#wiring.joinRaftGroup(begin);
    if (this.hasCopy) this.#wiring.raftGroup?.copied();
    return this.#wiring.output.drain();
  }
  /** As `RaftGroup.setPaused`. */
  pauseRaftGroup(isPaused: boolean): readonly Effect[] {
    this.#wiring.pauseRaftGroup(isPaused);
    return this.#wiring.output.drain();
  }
  withRaftGroup(run: (group: RaftGroup) => void): readonly Effect[] {
    if (this.group !== undefined) run(this.group);
    return this.#wiring.output.drain();
  }
}
