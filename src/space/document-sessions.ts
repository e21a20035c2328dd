/**
 * The sessions through which editors and screens edit a replica's CRDTs. Each requested document has one,
 * which outlives a reopening of the replica and notifies listeners of changes. The app's pages and boards and
 * the library's documents all use them.
 */
import type { DocumentId, ReplicaId } from '../base/ids.ts';
import { Listeners } from '../base/listeners.ts';
import type { Clock } from '../base/ports.ts';
import type { Document } from '../crdt/document/document.ts';
import type { DocumentChange } from '../crdt/document/messages.ts';
import type { IdRange, RelativePosition, TextChange } from '../crdt/text/messages.ts';
import { shownPositions } from '../crdt/text/shown-positions.ts';
import type { TextTransaction } from '../crdt/undo/text-transaction.ts';
import type { TextEdit } from '../crdt/undo/text-edit.ts';
import { changesBetween } from '../replica/documents/changes-between.ts';
import { Seams } from '../replica/documents/seams.ts';
import type { Profile } from '../replica/peers/profile.ts';
import type { ReplicaDriver, Shown } from '../replica/replica-driver.ts';
import type { Replica } from '../replica/replica.ts';
import { generationOf } from '../sync/generation.ts';

export type Notify<Change> = (changes: readonly Change[], author: Profile | undefined) => void;

/** What has changed in a document. The details of local changes to values are not known here. */
export type Changed = {
  readonly local: boolean;
  /** The log that it came in; undefined if it was made here, or the document was replaced. */
  readonly author?: ReplicaId | undefined;
} & (
  | { readonly type: 'text'; readonly changes: readonly TextChange[] }
  | { readonly type: 'values'; readonly changes: readonly DocumentChange[] }
);
type Reader = (documentId: DocumentId, changed: Changed) => void;

const shifted = (changes: readonly TextChange[], by: number): TextChange[] =>
  changes.map(change => ({ ...change, from: by + change.from, to: by + change.to }));

type Selection = Readonly<Record<'anchor' | 'head', RelativePosition>>;

/** Somebody's selection, at its current position in the text (UTF-16 code units). */
export interface Cursor {
  readonly replicaId: ReplicaId;
  readonly profile: Profile;
  readonly anchor: number;
  readonly head: number;
}

/**
 * A text, in the form that an editor is bound to. It asks the replica for the text each time,
 * because after a fork that is another object.
 */
export class TextSession {
  readonly documentId: DocumentId;
  readonly #documents: SpaceDocuments;
  readonly #listeners = new Listeners<Parameters<Notify<TextChange>>>();
  /** The selections that `cursors` last found in the text. */
  #selections = new Map<ReplicaId, Selection>();
  /** Set for a page of Markdown. It makes the edits of `write` that have structure to record, and returns true for those. */
  writeWithStructure: ((page: TextSession, changes: readonly TextChange[]) => boolean) | undefined;

  constructor(documents: SpaceDocuments, documentId: DocumentId) {
    this.documentId = documentId;
    this.#documents = documents;
  }

