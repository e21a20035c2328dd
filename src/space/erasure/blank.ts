/**
 * Blanks the deleted content of operations, and leaves their ids and positions (ERASE4). So whatever refers
 * to them still applies: a comment's anchor, a vote, or an edit by somebody who was offline.
 */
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
import { Text } from '../../crdt/text/text.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { counterpartOf, erasedNameOf } from '../../replica/documents/erased-names.ts';
import { cellOf } from '../values/cells.ts';
import { remainingValue } from '../values/slots.ts';
import { blankYjs } from './blank-yjs.ts';
import { hashOf } from '../../replica/documents/note-id.ts';
import { isSame, isShown, shownMarksOf } from './contents.ts';
import { editsOf } from './offer.ts';
import { documentChange, textChange, type Change } from './operations.ts';
import { noteHashesOf } from './tidy.ts';

/** A surrogate pair stays one, so that the same operations are valid around it. */
const blankCharacter = (character: string): string => (character.length === 1 ? ' ' : '\u{e0020}');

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

/** `listed`: an entry of the catalogue. `space`: the catalogue itself, the first page or the list of files. */
export type Owner = 'listed' | 'space' | 'program';

/**
 * Blanks the operations of one document id, which names a text and a document. Both have applied every
 * change.
 */
export class Blanker {
  readonly #text: Text;
  readonly #document: Document;
  readonly #yjs: ReadonlyMap<string, Uint8Array>;
  readonly #noteHashes: ReadonlySet<Value> | undefined;
  /** The keys of the app's own documents are ids, and an absent device's edit may bring one back. */
  readonly #erasesKeys: boolean;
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
    owner: Owner,
  ) {
    this.#text = text;
    this.#document = document;
    this.#yjs = blankYjs(document);
    this.#erasesKeys = owner === 'program';
    this.#noteHashes = owner === 'listed' ? noteHashesOf(document) : undefined;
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
    const { parent, key, kind } = this.#find(id)?.id ?? id;
    return parent === undefined ? id : { parent: this.#erased(parent), key: this.#keyIn(parent, key), kind };
  }
  #keyIn(map: ContainerId, key: string): string {
    const stays =
      !this.#erasesKeys ||
      this.#find(map)
        ?.under(key)
        .some(({ present }) => present) === true;
    return stays ? key : erasedNameOf(key);
  }
  #leafOf(id: ContainerId): unknown {
    return this.#find(id)?.leaf(this.#document.context);
  }

  /** Undefined unless it is a counter that a program has deleted. */
  #tallyOf(id: ContainerId): Tally | undefined {
    const isCounter = id.kind === counterKind.code || id.kind === gCounterKind.code;
    const counter = isCounter && this.#erasesKeys ? this.#find(id) : undefined;
    if (counter?.present !== false) return undefined;
    if (!this.#tallies.has(counter)) this.#tallies.set(counter, new Tally());
    return this.#tallies.get(counter);
  }

  /** A stored object loses the fields that were overwritten one by one. */
  #registerOp(id: ContainerId, op: MVSetOp): MVSetOp {
    const register = this.#find(id);
    const cell = id.kind === registerKind.code ? cellOf(register) : undefined;
    const held = op.value as readonly Value[] | null;
    if (register === undefined || cell === undefined || held === null || !isSame(held[2], cell.value))
      return op;
    return { ...op, value: held.with(2, remainingValue(register) ?? null) };
  }

  #ops({ container, ops }: EditEntry): EditEntry['ops'] {
    const leaf = this.#leafOf(container);
    if (container.kind === mapCode)
      return (ops as readonly MapOp[]).map(op => ({ ...op, key: this.#keyIn(container, op.key) }));
    if (leaf instanceof TwoPhaseSet)
      return (ops as readonly TwoPhaseSetOp[]).map(op =>
        leaf.has(op.value) ? op : { ...op, value: erasedNameOf(op.value) },
      );
    const tally = this.#tallyOf(container);
    if (tally !== undefined) return (ops as readonly ClearableCounterOp[]).map(op => counterOp(tally, op));
    // Deleting its key cannot empty it.
    if (leaf instanceof GSet && this.#erasesKeys && this.#find(container)?.present === false)
      return (ops as readonly GSetOp[]).map(op => ({ ...op, value: null }));
    if (leaf instanceof Text) return (ops as readonly TextOp[]).map(op => this.#textOp(leaf, op));
    if (leaf instanceof List) return (ops as readonly ListOp[]).map(op => this.#listOp(leaf, op));
    if (leaf instanceof ORSet) return (ops as readonly ORSetOp[]).map(op => this.#setOp(leaf, op));
    if (leaf instanceof Tree)
      return (ops as readonly TreeOp[]).map(op =>
        op.type !== 'set' ||
        op.value === undefined ||
        (leaf.parentOf(op.node) !== undefined && isSame(leaf.get(op.node, op.key), op.value))
          ? op
          : { ...op, value: null },
      );
    if (leaf instanceof ClearableRegister || leaf instanceof ClearableMVRegister)
      return (ops as readonly MVSetOp[]).map(op =>
        leaf.register.siblings.siblingOf(op.id.replicaId)?.dot.counter === op.id.counter
          ? this.#registerOp(container, op)
          : { ...op, value: null },
      );
    // A hash of each earlier state of a note would give its text away, a few keystrokes at a time.
    if (leaf instanceof GSet && container.parent?.key === 'notes')
      return (ops as readonly GSetOp[]).map(op =>
        typeof op.value === 'string' &&
        /^[0-9a-f]{16}$/.test(op.value) &&
        this.#noteHashes?.has(op.value) === false
          ? { ...op, value: hashOf('') }
          : op,
      );
    return ops;
  }

  #textOp(text: Text, op: TextOp): TextOp {
    if (op.type === 'insert') {
      const { replicaId, counter } = op.id;
      const blank = (character: string, at: number): string =>
        isShown(text, { replicaId, counter: counter + at }) === true ? character : blankCharacter(character);
      return { ...op, text: op.text.replace(/./gsu, blank) };
    }
    if (op.type !== 'mark' || typeof op.value === 'boolean') return op;
    const shown = this.#marks.get(text) ?? shownMarksOf(text);
    this.#marks.set(text, shown);
    return shown.has(valueKey([op.name, op.value])) ? op : { ...op, value: null };
  }

  #listOp(list: List, op: ListOp): ListOp {
    const blank = (id: OpId, value: Value): Value =>
      isSame(list.get(list.indexOf(id) ?? list.length), value) ? (this.#yjs.get(opKey(id)) ?? value) : null;
    if (op.type === 'set') return { ...op, value: blank(op.element, op.value) };
    if (op.type !== 'insert') return op;
    return {
      ...op,
      values: op.values.map((value, at) => blank({ ...op.id, counter: op.id.counter + at }, value)),
    };
  }

  /** Blanks are all different, so none replaces another. A removal names what its additions had replaced. */
  #setOp(set: ORSet, op: ORSetOp): ORSetOp {
    if (op.type === 'add') return set.has(op.value) ? op : { ...op, value: `\0${String(op.id.counter)}` };
    const dots = new Map(op.dots.map(dot => [opKey(dot), dot]));
    // The loop also visits what it adds.
    for (const key of dots.keys()) {
      const earlier = this.#replaced.get(key);
      if (earlier !== undefined) dots.set(opKey(earlier), earlier);
    }
    return { ...op, dots: [...dots.values()].sort(compareOpIds) };
  }
}
