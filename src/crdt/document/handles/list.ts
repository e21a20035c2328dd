import { checkArgumentCount } from '../../../base/arguments.ts';
import type { OpId } from '../../context.ts';
import type { List } from '../../list/list.ts';
import type { ListChange } from '../../list/messages.ts';
import { immutable, type Storable, type Value } from '../../value.ts';
import { Handle, type Edited } from './handle.ts';

/** A list of plain values that can be moved (src/crdt/list). */
export class DocumentList extends Handle {
  /** @internal A rollback replaces it. */
  get crdt(): List {
    return this.container.leaf(this.document.context) as List;
  }

  get length(): number {
    return this.crdt.length;
  }

  /** The element at `index`; `undefined` outside the list. */
  get(index: number): Value | undefined {
    return immutable(this.crdt.get(index));
  }

  toArray(): readonly Value[] {
    return this.crdt.toArray().map(immutable);
  }

  toJSON(): readonly Value[] {
    return (this.binding.snapshot?.() as readonly Value[] | undefined) ?? this.toArray();
  }

  /** Names the element at `index` for ever. */
  idAt(index: number): OpId {
    return this.crdt.idAt(index);
  }

  /** Where the element `id` is now; `undefined` if it is deleted or unknown here. */
  indexOf(id: OpId): number | undefined {
    return this.crdt.indexOf(id);
  }

  /** Inserts at `0 <= index <= length`. */
  insert<T = Value>(index: number, ...values: readonly Storable<T>[]): Edited {
    return this.edit(
      () => this.crdt.localInsert(index, values),
      (): readonly ListChange[] => [{ type: 'insert', index, values }],
    );
  }

  push<T = Value>(...values: readonly Storable<T>[]): Edited {
    return this.insert<T>(this.length, ...values);
  }

  delete(index: number, count = 1): Edited {
    return this.edit(
      () => this.crdt.localDelete(index, count),
      (): readonly ListChange[] => [{ type: 'delete', index, count }],
    );
  }

  /** Takes the element at `from` out and puts it back in, so that it ends at `to`. */
  move(from: number, to: number): Edited {
    checkArgumentCount('list.move(from, to)', arguments, 2);
    return this.edit(
      () => this.crdt.localMove(from, to),
      (): readonly ListChange[] => [{ type: 'move', from, to }],
    );
  }

  set<T = Value>(index: number, value: Storable<T>): Edited {
    return this.edit(
      () => this.crdt.localSet(index, value),
      (): readonly ListChange[] => [{ type: 'set', index, value }],
    );
  }
}
