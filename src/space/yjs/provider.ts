/** Carries and stores a `Y.Doc` in a space. */
import { checkKnown } from '../../base/arguments.ts';
import { Awareness } from 'y-protocols/awareness';
import type { Doc } from 'yjs';
import { utf8 } from '../../base/bytes.ts';
import { SpaceClosed } from '../edits.ts';
import { ReadOnly } from '../read-only.ts';
import type { Space } from '../space.ts';
import type { SpaceStatus } from '../status.ts';
import { shareAwareness } from './awareness.ts';
import { roomDocumentOf, roomMap, roomNameKey, subdocumentOf } from './names.ts';
import { StoredDoc } from './stored-doc.ts';
import { namedDocumentIdOf } from '../names.ts';
import { nobleCrypto } from '../../base/crypto.ts';

/** The options of the Yjs provider. */
export interface ProviderOptions {
  readonly space: Space;
  /** By default the provider makes one, and destroys it with itself. */
  readonly awareness?: Awareness;
  /**
   * Gathers edits for this long and stores them as one update, which saves space. A tab that closes
   * meanwhile loses them. By default, the edits of one task are gathered.
   */
  readonly batchMs?: number;
}

/** The events of the Yjs provider, with their arguments. */
export interface ProviderEvents {
  synced: { readonly synced: boolean };
  status: { readonly connected: boolean };
  /** The `Y.Doc` may hold updates that no longer count. Open the space again, with a new `Y.Doc`. */
  reopen: undefined;
  /** This device was removed from the space, so its edits reach nobody. `error` follows. */
  removed: undefined;
  /** An edit could not be stored or cannot be delivered, or a stored update could not be read. */
  error: unknown;
}

type Listener<Name extends keyof ProviderEvents> = (event: ProviderEvents[Name]) => void;

const roomBytesMax = 200;
/** Another provider would store what was set aside again, under this device's signature. */
const outdated = new WeakSet<Doc>();

function checkArguments(roomName: unknown, doc: Doc, options: Partial<ProviderOptions> | undefined): void {
  if (typeof roomName !== 'string' || utf8(roomName).length > roomBytesMax)
    throw new TypeError(`roomName must be a string of at most ${String(roomBytesMax)} bytes`);
  if (typeof options?.space?.document !== 'function')
    throw new TypeError('options.space must be an open space: { space: await openSpace(…) }');
  checkKnown('PeerloomProvider', options, ['space', 'awareness', 'batchMs']);
  const { batchMs = 0 } = options;
  if (!Number.isFinite(batchMs) || batchMs < 0) throw new RangeError('batchMs must be a number, 0 or more');
  if (outdated.has(doc))
    throw new Error('this Y.Doc may hold updates that were set aside; after a reopen, use a new Y.Doc');
}

/**
 * Stores and syncs a `Y.Doc` in a space, in place of y-webrtc's `WebrtcProvider`. What is stored is in
 * `doc` when the constructor returns.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 * import { PeerloomProvider } from 'peerloom/yjs';
 * import * as Y from 'yjs';
 *
 * const space = await openSpace();
 * const { doc } = new PeerloomProvider('notes', new Y.Doc(), { space });
 * doc.getText('body').insert(0, 'Hello');
 * await space.close();
 *
 * const reopened = await openSpace({ link: space.link });
 * const provider = new PeerloomProvider('notes', new Y.Doc(), { space: reopened });
 * console.log(provider.doc.getText('body').toString()); // Hello
 * ```
 */
export class PeerloomProvider {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'PeerloomProvider';
  readonly roomName: string;
  readonly doc: Doc;
  readonly awareness: Awareness;
  readonly #space: Space;
  readonly #stored: StoredDoc;
  readonly #batchMs: number;
  readonly #listeners = new Map<keyof ProviderEvents, Set<Listener<never>>>();
  readonly #ends: (() => void)[] = [];
  readonly #unflushed = new Set<StoredDoc>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #synced = false;
  #connected = false;
  #mustReopen = false;
  #isNamed = false;
  #isRemoved = false;
  #isDestroyed = false;

