/**
 * A container holds one named value of a document, or a map of further containers, and tracks whether it is
 * present.
 *
 * The obvious ways to remove a key are bad: one keeps a tombstone per key for ever, the other lets the last
 * writer win and loses what others wrote meanwhile. Instead, presence is an observed-remove set without
 * tombstones (Bieniusa et al. 2012, *An optimized conflict-free replicated set*). For each replica, a
 * container keeps the last of its edits, here or further inside, that nobody has removed (`live`). A removal
 * names what it had observed. An edit is never delivered after a removal that observed it, so nothing needs
 * to be remembered about it. One entry per replica is enough: a replica's edits come in order, so a removal
 * that observed one edit observed all before it.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Context, OpId } from '../context.ts';
import type { Journal } from '../journal.ts';
import { EditOrder } from './edit-order.ts';
import type { AnyKind } from './kinds.ts';
import { leafKind, registerKind } from './kinds.ts';
import type { ContainerId, UnreadEntry } from './messages.ts';
import type { StoredRows } from './stored-rows.ts';

/** An entry of a batch that only a newer version can decode, and where it came from. */
export interface Kept {
  readonly id: OpId;
  /** The Lamport time of its batch. */
  readonly time: number;
  readonly entry: UnreadEntry;
}

/**
 * If a removal visits more containers than this in vain, it sorts what is inside by edits, so that the next
 * removal need not.
 */
const inVainMax = 64;

/** @internal Stored. No program's key begins so (src/space/values/slots.ts). */
export const erasedPrefix = '\0\0#';

type Children = Map<string, Container | Map<number, Container>>;

/** Shared by containers that have no values inside. Never written to. */
const nobody: Children = new Map();
const noEntries: readonly Kept[] = [];

/** Called for every container that becomes present, or stops being present. */
export type NotePresence = (container: Container) => void;

export class Container {
  readonly id: ContainerId;
  readonly parent: Container | undefined;
  /** The kind of a value that is not a map. `undefined` for maps and for unknown kinds. */
  readonly kind: AnyKind | undefined;
  /** @internal The saved document from whose `row` the rest is built on first use. */
  stored: StoredRows | undefined = undefined;
  /** @internal */
  row = 0;
  #live: Map<ReplicaId, number> | undefined = undefined;
  #children: Children | undefined = undefined;
  /** @internal The value is still that of `row`: since then, nobody has had it but by `loadedLeaf`, which is for reading. */
  isLeafStored = false;
  /**
   * This and everything inside, by edits. It is built once a removal has looked at many containers
   * that it did not change.
   */
  #order: EditOrder<Container> | undefined = undefined;
  /** Entries that this version cannot read, in the order of `compareKept`. */
  unread = noEntries;
  /**
   * Whether any entry has ever named it or something inside. Reading creates containers too, and
   * those are not saved.
   */
  edited = false;
  #hasErasedKey = false;
  /** @internal For a map: the keys under which anything has changed, at any depth. */
  journal: Journal<string> | undefined = undefined;
  #leaf: unknown = undefined;

  constructor(id: ContainerId, parent: Container | undefined) {
    this.id = id;
    this.parent = parent;
    this.kind = leafKind(id.kind);
  }

