/** Draws a page's first line as its title (page/title-line.ts). */
import { syntaxTree } from '@codemirror/language';
import { Decoration, EditorView } from '@codemirror/view';

/** A longer first line is prose, and would fill a phone's screen. */
export const titleLineLengthMax = 60;

const title = Decoration.set(Decoration.line({ class: 'md-title' }).range(0));

/** @public Used through `load.editor`, which knip cannot follow. */
export const titleLine = EditorView.decorations.of(({ state }) => {
  const { text } = state.doc.line(1);
  if (state.doc.length === 0) return title;
  // A link, a picture or a file is content.
  if (text.length > titleLineLengthMax || /\[\[|\]\(|:\/\//.test(text)) return Decoration.none;
  const first = syntaxTree(state).topNode.firstChild;
  return first?.name === 'Paragraph' && first.from < text.length ? title : Decoration.none;
});
