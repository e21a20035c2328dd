/** A document of a space, known by its name, as programs use it. */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { DocumentCounter } from '../crdt/document/handles/counter.ts';
import type { DocumentChange } from '../crdt/document/messages.ts';
import { TransactionTooLarge } from '../replica/documents/documents.ts';
import type { Changed, ValuesSession } from './document-sessions.ts';
import type { Edits, Subscriber } from './edits.ts';
import { SpaceText } from './space-text.ts';
import { checkFunction } from './edits.ts';
import { warnOfUnknown, warnOnce } from './warnings.ts';
import { Collection, type CollectionOptions } from './values/collection.ts';
import { exposeContent } from './values/content.ts';
import { warnIfHidden } from './values/hidden-writes.ts';
import { SnapshotCache } from './values/snapshot.ts';
import type {
  CollectionName,
  ListAt,
  MapAt,
  NameOf,
  RecordAt,
  SetAt,
  Snapshot,
  TreeAt,
} from './values/typed.ts';
import { UndoStacks } from './values/undo.ts';

/**
 * What has changed in one value. If the whole document was replaced, as after a removal, `path` and
 * `changes` are empty.
 */
export interface SpaceChange extends DocumentChange {
  /** It was made through this open space. Another tab of the same device is not local. */
  readonly local: boolean;
}

/** The event that a document's subscribers receive. */
export interface ChangeEvent {
  /** All changes since the last call, in order. */
  readonly changes: readonly SpaceChange[];
  /** There are changes, and all of them are local. */
  readonly local: boolean;
}

/** As in `document.set('title', 'Trip')`, which only asks for a set. */
function warnIfGivenValue(call: string, argumentCount: number): void {
  if (argumentCount === 2)
    warnOnce(
      `document.${call}(name) returns a value and writes nothing, so its second argument is ignored. Edit what it returns, as in document.map('settings').set('title', 'Trip').`,
    );
}

/**
 * Named values of any kind. Nothing is created: a value exists once it is named, and two people who
 * name it at once share it. Ask for a value when you need it, and do not keep it: after a fork of
 * this device's log it is another object.
 */