  get #driver(): ReplicaDriver {
    return this.#documents.driver;
  }
  get #text(): ReturnType<Replica['text']> {
    return this.#driver.replica.text(this.documentId);
  }

  /** The space was opened by a reading link, and edits change nothing. */
  get isReadOnly(): boolean {
    return this.#driver.replica.isReader;
  }

  text(): string {
    return this.#text.toString();
  }
  /** For reading ids and marks. */
  crdt(): ReturnType<Replica['text']> {
    return this.#text;
  }
  /** Its first `length` units. */
  start(length: number): string {
    return this.#text.slice(0, Math.min(length, this.#text.length));
  }

  /**
   * A local edit that the editor already shows. Each change refers to the text after the ones before it.
   * `isApart`: undo reverts it alone.
   */
  edit(changes: readonly TextChange[], isApart?: boolean): void {
    this.#driver.edit(this.documentId, changes, isApart);
    this.#wrote(changes);
  }
  /** An edit that the editor does not show yet, but will. */
  write(changes: readonly TextChange[], isUntracked?: boolean): void {
    if (this.isReadOnly || (isUntracked !== true && this.writeWithStructure?.(this, changes) === true))
      return;
    this.#driver.edit(this.documentId, changes, false, isUntracked);
    this.notify(changes, undefined);
    this.#wrote(changes);
  }
  /** The same for text that nobody typed here, which undo therefore leaves alone. */
  insertUntracked(at: number, insert: string): void {
    this.write([{ from: at, to: at, insert }], true);
  }
  /** Like `write`, as one change that spares what both have at their ends. */
  replace(from: number, to: number, insert: string): void {
    const changes = changesBetween(this.#text.slice(from, to), insert);
    this.write(shifted(changes, from));
  }
  /**
   * Undoes our own last edits, or redoes them. The caller must show what that changed. Empty if
   * nothing is left to do.
   */
  revert(which: 'undo' | 'redo'): readonly TextChange[] {
    const changes = this.#driver.revert(this.documentId, which);
    if (changes.length > 0) this.#wrote(changes);
    return changes;
  }
  /** Like the replica's method; subscribers are notified. */
  revertEdit(edit: TextEdit, isUndoable: boolean): TextEdit | undefined {
    const reverted = this.#driver.revertEdit(this.documentId, edit, isUndoable);
    if (reverted === undefined) return undefined;
    this.notify(reverted.changes, undefined);
    this.#wrote(reverted.changes);
    return reverted.back;
  }
  /** Edits text and marks in one step. Subscribers are notified, unless the editor shows the changes itself. */
  transact(edits: (transaction: TextTransaction) => void, isShown = false): readonly TextChange[] {
    const changes = this.#driver.transactText(this.documentId, edits);
    if (changes === undefined) return [];
    if (!isShown) this.notify(changes, undefined);
    this.#wrote(changes);
    return changes;
  }
  #wrote(changes: readonly TextChange[]): void {
    this.#documents.changed(this.documentId, { type: 'text', local: true, changes });
  }

  /** Where those of these characters are that are currently shown. */
  shownPositions(ids: readonly IdRange[]): ReturnType<typeof shownPositions> {
    return shownPositions(this.#text, ids);
  }
  /** The characters from `from` up to but not including `to`, at least one. */
  anchorOf(from: number, to: number): { readonly start: RelativePosition; readonly end: RelativePosition } {
    return { start: this.#text.relativePosition(from, 1), end: this.#text.relativePosition(to, -1) };
  }
  positionOf({
    start,
    end,
  }: ReturnType<TextSession['anchorOf']>): { readonly from: number; readonly to: number } | undefined {
    const [from, to] = [this.#text.indexOf(start), this.#text.indexOf(end)];
    return from === undefined || to === undefined ? undefined : { from, to: Math.max(from, to) };
  }

  /**
   * Edits that the editor does not show yet. Never called for edits that it has reported with
   * `edit`.
   */
  subscribe(notify: Notify<TextChange>): () => void {
    return this.#listeners.subscribe(notify);
  }
  /** For the documents of the space only: the changes are already in the text. */
  notify(changes: readonly TextChange[], author: Profile | undefined): void {
    this.#listeners.notify(changes, author);
  }

  /** Where our caret is; undefined if the editor has no focus. */
  select(selection: { readonly anchor: number; readonly head: number } | undefined): void {
    this.#driver.select(selection && { documentId: this.documentId, ...selection });
  }
  /**
   * A selection may arrive before the text that it names, which waits for its author's disk. Until
   * the text is here, the cursor stays where it was.
   */
  cursors(): Cursor[] {
    const { replica } = this.#driver;
    const cursors: Cursor[] = [];
    const before = this.#selections;
    this.#selections = new Map();
    for (const replicaId of replica.peerIds()) {
      if (!replica.canReach(replicaId)) continue;
      const presence = replica.presenceOf(replicaId);
      if (presence?.selection?.documentId !== this.documentId) continue;
      for (const selection of [presence.selection, before.get(replicaId)]) {
        const anchor = selection && this.#text.indexOf(selection.anchor);
        const head = selection && this.#text.indexOf(selection.head);
        if (selection === undefined || anchor === undefined || head === undefined) continue;
        this.#selections.set(replicaId, selection);
        cursors.push({ replicaId, profile: { name: presence.name, colour: presence.colour }, anchor, head });
        break;
      }
    }
    return cursors;
  }
  subscribeCursors(notify: () => void): () => void {
    return this.#documents.subscribeCursors(notify);
  }
}

/** The same for a document of named values. */
export class ValuesSession {
  readonly documentId: DocumentId;
  readonly #documents: SpaceDocuments;
  readonly #listeners = new Listeners<Parameters<Notify<DocumentChange>>>();

  constructor(documents: SpaceDocuments, documentId: DocumentId) {
    this.documentId = documentId;
    this.#documents = documents;
  }

  /** As that of `SpaceDocuments`. */
  get generation(): number {
    return this.#documents.generation;
  }
  /** For reading; edit it through `transact` only. */
  get document(): Document {
    return this.#documents.driver.replica.document(this.documentId);
  }
  /** Atomic: if `edits` throws or writes too much, nothing has changed. */
  transact(edits: (document: Document) => void): void {
    if (!this.#documents.driver.transact(this.documentId, edits)) return;
    this.notify([], undefined);
    this.#documents.changed(this.documentId, { type: 'values', local: true, changes: [] });
  }
  /** Something was changed, by others or, if there is no author, by this replica. */
  subscribe(notify: Notify<DocumentChange>): () => void {
    return this.#listeners.subscribe(notify);
  }
  notify(changes: readonly DocumentChange[], author: Profile | undefined): void {
    this.#listeners.notify(changes, author);
  }
}

export class SpaceDocuments {
  readonly driver: ReplicaDriver;
  /** The author that subscribers are given with a change. */
  authorOf = (replicaId: ReplicaId): Profile | undefined => {
    const presence = this.driver.replica.presenceOf(replicaId);
    return presence && { name: presence.name, colour: presence.colour };
  };
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #texts = new Map<DocumentId, TextSession>();
  readonly #values = new Map<DocumentId, ValuesSession>();
  readonly #cursorReaders = new Listeners();
  readonly #readers = new Listeners<Parameters<Reader>>();
  #seams: Seams;

  constructor(driver: ReplicaDriver, clock: Pick<Clock, 'monotonicMs'>) {
    this.driver = driver;
    this.#clock = clock;
    this.#seams = new Seams(driver.replica);
  }

  textOf(documentId: DocumentId): TextSession {
    let known = this.#texts.get(documentId);
    if (known === undefined) this.#texts.set(documentId, (known = new TextSession(this, documentId)));
    return known;
  }
  valuesOf(documentId: DocumentId): ValuesSession {
    let known = this.#values.get(documentId);
    if (known === undefined) this.#values.set(documentId, (known = new ValuesSession(this, documentId)));
    return known;
  }

  /** Rises when this device has erased its history. Undo steps from before hold erased content. */
  get generation(): number {
    return generationOf(this.driver.replica);
  }

  /** Called for every change of any document, no matter who made it. */
  subscribe(notify: Reader): () => void {
    return this.#readers.subscribe(notify);
  }
  changed(documentId: DocumentId, changed: Changed): void {
    this.#readers.notify(documentId, changed);
  }

  subscribeCursors(notify: () => void): () => void {
    return this.#cursorReaders.subscribe(notify);
  }
  #cursorsMoved(): void {
    this.#cursorReaders.notify();
  }

  // ── As a service of the runtime ───────────────────────────────────────────────────────────────────────────

  onEffect(effect: Shown): void {
    switch (effect.type) {
      case 'text-changed':
        this.#textChanged(effect.documentId, effect.changes, effect.author);
        break;
      case 'document-changed':
        this.#valuesChanged(effect.documentId, effect.changes, effect.author);
        break;
      case 'beginning-came':
        this.#seams.came(effect.documentId, effect.author, this.#clock.monotonicMs());
        // By then the editor has everything that came with it.
        queueMicrotask(() => this.tick());
        break;
      case 'presence-changed':
        this.#cursorsMoved();
        break;
      default:
    }
  }
  #textChanged(documentId: DocumentId, changes: readonly TextChange[], author?: ReplicaId): void {
    this.#texts.get(documentId)?.notify(changes, author && this.authorOf(author));
    this.changed(documentId, { type: 'text', local: false, changes, author });
  }
  #valuesChanged(documentId: DocumentId, changes: readonly DocumentChange[], author?: ReplicaId): void {
    this.#values.get(documentId)?.notify(changes, author && this.authorOf(author));
    this.changed(documentId, { type: 'values', local: false, changes, author });
  }

  /** The driver has replaced `previous`. Editors keep their caret and what they can undo. */
  attach(previous: Replica): void {
    const { replica } = this.driver;
    const { selection } = previous;
    this.#seams = new Seams(replica);
    for (const [documentId, session] of [...this.#texts]) {
      const [old, text] = [previous.text(documentId), replica.text(documentId)];
      const undoable = previous.undoable(documentId);
      if (undoable.length > 0 && generationOf(previous) === this.generation)
        replica.resumeUndo(documentId, undoable);
      const was = old.toString();
      const is = text.toString();
      const caret = selection?.documentId === documentId ? selection : undefined;
      const [anchor, head] = [caret && text.indexOf(caret.anchor), caret && text.indexOf(caret.head)];
      // Each side of the caret is compared alone, so that no change reaches across it.
      const at = (caret && old.indexOf(caret.head)) ?? 0;
      if (was !== is)
        this.#textChanged(documentId, [
          ...shifted(changesBetween(was.slice(at), is.slice(head)), at),
          ...changesBetween(was.slice(0, at), is.slice(0, head ?? 0)),
        ]);
      if (anchor !== undefined && head !== undefined) session.select({ anchor, head });
    }
    for (const documentId of [...this.#values.keys()]) this.#valuesChanged(documentId, []);
    this.#cursorsMoved();
  }

  /**
   * Inserts the line breaks that are missing between concurrent edits (`seams.ts`), where that is due. An always-on copy never
   * edits a page.
   */
  tick(): void {
    const { isAlwaysOn, isRecovering } = this.driver.replica;
    if (isAlwaysOn || isRecovering) return;
    for (const seam of this.#seams.due(this.#clock.monotonicMs())) {
      const { documentId, at, insert } = seam;
      this.driver.closeSeam(seam);
      const changes = [{ from: at, to: at, insert }];
      this.#texts.get(documentId)?.notify(changes, undefined);
      this.changed(documentId, { type: 'text', local: true, changes });
    }
  }
}
