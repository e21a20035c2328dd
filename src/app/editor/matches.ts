/**
 * Finds and replaces in the text that a page shows, which is its Markdown without the hidden syntax. A match
 * consists of pieces, each of which maps to a range of the Markdown.
 */
import { SearchCursor } from '@codemirror/search';
import type { ChangeSpec, EditorState, TransactionSpec } from '@codemirror/state';
import { fold, foldAccents } from '../../base/text-match.ts';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import type { Piece } from '../../workspace/text/positions.ts';
import { literalText } from '../../workspace/text/stored-text.ts';
import { nodeAround } from './markup/complete-edit.ts';
import { beginsLine } from '../../workspace/merge/markup/layout.ts';
import { runsOf } from '../../workspace/merge/markup/roles.ts';
import { shownIn } from './shown.ts';

export interface Query {
  readonly text: string;
  readonly matchesCase: boolean;
}

export interface Match extends TextSpan {
  readonly pieces: readonly Piece[];
  /** False if it ends inside a character, as "Fus" does in "Fuß". */
  readonly isWhole: boolean;
  /** The text as it is written, if that differs from the query in more than case: "côté" for "cote". */
  readonly variant: string | undefined;
}

const spellingOf = (text: string): string => text.normalize('NFKC').toLowerCase().replace(/[’‘ʼ]/g, "'");

/** In the order on screen, which in a table need not be that of the Markdown. */
export function matchesIn(state: EditorState, { text, matchesCase }: Query, countMax = Infinity): Match[] {
  if (fold(text) === '') return [];
  const shown = shownIn(state);
  const cursor = new SearchCursor(
    state.toText(shown.text),
    text,
    0,
    undefined,
    matchesCase ? foldAccents : fold,
  );
  const matches: Match[] = [];
  while (!cursor.next().done) {
    const { from: start, precise: isWhole } = cursor.value;
    // An accent that is a character of its own belongs to the match.
    let end = cursor.value.to;
    while (end < shown.text.length && fold(shown.text.charAt(end)) === '') end++;
    const pieces = shown.piecesIn(start, end);
    // The number of an item is no match by itself.
    if (pieces.every(({ kind, from, to }) => kind === 'drawn' && from < to)) continue;
    const written = shown.text.slice(start, end);
    const variant = spellingOf(written) === spellingOf(text) ? undefined : written;
    if (matches.push({ ...shown.toStored(start, end), pieces, isWhole, variant }) > countMax) break;
  }
  return matches;
}

export const isReplaceable = ({ pieces, isWhole }: Match): boolean =>
  isWhole && pieces.every(({ kind }) => kind !== 'drawn');

/** The new text takes the style of the match's first character. Syntax between its pieces stays. */
function changesOf(state: EditorState, { pieces }: Match, text: string): ChangeSpec {
  return pieces.map(({ from, to, kind }, n) => {
    if (n > 0) return { from, to };
    if (kind === 'words') return { from, to, insert: literalText(text, beginsLine(state.doc, from)) };
    return { from, to, insert: nodeAround(state, from, /^Table$/) ? text.replaceAll('|', '\\|') : text };
  });
}

/** Markup is kept whole in ranges of about this length, since that work is limited for each edit. */
const rangeUnits = 20_000;

/** One edit, so that one undo reverts it. */
export function replacing(start: EditorState, matches: readonly Match[], text: string): TransactionSpec {
  const userEvent = 'input.replace';
  const lastFirst = matches.filter(isReplaceable).sort((a, b) => b.from - a.from);
  // An update takes over the tree that the search has completed.
  const { state: parsed } = start.update();
  let state = parsed;
  let changes = state.changes();
  for (const some of runsOf(lastFirst, (_, next, [first = next]) => first.to - next.from < rangeUnits)) {
    const edit = parsed.changes(some.toReversed().map(match => changesOf(parsed, match, text)));
    const step = state.update({ changes: edit.map(changes), userEvent });
    changes = changes.compose(step.changes);
    state = step.state;
  }
  return { changes, userEvent, filter: false };
}
