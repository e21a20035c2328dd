/** The marks with which Markdown begins a line: `> `, `- [ ] `, `1. `, `## `. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Line } from '@codemirror/state';

/** Each takes all of its blanks at once, so a line of blanks takes no longer than others. */
const marks =
  /^(?:[ \t]{0,3}>[ \t]?)*(?:[ \t]*(?:[-*+]|\d{1,9}[.)])[ \t]+(?=\S|\r?$)(?:\[[ xX]\][ \t]+(?=\S|\r?$))?)*(?: {0,3}#{1,6}[ \t]+(?=\S|\r?$))?/;
const names = new Set(['ListMark', 'QuoteMark', 'HeaderMark']);

/** Where the words of a line begin. */
export function wordsFrom(state: EditorState, { from, text }: Line): number {
  const length = marks.exec(text)?.[0].length ?? 0;
  if (length === 0) return from;
  let words = from;
  syntaxTree(state).iterate({
    from,
    to: from + length,
    enter: ({ name }) => {
      if (names.has(name)) words = from + length;
      return words === from && !name.endsWith('Code');
    },
  });
  return words;
}

/**
 * How many blanks belong to the mark of an item. `text`: what stands behind it. More than four, and
 * the words are code.
 */
export function blanksBefore(text: string): number {
  const blanks = /^[ \t]{1,4}(?=[^ \t\n])/.exec(text)?.[0].length ?? 0;
  return blanks > 0 ? blanks : Number(/^[ \t]/.test(text));
}
