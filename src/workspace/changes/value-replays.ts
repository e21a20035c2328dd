/** Each of these replays one value of a document without the undone operations, and compares that with the live value. */
import { assert } from '../../base/assert.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opKey, type Context, type OpId } from '../../crdt/context.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentSet } from '../../crdt/document/handles/sets.ts';
import { List } from '../../crdt/list/list.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import { logContext } from '../../crdt/log-context.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import { isSameValue } from '../../crdt/undo/cells.ts';
import { valueKey, type Value } from '../../crdt/value.ts';

/** Edits the live document. It must run in a transaction. */
export type Write = () => unknown;

export const scratchContext = (): Context => logContext('0'.repeat(32), () => 0);

interface Stamped {
  readonly id: OpId;
  readonly stamp: HybridTime;
}
const wins = (a: Stamped, b: Stamped | undefined): boolean =>
  b === undefined || (compareHybridTime(a.stamp, b.stamp) || compareOpIds(a.id, b.id)) > 0;

export class RegisterReplay {
  #kept: (Stamped & { readonly value: Value }) | undefined;

  get value(): Value | undefined {
    return this.#kept?.value;
  }

  /** `isCarried`: erasing blanks the writes that lost, which must not pass for clearing the register. */
  take({ id, value: held }: MVSetOp, isUndone: boolean, isCarried: boolean): void {
    if (isUndone) return;
    if (held === null) {
      if (!isCarried) this.#kept = undefined;
      return;
    }
    const [wallMs, logical, value] = held as readonly [number, number, Value];
    const write = { id, stamp: { wallMs, logical }, value };
    if (wins(write, this.#kept)) this.#kept = write;
  }

  writes(map: DocumentMap, key: string): Write[] {
    const { value } = this;
    if (isSameValue(map.get(key) ?? null, value ?? null)) return [];
    return [() => (value === undefined ? map.delete(key) : map.set(key, value))];
  }
}

export class SetReplay {
  /** By the key of each addition that stays. */
  readonly #added = new Map<string, Value>();
  /** By author and value: the key of the last addition, which replaces that author's earlier ones. */
  readonly #last = new Map<string, string>();
  /** By the key of an undone addition: the addition that it replaced. */
  readonly #replaced = new Map<string, string>();

  take(op: ORSetOp, isUndone: boolean): void {
    if (op.type === 'remove') {
      for (const dot of isUndone ? [] : op.dots.map(opKey))
        this.#added.delete(this.#replaced.get(dot) ?? dot);
      return;
    }
    const element = op.id.replicaId + valueKey(op.value);
    const earlier = this.#last.get(element) ?? '';
    if (isUndone) this.#replaced.set(opKey(op.id), earlier);
    else {
      this.#added.delete(earlier);
      this.#added.set(opKey(op.id), op.value);
      this.#last.set(element, opKey(op.id));
    }
  }

  /** `onlyAdds`: what the undone operations added stays. */
  writes(live: DocumentSet, onlyAdds: boolean): Write[] {
    const wanted = new Map([...this.#added.values()].map(value => [valueKey(value), value]));
    return [
      ...live
        .values()
        .flatMap(value => (onlyAdds || wanted.has(valueKey(value)) ? [] : () => live.remove(value))),
      ...[...wanted.values()].flatMap(value => (live.has(value) ? [] : () => live.add(value))),
    ];
  }
}

/** Later operations may hang on the slot of an undone move. So that move is replayed, but moves a placeholder. */
export class ListReplay {
  readonly #list = new List(scratchContext());
  readonly #placeholder = (this.#list.localInsert(0, [null])[0] as ListOp).id;
  readonly #inserted = new Map<string, OpId>();
  readonly #lastMoves = new Map<string, Stamped & { readonly isUndone: boolean }>();
  /** An undone operation deleted an element from before. */
  hasLostElement = false;

  take(op: ListOp, isUndone: boolean): void {
    const applied = this.#list.apply([
      isUndone && op.type === 'move' ? { ...op, element: this.#placeholder } : op,
    ]);
    assert(applied.ok, 'a list accepts what its document has accepted');
    if (op.type === 'move' && wins(op, this.#lastMoves.get(opKey(op.element))))
      this.#lastMoves.set(opKey(op.element), { ...op, isUndone });
    if (isUndone && op.type === 'insert')
      for (const id of op.values.map((_, offset) => idAt(op.id, offset))) this.#inserted.set(opKey(id), id);
    if (isUndone && op.type === 'delete') this.hasLostElement ||= !this.#inserted.has(opKey(op.target));
  }

  deletions(live: DocumentList): Write[] {
    return [...this.#inserted.values()]
      .filter(id => live.indexOf(id) !== undefined)
      .map(id => () => live.delete(live.indexOf(id) as number));
  }

  /** From the first to the last, each goes behind the element that would precede it. */
  moves(live: DocumentList): Write[] {
    const wanted = Array.from({ length: this.#list.length }, (_, at) => this.#list.idAt(at)).filter(
      id => live.indexOf(id) !== undefined,
    );
    if (wanted.every((id, at) => live.indexOf(id) === at)) return [];
    return wanted.flatMap((id, at) => {
      if (this.#lastMoves.get(opKey(id))?.isUndone !== true) return [];
      return () => {
        const from = live.indexOf(id) as number;
        const behind = at === 0 ? -1 : (live.indexOf(wanted[at - 1] as OpId) as number);
        const to = behind < from ? behind + 1 : behind;
        // A move to the same index writes nothing, and a second undo would find the undone move still in force.
        const via = to === from ? (from + 1) % live.length : from;
        live.move(from, via);
        live.move(via, to);
      };
    });
  }
}
