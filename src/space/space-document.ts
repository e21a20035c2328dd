/** A document of a space, known by its name, as programs use it. */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { DocumentCounter } from '../crdt/document/handles/counter.ts';
import type { DocumentList } from '../crdt/document/handles/list.ts';
import type { DocumentMap } from '../crdt/document/handles/map.ts';
import type { DocumentSet } from '../crdt/document/handles/sets.ts';
import type { DocumentTree } from '../crdt/document/handles/tree.ts';
import { transactionBytesMax } from '../replica/documents/documents.ts';
import type { SpaceDocuments, ValuesSession } from './documents.ts';
import { ReadOnly } from './read-only.ts';
import { SpaceText } from './space-text.ts';

/** Documents whose edits reach the log. */
const guarded = new WeakSet<Document>();

/**
 * One transaction is kept and sent as a whole, so its size has a limit. Nothing of this one is
 * kept, and the document accepts nothing more until the space is opened again.
 */
export class TransactionTooLarge extends Error {
  override readonly name = 'TransactionTooLarge';
  readonly bytesMax = transactionBytesMax;
}

/**
 * Named values of any kind. Nothing is created: a value exists once it is named, and two people who
 * name it at once share it. Ask for a value when you need it, and do not keep it: after a fork of
 * this device's log it is another object.
 */
export class SpaceDocument {
  readonly name: string;
  readonly #documents: SpaceDocuments;
  readonly #values: ValuesSession;
  readonly #textIdOf: (name: string) => DocumentId;
  readonly #spoilt: () => void;
  readonly #texts = new Map<string, SpaceText>();
  #isSpoilt = false;

  /**
   * `spoilt`: called if what is shown here is not what is kept.
   * @internal
   */
  constructor(
    name: string,
    documents: SpaceDocuments,
    documentId: DocumentId,
    textIdOf: (name: string) => DocumentId,
    spoilt: () => void,
  ) {
    this.name = name;
    this.#documents = documents;
    this.#values = documents.valuesOf(documentId);
    this.#textIdOf = textIdOf;
    this.#spoilt = spoilt;
  }

  /**
   * Everything that `edits` changes is one unit: it is signed, kept and shown to others as a whole.
   * An edit outside any transaction is one by itself.
   */
  transact(edits: () => void): void {
    this.#document.transact(edits);
  }

  map(name: string): DocumentMap {
    return this.#document.map(name);
  }
  list(name: string): DocumentList {
    return this.#document.list(name);
  }
  /** A set of plain values that come and go. */
  set(name: string): DocumentSet {
    return this.#document.orSet(name);
  }
  counter(name: string): DocumentCounter {
    return this.#document.counter(name);
  }
  tree(name: string): DocumentTree {
    return this.#document.tree(name);
  }
  text(name: string): SpaceText {
    let text = this.#texts.get(name);
    if (text === undefined) {
      text = textOf(this.#documents, this.#textIdOf(name));
      this.#texts.set(name, text);
    }
    return text;
  }

  /**
   * Called for every change of its values and of the texts that were requested from it, including
   * our own.
   */
  subscribe(notify: () => void): () => void {
    return this.#documents.subscribe(documentId => {
      const isText = () => [...this.#texts.values()].some(({ session }) => session.documentId === documentId);
      if (documentId === this.#values.documentId || isText()) notify();
    });
  }

  get #document(): Document {
    const { document } = this.#values;
    if (!guarded.has(document)) this.#guard(document);
    return document;
  }

  /**
   * Anyone who holds a value can edit it, and the document alone would close that edit as a batch
   * that nobody sends. So all edits go through the replica. If `edits` throws, the error is thrown
   * again once the batch is closed; what was done until then stays done.
   */
  #guard(document: Document): void {
    guarded.add(document);
    const close = document.transact.bind(document);
    let isOpen = false;
    document.transact = edits => {
      if (isOpen) return close(edits);
      if (this.#documents.driver.replica.isReader) throw new ReadOnly();
      if (this.#isSpoilt) throw tooLarge();
      if (this.#values.document !== document)
        throw new Error('this value is of before a fork: ask for it again');
      const thrown: unknown[] = [];
      isOpen = true;
      try {
        this.#values.transact(() => {
          try {
            edits();
          } catch (error) {
            thrown.push(error);
          }
        });
      } catch {
        this.#isSpoilt = true;
        this.#spoilt();
        throw tooLarge();
      } finally {
        isOpen = false;
      }
      if (thrown.length > 0) throw thrown[0];
      return undefined;
    };
  }
}

const tooLarge = () =>
  new TransactionTooLarge(
    `a transaction has ${String(transactionBytesMax)} bytes at most; open the space again`,
  );

/** @internal */
export function textOf(documents: SpaceDocuments, documentId: DocumentId): SpaceText {
  return new SpaceText(documents.textOf(documentId), notify =>
    documents.subscribe(changed => {
      if (changed === documentId) notify();
    }),
  );
}
