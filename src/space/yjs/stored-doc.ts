/** Stores one `Y.Doc` in a document of the space, and each of its subdocuments in another. */
import { applyUpdate, Doc, encodeStateAsUpdate, mergeUpdates, transact, type Transaction } from 'yjs';
import type { ChangeEvent, SpaceDocument } from '../space-document.ts';
import { ErasedKeys, overwrittenIn } from './erased-keys.ts';
import { UpdateLog, writersIn } from './update-log.ts';
import { Reader, Writer } from '../../base/codec.ts';

/** `mergeUpdates` takes quadratic time in the number of its inputs. */
const mergedAtOnceMax = 64;

/** Opening applies at most about this many updates one by one. y-indexeddb has the same number. */
const unmergedMax = 500;
/** Merging takes as long as opening, so it waits for a pause. */
const mergeAfterMs = 1000;

function merge(updates: Uint8Array[]): Uint8Array {
  if (updates.length <= mergedAtOnceMax) return mergeUpdates(updates);
  const half = Math.floor(updates.length / 2);
  return mergeUpdates([merge(updates.slice(0, half)), merge(updates.slice(half))]);
}

/** @internal */
export interface StoredDocHost {
  /** The origin of the Yjs transactions that apply stored updates. */
  readonly origin: unknown;
  /** Whether `origin` is any provider of this space. */
  isProvider(origin: unknown): boolean;
  subdocument(guid: string): SpaceDocument;
  /** Bytes that this device stores beside a document. Undefined while the space's log is short. */
  cacheOf(
    document: SpaceDocument,
  ): { readonly bytes: Uint8Array | undefined; set(bytes: Uint8Array): void } | undefined;
  /** `stored` has edits to flush. */
  edited(stored: StoredDoc): void;
  /** Updates that were applied are no longer stored. */
  shrunk(): void;
  failed(error: unknown): void;
}

/** @internal */
export class StoredDoc {
  readonly #doc: Doc;
  readonly #document: SpaceDocument;
  readonly #host: StoredDocHost;
  readonly #log: UpdateLog;
  readonly #children = new Map<Doc, StoredDoc>();
  readonly #pending: Uint8Array[] = [];
  /** The keys that those overwrite. */
  readonly #overwritten = new Set<string>();
  readonly #erasedKeys: ErasedKeys;
  /** How many entries of the log the cache has merged. */
  #mergedCount = 0;
  #merging: ReturnType<typeof setTimeout> | undefined;
  /** Undefined until it is loaded. */
  #unsubscribe: (() => void) | undefined;

