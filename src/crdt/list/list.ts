/**
 * A list of values that many replicas edit at once: elements are inserted, overwritten, deleted and moved.
 * (The cards of a board are nodes of a tree: ../tree/concurrent-moves.ts.)
 *
 * The obvious way to move an element is to delete it and insert it again. But then two people who move it at
 * once have it twice, and a person who overwrites it meanwhile writes to the deleted one. Here an element is
 * one thing for ever, named by the **slot** (a position with a permanent id) that it was inserted into, and
 * its **position is a register** that holds a slot (Kleppmann 2020, *Moving Elements in List CRDTs*, section
 * 3): A move makes a fresh slot and writes it into the register, where the last writer wins. The old slot
 * stays, hidden. A register's stamp only rises, so a slot that has lost never wins again.
 *
 * Slots are ordered like a text's characters (../slots/slots.ts), so words that are inserted at one position
 * at once are not interleaved. Unlike in the paper, a deleted element stays deleted, whatever was moved or
 * set at the same time (SPEC.md, LIST5). So everything about it except its id can be forgotten at once.
 */
import { assert, assertNever } from '../../base/assert.ts';
import { compareHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, type Applied, type Context, type OpId } from '../context.ts';
import type { Journal } from '../journal.ts';
import { slotId, Slots } from '../slots/slots.ts';
import type { Agent } from '../text/agents.ts';
import { storable, type Value } from '../value.ts';
import { CellTable, Element, left, type Write } from './cells.ts';
import { ListChanges } from './changes.ts';
import type { ListChange, ListDeleteOp, ListInsertOp, ListMoveOp, ListOp, ListSetOp } from './messages.ts';
import { ListValidator } from './validate.ts';

/** A list CRDT whose items can be moved and overwritten. */
export class List {
  /** The state itself, for the modules of this folder. Everything outside uses the methods. */
  readonly slots: Slots;
  readonly cells: CellTable;
  /** @internal */
  journal: Journal<ListChange> | undefined = undefined;
  readonly #context: Context;
  readonly #self: Agent;

  constructor(context: Context, slots = new Slots(), cells = new CellTable()) {
    this.#context = context;
    this.slots = slots;
    this.cells = cells;
    this.#self = slots.agent(context.replicaId);
  }

  get length(): number {
    return this.slots.length;
  }

  /** The element at `index`; `undefined` outside the list. */
  get(index: number): Value | undefined {
    if (!Number.isInteger(index) || index < 0 || index >= this.length) return undefined;
    const { agent, counter } = this.slots.at(index);
    return this.#valueIn(agent, counter);
  }

