/**
 * One running replica: the synchronous machine that joins log, documents, disk and links.
 *
 * An input comes in, effects come out, and nothing else happens: there is no promise, no timer and
 * no clock of its own. So the same code runs in a tab, in Node and in a simulator, and "a crash at
 * every await" is "stop between two inputs". ARCHITECTURE.md follows one keystroke through it.
 *
 * This file has the commands, `replica-view.ts` the queries, and `inputs.ts` routes the inputs. A
 * batch is created (`own-log.ts`) or received (`inbox.ts`), applied (`delivery.ts`), stored
 * (`commits.ts`), sent (`peer-network.ts`) and acknowledged (`devices.ts`).
 */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { TextChange } from '../crdt/text/messages.ts';
import type { TextTransaction } from '../crdt/undo/text-transaction.ts';
import type { TextEdit } from '../crdt/undo/text-edit.ts';
import type { StoredSpace } from '../storage/store.ts';
import type { RecordBody } from '../sync/batch.ts';
import type { GroupHost } from './raft-group/config.ts';
import type { Group } from './raft-group/raft-group.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import type { ReplicaConfig } from './config.ts';
import type { Effect, Input } from './effects.ts';
import type { Profile } from './peers/profile.ts';
import { Parts, type Restore } from './wiring.ts';
import type { Seam } from './documents/seams.ts';
import { erasurePortOf, type ErasurePort } from './erasure-port.ts';
import type { HistoryPort } from './history/history-port.ts';
import { handleInput } from './inputs.ts';
import { ReplicaView } from './replica-view.ts';

export class Replica extends ReplicaView {
  readonly #parts: Parts;

  constructor(config: ReplicaConfig, stored: StoredSpace, restore?: Restore) {
    const parts = new Parts(config, stored, restore);
    super(parts);
    this.#parts = parts;
  }

  get historyPort(): HistoryPort {
    return this.#parts.historyPort;
  }
  get erasurePort(): ErasurePort {
    return erasurePortOf(this.#parts);
  }

  step(input: Input): readonly Effect[] {
    handleInput(this.#parts, this, input);
    return this.#parts.output.take();
  }

  /** Begins the log with its certificate when there is none yet. */
  open(profile: Profile): readonly Effect[] {
    this.#parts.open(profile);
    return this.#parts.output.take();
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
    const caret = this.#parts.carets.ownIn(documentId);
    const nowMs = this.#parts.config.clock.monotonicMs();
    this.#parts.delivery.documents.edit(documentId, changes, nowMs, isApart, isUntracked);
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, changes);
    return this.#edited();
  }

  /** Edits a text and its marks in one step. Undefined if that changed nothing. */
  transactText(
    documentId: DocumentId,
    edits: (transaction: TextTransaction) => void,
  ): { readonly changes: readonly TextChange[]; readonly effects: readonly Effect[] } | undefined {
    if (this.isReader) return undefined;
    const caret = this.#parts.carets.ownIn(documentId);
    const nowMs = this.#parts.config.clock.monotonicMs();
    const { ops, changes } = this.#parts.delivery.documents.transactText(documentId, edits, nowMs);
    if (ops.length === 0) return undefined;
    if (caret !== undefined) this.#parts.carets.ownTyped(caret, changes);
    return { changes, effects: this.#edited() };
  }

  /**
   * Inserts the line breaks that a seam lacks (`seams.ts`). It is an edit of ours, but `revert`
   * does not take it back.
   */
  closeSeam({ documentId, at, before, insert }: Seam): readonly Effect[] {
    if (this.isReader) return [];
    const caret = this.#parts.carets.ownIn(documentId);
    this.#parts.delivery.documents.insertBefore(documentId, before, insert);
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

  /** The undo stack, which `resumeUndo` restores after a reload. */
  undoable(documentId: DocumentId): readonly TextEdit[] {
    return this.#parts.delivery.documents.undoable(documentId);
  }
  resumeUndo(documentId: DocumentId, edits: readonly TextEdit[]): void {
    this.#parts.delivery.documents.resumeUndo(documentId, edits);
  }

  /**
   * Reverts what is still in effect of anybody's edit. `back` is the inverse edit. `isUndoable`
   * puts it on the undo stack.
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

  /** As `Documents.automatically`. */
  automatically<Result>(edits: () => Result): Result {
    return this.#parts.delivery.documents.automatically(edits);
  }

  /** Writes a lock or a link into our log (`sync/access/records.ts`). */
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

  /** Applies the lock records among `batches`. Call it before `take`, so that writers are known. */
  takeRecords(batches: readonly Uint8Array[]): readonly Effect[] {
    this.#parts.takeRecords(batches);
    return this.#parts.output.take();
  }

  setProfile(profile: Profile): readonly Effect[] {
    this.#parts.carets.setProfile(profile);
    this.#parts.peerNetwork?.members.setProfile(profile);
    this.#parts.peerNetwork?.exchange.presence.changed('moved');
    return this.#parts.output.take();
  }

  /** Reports page visibility to peers at once, since a hidden page may be frozen soon after. */
  setAway(away: boolean): readonly Effect[] {
    this.#parts.carets.setAway(away);
    this.group?.setAway(away);
    this.#parts.peerNetwork?.members.setAway(away);
    this.#parts.peerNetwork?.exchange.presence.sendNow();
    return this.#parts.output.take();
  }

  /** Reports whether our storage is safe from eviction. Peers use that when counting copies. */
  setProtected(isProtected: boolean): readonly Effect[] {
    this.#parts.carets.setProtected(isProtected);
    this.#parts.peerNetwork?.exchange.presence.sendNow();
    return this.#parts.output.take();
  }

  /** Adds a feature's own JSON field to our presence. Undefined removes it. */
  setPresenceField(name: string, value: unknown): readonly Effect[] {
    this.#parts.carets.setField(name, value);
    this.#parts.peerNetwork?.exchange.presence.sendNow();
    return this.#parts.output.take();
  }

  /** Notifies linked peers that we are leaving. The caller then closes the replica. */
  leave(): readonly Effect[] {
    this.#parts.peerNetwork?.members.leave();
    return this.#parts.output.take();
  }

  /** Where our caret is, shared with the others; undefined if it is nowhere. */
  select(place: { documentId: DocumentId; anchor: number; head: number } | undefined): readonly Effect[] {
    const how = this.#parts.carets.select(place);
    this.#parts.peerNetwork?.exchange.presence.changed(how);
    return this.#parts.output.take();
  }

  /** Attaches the lazily loaded network code. Call it once, before the first link. */
  meet(Network: typeof PeerNetwork): readonly Effect[] {
    this.#parts.meet(Network, (peer, bytes) => this.#parts.joined.message(peer, bytes));
    return this.#parts.output.take();
  }

  /** Joins the space's group. An earlier member is replaced, and its pending requests end as unknown. */
  join(begin: (host: GroupHost) => Group): readonly Effect[] {
    const group = this.#parts.joined.join(begin);
    if (this.hasCopy) group?.copied();
    return this.#parts.output.take();
  }
  /** As `Group.setPaused`. */
  pauseGroup(isPaused: boolean): readonly Effect[] {
    this.#parts.joined.setPaused(isPaused);
    return this.#parts.output.take();
  }
  withGroup(run: (group: Group) => void): readonly Effect[] {
    if (this.group !== undefined) run(this.group);
    return this.#parts.output.take();
  }
}
