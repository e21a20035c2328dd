/** A document of a space, known by its name, as programs use it. */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { DocumentCounter } from '../crdt/document/handles/counter.ts';
import type { DocumentList } from '../crdt/document/handles/list.ts';
import type { DocumentMap } from '../crdt/document/handles/map.ts';
import type { DocumentSet } from '../crdt/document/handles/sets.ts';
import type { DocumentTree } from '../crdt/document/handles/tree.ts';
import { TransactionTooLarge } from '../replica/documents/documents.ts';
import type { ValuesSession } from './documents.ts';
import type { Edits } from './edits.ts';
import { SpaceText } from './space-text.ts';

/**
 * Named values of any kind. Nothing is created: a value exists once it is named, and two people who
 * name it at once share it. Ask for a value when you need it, and do not keep it: after a fork of
 * this device's log it is another object.
 */
export class SpaceDocument {
  readonly name: string;
  readonly #edits: Edits;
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
    edits: Edits,
    documentId: DocumentId,
    textIdOf: (name: string) => DocumentId,
    spoilt: () => void,
  ) {
    this.name = name;
    this.#edits = edits;
    this.#values = edits.documents.valuesOf(documentId);
    this.#textIdOf = textIdOf;
    this.#spoilt = spoilt;
  }

  /**
   * Everything that `edits` changes is one unit: it is signed, kept and shown to others as a whole.
   * An edit outside any transaction is one by itself.
   */
  transact(edits: () => void): void {
    this.#document.join(edits);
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
      text = new SpaceText(this.#edits, this.#textIdOf(name));
      this.#texts.set(name, text);
    }
    return text;
  }

  /**
   * Called for every change of its values and of the texts that were requested from it, including
   * our own.
   */
  subscribe(notify: () => void): () => void {
    return this.#edits.subscribe(
      documentId =>
        documentId === this.#values.documentId ||
        [...this.#texts.values()].some(({ session }) => session.documentId === documentId),
      notify,
    );
  }

  /** Anyone who holds a value can edit it, so every edit is routed through the replica. */
  get #document(): Document {
    const { document } = this.#values;
    document.owner ??= edits => this.#edits.run(() => this.#commit(document, edits));
    return document;
  }

  /** If `edits` throws, what it did until then is stored, and the error is thrown again. */
  #commit(document: Document, edits: () => void): void {
    if (this.#isSpoilt) throw new TransactionTooLarge();
    if (this.#values.document !== document)
      throw new Error('this value is from before a fork of the log; ask the document for it again');
    const thrown: unknown[] = [];
    try {
      this.#values.transact(() => {
        try {
          edits();
        } catch (error) {
          thrown.push(error);
        }
      });
    } catch (error) {
      this.#isSpoilt = error instanceof TransactionTooLarge;
      this.#spoilt();
      throw error;
    }
    if (thrown.length > 0) throw thrown[0];
  }
}
