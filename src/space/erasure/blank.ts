/**
 * Blanks the deleted content of operations, and leaves their ids and positions (ERASE4). So whatever refers
 * to them still applies: a comment's anchor, a vote, or an edit by somebody who was offline.
 */
import {
  describeNodeKey,
  isBelow,
  pathsOf,
  type DescribedKind,
  type DescribedPath,
  type Source,
} from '../../base/stored-keys.ts';
import { compareOpIds, opKey, type OpId } from '../../crdt/context.ts';
import type { ClearableCounterOp } from '../../crdt/counters/clearable-counter.ts';
import { Tally } from '../../crdt/counters/tally.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { counterKind, gCounterKind, mapCode, registerKind } from '../../crdt/document/kinds.ts';
import { pathOf, type ContainerId, type EditEntry } from '../../crdt/document/messages.ts';
import { List } from '../../crdt/list/list.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MapOp } from '../../crdt/map/messages.ts';
import { ClearableMVRegister, ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import { GSet } from '../../crdt/sets/g-set.ts';
import type { GSetOp, ORSetOp, TwoPhaseSetOp } from '../../crdt/sets/messages.ts';
import { ORSet } from '../../crdt/sets/or-set.ts';
import { TwoPhaseSet } from '../../crdt/sets/two-phase-set.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { sharedInsertOp, unshared } from '../../crdt/text/shared-insert.ts';
import { Text } from '../../crdt/text/text.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { counterpartOf, erasedNameOf, isErasedName } from '../../replica/documents/erased-names.ts';
import { authorIn, cellIn, cellOf, isNoDeletion, writesIn } from '../values/cells.ts';
import { isReplaced, keyOf } from '../values/slots.ts';
import { blankYjs } from './blank-yjs.ts';
import { hashOf } from '../../replica/documents/note-id.ts';
import { isSame, shownMarksOf } from './contents.ts';
import { editsOf } from './offer.ts';
import { documentChange, textChange, type Change } from './operations.ts';
import { isCurrentFactOf } from './described.ts';
import { keptCharacters, keptValue, shownText } from './kept-values.ts';
import { authorOf, seedOf } from '../values/seeds.ts';
import { blankValue } from '../../crdt/document/blank.ts';
import { keysOfDeletedFields } from './deleted-fields.ts';

const isValue = ({ value }: MVSetOp): boolean =>
  value !== null && isNoDeletion((value as readonly Value[])[3] as string | undefined);

/** Every amount becomes 1. A clear names the sums of those, or it would swallow later counts. */
function counterOp(tally: Tally, op: ClearableCounterOp): ClearableCounterOp {
  if (op.type !== 'clear') {
    const blank = { type: 'increment', id: op.id, amount: 1 } as const;
    tally.apply([blank]);
    return blank;
  }
  const seen = op.seen.map(({ replicaId }) => {
    const { increments, decrements } = tally.shareOf(replicaId);
    // A clear without sums is malformed.
    return { replicaId, increments: decrements > 0 ? increments : Math.max(1, increments), decrements };
  });
  return { ...op, seen };
}

/**
 * Blanks the operations of one document id, which names a text and a document. Both have applied every
 * change.
 */
export class Blanker {
  readonly #text: Text;
  readonly #document: Document;
  readonly #yjs: ReadonlyMap<string, Value>;
  readonly #isCurrentFact: (fact: Value) => boolean;
  readonly #deletedFields: ReadonlySet<string>;
  readonly #copies: readonly DescribedPath[];
  /**
   * Only a base blanks what is hidden and could show again: the trash, lost writes, replaced values. Two other devices
   * may carry one operation, and would then have to agree on that.
   */
  readonly #isBase: boolean;
  /** The registers into which something other than a deletion was written. */
  readonly #written = new Set<Container | undefined>();
  readonly #gone = new Map<Container, boolean>();
  /** The keys of the app's own documents are ids, and an absent device's edit may bring one back. */
  readonly #erasesKeys: boolean;
  readonly #shown = new Map<Container, Text | undefined>();
  readonly #marks = new Map<Text, Set<string>>();
  /** By an addition to an OR-Set: its author's earlier addition of that value, which it has replaced. */
  readonly #replaced = new Map<string, OpId>();
  /** What the new generation counts in each deleted counter, so far. */
  readonly #tallies = new Map<Container, Tally>();

  /** `known`: the changes that the new generation has. `lacking`: those to blank. */
  constructor(
    text: Text,
    document: Document,
    known: readonly Change[],
    lacking: readonly Change[],
    kind: DescribedKind | undefined,
    isBase: boolean,
  ) {
    this.#text = text;
    this.#document = document;
    this.#yjs = blankYjs(document);
    this.#erasesKeys = kind === undefined;
    this.#isBase = isBase;
    this.#deletedFields = kind === 'board' ? keysOfDeletedFields(document) : new Set();
    this.#copies = pathsOf(kind).filter(({ role }) => role === 'copy');
    this.#isCurrentFact = isCurrentFactOf(document, !isBase);
    for (const { container, ops } of isBase ? [] : editsOf([...known, ...lacking]))
      if (container.kind === registerKind.code && (ops as readonly MVSetOp[]).some(isValue))
        this.#written.add(this.#find(container));
    for (const { container, ops } of editsOf(known))
      this.#tallyOf(container)?.apply(
        (ops as readonly ClearableCounterOp[]).filter(op => op.type !== 'clear'),
      );
    const [last, dead] = [new Map<string, OpId>(), new Set<string>()];
    for (const change of [...known, ...lacking])
      for (const entry of change.type === 'document' ? change.batch.entries : []) {
        if (entry.type !== 'edit' || !(this.#leafOf(entry.container) instanceof ORSet)) continue;
        for (const op of entry.ops as readonly ORSetOp[]) {
          if (op.type === 'remove') {
            for (const dot of op.dots) dead.add(opKey(dot));
            continue;
          }
          const [{ author, forebears }, element] = [
            change.carried,
            valueKey([pathOf(entry.container), op.value]),
          ];
          const [earlier] = [author, ...forebears].flatMap(name => last.get(name + element) ?? []);
          if (earlier && earlier.counter >= op.id.counter) continue;
          if (earlier && !dead.has(opKey(earlier))) this.#replaced.set(opKey(op.id), earlier);
          last.set(author + element, op.id);
        }
      }
  }

  /**
   * A late plain string must be compared with the seed as it was (FIELD4). The device that carries it still has that
   * in `old`, the changes of the earlier generation. This puts it into the document, from which it is blanked again.
   */
  restoreSeeds(lacking: readonly Change[], old: readonly Change[]): void {
    const writesOf = (changes: readonly Change[]) =>
      editsOf(changes).filter(({ container }) => container.kind === registerKind.code);
    let earlier: Map<Container | undefined, EditEntry[]> | undefined;
    for (const register of new Set(writesOf(lacking).map(({ container }) => this.#find(container)))) {
      const cell = cellOf(register);
      if (cell?.rivals === undefined) continue;
      earlier ??= Map.groupBy(writesOf(old), ({ container }) => this.#find(container));
      const seed = (earlier.get(register) ?? [])
        .flatMap(({ ops }) => ops as readonly MVSetOp[])
        .map(({ value }) => [cellIn(value)?.value].flat().at(-1))
        .find(one => typeof one === 'string' && authorOf(one) === authorIn(cell));
      for (const { dot, value } of typeof seed === 'string' ? writesIn(register) : []) {
        const write = cellIn(value);
        if (write?.type === 'text' && authorIn(write) === authorIn(cell))
          blankValue(register?.loadedLeaf, dot, [...seedOf(seed as string), write.patch ?? null]);
      }
    }
  }

  blank(change: Change): Change {
    if (change.type === 'unknown') return change;
    if (change.type === 'text')
      return textChange(
        change.carried,
        change.ops.map(op => this.#textOp(this.#text, op)),
      );
    const entries = change.batch.entries.map(entry =>
      entry.type === 'edit'
        ? { ...entry, container: this.#erased(entry.container), ops: this.#ops(entry) }
        : entry,
    );
    return documentChange(change.carried, { ...change.batch, entries });
  }

  #find({ parent, key, kind }: ContainerId): Container | undefined {
    const found = parent === undefined ? this.#document.containers : this.#find(parent)?.child(key, kind);
    return found?.edited === true || parent === undefined
      ? found
      : counterpartOf(this.#document, { parent, key, kind });
  }

  #erased(id: ContainerId): ContainerId {
    const container = this.#find(id);
    const { parent, key, kind } = container?.id ?? id;
    if (parent === undefined) return id;
    const name = this.#isGone(container) ? erasedNameOf(key) : this.#keyIn(parent, key);
    return { parent: this.#erased(parent), key: name, kind };
  }
  #keyIn(map: ContainerId, key: string): string {
    const values = this.#find(map)?.under(key) ?? [];
    const stays = this.#erasesKeys
      ? values.some(one => one.present && !this.#isGone(one))
      : !this.#isCopy(map, 'heading');
    return stays ? key : erasedNameOf(key);
  }
  #isCopy(id: ContainerId, source: Source): boolean {
    return this.#copies.some(one => 'of' in one && one.of === source && isBelow(pathOf(id), one.path));
  }

  /** Whether a program has replaced or deleted it. Other devices follow the base, for their late edits of its keys. */
  #isGone(container: Container | undefined): boolean {
    if (!this.#erasesKeys || container?.parent === undefined) return false;
    const { id, parent } = container;
    const isHashed = (key = id.key): boolean => parent.under(erasedNameOf(key)).some(one => one.edited);
    const isAgreed = (): boolean =>
      this.#isBase || ([id.key, keyOf(id.key)].some(isHashed) && !this.#written.has(container));
    const isGone =
      this.#gone.get(container) ??
      (isErasedName(id.key) || this.#isGone(parent) || (isReplaced(container) && isAgreed()));
    this.#gone.set(container, isGone);
    return isGone;
  }
  #leafOf(id: ContainerId): unknown {
    return this.#find(id)?.leaf(this.#document.context);
  }

  /** Undefined unless it is a counter that a program has deleted. */
  #tallyOf(id: ContainerId): Tally | undefined {
    const isCounter = id.kind === counterKind.code || id.kind === gCounterKind.code;
    const counter = isCounter && this.#erasesKeys ? this.#find(id) : undefined;
    if (counter === undefined || (counter.present && !this.#isGone(counter))) return undefined;
    if (!this.#tallies.has(counter)) this.#tallies.set(counter, new Tally());
    return this.#tallies.get(counter);
  }

  /** A stored object loses the fields that were overwritten one by one, and a write that has lost its value. */
  #registerOp(register: Container, op: MVSetOp): MVSetOp {
    const cell = register.id.kind === registerKind.code ? cellOf(register) : undefined;
    if (cell === undefined || !isValue(op)) return op;
    const held = op.value as readonly Value[];
    const kept = keptValue(register, cellIn(held));
    if (kept !== undefined) return { ...op, value: held.with(2, kept) };
    return this.#isBase || this.#isCopy(register.id, 'guest-name') ? { ...op, value: null } : op;
  }

  #treeOp(tree: Tree, op: TreeOp, isGone: boolean): TreeOp {
    if (op.type !== 'set') return op;
    const { value, ...removal } = op;
    const outlivesNode = !this.#erasesKeys && describeNodeKey(op.key).outlivesNode === true;
    const isKnown = !isGone && tree.parentOf(op.node) !== undefined;
    const isDeleted = (): boolean => this.#deletedFields.has(op.key) || tree.isDeleted(op.node);
    const isErased = !isKnown || (this.#isBase && !outlivesNode && isDeleted());
    const shown = isErased ? undefined : tree.get(op.node, op.key);
    if (shown === undefined && this.#erasesKeys && (this.#isBase || isGone))
      return { ...removal, key: erasedNameOf(op.key) };
    return isSame(shown, value) ? op : removal;
  }

  #ops({ container, ops }: EditEntry): EditEntry['ops'] {
    const found = this.#find(container);
    const leaf = found?.leaf(this.#document.context);
    const isGone = this.#isGone(found);
    if (container.kind === mapCode)
      return (ops as readonly MapOp[]).map(op => ({
        ...op,
        key:
          op.type === 'touch'
            ? this.#erased({ parent: container, key: op.key, kind: op.kind }).key
            : this.#keyIn(container, op.key),
      }));
    if (leaf instanceof TwoPhaseSet)
      return (ops as readonly TwoPhaseSetOp[]).map(op =>
        !isGone && leaf.has(op.value) ? op : { ...op, value: erasedNameOf(op.value) },
      );
    const tally = this.#tallyOf(container);
    if (tally !== undefined) return (ops as readonly ClearableCounterOp[]).map(op => counterOp(tally, op));
    // Deleting its key cannot empty it.
    if (leaf instanceof GSet && (isGone || (this.#erasesKeys && found?.present === false)))
      return (ops as readonly GSetOp[]).map(op => ({ ...op, value: null }));
    if (leaf instanceof GSet && this.#isCopy(container, 'note'))
      return (ops as readonly GSetOp[]).map(op =>
        this.#isCurrentFact(op.value) ? op : { ...op, value: hashOf('') },
      );
    if (found !== undefined && leaf instanceof Text) {
      const text = isGone ? undefined : (this.#shown.get(found) ?? shownText(found));
      this.#shown.set(found, text);
      return (ops as readonly TextOp[]).map(op => this.#textOp(text, op));
    }
    if (leaf instanceof List)
      return (ops as readonly ListOp[]).map(op => this.#listOp(isGone ? undefined : leaf, op));
    if (leaf instanceof ORSet)
      return (ops as readonly ORSetOp[]).map(op => this.#setOp(isGone ? undefined : leaf, op));
    if (leaf instanceof Tree) return (ops as readonly TreeOp[]).map(op => this.#treeOp(leaf, op, isGone));
    if (found !== undefined && (leaf instanceof ClearableRegister || leaf instanceof ClearableMVRegister))
      return (ops as readonly MVSetOp[]).map(op =>
        leaf.register.siblings.siblingOf(op.id.replicaId)?.dot.counter === op.id.counter &&
        !(isGone && isValue(op))
          ? this.#registerOp(found, op)
          : { ...op, value: null },
      );
    return ops;
  }

  /** Here and below, the value is undefined if nothing of it shows. */
  #textOp(text: Text | undefined, op: TextOp): TextOp {
    const insert = unshared(op);
    if (insert.type === 'insert') {
      const blank = { ...insert, text: keptCharacters(text, insert.id, insert.text) };
      return insert === op ? blank : sharedInsertOp(op.id, blank);
    }
    if (op.type !== 'mark' || typeof op.value === 'boolean') return op;
    if (text === undefined) return { ...op, value: null };
    const shown = this.#marks.get(text) ?? shownMarksOf(text);
    this.#marks.set(text, shown);
    return shown.has(valueKey([op.name, op.value])) ? op : { ...op, value: null };
  }

  #listOp(list: List | undefined, op: ListOp): ListOp {
    const blank = (id: OpId, value: Value): Value =>
      list && isSame(list.get(list.indexOf(id) ?? list.length), value)
        ? (this.#yjs.get(opKey(id)) ?? value)
        : null;
    if (op.type === 'set') return { ...op, value: blank(op.element, op.value) };
    if (op.type !== 'insert') return op;
    return {
      ...op,
      values: op.values.map((value, at) => blank({ ...op.id, counter: op.id.counter + at }, value)),
    };
  }

  /** Blanks are all different, so none replaces another. A removal names what its additions had replaced. */
  #setOp(set: ORSet | undefined, op: ORSetOp): ORSetOp {
    if (op.type === 'add') return set?.has(op.value) ? op : { ...op, value: `\0${String(op.id.counter)}` };
    const dots = new Map(op.dots.map(dot => [opKey(dot), dot]));
    // The loop also visits what it adds.
    for (const key of dots.keys()) {
      const earlier = this.#replaced.get(key);
      if (earlier !== undefined) dots.set(opKey(earlier), earlier);
    }
    return { ...op, dots: [...dots.values()].sort(compareOpIds) };
  }
}