  /**
   * From replica to the counter of its last edit, here or further inside, that no removal has
   * observed.
   */
  get live(): Map<ReplicaId, number> {
    return (this.#live ??= this.stored?.liveOf(this.row) ?? new Map());
  }
  get present(): boolean {
    return this.#live === undefined ? this.stored?.isPresent(this.row) === true : this.#live.size > 0;
  }

  /** The values inside, by key: mostly one per key. If there are several, they are mapped by kind. */
  get children(): Children {
    return this.kind === undefined ? (this.#children ?? this.#buildChildren()) : nobody;
  }
  #buildChildren(): Children {
    const children: Children = new Map();
    const { stored } = this;
    stored?.readInside(this.row, (row, key, kind) => this.#add(children, key, kind).restore(stored, row));
    return (this.#children = children);
  }
  /** @internal For a map in a space: an erasure has replaced one of its keys by a hash. */
  get hasErasedKey(): boolean {
    return this.children.size > 0 && this.#hasErasedKey;
  }

  /** @internal The row must say what this container says. It keeps any value but a register, which nobody holds. */
  restore(stored: StoredRows, row = 0): void {
    if (row > 0) this.#live = undefined;
    if (this.id.kind === registerKind.code) this.#leaf = undefined;
    this.stored = stored;
    this.isLeafStored = true;
    this.row = row;
    this.edited = stored.count > 0;
  }
  /** @internal Builds all of this container alone, so that it no longer needs `stored`. */
  build(): void {
    this.#live = this.live;
    this.#children = this.children;
    this.#leaf = this.loadedLeaf;
    this.stored = undefined;
  }
  /** @internal Nothing of it has been built, so nothing in it has changed. */
  get isAsStored(): boolean {
    return this.stored !== undefined && (this.#live ?? this.#children ?? this.#leaf) === undefined;
  }
  /** @internal Drops what has been built since it `isAsStored`. None of that may have changed, or be in use. */
  unbuild(): void {
    this.#live = this.#children = this.#leaf = this.journal = undefined;
  }

  keep(kept: Kept): void {
    const unread = this.unread === noEntries ? [] : (this.unread as Kept[]);
    unread.splice(unread.findLastIndex(other => compareKept(other, kept) <= 0) + 1, 0, kept);
    this.unread = unread;
  }

  /** The value itself. Only if `kind` is known. */
  leaf(context: Context): unknown {
    this.isLeafStored = false;
    return (this.#leaf ??= this.loadedLeaf ?? this.kind?.create(context));
  }

  /** Puts a loaded value in place. */
  setLeaf(value: unknown): void {
    this.isLeafStored = false;
    this.#leaf = value;
  }

  /** The value, if anything has made it yet. */
  get loadedLeaf(): unknown {
    return (this.#leaf ??= this.kind && this.stored?.valueOf(this.row, this.kind));
  }

  get hasLeaf(): boolean {
    return this.#leaf !== undefined;
  }

  child(key: string, kind: number): Container | undefined {
    const named = this.children.get(key);
    if (named instanceof Map) return named.get(kind);
    return named?.id.kind === kind ? named : undefined;
  }

  ensureChild(key: string, kind: number): Container {
    return this.child(key, kind) ?? this.#add(this.children, key, kind);
  }
  #add(children: Children, key: string, kind: number): Container {
    const child = new Container({ parent: this.id, key, kind }, this);
    if (key.startsWith(erasedPrefix)) this.#hasErasedKey = true;
    const named = children.get(key);
    if (named === undefined) children.set(key, child);
    else if (named instanceof Map) named.set(kind, child);
    else children.set(key, new Map([named, child].map(each => [each.id.kind, each])));
    return child;
  }

  /** Removes a child that nothing was ever done with. */
  discard(key: string, kind: number): void {
    const named = this.children.get(key);
    if (named instanceof Map) named.delete(kind);
    if (named === this.child(key, kind) || (named instanceof Map && named.size === 0))
      this.children.delete(key);
  }

  /** The values under `key`, by kind. */
  under(key: string): readonly Container[] {
    const named = this.children.get(key);
    if (named instanceof Map) return [...named.values()].sort((x, y) => x.id.kind - y.id.kind);
    return named === undefined ? [] : [named];
  }

  /**
   * An edit by `replicaId` that ends at `counter` makes this container and every map around it
   * present.
   */
  touch(replicaId: ReplicaId, counter: number, note: NotePresence | undefined): void {
    const appears = note !== undefined && this.live.size === 0;
    this.edited = true;
    this.isLeafStored = false;
    this.live.set(replicaId, counter);
    if (appears) note(this);
    // oxlint-disable-next-line typescript/no-this-alias
    for (let around: Container | undefined = this; around !== undefined; around = around.parent)
      around.#order?.add(replicaId, counter, this);
    this.parent?.journal?.record(this.id.key);
    this.parent?.touch(replicaId, counter, note);
  }

  /** Returns a function that restores the presence of this container alone. */
  savePresence(): () => void {
    const [live, edited] = [[...this.live], this.edited];
    return () => {
      this.live.clear();
      for (const [replicaId, counter] of live) this.live.set(replicaId, counter);
      this.edited = edited;
      this.#order = undefined;
      this.#recordChange();
    };
  }

  #recordChange(): void {
    if (this.parent === undefined) return;
    this.parent.journal?.record(this.id.key);
    this.parent.#recordChange();
  }

  /** What a removal of `key` would observe now, rising by replica id. */
  observedUnder(key: string): readonly OpId[] {
    const last = new Map<ReplicaId, number>();
    for (const child of this.under(key)) {
      for (const [replicaId, counter] of child.live)
        if (counter > (last.get(replicaId) ?? -1)) last.set(replicaId, counter);
    }
    return [...last]
      .map(([replicaId, counter]) => ({ replicaId, counter }))
      .sort((a, b) => (a.replicaId < b.replicaId ? -1 : 1));
  }

  /** Removes the presence that `observed` accounts for, under `key` and everything inside. */
  remove(key: string, observed: readonly OpId[], note: NotePresence | undefined): void {
    for (const child of this.under(key)) child.#forget(observed, note);
  }

  #forget(observed: readonly OpId[], note: NotePresence | undefined): void {
    if (this.#order === undefined) {
      if (this.#look(observed, note) > inVainMax) this.#order = this.#inOrder();
      return;
    }
    for (const id of observed) for (const edited of this.#order.takeUpTo(id)) edited.#drop([id], note);
  }

  /**
   * Goes through everything that is present. Returns how many containers it could not remove
   * anything from.
   */
  #look(observed: readonly OpId[], note: NotePresence | undefined): number {
    // Nothing inside was edited later than this container, so if this one is not present, nothing
    // inside is.
    if (!this.present) return 0;
    const { size } = this.live;
    let inVain = 0;
    for (const child of this.#inside()) inVain += child.#look(observed, note);
    this.#drop(observed, note);
    return this.live.size === size ? inVain + 1 : inVain;
  }

  /** Removes from this container alone. */
  #drop(observed: readonly OpId[], note: NotePresence | undefined): void {
    if (this.live.size === 0) return;
    for (const { replicaId, counter } of observed)
      if ((this.live.get(replicaId) ?? Infinity) <= counter) this.live.delete(replicaId);
    if (this.live.size > 0) return;
    this.#recordChange();
    note?.(this);
  }

  /** All values inside, in no particular order. */
  *#inside(): IterableIterator<Container> {
    for (const named of this.children.values()) {
      if (named instanceof Map) yield* named.values();
      else yield named;
    }
  }

  #inOrder(): EditOrder<Container> {
    const edits: {
      readonly replicaId: ReplicaId;
      readonly counter: number;
      readonly container: Container;
    }[] = [];
    const visit = (container: Container): void => {
      for (const child of container.#inside()) visit(child);
      for (const [replicaId, counter] of container.live) edits.push({ replicaId, counter, container });
    };
    visit(this);
    const order = new EditOrder<Container>();
    // The sort is stable, so inner containers stay before the ones around them.
    edits.sort((a, b) => a.counter - b.counter);
    for (const { replicaId, counter, container } of edits) order.add(replicaId, counter, container);
    return order;
  }

  /** The values of known kinds that are present here and inside, without maps. */
  *presentLeaves(): IterableIterator<{ readonly container: Container; readonly kind: AnyKind }> {
    if (!this.present) return;
    if (this.kind !== undefined) yield { container: this, kind: this.kind };
    for (const child of this.sortedChildren()) yield* child.presentLeaves();
  }

  /** By key in code units, then by kind. Everything is written in this order. */
  *sortedChildren(): IterableIterator<Container> {
    const { children } = this;
    for (const group of inGroups([...children.keys()]))
      for (const key of group.sort()) {
        const named = children.get(key);
        if (named instanceof Container) yield named;
        else yield* this.under(key);
      }
  }
}

/** Many keys by their first code unit, ascending, so that no single sort takes long. */
function inGroups(keys: string[]): string[][] {
  if (keys.length < 2048) return [keys];
  const groups = [...Map.groupBy(keys, key => key.charAt(0))];
  return groups.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, group]) => group);
}

/** Causes come first, and every replica puts the same entries in the same order. */
function compareKept(a: Kept, b: Kept): number {
  if (a.time !== b.time) return a.time - b.time;
  if (a.id.replicaId !== b.id.replicaId) return a.id.replicaId < b.id.replicaId ? -1 : 1;
  return a.id.counter - b.id.counter;
}
