/**
 * Binds a handle to a path. A key change replaces the document, and a `set` the containers under a key, so each
 * call looks its value up again.
 */
import type { OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import { Document } from '../../crdt/document/document.ts';
import type { Binding } from '../../crdt/document/handles/handle.ts';
import { kindName, mapCode } from '../../crdt/document/kinds.ts';
import { logContext } from '../../crdt/log-context.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import { renamedNodeOf } from '../../replica/documents/former-ids.ts';
import { isCollection, isCollectionKey } from './collection-layout.ts';
import { keysOf, kindsFor, kindsUnder, mapIn, slotOf, type MapView, type Slot } from './slots.ts';
import { MapSnapshot, type Reader } from './snapshot.ts';

/** @internal */
export interface ValuesHost {
  toJSON(): unknown;
  /** The reader of the root. */
  snapshot(): MapSnapshot;
  /** A key change replaces it. */
  document(): Document;
  /** Runs `edits` in the open transaction, or else in a new one. */
  edit(edits: () => void): void;
}

/** @internal */
export class PathBinding implements Binding {
  readonly path: readonly string[];
  /** Not private, so that a test runner's `toEqual` finds its `content`, and tells handles apart. */
  readonly host: ValuesHost;
  /** Undefined for the root. */
  readonly #parent: PathBinding | undefined;
  readonly #key: string;
  readonly #kind: number;
  #copy: { readonly base: Value; readonly container: Container } | undefined;

  constructor(host: ValuesHost, parent?: PathBinding, key = '', kind = mapCode) {
    this.path = Object.freeze(parent === undefined ? [] : [...parent.path, key]);
    this.host = host;
    this.#parent = parent;
    this.#key = key;
    this.#kind = kind;
  }

  child(key: string, kind: number): PathBinding {
    return new PathBinding(this.host, this, key, kind);
  }

  get document(): Document {
    return this.host.document();
  }

  /** For a map. */
  get view(): MapView {
    if (this.#parent === undefined) return { container: this.document.containers, fields: undefined };
    const around = this.#parent.view;
    return mapIn(around, slotOf(around, this.#key));
  }

  /** Not for the root. */
  get slot(): Slot {
    return slotOf((this.#parent as PathBinding).view, this.#key);
  }

  /** What keeps the snapshot of its own kind, whatever else is under its key. */
  get reader(): Reader | undefined {
    if (this.#parent === undefined) return this.host.snapshot();
    const { reader } = this.#parent;
    return reader instanceof MapSnapshot ? reader.readerAt(this.#key, kindName(this.#kind)) : undefined;
  }

  snapshot(): unknown {
    const { reader, view } = this.#parent as PathBinding;
    const slot = slotOf(view, this.#key);
    const isShown = reader instanceof MapSnapshot && this.#isIn(view, slot);
    return isShown ? reader.readAt(view, this.#key, slot, kindName(this.#kind)) : undefined;
  }

  /** Its kind is under the key, perhaps beside another that was begun at the same time. */
  #isIn({ container }: MapView, { kind, base, storedKey }: Slot): boolean {
    const own = kindName(this.#kind);
    return kind === own || (base === undefined && kindsUnder(container, storedKey).includes(own));
  }

  /** A program may hold an id from before a fork (SYNC55). */
  presentId(node: OpId): OpId {
    const { document } = this;
    const tree = this.container.leaf(document.context) as Tree;
    const exists = (id: OpId): boolean => tree.parentOf(id) !== undefined;
    return exists(node) ? node : (renamedNodeOf(document, node, exists) ?? node);
  }

  get container(): Container {
    if (this.#parent === undefined) return this.document.containers;
    const { storedKey, base } = this.slot;
    return this.#copyOf(base) ?? this.#parent.container.ensureChild(storedKey, this.#kind);
  }

  /** A plain array or string can be read through a handle, although it cannot be edited through one. */
  #copyOf(base: Value | undefined): Container | undefined {
    if (base === undefined || kindsFor(base).length > 0) return undefined;
    if (this.#copy?.base === base) return this.#copy.container;
    const kind = kindName(this.#kind);
    const isItems = Array.isArray(base) && (kind === 'list' || kind === 'or-set');
    if (!isItems && !(typeof base === 'string' && kind === 'text')) return undefined;
    const context = logContext('0'.repeat(32), () => 0);
    const copy = new Document(context, { history: false });
    if (typeof base === 'string') copy.text('').insert(0, base);
    else
      for (const item of base as readonly Value[])
        if (kind === 'list') copy.list('').push(item);
        else copy.orSet('').add(item);
    this.#copy = { base, container: copy.containers.ensureChild('', this.#kind) };
    return this.#copy.container;
  }

  get present(): boolean {
    return this.container.present || (this.#parent !== undefined && this.#fitsBase(this.slot));
  }

  #fitsBase({ kind, base }: Slot): boolean {
    return kind === 'register' && kindsFor(base ?? null).includes(kindName(this.#kind));
  }

  transact(edits: () => void): undefined {
    this.host.edit(() => {
      this.#checkKinds();
      edits();
    });
  }

  /** For a map: runs `edits`, which replace what is under `key`. */
  replace(key: string, edits: () => void): undefined {
    this.transact(() => {
      this.#checkKey(this.view, key);
      edits();
    });
  }

  /** Throws unless every key on the path holds nothing, or the kind that the path takes it for. */
  #checkKinds(): MapView {
    if (this.#parent === undefined) return this.view;
    const around = this.#parent.#checkKinds();
    this.#parent.#checkKey(around, this.#key);
    const slot = slotOf(around, this.#key);
    const wanted = kindName(this.#kind);
    if (slot.kind === undefined || this.#isIn(around, slot) || this.#fitsBase(slot))
      return mapIn(around, slot);
    const isPlain = slot.kind === 'register';
    const kind = isCollection(mapIn(around, slot).container) ? 'collection' : slot.kind;
    const held = isPlain ? `a plain ${typeName(slot.base)}` : `a value of the kind ${kind}`;
    const remedy = this.path.length === 1 ? 'use another name' : 'delete the key first';
    throw new TypeError(
      `${JSON.stringify(this.path)} holds ${held}, which cannot be edited as the kind ${wanted}; ${isPlain ? 'write the new value with set()' : 'edit it as what it is'}, or ${remedy}`,
    );
  }

  /** A collection is stored as a map. A map's own keys begin beside it only if both are begun at once. */
  #checkKey(map: MapView, key: string): void {
    if (
      this.path.length === 1 &&
      !isCollectionKey(key) &&
      isCollection(map.container) &&
      keysOf(map).every(isCollectionKey)
    )
      throw new TypeError(`${JSON.stringify(this.path)} holds a collection; edit it through collection()`);
  }
}

function typeName(value: Value | undefined): string {
  if (value === null) return 'null';
  if (value instanceof Uint8Array) return 'Uint8Array';
  return Array.isArray(value) ? 'array' : typeof value;
}
