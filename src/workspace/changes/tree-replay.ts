/**
 * Replays a tree of cards, answers, slots or folders without the operations of the person whose changes are
 * being undone. Moves are treated as in `ListReplay`.
 */
import { assert } from '../../base/assert.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Parent, TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import { isUndone, type Origin } from './origins.ts';
import { isDerivedNodeKey } from './personal-edits.ts';
import { ValueHistory } from './value-history.ts';
import { scratchContext } from './value-replays.ts';
import { isCellKey } from '../../base/cell-keys.ts';

/** A node that undone operations created or edited. Times are `Origin.time`. */
export interface TouchedNode {
  readonly id: OpId;
  /** `Origin.author`, if its creation is undone. */
  readonly creator: string | undefined;
  readonly keys: Map<string, ValueHistory>;
  /** The first undone operation on it since the last move that stays. */
  since: number;
  isRequested: boolean;
  /** Where it was before the first requested move. */
  earlierParent?: Parent | undefined;
}

export class TreeReplay {
  /** Without the undone operations, except that it has the nodes which they created. */
  readonly tree = new Tree(scratchContext());
  readonly touched = new Map<string, TouchedNode>();
  readonly undoneMoves = new Set<string>();
  /** By node: when others last worked on it, unless they deleted it afterwards. */
  readonly usedAt = new Map<string, number>();
  /** By key of a cell: when others last wrote one. */
  readonly cellsUsedAt = new Map<string, number>();
  /** By node: when others deleted it, and the titles that they gave nodes. */
  readonly deletedAt = new Map<string, number>();
  readonly keptTitles: { readonly node: OpId; readonly title: Value | undefined; readonly time: number }[] =
    [];
  /** By node: every title that anyone has given it. */
  readonly titles = new Map<string, Set<Value | undefined>>();
  readonly #placeholder = this.tree.localCreate({ parent: 'root', index: 0 })[0].id;

  replay(op: TreeOp, origin: Origin): void {
    const id = op.type === 'create' ? op.id : op.node;
    const applied = this.tree.apply([
      isUndone(origin) && op.type !== 'create' ? { ...op, node: this.#placeholder } : op,
    ]);
    assert(applied.ok, 'a tree accepts what its document has accepted');
    if (op.type === 'set' && isDerivedNodeKey(op.key)) return;
    if (op.type === 'set' && op.key === 'title')
      this.titles.set(opKey(id), (this.titles.get(opKey(id)) ?? new Set<Value | undefined>()).add(op.value));
    if (isUndone(origin)) this.#replayUndone(id, op, origin);
    else this.#replayKept(opKey(id), op, origin);
  }

  #replayKept(key: string, op: TreeOp, { role, time }: Origin): void {
    const touched = this.touched.get(key);
    if (op.type === 'set') touched?.keys.get(op.key)?.takeKept();
    if (op.type === 'set' && isCellKey(op.key)) this.cellsUsedAt.set(op.key, time);
    if (op.type === 'set' && op.key === 'title')
      this.keptTitles.push({ node: op.node, title: op.value, time });
    if (op.type === 'move' && touched !== undefined && touched.creator === undefined)
      touched.since = Infinity;
    if (op.type !== 'move' || op.parent !== 'trash') this.usedAt.set(key, time);
    else {
      this.usedAt.delete(key);
      if (role === 'kept') this.deletedAt.set(key, time);
    }
  }

  #replayUndone(id: OpId, op: TreeOp, origin: Origin): void {
    const touched: TouchedNode = this.touched.get(opKey(id)) ?? {
      id,
      creator: op.type === 'create' ? origin.author : undefined,
      keys: new Map(),
      since: Infinity,
      isRequested: false,
    };
    this.touched.set(opKey(id), touched);
    touched.since = Math.min(touched.since, origin.time);
    touched.isRequested ||= origin.role === 'requested';
    if (op.type === 'set') {
      const history = touched.keys.get(op.key) ?? new ValueHistory();
      touched.keys.set(op.key, history);
      history.noteUndone(op.value, this.tree.get(id, op.key), origin);
    }
    if (op.type !== 'move') return;
    this.undoneMoves.add(opKey(op.id));
    if (origin.role === 'requested') touched.earlierParent ??= this.tree.spotOf(id)?.parent;
  }

  /** `key`: any string, which may name a node. */
  markUsed(key: string, time: number): void {
    if (this.touched.size > 0) this.usedAt.set(key, time);
  }
  /** Records that someone has voted for this answer, or asked to book this slot. */
  noteAgreement(key: string, time: number): void {
    this.markUsed(key, time);
    for (const history of this.touched.get(key)?.keys.values() ?? []) history.noteAgreement();
  }
}
