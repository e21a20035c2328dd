/**
 * The beginnings of a text. If the text is empty for somebody, their first character hangs on the root of the
 * tree, and everything that is later written on it hangs on that character. So what several people began
 * apart stands side by side, in the order of their replica ids, and each one's text stays whole. Nearly every
 * text has one beginning.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../context.ts';
import { ROOT } from './runs.ts';
import type { Text } from './text.ts';

export interface Beginning {
  readonly author: ReplicaId;
  /** Where it is now, with everything that was written on it. It ends where the next one begins. */
  readonly from: number;
  /** Its first character, whether deleted or not. */
  readonly first: OpId;
}

export function countBeginnings({ tree: { runs } }: Text): number {
  return runs.children(runs.right[ROOT] as number).length;
}

/** In text order. */
export function beginningsOf({ tree }: Text): readonly Beginning[] {
  const { runs, blocks } = tree;
  return runs.children(runs.right[ROOT] as number).map(run => {
    let first = run;
    for (let left = runs.firstLeft(run); left !== 0; left = runs.firstLeft(left)) first = left;
    return {
      author: tree.agentOf(run).replicaId,
      from: blocks.startOf(first),
      first: tree.idAt(first, 0),
    };
  });
}