  toArray(): Value[] {
    const values: Value[] = [];
    for (const { agent, counter, count } of this.slots.shown())
      for (let i = 0; i < count; i++) values.push(this.#valueIn(agent, counter + i));
    return values;
  }

  *[Symbol.iterator](): IterableIterator<Value> {
    for (const { agent, counter, count } of this.slots.shown())
      for (let i = 0; i < count; i++) yield this.#valueIn(agent, counter + i);
  }

  /** Names the element at `index` for ever. */
  idAt(index: number): OpId {
    assert(Number.isInteger(index) && index >= 0 && index < this.length, 'the index must be inside the list');
    const slot = this.slots.at(index);
    const cell = this.cells.get(slot.agent, slot.counter);
    return slotId(cell instanceof Element ? cell.born : slot);
  }

  /** Where the element `id` is now; `undefined` if it is deleted or unknown here. */
  indexOf(id: OpId): number | undefined {
    const agent = this.slots.known(id.replicaId);
    if (agent === undefined) return undefined;
    const cell = this.cells.get(agent, id.counter);
    if (cell === undefined || cell === left) return undefined;
    if (!(cell instanceof Element)) return this.slots.indexOf(agent, id.counter);
    if (!cell.isBornIn({ agent, counter: id.counter })) return undefined;
    return this.slots.indexOf(cell.slot.agent, cell.slot.counter);
  }

  /** Inserts at `0 <= index <= length`. This is one operation, however many values there are. */
  localInsert(index: number, values: readonly Value[]): readonly ListOp[] {
    assert(
      Number.isInteger(index) && index >= 0 && index <= this.length,
      'the index must be inside the list, or its length',
    );
    if (values.length === 0) return [];
    const kept = values.map(storable);
    const counter = this.slots.draw(this.#self, this.#context, kept.length);
    const place = this.slots.insertAt(index, this.#self, counter, kept.length);
    this.#fill(this.#self, counter, kept, 0);
    this.journal?.record({ type: 'insert', index, values: kept });
    return [{ type: 'insert', id: this.#ownId(counter), place, values: kept }];
  }

  /** Deletes `count` elements from `index` on. */
  localDelete(index: number, count: number): readonly ListOp[] {
    const whole = Number.isInteger(index) && Number.isInteger(count);
    assert(
      whole && index >= 0 && count >= 0 && index + count <= this.length,
      'the range must be inside the list',
    );
    if (count === 0) return [];
    const first = this.slots.draw(this.#self, this.#context, count);
    const targets: { target: OpId; length: number }[] = [];
    for (let rest = count; rest > 0;) {
      const run = this.slots.stretchAt(index, rest);
      for (let i = 0; i < run.count; i++) {
        const counter = run.counter + i;
        const cell = this.cells.get(run.agent, counter);
        const born = cell instanceof Element ? cell.born : { agent: run.agent, counter };
        const last = targets.at(-1);
        if (
          last?.target.replicaId === born.agent.replicaId &&
          last.target.counter + last.length === born.counter
        )
          last.length++;
        else targets.push({ target: slotId(born), length: 1 });
        this.#forget(cell, run.agent, counter);
      }
      this.slots.hide(run.agent, run.counter, run.count);
      rest -= run.count;
    }
    this.journal?.record({ type: 'delete', index, count });
    let counter = first;
    return targets.map(({ target, length }): ListDeleteOp => {
      const id = this.#ownId(counter);
      counter += length;
      return { type: 'delete', id, target, length };
    });
  }

  /** Takes the element at `from` out and puts it back in, so that it ends at `to`. */
  localMove(from: number, to: number): readonly ListOp[] {
    const inside = (index: number) => Number.isInteger(index) && index >= 0 && index < this.length;
    assert(inside(from) && inside(to), 'the index must be inside the list');
    if (from === to) return [];
    const element = this.#elementAt(from);
    const stamp = this.#context.stamp(element.moved);
    const counter = this.slots.draw(this.#self, this.#context, 1);
    const place = this.slots.insertAt(to < from ? to : to + 1, this.#self, counter, 1);
    this.#leave(element);
    element.moved = stamp;
    element.slot = { agent: this.#self, counter };
    this.cells.set(this.#self, counter, element);
    this.journal?.record({ type: 'move', from, to });
    return [{ type: 'move', id: this.#ownId(counter), stamp, element: slotId(element.born), place }];
  }

  localSet(index: number, value: Value): readonly ListOp[] {
    const kept = storable(value);
    assert(Number.isInteger(index) && index >= 0 && index < this.length, 'the index must be inside the list');
    const element = this.#elementAt(index);
    const stamp = this.#context.stamp(element.set?.stamp);
    const id = this.#ownId(this.slots.draw(this.#self, this.#context, 1));
    element.value = kept;
    element.set = { stamp, id };
    this.journal?.record({ type: 'set', index, value: kept });
    return [{ type: 'set', id, stamp, element: slotId(element.born), value: kept }];
  }

  /** The reason why `apply` would refuse `ops`. Changes nothing. */
  refuse(ops: readonly ListOp[]): string | undefined {
    return new ListValidator(this.slots, this.cells).refuse(ops);
  }

  /**
   * Applies operations of others, or of our own log after it was read back: all or none. Skips what
   * is already here.
   */
  apply(ops: readonly ListOp[]): Applied<ListChange> {
    const reason = this.refuse(ops);
    if (reason !== undefined) return { ok: false, reason };
    const changes = new ListChanges();
    for (const op of ops) {
      switch (op.type) {
        case 'insert':
          this.#applyInsert(op, changes);
          break;
        case 'delete':
          this.#applyDelete(op, changes);
          break;
        case 'move':
          this.#applyMove(op, changes);
          break;
        case 'set':
          this.#applySet(op, changes);
          break;
        default:
          assertNever(op);
      }
    }
    const finished = changes.finish();
    for (const change of finished) this.journal?.record(copyOf(change));
    return { ok: true, changes: finished };
  }

  #applyInsert({ id, place, values }: ListInsertOp, changes: ListChanges): void {
    const agent = this.slots.agent(id.replicaId);
    const known = this.slots.knownOf(agent, id.counter, values.length);
    if (known === values.length) return;
    const counter = id.counter + known;
    const rest = known === 0 ? place : { parent: { ...id, counter: counter - 1 }, side: 'right' as const };
    const index = this.slots.insert(agent, counter, values.length - known, rest);
    this.#fill(agent, counter, values, known);
    changes.insert(index, known === 0 ? values : values.slice(known));
  }

  #applyDelete({ target, length }: ListDeleteOp, changes: ListChanges): void {
    const agent = this.slots.agent(target.replicaId);
    const cells = this.cells.of(agent);
    const hidden = (index: number, count: number) => changes.delete(index, count);
    // Elements that are still where they were inserted are hidden a run at a time.
    let from = 0;
    let to = 0;
    const hideRun = () => {
      if (to > from) this.slots.hide(agent, from, to - from, hidden);
    };
    for (const counter of cells?.filled(target.counter, target.counter + length) ?? []) {
      const cell = cells?.get(counter);
      if (cell instanceof Element && cell.slot !== cell.born) {
        this.slots.hide(cell.slot.agent, cell.slot.counter, 1, hidden);
      } else if (counter === to) {
        to++;
      } else {
        hideRun();
        from = counter;
        to = counter + 1;
      }
      this.#forget(cell, agent, counter);
    }
    hideRun();
  }

  #applyMove({ id, stamp, element: { replicaId, counter }, place }: ListMoveOp, changes: ListChanges): void {
    const agent = this.slots.agent(id.replicaId);
    if (this.slots.has(agent, id.counter)) return;
    const element = this.cells.element(this.slots.agent(replicaId), counter);
    if (
      element === undefined ||
      (element.moved !== undefined && !isLater({ stamp, id }, positionOf(element)))
    ) {
      // The slot is still needed, because later slots may be placed relative to it.
      this.slots.insert(agent, id.counter, 1, place);
      this.slots.hide(agent, id.counter, 1);
      this.cells.set(agent, id.counter, left);
      return;
    }
    const from = this.slots.indexOf(element.slot.agent, element.slot.counter);
    this.#leave(element);
    element.moved = stamp;
    element.slot = { agent, counter: id.counter };
    this.cells.set(agent, id.counter, element);
    changes.move(from, this.slots.insert(agent, id.counter, 1, place));
  }

  #applySet({ id, stamp, element: { replicaId, counter }, value }: ListSetOp, changes: ListChanges): void {
    const element = this.cells.element(this.slots.agent(replicaId), counter);
    if (element === undefined) return;
    if (element.set !== undefined && !isLater({ stamp, id }, element.set)) return;
    element.value = value;
    element.set = { stamp, id };
    changes.set(this.slots.indexOf(element.slot.agent, element.slot.counter), value);
  }

  #valueIn(agent: Agent, counter: number): Value {
    const cell = this.cells.get(agent, counter);
    assert(cell !== undefined && cell !== left, 'a shown slot holds an element');
    return cell instanceof Element ? cell.value : cell;
  }

  #elementAt(index: number): Element {
    const { agent, counter } = this.slots.at(index);
    const element = this.cells.element(agent, counter);
    assert(element !== undefined, 'a shown slot holds an element');
    return element;
  }

  #fill(agent: Agent, counter: number, values: readonly Value[], from: number): void {
    for (let i = from; i < values.length; i++) this.cells.set(agent, counter + i - from, values[i]);
  }

  /** Hides the slot that `element` is in, which is then empty. */
  #leave({ slot, born }: Element): void {
    this.slots.hide(slot.agent, slot.counter, 1);
    if (slot !== born) this.cells.set(slot.agent, slot.counter, left);
  }

  /** Empties the cells of a deleted element; `cell` is the one at `counter` of `agent`. */
  #forget(cell: unknown, agent: Agent, counter: number): void {
    if (cell instanceof Element) {
      const { born, slot } = cell;
      this.cells.set(born.agent, born.counter, undefined);
      if (slot !== born) this.cells.set(slot.agent, slot.counter, left);
    } else this.cells.set(agent, counter, undefined);
  }

  #ownId(counter: number): OpId {
    return { replicaId: this.#self.replicaId, counter };
  }
}

/** Subscribers are given the changes, and may reuse their arrays. */
const copyOf = (change: ListChange): ListChange =>
  change.type === 'insert' ? { ...change, values: [...change.values] } : change;

/** The write that determined the position of a moved element. */
function positionOf(element: Element): Write {
  assert(element.moved !== undefined, 'the element was moved');
  return { stamp: element.moved, id: slotId(element.slot) };
}

function isLater(a: Write, b: Write): boolean {
  return (compareHybridTime(a.stamp, b.stamp) || compareOpIds(a.id, b.id)) > 0;
}
