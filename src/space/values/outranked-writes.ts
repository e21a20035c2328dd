/**
 * An item of a list and a value of a tree's node keep only their latest write. So an undo needs a new stamp, and hides
 * the concurrent writes that its value would lose to. Its true rank is recorded beside the list or tree, and a device
 * that has seen such a write since it opened the document writes that again (REVERT4).
 */
import { isEqual } from '../../base/sharing.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentList } from '../../crdt/document/handles/list.ts';
import { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { listKind, registerKind, treeKind } from '../../crdt/document/kinds.ts';
import type { DocumentBatch } from '../../crdt/document/messages.ts';
import { Element } from '../../crdt/list/cells.ts';
import type { List } from '../../crdt/list/list.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import type { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import { containerAt } from '../../replica/documents/erased-names.ts';
import { cellOf, firstStamp } from './cells.ts';
import { copiesBeside, editCopies, indexesOf, isCopiesKey } from './restored-items.ts';

/** @internal */
export interface Write {
  readonly id: OpId;
  readonly stamp: HybridTime;
  readonly value: Value | undefined;
}

/**
 * An item of a list, or with `key` a value of a node.
 * @internal
 */
export interface Place {
  readonly container: Container;
  readonly target: OpId;
  readonly key?: string | undefined;
}

/** The places whose writes are remembered. */
const placesMax = 4096;

/** Null if that write was undone while another one showed. */
const recordOf = (container: Container, id: OpId): Value | undefined =>
  cellOf(copiesBeside(container)?.child(opKey(id), registerKind.code))?.value;

/** The write that `write` stands for. */
function original(container: Container, write: Write): Write {
  const [wallMs, logical, source] = [recordOf(container, write.id)].flat();
  const id = parseOpId(source);
  return id ? { id, stamp: { wallMs: Number(wallMs), logical: Number(logical) }, value: write.value } : write;
}

/** The operation that shows there. Undefined for an item that was only inserted. */
function shownAt({
  container: { loadedLeaf },
  target: { replicaId, counter },
  key,
}: Place): Write | undefined {
  const leaf = loadedLeaf as List & Tree;
  const agent = leaf.slots.known(replicaId);
  if (key !== undefined) return agent && leaf.nodes.get(agent, counter)?.entries?.get(key);
  const cell = agent && leaf.cells.get(agent, counter);
  return cell instanceof Element && cell.set ? { ...cell.set, value: cell.value } : undefined;
}

/** @internal */
export function rankAt(place: Place): HybridTime {
  const shown = shownAt(place);
  return shown ? original(place.container, shown).stamp : firstStamp;
}

/**
 * Writes `value` with the rank `stamp`. `id`: the write that it repeats; undefined for an undo.
 * @internal
 */
export function writeRanked(
  document: Document,
  place: Place,
  { id, stamp, value }: Omit<Write, 'id'> & { readonly id?: OpId },
): void {
  const { container, target, key } = place;
  const binding = new FixedBinding(document, container);
  const list = new DocumentList(binding);
  if (key === undefined) list.set(list.indexOf(target) as number, value ?? null);
  else new DocumentTree(binding).set(target, key, value);
  const own = shownAt(place)?.id;
  if (own) editCopies(document, container)?.set(opKey(own), [stamp.wallMs, stamp.logical, opKey(id ?? own)]);
}

/**
 * Nobody writes `id` again. That changes nothing that shows, so it is no step.
 * @internal
 */
export function withdraw(document: Document, container: Container, id: OpId): void {
  const { recorder } = document;
  document.recorder = undefined;
  editCopies(document, container)?.set(opKey(id), null);
  document.recorder = recorder;
}

/**
 * For one document: the last write of each replica at the places that were written lately.
 * @internal
 */
export class RecentWrites {
  readonly #document: Document;
  readonly #places = new Map<string, Place & { readonly writes: Map<string, Write> }>();
  /** The keys of `#places` to look at. */
  readonly #due = new Set<string>();

  constructor(document: Document) {
    this.#document = document;
  }

  /** Call it for every batch. True if `repairs` may find something. */
  note({ entries }: DocumentBatch): boolean {
    for (const entry of entries) {
      const { kind, parent } = entry.container;
      if (parent && isCopiesKey(parent.key)) for (const name of this.#places.keys()) this.#due.add(name);
      if (entry.type !== 'edit' || (kind !== listKind.code && kind !== treeKind.code)) continue;
      for (const op of entry.ops as readonly (ListOp | TreeOp)[]) {
        const container = op.type === 'set' && containerAt(this.#document, entry.container);
        if (!container) continue;
        const [target, key] = 'node' in op ? [op.node, op.key] : [op.element];
        const name = opKey(target) + (key === undefined ? '' : ` ${key}`);
        const place = this.#places.get(name) ?? { container, target, key, writes: new Map<string, Write>() };
        if (this.#places.set(name, place).size > placesMax)
          this.#places.delete(this.#places.keys().next().value as string);
        add(place.writes, original(container, op as Write));
        if (copiesBeside(container)) this.#due.add(name);
      }
    }
    return this.#due.size > 0;
  }

  /** The edits that bring back the writes that an undo has hidden. */
  repairs(): (() => void)[] {
    const places = [...this.#due].flatMap(name => this.#places.get(name) ?? []);
    this.#due.clear();
    const document = this.#document;
    return places.flatMap(({ container, target, key, writes }) => {
      if (copiesBeside(container) === undefined) return [];
      const list = container.loadedLeaf as List;
      // What was written to a deleted item counts for the copies that undos have made.
      const items =
        key === undefined ? indexesOf(document, container, target).map(index => list.idAt(index)) : [target];
      return items.flatMap(item => {
        const place = { container, target: item, key };
        const shown = shownAt(place);
        if (shown && original(container, shown) === shown) return [];
        if (shown) add(writes, original(container, shown));
        const best = [...writes.values()]
          .filter(({ id }) => recordOf(container, id) !== null)
          .sort((a, b) => compareHybridTime(a.stamp, b.stamp) || compareOpIds(a.id, b.id))
          .at(-1);
        const value = shown ? shown.value : list.get(list.indexOf(item) as number);
        return best === undefined || isEqual(best.value, value)
          ? []
          : () => writeRanked(document, place, best);
      });
    });
  }
}

function add(writes: Map<string, Write>, write: Write): void {
  const { replicaId, counter } = write.id;
  if (counter > (writes.get(replicaId)?.id.counter ?? -1)) writes.set(replicaId, write);
}
