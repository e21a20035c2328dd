/**
 * A replica's CRDTs: turns local edits into operations, and delivered batches into changes. Texts are Fugue
 * sequences (src/crdt/text).
 *
 * One id can name two separate values: a **text** (a page, with a fast path for each keystroke) and a
 * **document** of named values (a board, a poll, the catalogue of a space). Neither is created explicitly: a
 * value exists once it is named. So an operation on a document that nobody here has opened is applied like
 * any other.
 */
import type { WritersKeys } from '../../base/writers-box.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { Context, OpId } from '../../crdt/context.ts';
import type { Counter } from '../../crdt/counter.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentBatch, DocumentChange } from '../../crdt/document/messages.ts';
import { countBeginnings } from '../../crdt/text/beginnings.ts';
import { decodeTextOps } from '../../crdt/text/codec.ts';
import type { TextChange, TextOp } from '../../crdt/text/messages.ts';
import { countersOf } from '../../crdt/text/op-log.ts';
import { Text } from '../../crdt/text/text.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import { piecesOf, TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { TextUndo, type TextReverted } from '../../crdt/undo/text-undo.ts';
import { documentSection, textSection, type Batch, type Operations, type Section } from '../../sync/batch.ts';
import type { Reading } from '../../sync/pasts.ts';
import { batchOpsBytesMax, PendingOperations } from './pending-operations.ts';
import type { DocumentEngine } from './document-engine.ts';
import type { Carried } from '../../sync/access/carried.ts';
import { Shelf } from './shelf.ts';

/** Bytes of one transaction on a document: a batch holds it whole, beside the rest of a section. */
export const transactionBytesMax = batchOpsBytesMax;

/** A transaction is stored and sent as a whole, so its size has a limit. This one has changed nothing. */
export class TransactionTooLarge extends Error {
  override readonly name = 'TransactionTooLarge';
  readonly bytesMax = transactionBytesMax;
  constructor() {
    super(`a transaction has ${String(transactionBytesMax)} bytes at most; split it into several`);
  }
}

/** The saved state of a document is malformed. The space reopens from its history, and has the document then. */
export class UnreadableDocument extends Error {
  override readonly name = 'UnreadableDocument';
  constructor(reason: string) {
    super(`a document's saved state cannot be read (${reason}); it is being rebuilt from the history`);
  }
}

/** Someone else's edit, already applied. */
export type Changed =
  /**
   * `isBeginning`: the author had found the text empty, and so had others, whose first text is here already.
   */
  | {
      readonly type: 'text';
      readonly changes: readonly TextChange[];
      readonly isBeginning: boolean;
      readonly hasMarks: boolean;
    }
  /** `translated`: as for `DocumentEngine.apply`. */
  | {
      readonly type: 'document';
      readonly changes: readonly DocumentChange[];
      readonly translated: DocumentBatch | undefined;
    };

/** By id, ascending: everything that anybody wrote in, without its history. */
export interface SavedDocuments {
  readonly texts: ReadonlyMap<DocumentId, Uint8Array>;
  readonly documents: ReadonlyMap<DocumentId, Uint8Array>;
}

/**
 * Erasing history starts new logs, into which devices carry over their earlier operations. Returns those of a
 * section that are to be applied; undefined for an ordinary section.
 */
type CarriedIn = (batch: Batch, section: Section) => readonly Carried[] | undefined;

export class Documents {
  readonly #pending: PendingOperations;
  readonly #replicaId: ReplicaId;
  readonly #engine: DocumentEngine;
  readonly #carriedIn: CarriedIn | undefined;
  /** The carried-over operations (`CarriedIn`) that are being applied. */
  #carried: Carried | undefined;
  readonly #shared: Pick<Context, 'stamp' | 'forebears'> & WritersKeys;
  /**
   * Counts for all texts together. A document has its own counter, since its versions name what it
   * knows and nothing else.
   */
  readonly #counter: Counter = { next: 0 };
  readonly #texts: Shelf<Text>;
  /** For the texts that were written in here since this replica opened. */
  readonly #undos = new Map<DocumentId, TextUndo>();
  readonly #documents: Shelf<Document>;
  #isAutomatic = false;
  /** Somebody has got an `UnreadableDocument`. */
  isUnreadable = false;