export class SpaceDocument<Shape = unknown> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'SpaceDocument';
  readonly name: string;
  readonly #edits: Edits;
  readonly #values: ValuesSession;
  readonly #textIdOf: (name: string) => DocumentId;
  readonly #spoilt: () => void;
  readonly #texts = new Map<string, SpaceText>();
  readonly #snapshot = new SnapshotCache();
  readonly #undo = new UndoStacks();
  /** For each subscriber, the changes that it has not been notified of yet. */
  readonly #queues = new Map<Subscriber, SpaceChange[]>();
  /** The replica's document, as it was last used. */
  #known: Document | undefined;
  #isInTransaction = false;
  #isReverting = false;
  /** Snapshots that were taken inside transactions. */
  #uncommittedReads = 0;

  /**
   * `spoilt`: called if what is shown here is not what is stored.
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
    exposeContent(this);
    edits.follow(documentId, changed => this.#receive(changed));
  }

  /**
   * Everything that `edits` changes is one unit: it is signed, stored and shown to others as a whole. An edit
   * outside any transaction is one by itself. If `edits` throws, what it did until then is stored;
   * `atomically` rolls it back.
   */
  transact(edits: () => void): void {
    this.#document.join(edits);
  }
  /**
   * Like `transact`, but all or nothing: if `edits` throws or writes too much, nothing has changed.
   * Returns what `edits` returns. It must be synchronous, and edit only the values of this document.
   */
  atomically<Result>(edits: () => Result): Result {
    checkFunction('the argument of atomically()', edits);
    const document = this.#document;
    let result: Result | undefined;
    document.join(() => {
      const rolledBack = this.#savepoint();
      try {
        document.atomically(() => {
          // What follows an `await` could not be rolled back, so an async function does not even begin.
          const isAsync = edits.constructor.name === 'AsyncFunction';
          if (!isAsync) result = this.#edits.confine(this.#values.documentId, edits);
          if (isAsync || result instanceof Promise)
            throw new TypeError('atomically() takes a synchronous function; await before or after it');
        });
      } catch (error) {
        rolledBack();
        throw error;
      }
    });
    return result as Result;
  }
  /** Returns a function to call if the edits from now on have been rolled back. */
  #savepoint(): () => void {
    const dropSteps = this.#undo.savepoint();
    const reads = this.#uncommittedReads;
    return () => {
      dropSteps();
      if (this.#uncommittedReads > reads) this.#snapshot.invalidateAll();
    };
  }

  /** Ordered records with ids, such as the items of a to-do list. In a snapshot they are an array. */
  collection<Name extends CollectionName<Shape>>(
    name: Name,
    options: CollectionOptions<RecordAt<Shape, Name>> = {},
  ): Collection<RecordAt<Shape, Name>> {
    warnOfUnknown('document.collection()', options, ['texts']);
    const host = {
      document: () => this.#document,
      snapshot: () => this.toJSON(),
      atomically: <Result>(edits: () => Result) => this.atomically(edits),
      undo: this.#undo,
    };
    return new Collection(host, name, options.texts ?? []);
  }
  /** A map of plain values, and of further maps, lists and the rest. */
  map<Name extends NameOf<Shape, 'map'>>(name: Name): MapAt<Shape, Name> {
    warnIfGivenValue('map', arguments.length);
    return this.#document.map(name) as MapAt<Shape, Name>;
  }
  /** A list of plain values that can be moved. */
  list<Name extends NameOf<Shape, 'list'>>(name: Name): ListAt<Shape, Name> {
    warnIfGivenValue('list', arguments.length);
    return this.#document.list(name) as ListAt<Shape, Name>;
  }
  /** A set of plain values that come and go. */
  set<Name extends NameOf<Shape, 'set'>>(name: Name): SetAt<Shape, Name> {
    warnIfGivenValue('set', arguments.length);
    return this.#document.orSet(name) as SetAt<Shape, Name>;
  }
  /** A whole number to which several people can add at once. */
  counter(name: NameOf<Shape, 'counter'>): DocumentCounter {
    warnIfGivenValue('counter', arguments.length);
    return this.#document.counter(name);
  }
  /** A tree whose nodes have plain values and can be moved. */
  tree<Name extends NameOf<Shape, 'tree'>>(name: Name): TreeAt<Shape, Name> {
    warnIfGivenValue('tree', arguments.length);
    return this.#document.tree(name) as TreeAt<Shape, Name>;
  }
  /** A text beside the values. It is not part of their transactions, snapshots or undo. */
  text(name: string): SpaceText {
    warnIfGivenValue('text', arguments.length);
    let text = this.#texts.get(name);
    if (text === undefined) {
      text = new SpaceText(this.#edits, this.#textIdOf(name));
      this.#texts.set(name, text);
      this.#edits.follow(text.session.documentId, changed => this.#receive(changed, name));
    }
    return text;
  }

  /**
   * An immutable snapshot of the values. It is the same object until something changes, and parts
   * that have not changed keep their identity.
   */
  toJSON(): Snapshot<Shape> {
    const { root } = this.#document;
    // A transaction reports its changes only when it ends.
    if (this.#isInTransaction) {
      this.#uncommittedReads++;
      this.#snapshot.invalidateAll();
    }
    return this.#snapshot.read(root) as Snapshot<Shape>;
  }

  /**
   * Undoes the last step that was made here, except what others have overwritten since. False if nothing
   * is left to undo. A step is a transaction, or what `beginUndoStep` groups. The last 100 can be undone.
   */
  undo(): boolean {
    return this.#revert('undo');
  }
  /** Reverts the last `undo`, unless an edit was made here since. */
  redo(): boolean {
    return this.#revert('redo');
  }
  /** There is a transaction for `undo` to try. */
  get canUndo(): boolean {
    return this.#undo.has('undo');
  }
  /** There is an undone transaction for `redo` to try. */
  get canRedo(): boolean {
    return this.#undo.has('redo');
  }
  /**
   * Makes all edits one step for `undo`, also across events, until you call the returned function. The next
   * `beginUndoStep`, `undo` or `redo` ends the step too. Edits are still stored and sent one by one.
   */
  beginUndoStep(): () => void {
    return this.#undo.beginGesture();
  }
  /** Runs `edits`, which must be synchronous, and leaves them out of `undo`. Returns what `edits` returns. */
  withoutUndo<Result>(edits: () => Result): Result {
    checkFunction('the argument of withoutUndo()', edits);
    let result: Result | undefined;
    // Subscribers run after the transaction, so their own edits are not left out.
    this.transact(() => {
      result = this.#undo.without(edits);
    });
    return result as Result;
  }
  #revert(direction: 'undo' | 'redo'): boolean {
    if (this.#isInTransaction) throw new Error(`${direction}() cannot be called inside a transaction`);
    if (!this.#undo.has(direction)) return false;
    const document = this.#document;
    return this.#edits.run(() =>
      this.#undo.revert(direction, edits =>
        this.#commit(document, () => this.#reverting(() => edits(document))),
      ),
    );
  }
  #reverting(edits: () => void): void {
    this.#isReverting = true;
    try {
      edits();
    } finally {
      this.#isReverting = false;
    }
  }

  /**
   * Called for every change of its values and of the texts that were requested from it, including
   * our own.
   */
  subscribe(notify: (event: ChangeEvent) => void): () => void {
    const subscriber: Subscriber = {
      notify: () => {
        const changes = this.#queues.get(subscriber)?.splice(0);
        if (changes !== undefined)
          notify({ changes, local: changes.length > 0 && changes.every(({ local }) => local) });
      },
    };
    this.#queues.set(subscriber, []);
    return () => void this.#queues.delete(subscriber);
  }

  /** `name`: that of the text, if it is one. */
  #receive(changed: Changed, name?: string): Iterable<Subscriber> {
    const { local } = changed;
    if (changed.type === 'text') {
      if (name !== undefined) this.#queue({ path: [name], kind: 'text', changes: changed.changes, local });
    } else if (name === undefined && !local) {
      if (changed.changes.length === 0 && this.#known !== this.#values.document)
        this.#queue({ path: [], kind: 'map', changes: [], local });
      this.#changed(changed.changes, local);
    }
    return this.#queues.keys();
  }
  #changed(changes: readonly DocumentChange[], local: boolean): void {
    for (const change of changes) {
      this.#snapshot.invalidate(change);
      this.#queue({ ...change, local });
    }
  }
  #queue(change: SpaceChange): void {
    for (const queue of this.#queues.values()) queue.push(change);
  }

  /** Anyone who holds a value can edit it, so every edit is routed through the replica. */
  get #document(): Document {
    const { document } = this.#values;
    if (document === this.#known) return document;
    this.#known = document;
    this.#snapshot.invalidateAll();
    this.#undo.record(document, ({ container, changes }) => {
      this.#edits.checkConfinement(this.#values.documentId);
      // A deletion has no `changes`, and an undo passes through states that it does not leave behind.
      if (changes !== undefined && !this.#isReverting) warnIfHidden(this.name, container);
    });
    document.subscribe(({ local, changes }) => {
      if (!local) return;
      this.#undo.note(changes);
      this.#changed(changes, local);
    });
    document.owner = edits =>
      this.#edits.run(() => {
        try {
          this.#commit(document, edits);
        } finally {
          this.#undo.edited();
        }
      });
    return document;
  }

  /** If `edits` throws, what it did until then is stored, and the error is thrown again. */
  #commit(document: Document, edits: () => void): void {
    if (this.#values.document !== document)
      throw new Error(
        'this value is from before a key change or a fork of the log; ask the document for it again',
      );
    const thrown: unknown[] = [];
    const rolledBack = this.#savepoint();
    try {
      this.#values.transact(() => {
        this.#isInTransaction = true;
        try {
          edits();
        } catch (error) {
          thrown.push(error);
        }
        this.#isInTransaction = false;
      });
    } catch (error) {
      if (error instanceof TransactionTooLarge) rolledBack();
      else this.#spoilt();
      throw error;
    }
    if (thrown.length > 0) throw thrown[0];
  }
}
