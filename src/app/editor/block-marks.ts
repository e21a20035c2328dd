/** The marks with which Markdown begins a line: `> `, `- [ ] `, `1. `, `## `. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Line } from '@codemirror/state';
import { prefixOf } from '../../workspace/text/line-marks.ts';

const names = new Set(['ListMark', 'QuoteMark', 'HeaderMark']);

/** Where a line's text begins, after its marks. */
export function textStartOf(state: EditorState, { from, text }: Line): number {
  const prefix = prefixOf(text);
  if (prefix === '') return from;
  // Further blanks are hidden with any mark but a quote's.
  const length = prefix.length + (/> ?$/.test(prefix) ? 0 : text.slice(prefix.length).search(/[^ \t]|$/));
  let textStart = from;
  syntaxTree(state).iterate({
    from,
    to: from + length,
    enter: ({ name }) => {
      if (names.has(name)) textStart = from + length;
      return textStart === from && !name.endsWith('Code');
    },
  });
  return textStart;
}

/**
 * How many blanks belong to the mark of an item. `text`: what stands after it. More than four, and the text
 * is code.
 */
export function blanksBefore(text: string): number {
  const blanks = /^[ \t]{1,4}(?=[^ \t\n])/.exec(text)?.[0].length ?? 0;
  return blanks > 0 ? blanks : Number(/^[ \t]/.test(text));
}
