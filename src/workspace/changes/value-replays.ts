/**
 * For the undo of one person's changes: each class replays one value of a document without the undone
 * operations, and compares the result with the live value.
 */
import { assert } from '../../base/assert.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opKey, type Context, type OpId } from '../../crdt/context.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentSet } from '../../crdt/document/handles/sets.ts';
import { List } from '../../crdt/list/list.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import { logContext } from '../../crdt/log-context.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import { isUndone, type Origin } from './origins.ts';
import { ValueHistory } from './value-history.ts';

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
  readonly history = new ValueHistory();
  /** `Origin.author` of the first undone write. */
  firstAuthor: string | undefined;
  #kept: (Stamped & { readonly value: Value }) | undefined;

  get value(): Value | undefined {
    return this.#kept?.value;
  }

  /**
   * `isCarried`: the write was copied when the history was erased. That blanks the writes that lost, which
   * must not pass for clearing the register.
   */
  replay({ id, value: held }: MVSetOp, origin: Origin, isCarried: boolean): void {
    const stamped = held as readonly [number, number, Value] | null;
    if (isUndone(origin)) {
      this.firstAuthor ??= origin.author;
      this.history.noteUndone(stamped?.[2], this.value, origin);
      return;
    }
    this.history.takeKept();
    if (stamped === null) {
      if (!isCarried) this.#kept = undefined;
      return;
    }
    const [wallMs, logical, value] = stamped;
    const write = { id, stamp: { wallMs, logical }, value };
    if (wins(write, this.#kept)) this.#kept = write;
  }
}

interface Addition {
  readonly value: Value;
  readonly origin: Origin;
  /** `hidden`: only undone operations have removed or replaced it. */
  state: 'present' | 'hidden' | 'removed';
  /** For an undone addition: the hidden ones of the same value. Whoever removes it means those too. */
  readonly standsFor: readonly Addition[];
}

export class SetReplay {
  /** By the key of each one's operation. */
  readonly #additions = new Map<string, Addition>();
  /** By the key of their value. */
  readonly #byValue = new Map<string, Addition[]>();
  /** By replica and value: the last addition, which replaces that replica's earlier ones. */
  readonly #last = new Map<string, Addition>();
  /** Someone else has added to it since the last undone operation. */
  isAddedTo = false;

  replay(op: ORSetOp, origin: Origin): void {
    if (isUndone(origin)) this.isAddedTo = false;
    if (op.type === 'remove') {
      for (const dot of op.dots) remove(this.#additions.get(opKey(dot)), origin);
      return;
    }
    this.isAddedTo ||= !isUndone(origin);
    const element = op.id.replicaId + valueKey(op.value);
    remove(this.#last.get(element), origin);
    const equal = (this.#byValue.get(valueKey(op.value)) ?? []).filter(({ state }) => state !== 'removed');
    const standsFor = isUndone(origin) ? equal.filter(({ state }) => state === 'hidden') : [];
    const addition: Addition = { value: op.value, origin, state: 'present', standsFor };
    this.#additions.set(opKey(op.id), addition);
    this.#byValue.set(valueKey(op.value), [...equal, addition]);
    this.#last.set(element, addition);
  }

  /** `creator`: what this author added stays. */
  difference(live: DocumentSet, creator?: string): { readonly surplus: Value[]; readonly missing: Value[] } {
    const wanted = new Map(
      [...this.#additions.values()]
        .filter(
          ({ state, origin }) => state !== 'removed' && (!isUndone(origin) || origin.author === creator),
        )
        .map(({ value }) => [valueKey(value), value]),
    );
    return {
      surplus: live.values().filter(value => !wanted.has(valueKey(value))),
      missing: [...wanted.values()].filter(value => !live.has(value)),
    };
  }
}

function remove(addition: Addition | undefined, by: Origin): void {
  if (addition === undefined || addition.state === 'removed') return;
  const isOwn = isUndone(addition.origin) && addition.origin.author === by.author;
  addition.state = isUndone(by) && !isOwn ? 'hidden' : 'removed';
  if (!isUndone(by)) for (const earlier of addition.standsFor) earlier.state = 'removed';
}

/**
 * Later operations may refer to the position created by an undone move. So that move is replayed, but moves a
 * placeholder.
 */
export class ListReplay {
  readonly #list = new List(scratchContext());
  readonly #placeholder = (this.#list.localInsert(0, [null])[0] as ListOp).id;
  /** The elements that undone operations inserted. */
  readonly #inserted = new Map<string, { readonly id: OpId; readonly origin: Origin }>();
  readonly #lastMoves = new Map<string, Stamped & { readonly isUndone: boolean }>();
  /** A requested operation deleted an element that would be there without it. */
  hasLostElement = false;

  replay(op: ListOp, origin: Origin): void {
    const applied = this.#list.apply([
      isUndone(origin) && op.type === 'move' ? { ...op, element: this.#placeholder } : op,
    ]);
    assert(applied.ok, 'a list accepts what its document has accepted');
    if (op.type === 'move' && wins(op, this.#lastMoves.get(opKey(op.element))))
      this.#lastMoves.set(opKey(op.element), { ...op, isUndone: isUndone(origin) });
    if (isUndone(origin) && op.type === 'insert')
      for (const id of op.values.map((_, offset) => idAt(op.id, offset)))
        this.#inserted.set(opKey(id), { id, origin });
    if (origin.role === 'requested' && op.type === 'delete')
      this.hasLostElement ||= !this.#inserted.has(opKey(op.target));
  }

  /** The comments that undone operations wrote, and that are still there. */
  comments(live: DocumentList): { readonly origin: Origin; readonly value: Value; readonly write: Write }[] {
    return [...this.#inserted.values()].flatMap(({ id, origin }) => {
      const at = live.indexOf(id);
      if (at === undefined) return [];
      return { origin, value: live.get(at) ?? null, write: () => live.delete(live.indexOf(id) as number) };
    });
  }

  /** From the first to the last, each goes after the element that would precede it. */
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
        if (to !== from) live.move(from, to);
      };
    });
  }
}
