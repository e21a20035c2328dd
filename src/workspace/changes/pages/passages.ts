/**
 * What differs between two states of a text, as passages that can each be reverted alone. They name their
 * characters by id, so they hold wherever later edits put them. Text that has only moved is no passage, and what was
 * edited in it is a passage at its new place.
 */
import type { OpId } from '../../../crdt/context.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';
import type { TextRange } from '../../text/positions.ts';
import type { Match } from './alignment.ts';
import type { State, States } from './states.ts';
import { isBox } from '../../text/line-marks.ts';

/** A range of the earlier state, and the range of the later one that stands in its place. Either may be empty. */
export interface Difference {
  readonly was: TextRange;
  readonly is: TextRange;
}

export interface Passage extends Difference {
  readonly removed: readonly KnownText[];
  readonly added: readonly KnownText[];
  /** The character of the later state on whose `side` the removed text stood. */
  readonly anchor: { readonly id: OpId; readonly side: 'after' | 'before' } | undefined;
  /** The characters that stood before and after the removed text. */
  readonly edges: readonly [string, string];
}

export const textOfPieces = (pieces: readonly KnownText[]): string => pieces.map(({ text }) => text).join('');
export const hasWords = (text: string): boolean => /[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(text);
export const isEmpty = ({ from, to }: TextRange): boolean => from >= to;
const emptyAt = (at: number): TextRange => ({ from: at, to: at });

export function passageOf(states: States<unknown>, { was, is }: Difference): Passage {
  const edges = [states.was.charAt(was.from - 1), states.was.charAt(was.to)] as const;
  // The beginning of a line goes with the rest of that line, and not with the break above it.
  const side =
    edges[0] === '\n' && edges[1] !== '\n' && !states.was.slice(was).endsWith('\n') ? 'before' : 'after';
  const id = states.is.idAt(side === 'before' ? is.to : is.from - 1);
  const [removed, added] = [states.was.piecesIn(was), states.is.piecesIn(is)];
  return { was, is, removed, added, anchor: id && { id, side }, edges };
}

/** Without the white space that both sides begin or end with, such as the breaks between moved lines. */
function trimmed({ was, is }: States<unknown>, difference: Difference): Difference {
  const [removed, added] = [was.slice(difference.was), is.slice(difference.is)];
  const most = Math.min(removed.length, added.length);
  const isSameBlank = (at: number): boolean =>
    removed.at(at) === added.at(at) && removed.at(at)?.trim() === '';
  let start = removed === added ? most : 0;
  while (start < most && isSameBlank(start)) start++;
  let end = 0;
  while (start + end < most && isSameBlank(-1 - end)) end++;
  const cut = ({ from, to }: TextRange): TextRange => ({ from: from + start, to: to - end });
  return { was: cut(difference.was), is: cut(difference.is) };
}

/** Whether a cause of new text belongs to the edit that removed the text beside it. */
export type AreTogether<Cause> = (removal: Cause, addition: Cause) => boolean;

/**
 * Reverting a passage deletes its added text. So that holds only what replaced the removed text: words in the same
 * line or cell, which were written with the deletion. The rest are additions of their own.
 */
function separated<Cause>(
  states: States<Cause>,
  whole: Difference,
  areTogether: AreTogether<Cause>,
): Difference[] {
  const { was, is } = whole;
  const [removed, added] = [states.was.slice(was), states.is.slice(is)];
  const isTick = isBox(states.was.slice({ from: was.from - 1, to: was.to + 1 }));
  if (removed === '' || isTick || added.trim() === '' || (!hasWords(removed) && !hasWords(added)))
    return [whole];
  const lineEnd = is.from + added.search(/\n|$/);
  const startsLine = states.was.charAt(was.from - 1) === '\n';
  const endsLine = states.was.charAt(was.to) === '\n';
  const isBelow = removed.startsWith('\n') && endsLine;
  const isLines = isBelow || (startsLine && removed.endsWith('\n'));
  const isCells = removed.startsWith('|') || added.startsWith('|');
  const addition = (from: number, to: number): Difference => ({ was: emptyAt(was.to), is: { from, to } });
  if (isLines || isCells || !hasWords(removed)) {
    const at = isBelow ? lineEnd : is.from;
    // An empty row that was filled, or a space that was typed over, is not missed.
    const deletion = /[^\s|]/.test(removed) ? [{ was, is: emptyAt(at) }] : [];
    return [addition(is.from, at), ...deletion, addition(at, is.to)];
  }
  const removals = states.was.in(was).flatMap(({ cause }) => cause ?? []);
  const written = states.is.in({ from: is.from, to: lineEnd });
  const isOwn = written.map(({ cause }) => !cause || removals.some(removal => areTogether(removal, cause)));
  const first = isOwn.indexOf(true);
  const from = written[first]?.at ?? is.from;
  const to = first < 0 ? lineEnd : (written[isOwn.indexOf(false, first)]?.at ?? lineEnd);
  return [addition(is.from, from), { was, is: { from, to } }, addition(to, is.to)];
}

/** The text between two matches whose neighbours differ in the other state, by the line that each part is in. */
function parts(state: State<unknown>, { from, to }: TextRange, goesLeft: boolean) {
  const text = state.slice({ from, to });
  const [left, right] = [state.charAt(from - 1) !== '\n', state.charAt(to) !== '\n'];
  const isOneLine = !text.includes('\n');
  const takesTail = left && (!isOneLine || !right || goesLeft);
  const tailEnd = takesTail ? from + text.search(/\n|$/) : from;
  const headStart = right ? Math.max(tailEnd, from + text.lastIndexOf('\n') + 1) : to;
  return {
    tail: { from, to: tailEnd },
    lines: { from: tailEnd, to: headStart },
    head: { from: headStart, to },
  };
}

export interface Differences {
  /** In the order of the later state. */
  readonly edits: readonly Difference[];
  /** The ranges of the later state that have moved. */
  readonly moved: readonly TextRange[];
}

export function differencesOf<Cause>(
  states: States<Cause>,
  matches: readonly Match[],
  areTogether: AreTogether<Cause>,
): Differences {
  const start: Match = { was: 0, is: 0, length: 0, isMoved: false };
  const end: Match = { ...start, was: states.was.text.length, is: states.is.text.length };
  const order = {
    is: [start, ...matches, end],
    was: [start, ...matches.toSorted((a, b) => a.was - b.was), end],
  };
  const nextInWas = new Map(order.was.map((match, n) => [match, order.was[n + 1]]));
  const nextInIs = new Map(order.is.map((match, n) => [match, order.is[n + 1]]));
  const edits: Difference[] = [];
  /** The rest of each match's last line, and the beginning of its first one. */
  const tails = new Map<Match, Partial<Difference>>();
  const heads = new Map<Match, Partial<Difference>>();
  const moved: TextRange[] = [];
  for (const side of ['was', 'is'] as const)
    for (const [n, left] of order[side].entries()) {
      const right = order[side][n + 1];
      if (right === undefined) break;
      const gapIn = (state: typeof side): TextRange => ({
        from: left[state] + left.length,
        to: right[state],
      });
      const areNeighbours = nextInWas.get(left) === nextInIs.get(left);
      if (side === 'is' && right.isMoved) {
        const from = areNeighbours && left.isMoved ? moved.pop()?.from : undefined;
        moved.push({ from: from ?? right.is, to: right.is + right.length });
      }
      if (areNeighbours) {
        if (side === 'is') edits.push({ was: gapIn('was'), is: gapIn('is') });
        continue;
      }
      const { tail, lines, head } = parts(states[side], gapIn(side), !left.isMoved || right.isMoved);
      tails.set(left, { ...tails.get(left), [side]: tail });
      heads.set(right, { ...heads.get(right), [side]: head });
      // The breaks and marks around moved lines belong to the move.
      if (!/[^\s>]/.test(states[side].slice(lines))) continue;
      const other = emptyAt(states[side].in(lines)[0]?.otherAt ?? 0);
      edits.push(side === 'was' ? { was: lines, is: other } : { was: other, is: lines });
    }
  for (const { was, is } of [...tails.values(), ...heads.values()]) if (was && is) edits.push({ was, is });
  return {
    edits: edits
      .flatMap(edit => separated(states, trimmed(states, edit), areTogether))
      .filter(({ was, is }) => !isEmpty(was) || !isEmpty(is))
      .sort((a, b) => a.is.from - b.is.from),
    moved: moved.filter(range => hasWords(states.is.slice(range)) || /\S{3}/.test(states.is.slice(range))),
  };
}
