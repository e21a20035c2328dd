/** A document of a space, known by its name, as programs use it. */
import { checkArgumentCount, checkKnown } from '../base/arguments.ts';
import type { DocumentId, ReplicaId } from '../base/ids.ts';
import { isEqual } from '../base/sharing.ts';
import type { Document } from '../crdt/document/document.ts';
import type { DocumentCounter } from '../crdt/document/handles/counter.ts';
import type { DocumentChange } from '../crdt/document/messages.ts';
import type { Savepoint } from '../crdt/document/rollback.ts';
import type { Changed, ValuesSession } from './document-sessions.ts';
import { checkFunction, type Edits, type Subscriber } from './edits.ts';
import { HeldValues } from './held-values.ts';
import { SpaceText } from './space-text.ts';
import type { Participant } from './transactions.ts';
import { withoutLayout, type ValueChange } from './values/collection-changes.ts';
import { Collection, type CollectionOptions, type InputOf, type RecordOf } from './values/collection.ts';
import { exposeContent } from './values/content.ts';
import { RecentWrites } from './values/outranked-writes.ts';
import { PathBinding } from './values/path-binding.ts';
import type { RecordHistory } from './values/record-history.ts';
import { RecordLens, type RecordSchema } from './values/record-schema.ts';
import { deleteSurplusCopies, isCopiesKey, withCopies } from './values/restored-items.ts';
import { shownChanges } from './values/shown-changes.ts';
import { collection, MapSnapshot, type RecordsSnapshot } from './values/snapshot.ts';
import { SpaceMap } from './values/space-map.ts';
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

/** The device that has signed a change. */
export interface Author {
  readonly deviceId: string;
  /** What it calls itself now, by `presence.set({ name })`. Any device can choose any name. */
  readonly name: string | undefined;
  /** It is this device, in any of its tabs. */
  readonly mine: boolean;
}

/** @internal */
export interface DocumentHost {
  textIdOf(name: string): DocumentId;
  /** Called if what is shown here is not what is stored. */
  readonly spoilt: () => void;
  /** Of a log; by default of our own. */
  authorOf(replicaId?: ReplicaId): Author | undefined;
  history(): Promise<RecordHistory>;
}

/**
 * What has changed in one value. A field of a record has the path `[collection, id, field]`. If the whole document was replaced, as after a removal, `path` and
 * `changes` are empty.
 */
export interface SpaceChange extends ValueChange {
  /** Undefined if the whole document was replaced. */
  readonly author: Author | undefined;
  /** It was made through this open space. Another tab of the same device is not local. */
  readonly local: boolean;
}

/** The event that a document's subscribers receive. */
export interface ChangeEvent {
  /** All changes since the last call, in order. */
  readonly changes: readonly SpaceChange[];
  /** There are changes, and all of them are local. */
  readonly local: boolean;
  /** The author of all of them, if that is one device. */
  readonly author: Author | undefined;
}

/** As in `document.set('title', 'Trip')`, which only asks for a set. */
function checkOnlyName(call: string, given: IArguments): void {
  checkArgumentCount(
    `document.${call}(name)`,
    given,
    1,
    "It returns a value and writes nothing. Edit what it returns, as in document.map('settings').set('title', 'Trip')",
  );
}

/** What follows an `await` could not be rolled back, so an async function does not even begin. */
function callSynchronous<Result>(call: string, edits: () => Result): Result {
  checkFunction(`the argument of ${call}()`, edits);
  const isAsync = edits.constructor.name === 'AsyncFunction';
  const result = isAsync ? undefined : edits();
  if (isAsync || result instanceof Promise)
    throw new TypeError(`${call}() takes a synchronous function; await before or after it`);
  return result as Result;
}

/**
 * Named values of any kind. Nothing is created: a value exists once it is named, and two people who
 * name it at once share it. What its methods return stays valid while the space is open.
 */