  constructor(roomName: string, doc: Doc, options: ProviderOptions) {
    checkArguments(roomName, doc, options);
    const { space, awareness, batchMs = 0 } = options;
    const name = roomDocumentOf(roomName);
    this.roomName = roomName;
    this.doc = doc;
    this.#space = space;
    this.#batchMs = batchMs;
    this.#stored = new StoredDoc(doc, space.document(name), {
      origin: this,
      isProvider: origin => origin instanceof PeerloomProvider && origin.#space === space,
      subdocument: guid => space.document(subdocumentOf(roomName, guid)),
      cacheOf: document => {
        const { replica, spaceId } = space.runtime;
        const id = namedDocumentIdOf(nobleCrypto, spaceId, document.name);
        // A fork rebuilds the documents.
        const history = replica.batchLog.forked.size === 0 ? replica.history : undefined;
        return history && { bytes: history.caches.get(id), set: bytes => history.setCache(id, bytes) };
      },
      edited: stored => this.#edited(stored),
      shrunk: () => this.#askToReopen(),
      failed: error => this.#fail(error),
    });
    this.#stored.load();
    queueMicrotask(() => this.#isDestroyed || this.#storeName());

    this.awareness = awareness ?? new Awareness(doc);
    doc.on('destroy', this.destroy);
    const flush = (): void => this.flush();
    this.#ends.push(
      space.flushers.subscribe(flush),
      space.beforeClose(this.destroy),
      shareAwareness(space, name, this.awareness, this),
      // Deferred, so that listeners that are added right after the constructor receive the first events.
      space.onStatus(() => queueMicrotask(() => this.#follow(space.status))),
    );
    if (awareness === undefined) this.#ends.push(() => this.awareness.destroy());
  }

  /** The space is synced, and `doc` has all of it. */
  get synced(): boolean {
    return this.#synced;
  }
  /** A signaling server or a peer is connected. */
  get connected(): boolean {
    return this.#connected;
  }
  /** True from the `reopen` event on. */
  get mustReopen(): boolean {
    return this.#mustReopen;
  }

  on<Name extends keyof ProviderEvents>(name: Name, listener: Listener<Name>): void {
    this.#listeners.set(name, (this.#listeners.get(name) ?? new Set()).add(listener));
  }
  off<Name extends keyof ProviderEvents>(name: Name, listener: Listener<Name>): void {
    this.#listeners.get(name)?.delete(listener);
  }
  once<Name extends keyof ProviderEvents>(name: Name, listener: Listener<Name>): void {
    const first: Listener<Name> = event => {
      this.off(name, first);
      listener(event);
    };
    this.on(name, first);
  }

  /** Hands the gathered edits to the space now, so that `status.kept` and `token()` cover them. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const due = [...this.#unflushed];
    this.#unflushed.clear();
    for (const stored of due) stored.flush();
    if (due.length > 0) this.#storeName();
  }

  /** Once the room has content. Versions up to 1.5 did not store it. */
  #storeName(): void {
    const space = this.#space;
    if (this.#isNamed || this.doc.store.clients.size === 0) return;
    try {
      const room = space.document(roomDocumentOf(this.roomName)).map(roomMap);
      if (!room.has(roomNameKey)) room.set(roomNameKey, this.roomName);
      this.#isNamed = true;
    } catch (error) {
      // A writer will store it.
      if (!(error instanceof ReadOnly || error instanceof SpaceClosed)) this.#fail(error);
    }
  }

  /** Stores the gathered edits and stops. Closing the space or destroying `doc` does this too. */
  readonly destroy = (): void => {
    if (this.#isDestroyed) return;
    this.#isDestroyed = true;
    this.#stored.close();
    this.doc.off('destroy', this.destroy);
    this.flush();
    if (this.#space.status.mustReopen) outdated.add(this.doc);
    for (const end of this.#ends.splice(0)) end();
    this.#synced = false;
    this.#connected = false;
    this.#listeners.clear();
  };

  #edited(stored: StoredDoc): void {
    if (this.#unflushed.add(stored).size > 1) return;
    if (this.#batchMs === 0) queueMicrotask(() => this.flush());
    else this.#timer = setTimeout(() => this.flush(), this.#batchMs);
  }

  #follow({ synced, peers, signaling, mustReopen, removed }: SpaceStatus): void {
    if (this.#isDestroyed) return;
    if (mustReopen) this.#askToReopen();
    if (removed && !this.#isRemoved) {
      this.#emit('removed', undefined);
      this.#fail(new Error('this device was removed from the space, so its edits reach nobody'));
    }
    this.#isRemoved = removed;
    const connected = peers > 0 || signaling === 'connected';
    if (connected !== this.#connected) this.#emit('status', { connected: (this.#connected = connected) });
    if (synced !== this.#synced) this.#emit('synced', { synced: (this.#synced = synced) });
  }

  #askToReopen(): void {
    if (this.#mustReopen) return;
    this.#mustReopen = true;
    outdated.add(this.doc);
    this.#emit('reopen', undefined);
  }

  #fail(error: unknown): void {
    if ((this.#listeners.get('error')?.size ?? 0) > 0) this.#emit('error', error);
    else console.error(error);
  }

  #emit<Name extends keyof ProviderEvents>(name: Name, event: ProviderEvents[Name]): void {
    for (const listener of [...(this.#listeners.get(name) ?? [])]) (listener as Listener<Name>)(event);
  }
}
