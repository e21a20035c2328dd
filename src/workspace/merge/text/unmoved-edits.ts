/**
 * Rewrites the log's edits as if each moved line that moved-text.ts has handled had always stood where it is
 * now. The other repairs then see who wrote and deleted what in it, and need not know about moves: two
 * corrections of one number compete as anywhere else.
 */
import { opKey, type OpId } from '../../../crdt/context.ts';
import { idAt, joinRanges } from '../../../crdt/text/id-range.ts';
import { deleteOp, insertOp, type TextOp } from '../../../crdt/text/messages.ts';
import { bestOf, isMeant, isMovedBy, meantDeletionsOf, type Instance } from './lineage.ts';
import type { Followed } from './moved-text.ts';
import { after, charsOf, type Edit } from './weave.ts';

interface Rewriting {
  /** The id that replaces this character's in the rewritten edits. Undefined if they leave it out. */
  readonly target: OpId | undefined;
  readonly isInserted: boolean;
  readonly deleters: readonly string[];
}

function rewritingsOf(followed: readonly Followed[]): Map<string, Rewriting> {
  const rewritings = new Map<string, Rewriting>();
  const leftBehind = new Set(followed.flatMap(({ chars }) => chars));
  for (const char of new Map([...leftBehind].map(one => [one.family, one])).values()) {
    const deletions = meantDeletionsOf(char);
    // What was brought back after its deletion is new text.
    const members = char.family.filter(
      ({ insertedBy }) => !deletions.some(after(insertedBy)) || deletions.includes(insertedBy as Edit),
    );
    const best = bestOf(members);
    const target = best && (best.isShown || !leftBehind.has(best)) ? best.id : undefined;
    const counts = (member: Instance, edit: Edit): boolean =>
      isMeant(member, edit) || (member === best && deletions.length === 0 && !isMovedBy(member, edit));
    for (const member of members)
      rewritings.set(opKey(member.id), {
        target,
        isInserted: member.source === undefined,
        deleters: member.deletedBy.filter(edit => counts(member, edit)).map(({ replicaId }) => replicaId),
      });
  }
  return rewritings;
}

function rewritten(op: TextOp, { replicaId }: Edit, rewritings: ReadonlyMap<string, Rewriting>): TextOp[] {
  if (op.type === 'restore') return rewritings.has(opKey(idAt(op.id, -1))) ? [] : [op];
  if (op.type !== 'insert' && op.type !== 'delete') return [op];
  const [first, length] = charsOf(op);
  const kept: { target: OpId; length: number; text: string }[] = [];
  for (let n = 0; n < length; n++) {
    const id = idAt(first, n);
    const rewriting = rewritings.get(opKey(id));
    const counts = op.type === 'insert' ? rewriting?.isInserted : rewriting?.deleters.includes(replicaId);
    const target = rewriting ? counts && rewriting.target : id;
    if (target) kept.push({ target, length: 1, text: op.type === 'insert' ? op.text.charAt(n) : '' });
  }
  let text = kept.map(one => one.text).join('');
  return joinRanges(kept).map(({ target, length }) => {
    if (op.type === 'delete') return deleteOp(op.id, target, length);
    const piece = insertOp(target, op.parent, op.side, text.slice(0, length));
    text = text.slice(length);
    return piece;
  });
}

/** Returns a function that rewrites any list of this text's edits, unless there is nothing to rewrite. */
export function withoutMoves(
  followed: readonly Followed[],
): ((edits: readonly Edit[]) => Edit[]) | undefined {
  const rewritings = rewritingsOf(followed);
  if (rewritings.size === 0) return undefined;
  return edits =>
    edits.map(edit => ({ ...edit, ops: edit.ops.flatMap(op => rewritten(op, edit, rewritings)) }));
}