  /** `shared`: what all documents have in common, as `Context` says. */
  constructor(
    replicaId: ReplicaId,
    engine: DocumentEngine,
    shared: Pick<Context, 'stamp' | 'forebears'> & WritersKeys,
    carriedIn?: CarriedIn,
  ) {
    this.#carriedIn = carriedIn;
    this.#replicaId = replicaId;
    this.#engine = engine;
    this.#pending = new PendingOperations(replicaId);
    this.#shared = {
      ...shared,
      forebears: name =>
        name === this.#carried?.author ? this.#carried.forebears : (shared.forebears?.(name) ?? []),
    };
    const fail = (reason: string): never => {
      this.isUnreadable = true;
      throw new UnreadableDocument(reason);
    };
    this.#texts = new Shelf({
      create: () => new Text(replicaId, this.#counter, { stamp: shared.stamp }),
      open: bytes => {
        const text = this.#loadText(bytes);
        return text.ok ? text.value : fail(text.reason);
      },
      *save(text) {
        return engine.saveText(text);
      },
    });
    this.#documents = new Shelf({
      create: () => engine.open(this.#newContext()),
      open: bytes => engine.loadLazily(bytes, this.#newContext(), fail),
      save: (document, shrinks) => engine.saveInSteps(document, shrinks ? fail : undefined),
    });
  }

  /** Whether `save` would encode nothing. */
  get isSaved(): boolean {
    return this.#texts.isSaved && this.#documents.isSaved;
  }
  /** Gets what has changed ready for `save`, in short steps between which edits may come. */
  *saveInSteps(): Generator<void, void> {
    yield* this.#texts.saveInSteps();
    yield* this.#documents.saveInSteps();
  }
  /** Everything that is here. Nothing may be pending. */
  save(): SavedDocuments {
    return { texts: this.#texts.save(), documents: this.#documents.save() };
  }

  /** Checks and decodes saved state that nothing here has requested. Returns the reason if the bytes are invalid. */
  restore({ texts, documents }: SavedDocuments): string | undefined {
    for (const [id, bytes] of texts) {
      const text = this.#loadText(bytes);
      if (!text.ok) return text.reason;
      this.#texts.restore(id, bytes, text.value);
    }
    for (const [id, bytes] of documents) {
      const document = this.#engine.load(bytes, this.#newContext());
      if (!document.ok) return document.reason;
      this.#documents.restore(id, bytes, document.value);
    }
    return undefined;
  }
  /** The same for what this device has saved. Each document is checked and decoded when it is first needed. */
  restoreLazily({ texts, documents }: SavedDocuments): void {
    for (const [id, bytes] of texts) this.#texts.restore(id, bytes);
    for (const [id, bytes] of documents) this.#documents.restore(id, bytes);
  }
  /** Saved documents that nobody holds, listens to or can undo may leave memory, until they are needed again. */
  release(): void {
    this.#texts.release(id => this.#undos.has(id));
    this.#documents.release((_, document) => document.hasListeners || document.recorder !== undefined);
  }

  #loadText(bytes: Uint8Array): ReturnType<DocumentEngine['loadText']> {
    const { stamp } = this.#shared;
    return this.#engine.loadText(bytes, { replicaId: this.#replicaId, counter: this.#counter, stamp });
  }
  #newContext(): Context {
    return { replicaId: this.#replicaId, counter: { next: 0 }, ...this.#shared };
  }

  text(documentId: DocumentId): Text {
    return this.#texts.get(documentId);
  }
  /** A text's contents; undefined if it was neither requested nor edited. */
  contentsOf(documentId: DocumentId): string | undefined {
    return this.#texts.has(documentId) ? this.text(documentId).toString() : undefined;
  }
  /** Whether both have saved this text, and as the same bytes. */
  hasSameText(other: Documents, documentId: DocumentId): boolean {
    const saved = this.#texts.savedOf(documentId);
    return saved !== undefined && saved === other.#texts.savedOf(documentId);
  }

  /** Texts that were requested or edited. */
  textIds(): Iterable<DocumentId> {
    return this.#texts.ids();
  }
  /** The same for documents of named values. */
  documentIds(): Iterable<DocumentId> {
    return this.#documents.ids();
  }

  /** A document of named values. Edit it through `transact` only. */
  document(documentId: DocumentId): Document {
    return this.#documents.get(documentId);
  }

  get hasPending(): boolean {
    return !this.#pending.isEmpty;
  }
  peekPending(): Operations[] {
    return this.#pending.peek();
  }
  drainPending(): Operations {
    return this.#pending.drain();
  }

  /**
   * `nowMs`: edits that follow closely are undone together (src/crdt/undo/SPEC.md), except one that is
   * `isApart`. One that `isUntracked` cannot be undone.
   */
  edit(
    documentId: DocumentId,
    changes: readonly TextChange[],
    nowMs: number,
    isApart = false,
    isUntracked?: boolean,
  ): void {
    const undo = isUntracked ? new TextUndo(this.text(documentId)) : this.#undoOf(documentId);
    if (isApart) undo.closeGroup();
    for (const { from, to, insert } of changes) {
      if (to > from) this.#note(documentId, undo.localDelete(from, to - from, nowMs));
      for (const piece of piecesOf(insert))
        this.#note(documentId, undo.localInsert(from + piece.at, piece.text, nowMs));
    }
    if (isApart) undo.closeGroup();
  }

  /** There is no rollback: if `edits` throws, its earlier steps stand. */
  transactText(
    documentId: DocumentId,
    edits: (transaction: TextTransaction) => void,
    nowMs: number,
  ): TextTransaction {
    const transaction = new TextTransaction(this.text(documentId), this.#undoOf(documentId), nowMs);
    try {
      edits(transaction);
    } finally {
      if (transaction.ops.length > 0) this.#note(documentId, transaction.ops);
    }
    return transaction;
  }

  /** The log marks all that `edits` writes as no person's doing. */
  automatically<Result>(edits: () => Result): Result {
    const wasAutomatic = this.#isAutomatic;
    this.#isAutomatic = true;
    try {
      return edits();
    } finally {
      this.#isAutomatic = wasAutomatic;
    }
  }

  /** Inserts text that no person typed, before a character, so undo leaves it. */
  insertBefore(documentId: DocumentId, id: OpId, insert: string): void {
    this.automatically(() => this.#note(documentId, this.text(documentId).localInsertBefore(id, insert)));
  }

  /**
   * Undoes our own last edits of this text, or redoes them. It does not insert a copy: it restores the
   * deleted characters, so a comment on them finds its anchor again.
   */
  revert(documentId: DocumentId, which: 'undo' | 'redo'): readonly TextChange[] {
    const reverted: TextReverted | undefined = this.#undoOf(documentId)[which]();
    if (reverted === undefined) return [];
    this.#note(documentId, reverted.ops);
    return reverted.changes;
  }

  /** What `revert` can still undo: for the tab that comes after a reload. */
  undoable(documentId: DocumentId): readonly TextEdit[] {
    return this.#undos.get(documentId)?.edits ?? [];
  }
  /** As `TextUndo.resume`. */
  resumeUndo(documentId: DocumentId, edits: readonly TextEdit[]): void {
    this.#undoOf(documentId).resume(edits);
  }

  /** As `TextUndo.takeBack`. */
  revertEdit(documentId: DocumentId, edit: TextEdit, nowMs?: number): ReturnType<TextUndo['takeBack']> {
    const taken = this.#undoOf(documentId).takeBack(edit, nowMs);
    this.#note(documentId, taken?.ops ?? []);
    return taken;
  }

  #undoOf(documentId: DocumentId): TextUndo {
    let undo = this.#undos.get(documentId);
    if (undo === undefined) this.#undos.set(documentId, (undo = new TextUndo(this.text(documentId))));
    return undo;
  }

  /**
   * One transaction on a document. `false` if it changed nothing. If `edits` throws, or writes more
   * than `transactionBytesMax`, it is rolled back and the error is thrown.
   */
  transact(documentId: DocumentId, edits: (document: Document) => void): boolean {
    const document = this.#documents.edit(documentId);
    let operations: Uint8Array | undefined;
    const batch = document.atomically(
      () => edits(document),
      written => {
        operations = this.#engine.write(written);
        if (operations.length > transactionBytesMax) throw new TransactionTooLarge();
      },
    );
    if (batch === undefined || operations === undefined) return false;
    this.addPending({ documentId, kind: documentSection, counters: 0, operations });
    return true;
  }

  /** `section` is applied already, and uses no counters of the log. */
  addPending(section: Section): void {
    this.#pending.addSection(section, this.#isAutomatic);
  }

  #note(documentId: DocumentId, ops: readonly TextOp[]): void {
    this.#texts.edit(documentId);
    this.#pending.addText(documentId, ops, this.#isAutomatic);
  }

  /**
   * Applies a delivered batch of another replica, or one of our own that was read back. Sections of unknown
   * kinds are left to newer versions. A section that breaks an invariant is refused whole. Every replica
   * refuses it alike, since everything that a document depends on came before it in the log. `reading` is
   * given if a log has forked: each branch's operations are then renamed to an id of its own.
   */
  apply(
    batch: Batch,
    changed: (documentId: DocumentId, changed: Changed) => void,
    refused: (reason: string) => void,
    reading?: Reading,
  ): void {
    if (batch.body.type !== 'operations') return;
    const author = reading?.author ?? batch.replicaId;
    let counter = batch.body.firstCounter;
    const report = ({ documentId }: Section, applied: Changed | string | undefined): void => {
      if (typeof applied === 'string') refused(`operations: ${applied}`);
      else if (
        applied !== undefined &&
        (applied.changes.length > 0 || (applied.type === 'text' && applied.hasMarks))
      )
        changed(documentId, applied);
    };
    for (const written of batch.body.sections) {
      const section = reading === undefined ? written : this.renamedSection(written, reading);
      const applied = this.#applySection(section, author, counter, reading);
      counter += section.counters;
      if (applied !== undefined) report(section, applied);
      else
        for (const carried of this.#carriedIn?.(batch, section) ?? [])
          report(section, this.applyCarried(carried));
    }
    if (author === this.#replicaId && this.#pending.isEmpty) this.goOnAt(counter);
  }

  /** A card's note has another id once its card has one. */
  renamedSection(section: Section, reading: Reading): Section {
    if (section.kind !== textSection) return section;
    return { ...section, documentId: this.#engine.renamedTextId(section.documentId, this, reading) };
  }

  /** Applies operations from before history was erased. What is here already is skipped. */
  applyCarried(carried: Carried): Changed | string | undefined {
    this.#carried = carried;
    const applied = this.#applySection(carried, carried.author, carried.firstCounter);
    this.#carried = undefined;
    return applied;
  }

  #applySection(
    section: Section,
    author: ReplicaId,
    firstCounter: number,
    reading?: Reading,
  ): Changed | string | undefined {
    try {
      if (section.kind === textSection) return this.#applyText(section, author, firstCounter, reading);
      return section.kind === documentSection ? this.#applyDocument(section, author, reading) : undefined;
    } catch (error) {
      // The batch is stored, and the replay applies it.
      if (error instanceof UnreadableDocument) return error.message;
      throw error;
    }
  }

  /** The counter of our next operation on any text. */
  get nextTextCounter(): number {
    return this.#counter.next;
  }

  /** A log has our own operations up to `counter`. */
  goOnAt(counter: number): void {
    this.#counter.next = Math.max(this.#counter.next, counter);
    this.#pending.firstCounter = this.#counter.next;
  }

  #applyText(section: Section, author: ReplicaId, firstCounter: number, reading?: Reading): Changed | string {
    const ops = decodeTextOps(section.operations, author, firstCounter);
    if (!ops.ok) return ops.reason;
    if (countersOf(ops.value) !== section.counters) return 'counters do not add up';
    const meant = reading === undefined ? ops.value : this.#engine.renamedText(ops.value, reading);
    if (meant === undefined) return 'of either branch';
    const text = this.#texts.edit(section.documentId);
    const before = countBeginnings(text);
    const applied = text.apply(meant);
    if (!applied.ok) return applied.reason;
    return {
      type: 'text',
      changes: applied.changes,
      hasMarks: meant.some(({ type }) => type === 'mark'),
      isBeginning: !this.#carried && before > 0 && countBeginnings(text) > before,
    };
  }

  #applyDocument(section: Section, author: ReplicaId, reading?: Reading): Changed | string {
    const { documentId, operations, counters } = section;
    if (counters !== 0) return 'counters do not add up';
    const batch = this.#engine.read(operations, author);
    if (!batch.ok) return batch.reason;
    const document = this.#documents.edit(documentId);
    const meant = reading === undefined ? batch.value : this.#engine.renamed(batch.value, document, reading);
    if (meant === undefined) return 'of either branch';
    const applied = this.#engine.apply(document, meant);
    if (!applied.ok) return applied.reason;
    return { type: 'document', changes: applied.changes, translated: applied.translated };
  }
}
