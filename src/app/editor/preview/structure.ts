/** Gives screen readers the headings and lists of the visible lines, which are otherwise all alike to them. */

import { syntaxTree } from '@codemirror/language';
import type { EditorState, Range, RangeSet, Extension } from '@codemirror/state';
import {
  BlockWrapper,
  Decoration,
  EditorView,
  ViewPlugin,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import { InSight } from '../in-sight.ts';
import { composed } from '../markup/composed.ts';

const list = BlockWrapper.create({ tagName: 'div', attributes: { role: 'list' } });

/** The lists at the top of their nesting. Their items say how deep they are. */
function listsIn({ state, viewport }: EditorView): RangeSet<BlockWrapper> {
  const lists: Range<BlockWrapper>[] = [];
  syntaxTree(state).iterate({
    ...viewport,
    enter({ name, from, to }) {
      if (name.endsWith('List')) lists.push(list.range(state.doc.lineAt(from).from, to));
      return name === 'Document' || name === 'Blockquote';
    },
  });
  return BlockWrapper.set(lists);
}

function rolesIn({ state, viewport }: EditorView): DecorationSet {
  const roles = new Map<number, Decoration>();
  let depth = 0;
  syntaxTree(state).iterate({
    ...viewport,
    enter({ name, from }) {
      const isItem = name === 'ListItem';
      if (isItem) depth++;
      const level = isItem ? String(depth) : depth === 0 ? /Heading(\d)/.exec(name)?.[1] : undefined;
      if (level !== undefined)
        roles.set(
          state.doc.lineAt(from).from,
          Decoration.line({ attributes: { role: isItem ? 'listitem' : 'heading', 'aria-level': level } }),
        );
      return /^(?:Document|Blockquote)$|List/.test(name);
    },
    leave({ name }) {
      if (name === 'ListItem') depth--;
    },
  });
  return Decoration.set([...roles].map(([at, role]) => role.range(at)));
}

/** Deleting the selection is a step of its own, before the word has a letter. */
function isComposing(state: EditorState): boolean {
  const word = state.field(composed, false);
  return word !== undefined && word.from < word.to;
}

/**
 * A first letter can take its line into a list or out of one. Moving the line's element would end a composition,
 * and the keyboard would then repeat that letter. So the lists stay as they are until the word is finished.
 */
const wrappers = ViewPlugin.define(view => ({
  lists: listsIn(view),
  update({ state, startState, changes, viewportChanged }: ViewUpdate): void {
    if (isComposing(state)) this.lists = this.lists.map(changes);
    else if (
      isComposing(startState) ||
      !changes.empty ||
      viewportChanged ||
      syntaxTree(state) !== syntaxTree(startState)
    )
      this.lists = listsIn(view);
  },
}));

export const structure: Extension = [
  wrappers,
  EditorView.blockWrappers.of(view => view.plugin(wrappers)?.lists ?? BlockWrapper.set([])),
  ViewPlugin.define(view => new InSight(view, rolesIn), { decorations: drawn => drawn.decorations }),
];
