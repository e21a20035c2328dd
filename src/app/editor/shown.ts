/**
 * The text that an editor shows for its page: the stored Markdown without its hidden syntax, plus what is
 * only **drawn** and cannot be edited, such as bullets and competing versions.
 *
 * If people replace the same word or number concurrently, their **versions** compete: the Markdown stores
 * one, and the editor draws the others after it ("120 / 180") until someone picks one.
 */
import { ensureSyntaxTree } from '@codemirror/language';
import { Facet, type EditorState, type Transaction } from '@codemirror/state';
import { Tree } from '@lezer/common';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import type { Conflict } from '../../space/pages/conflicts.ts';
import type { ShownText } from '../../workspace/text/positions.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { ordersField } from './preview/tables.ts';

/**
 * The competing versions of one word or number. The range is that of the stored version. `keys`: its entries
 * in the Review panel. `typed`: the characters of each version that was typed as a word of its own.
 */
export interface DrawnVersions extends TextSpan, Pick<Conflict, 'keys' | 'typed'> {
  /** The other versions, which are drawn after the stored one. */
  readonly markdown: string;
}

export const drawnVersions = Facet.define<readonly DrawnVersions[], readonly DrawnVersions[]>({
  combine: all => all.flat(),
});

/** The competing versions that are drawn in the range, or directly after it. */
export const versionsIn = (state: EditorState, { from, to }: TextSpan): DrawnVersions[] =>
  state.facet(drawnVersions).filter(one => from < one.to && one.to <= to);

export function shownIn(state: EditorState, within: TextSpan = { from: 0, to: state.doc.length }): ShownText {
  return shownText(state.doc.toString(), {
    // Without a language the editor shows its source.
    tree: ensureSyntaxTree(state, state.doc.length, Infinity) ?? Tree.empty,
    within,
    hasMarkers: true,
    orders: state.field(ordersField, false) ?? [],
    versions: versionsIn(state, within).map(({ to, markdown }) => ({ at: to, markdown })),
  }).within(within);
}

/**
 * The Review keys of the competing versions whose stored text this edit deletes, at least in part. Deleting
 * only syntax, as formatting does, does not count.
 */
export function overwrittenBy({ startState, changes }: Transaction): string[] {
  const keys: string[] = [];
  for (const value of startState.facet(drawnVersions))
    changes.iterChangedRanges((from, to) => {
      const deleted = { from: Math.max(from, value.from), to: Math.min(to, value.to) };
      const isOverwritten =
        value.from === value.to
          ? from < value.from && value.to <= to
          : deleted.from < deleted.to &&
            shownIn(startState, deleted).pieces.some(
              ({ kind, text }) => kind !== 'drawn' && text.trim() !== '',
            );
      if (isOverwritten) keys.push(...value.keys);
    });
  return keys;
}