export class SpaceDocument<Shape = unknown> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'SpaceDocument';
  readonly name: string;
  readonly #edits: Edits;
  readonly #values: ValuesSession;
  readonly #host: DocumentHost;
  readonly #held: HeldValues;
  readonly #texts = new Map<string, SpaceText>();
  readonly #snapshot = new MapSnapshot();
  readonly #undo = new UndoStacks(() => this.#values.generation);
  /** For each subscriber, the changes that it has not been notified of yet. */
  readonly #queues = new Map<Subscriber, SpaceChange[]>();
  /** The replica's document, as it was last used. */
  #known: Document | undefined;
  readonly #root = new SpaceMap(
    new PathBinding(
      exposeContent({
        document: () => this.#document,
        edit: (edits: () => void) => this.#edit(edits),
        snapshot: () => this.#snapshot,
        toJSON: () => this.toJSON(),
      }),
    ),
  );
  readonly #participant: Participant = {
    savepoint: () => this.#savepoint(),
    check: () => this.#held.check(),
    end: () => this.#store(),
  };
  #isReverting = false;
  /** The edits of the open transaction. */
  #editCount = 0;
  /** The stored paths of texts and of records of copies that others have changed; undefined for all. */
  #restored: (readonly string[])[] | undefined;
  #recent: RecentWrites | undefined;
  /** Runs before the subscribers, so that they do not see what an undo has doubled or hidden. */
  readonly #tidier: Subscriber = {
    notify: () => {
      const document = this.#document;
      const found = withCopies(document.containers, this.#restored);
      this.#restored = [];
      const repairs = [
        ...(this.#recent?.repairs() ?? []),
        ...found.map(one => () => deleteSurplusCopies(document, one)),
      ];
      if (this.#edits.isWritable) for (const repair of repairs) this.withoutUndo(repair);
    },
  };

  /** @internal */
  constructor(name: string, edits: Edits, documentId: DocumentId, host: DocumentHost) {
    this.name = name;
    this.#edits = edits;
    this.#values = edits.documents.valuesOf(documentId);
    this.#host = host;
    this.#held = new HeldValues(this.#values, host.spoilt);
    exposeContent(this);
    edits.follow(documentId, changed => this.#receive(changed));
  }

  /**
   * Everything that `edits` changes in this document's values is one unit: it is signed, stored and shown to others
   * as a whole. An edit outside any transaction is one by itself. If `edits` throws or writes too much, nothing has
   * changed, also in texts, other documents and the workspace. It must be synchronous.
   */
  transact(edits: () => void): void {
    checkArgumentCount('document.transact(edits)', arguments, 1);
    this.#transact(() => callSynchronous('transact', edits));
  }
  /**
   * Like `transact`, but returns what `edits` returns, and refuses edits of texts and other documents, which
   * others may get apart from these.
   */
  atomically<Result>(edits: () => Result): Result {
    return this.#transact(() =>
      this.#edits.confine(this.#values.documentId, () => callSynchronous('atomically', edits)),
    );
  }
  #transact<Result>(edits: () => Result): Result {
    const { transactions } = this.#edits;
    const run = (): Result =>
      transactions.run(() => {
        transactions.join(this.#participant);
        return edits();
      });
    if (!this.#held.isHeld) return this.#edits.run(run);
    this.#edits.checkConfinement(this.#values.documentId);
    return run();
  }
  /** One edit, which changes nothing if it throws, and so needs no savepoint of its own. */
  #edit(edit: () => void): void {
    if (!this.#held.isHeld) {
      this.#transact(edit);
      return;
    }
    this.#edits.checkConfinement(this.#values.documentId);
    this.#edits.transactions.join(this.#participant);
    // A loop that writes far too much is stopped early.
    if (++this.#editCount % 4096 === 0) this.#held.check();
    edit();
  }
  #savepoint(): Savepoint {
    const savepoint = this.#held.savepoint(this.#document);
    const dropSteps = this.#undo.savepoint();
    return {
      ...savepoint,
      rollBack: () => {
        savepoint.rollBack();
        dropSteps();
      },
    };
  }
  #store(): void {
    this.#editCount = 0;
    this.#held.end();
    if (!this.#isReverting) this.#undo.edited();
  }

  /**
   * Ordered records whose type is that of `schema`. It refuses a wrong write here, fills defaults on reading, and hides
   * the records that do not fit, also in this document's snapshot.
   */
  collection<Schema extends RecordSchema>(
    name: CollectionName<Shape>,
    options: CollectionOptions<RecordOf<Schema>> & { readonly schema: Schema },
  ): Collection<RecordOf<Schema>, InputOf<Schema>>;
  /** Ordered records with ids, such as the items of a to-do list. In a snapshot they are an array. */
  collection<Name extends CollectionName<Shape>>(
    name: Name,
    options?: CollectionOptions<RecordAt<Shape, Name>>,
  ): Collection<RecordAt<Shape, Name>>;
  collection(name: string, options: object = {}): unknown {
    checkKnown('document.collection()', options, ['texts', 'schema', 'storedAs']);
    const {
      texts = [],
      schema,
      storedAs,
    } = options as CollectionOptions & { readonly schema?: RecordSchema };
    if (!Array.isArray(texts))
      throw new TypeError(`texts must be an array of fields' names, such as ['body']; got ${typeof texts}`);
    const map = this.#root.map(name);
    const records = this.#recordsOf(name);
    const hasLens = schema !== undefined || storedAs !== undefined;
    const last = records.lens;
    if (hasLens && !(last && last.schema === schema && isEqual(last.storedAs, storedAs ?? {}))) {
      records.lens = new RecordLens(schema, storedAs ?? {}, last);
      this.#snapshot.refresh(name);
      // Views that have read the snapshot must read it again.
      if (last === undefined) this.#replaced();
    }
    this.#snapshot.prefer(name, collection);
    const host = {
      atomically: <Result>(edits: () => Result) => this.atomically(edits),
      undo: this.#undo,
      history: () => this.#host.history(),
    };
    return new Collection(host, map, records, texts, hasLens ? records.lens : undefined);
  }
  #recordsOf(name: string): RecordsSnapshot {
    return this.#snapshot.readerAt(name, collection) as RecordsSnapshot;
  }
  #replaced(): void {
    this.#queue({ path: [], kind: 'map', changes: [], local: false, author: undefined });
    for (const subscriber of this.#queues.keys()) this.#edits.notifySoon(subscriber);
  }
  #opened<Handle extends { readonly path: readonly string[] }>(handle: Handle, kind: string): Handle {
    this.#snapshot.prefer(handle.path[0] as string, kind);
    return handle;
  }
  /** A map of plain values, and of further maps, lists and the rest. */
  map<Name extends NameOf<Shape, 'map'>>(name: Name): MapAt<Shape, Name> {
    checkOnlyName('map', arguments);
    return this.#opened(this.#root.map(name), 'map') as unknown as MapAt<Shape, Name>;
  }
  /** A list of plain values that can be moved. */
  list<Name extends NameOf<Shape, 'list'>>(name: Name): ListAt<Shape, Name> {
    checkOnlyName('list', arguments);
    return this.#opened(this.#root.list(name), 'list') as ListAt<Shape, Name>;
  }
  /** A set of plain values that come and go. */
  set<Name extends NameOf<Shape, 'set'>>(name: Name): SetAt<Shape, Name> {
    checkOnlyName('set', arguments);
    return this.#opened(this.#root.orSet(name), 'or-set') as SetAt<Shape, Name>;
  }
  /** A whole number to which several people can add at once. */
  counter(name: NameOf<Shape, 'counter'>): DocumentCounter {
    checkOnlyName('counter', arguments);
    return this.#opened(this.#root.counter(name), 'counter');
  }
  /** A tree whose nodes have plain values and can be moved. */
  tree<Name extends NameOf<Shape, 'tree'>>(name: Name): TreeAt<Shape, Name> {
    checkOnlyName('tree', arguments);
    return this.#opened(this.#root.tree(name), 'tree') as TreeAt<Shape, Name>;
  }
  /** A text beside the values. It is not part of their snapshots or undo. */
  text(name: string): SpaceText {
    checkOnlyName('text', arguments);
    let text = this.#texts.get(name);
    if (text === undefined) {
      text = new SpaceText(this.#edits, this.#host.textIdOf(name));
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
    const { containers } = this.#document;
    return this.#snapshot.read({ container: containers, fields: undefined }) as Snapshot<Shape>;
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
    // Subscribers run after the transaction, so their own edits are not left out.
    return this.#transact(() => this.#undo.without(() => callSynchronous('withoutUndo', edits)));
  }
  #revert(direction: 'undo' | 'redo'): boolean {
    if (this.#edits.transactions.isOpen)
      throw new Error(`${direction}() cannot be called inside a transaction`);
    if (!this.#undo.has(direction)) return false;
    return this.#edits.run(() => {
      this.#isReverting = true;
      try {
        return this.#undo.revert(direction, edits => this.#transact(() => edits(this.#document)));
      } finally {
        this.#isReverting = false;
      }
    });
  }

  /**
   * Called for every change of its values and of the texts that were requested from it, including
   * our own.
   */
  subscribe(notify: (event: ChangeEvent) => void): () => void {
    checkFunction('the argument of subscribe()', notify);
    const subscriber: Subscriber = {
      notify: () => {
        const changes = this.#queues.get(subscriber)?.splice(0);
        if (changes === undefined) return;
        const author = changes[0]?.author;
        notify({
          changes,
          local: changes.length > 0 && changes.every(({ local }) => local),
          author: changes.every(one => one.author?.deviceId === author?.deviceId) ? author : undefined,
        });
      },
    };
    this.#queues.set(subscriber, []);
    return () => void this.#queues.delete(subscriber);
  }

  /** `name`: that of the text, if it is one. */
  #receive(changed: Changed, name?: string): Iterable<Subscriber> {
    const { local } = changed;
    if (changed.type === 'text') {
      if (name !== undefined)
        this.#queue({
          path: [name],
          kind: 'text',
          changes: changed.changes,
          local,
          author: this.#host.authorOf(changed.author),
        });
    } else if (name === undefined && !local) {
      if (changed.changes.length === 0 && this.#known !== this.#values.document) this.#replaced();
      for (const { path, kind } of changed.changes)
        if (kind === 'text' || path.some(isCopiesKey)) {
          this.#restored?.push(path);
          this.#edits.notifySoon(this.#tidier);
        }
      this.#changed(changed.changes, local, changed.author);
    }
    return this.#queues.keys();
  }
  #changed(changes: readonly DocumentChange[], local: boolean, replicaId?: ReplicaId): void {
    if (this.#queues.size === 0) return;
    const author = this.#host.authorOf(replicaId);
    const recordsOf = (name: string): RecordsSnapshot => {
      const records = this.#recordsOf(name);
      records.viewOf(this.#root.map(name).binding.view);
      return records;
    };
    for (const stored of shownChanges(this.#values.document, changes)) {
      const change = withoutLayout(stored, recordsOf);
      if (change !== undefined) this.#queue({ ...change, local, author });
    }
  }
  #queue(change: SpaceChange): void {
    for (const queue of this.#queues.values()) queue.push(change);
  }

  get #document(): Document {
    const { document } = this.#values;
    if (document === this.#known) return document;
    this.#known = document;
    this.#undo.record(document);
    this.#restored = undefined;
    this.#edits.notifySoon(this.#tidier);
    const recent = (this.#recent = new RecentWrites(document));
    document.subscribe(({ local, batch, changes }) => {
      if (recent.note(batch)) this.#edits.notifySoon(this.#tidier);
      if (!local) return;
      this.#undo.note(changes);
      this.#changed(changes, local);
    });
    return document;
  }
}