  /** Stores edits from now on. */
  constructor(doc: Doc, document: SpaceDocument, host: StoredDocHost) {
    this.#doc = doc;
    this.#document = document;
    this.#host = host;
    this.#log = new UpdateLog(document);
    this.#erasedKeys = new ErasedKeys(doc);
    doc.on('beforeObserverCalls', this.#erasedKeys.follow);
    if (doc.store.clients.size > 0) this.#gatherUnstored();
    doc.on('update', this.#updated);
    doc.on('subdocs', this.#subdocsChanged);
    for (const subdoc of doc.subdocs) this.#adopt(subdoc, subdoc.shouldLoad);
  }

  /** Applies what is stored, now and from now on. */
  load(): void {
    if (this.#unsubscribe !== undefined) return;
    this.#unsubscribe = this.#document.subscribe(event => this.#read(event));
    this.#applyAll(this.#doc, this.#log);
    this.#mergeSoon();
  }

  /** The cached state, and the updates after it. `log` must not have read anything. */
  #applyAll(doc: Doc, log: UpdateLog): void {
    const reader = new Reader(this.#host.cacheOf(this.#document)?.bytes ?? new Uint8Array());
    const isUsable = reader.left > 0 && reader.byte() === Number(doc.gc);
    if (isUsable) log.readPositions(reader);
    this.#mergedCount = log.count;
    const { updates, keys } = log.readNew();
    this.#apply(doc, { updates: [...(isUsable ? [reader.bytes(reader.left)] : []), ...updates], keys });
  }

  #mergeSoon(): void {
    if (this.#log.count - this.#mergedCount < unmergedMax) return;
    clearTimeout(this.#merging);
    this.#merging = setTimeout(() => this.#mergeIfDue(), mergeAfterMs);
  }

  /** From the stored updates, because the program's own `Y.Doc` may hold edits that were never stored. */
  #mergeIfDue(): void {
    const cache = this.#log.count - this.#mergedCount >= unmergedMax && this.#host.cacheOf(this.#document);
    if (!cache) return;
    const [scratch, log] = [new Doc({ gc: this.#doc.gc }), new UpdateLog(this.#document)];
    this.#applyAll(scratch, log);
    this.#mergedCount = this.#log.count;
    const writer = new Writer().byte(Number(scratch.gc));
    if (log.writePositions(writer)) cache.set(writer.bytes(encodeStateAsUpdate(scratch)).finish());
    scratch.destroy();
  }

  flush(): void {
    if (this.#pending.length === 0) return;
    const keys = [...this.#overwritten];
    this.#overwritten.clear();
    try {
      this.#log.append(merge(this.#pending.splice(0)), keys);
      this.#mergeSoon();
    } catch (error) {
      this.#host.failed(error);
    }
  }

  close(): void {
    this.#doc.off('beforeObserverCalls', this.#erasedKeys.follow);
    this.#doc.off('update', this.#updated);
    this.#doc.off('subdocs', this.#subdocsChanged);
    this.#unsubscribe?.();
    this.flush();
    clearTimeout(this.#merging);
    this.#mergeIfDue();
    for (const child of this.#children.values()) child.close();
  }

  readonly #updated = (update: Uint8Array, origin: unknown, _: Doc, transaction: Transaction): void => {
    // A program may have given a subdocument a provider of its own.
    const isStored = this.#doc._item === null ? origin === this.#host.origin : this.#host.isProvider(origin);
    if (isStored) return;
    for (const key of overwrittenIn(transaction)) this.#overwritten.add(key);
    if (this.#pending.push(update) === 1) this.#host.edited(this);
  };

  readonly #subdocsChanged = ({
    added,
    loaded,
    removed,
  }: Record<'added' | 'loaded' | 'removed', Set<Doc>>): void => {
    for (const subdoc of removed) {
      this.#children.get(subdoc)?.close();
      this.#children.delete(subdoc);
    }
    for (const subdoc of [...added, ...loaded])
      if (this.#doc.subdocs.has(subdoc)) this.#adopt(subdoc, loaded.has(subdoc));
  };

  #adopt(subdoc: Doc, shouldLoad: boolean): void {
    let child = this.#children.get(subdoc);
    if (child === undefined) {
      // Yjs gives it the id of its parent, under which an earlier instance may have written.
      subdoc.clientID = crypto.getRandomValues(new Uint32Array(1))[0] as number;
      child = new StoredDoc(subdoc, this.#host.subdocument(subdoc.guid), this.#host);
      this.#children.set(subdoc, child);
    }
    if (!shouldLoad) return;
    child.load();
    if (!subdoc.isLoaded) subdoc.emit('load', [subdoc]);
  }

  /** Finds what the `Y.Doc` held before it was given to us, and the space lacks. */
  #gatherUnstored(): void {
    const scratch = new Doc({ gc: this.#doc.gc });
    this.#applyAll(scratch, new UpdateLog(this.#document));
    scratch.on('update', this.#updated);
    applyUpdate(scratch, encodeStateAsUpdate(this.#doc));
    scratch.destroy();
  }

  #read(event: ChangeEvent): void {
    const writers = writersIn(event);
    if (this.#log.hasShrunk(writers)) this.#host.shrunk();
    else this.#apply(this.#doc, this.#log.readNew(writers));
    this.#mergeSoon();
  }

  #apply(doc: Doc, { updates, keys }: ReturnType<UpdateLog['readNew']>): void {
    const erasedKeys = doc === this.#doc ? this.#erasedKeys : new ErasedKeys(doc);
    erasedKeys.learn(keys);
    if (updates.length === 0) return;
    const { origin } = this.#host;
    const applyAll = (): void => {
      for (const update of updates)
        try {
          applyUpdate(doc, erasedKeys.restore(update), origin);
        } catch (cause) {
          const error = new Error('a stored Yjs update is malformed, and was skipped', { cause });
          if (doc === this.#doc) queueMicrotask(() => this.#host.failed(error));
        }
    };
    transact(doc, applyAll, origin, false);
  }
}
