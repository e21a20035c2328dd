/**
 * Text that is typed at the end of a line stays on it when someone else presses Enter there at the same time
 * (MERGE7 of merge/text/SPEC.md). The text and the line break are siblings in the Fugue tree, so their
 * authors' ids order them, and neither author can write an operation that always sorts right. If the break
 * comes first, the text's author moves it back before it. Nobody else does, so the move cannot race with
 * further keys.
 */
import type { OpId } from '../../../crdt/context.ts';
import type { RunTree } from '../../../crdt/text/run-tree.ts';
import { CHAIN, LEFT, ROOT } from '../../../crdt/text/runs.ts';
import { hadSeen } from '../../../replica/log/concurrent-batches.ts';
import type { Replica } from '../../../replica/replica.ts';
import type { MergePage } from '../session.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { isRow } from './layout.ts';
import { positionOfCharacter } from '../../../space/tables/labels.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import { restoredAs } from '../characters.ts';

type OwnLog = Partial<Pick<Replica, 'replicaId' | 'delivered'>>;

/** How far back a line is searched. */
const lineUnitsMax = 2000;

function parentOf(tree: RunTree, run: number): number {
  const { hang, start, parentAgent, parentCounter } = tree.runs;
  if (hang[run] === CHAIN) return tree.agentOf(run).find((start[run] ?? 0) - 1);
  const agent = parentAgent[run] ?? 0;
  return agent === 0 ? ROOT : tree.agents.at(agent).find(parentCounter[run] ?? 0);
}

interface Sibling extends TextSpan {
  /** The position that the text would have if it sorted before its siblings. */
  readonly fork: number;
  /**
   * The character that it was typed in front of is deleted, as the line's own break is when the next line
   * moves away.
   */
  readonly isLoose: boolean;
}

/**
 * The texts that sort after `run`, and were inserted at the same position and time as it or its author's text
 * since `lineStart`.
 */
function* laterSiblingsOf(tree: RunTree, run: number, lineStart: number): Generator<Sibling> {
  const { runs, blocks } = tree;
  const endOf = (last: number): number => blocks.startOf(last) + (runs.visible[last] ?? 0);
  for (
    let own = run;
    runs.agent[own] === runs.agent[run] && blocks.startOf(own) > lineStart;
    own = parentOf(tree, own)
  ) {
    const siblings = runs.children(
      (runs.hang[own] === LEFT ? runs.left : runs.right)[parentOf(tree, own)] ?? 0,
    );
    if (siblings.at(-1) === own) continue;
    const lasts = siblings.slice(siblings.indexOf(own)).map(sibling => tree.lastOf(sibling));
    // What replaces a typo hangs to the left of its tombstone.
    let first = own;
    while (runs.left[first] !== 0) first = runs.children(runs.left[first] ?? 0)[0] ?? ROOT;
    const fork = blocks.startOf(first);
    if (fork <= lineStart) continue;
    for (const [n, last] of lasts.slice(1).entries())
      yield {
        from: endOf(lasts[n] ?? last),
        to: endOf(last),
        fork,
        isLoose: runs.visible[blocks.nextOf(last)] === 0,
      };
  }
}

/** Moves back this replica's text that the character `lineBreak` has cut from the end of its line. */
export function rejoinLineEnd(page: MergePage, log: OwnLog, lineBreak: OpId): void {
  const text = page.crdt();
  const { tree } = text;
  const position = positionOfCharacter(text, restoredAs(text, lineBreak));
  if (position?.isShown !== true || lineBreak.replicaId === log.replicaId) return;
  const before = text.slice(Math.max(0, position.at - lineUnitsMax), position.at);
  const lead = lineAt(before, before.length).text;
  if (isRow(lead)) return;
  const run = tree.agents.find(lineBreak.replicaId, lineBreak.counter);
  for (const { from, to, fork, isLoose } of laterSiblingsOf(tree, run, position.at - lead.length)) {
    const [typed = ''] = text.slice(from, isLoose ? to : to + 1).split('\n', 1);
    const endsLine = typed !== '' && from + typed.length <= to && !isRow(typed);
    // Text is moved behind the other person's text only if it begins with a space or punctuation of its own.
    const fits = fork === position.at || /^[ ,.;:]/.test(typed);
    if (!endsLine || !fits || text.relativePosition(from, 1).id?.replicaId !== log.replicaId) continue;
    // An author who saw the words meant to break the line before them. A blank may be a later repair's.
    const word = text.relativePosition(from + Math.max(0, typed.search(/\S/)), 1).id;
    if (word && hadSeen(log.delivered ?? [], lineBreak, word)) continue;
    page.transact(edit => edit.relocate(from, from + typed.length, position.at));
    return;
  }
}
