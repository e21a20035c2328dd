/** Obsidian's `%% … %%` and MDX's comments in braces become HTML comments, which no page shows. */
import type { Edit } from './inline.ts';

/** `%%i` is a variable of a batch file. */
const comments =
  /(?<![\d"'%])%%(?!~|[a-z]\b[^%]*%%~?[a-z]+\b)([^]*?)%%|\{\/\*(?! *#[^\s*]+ *\*\/)([^]*?)\*\/\}/g;

/** The marks of the quotes and lists around `at`, as a further line has them. */
export function marginAt(text: string, at: number): string {
  const line = text.slice(text.lastIndexOf('\n', at - 1) + 1, at);
  return (/^(?:[ \t>]|[-*+] |\d+[.)] |\[\^[^\]]+\]: )*/.exec(line)?.[0] ?? '')
    .replace(/\[\^[^\]]+\]: /, '    ')
    .replace(/[^\s>]/g, ' ');
}

/** `visible`: the text with its code and formulas blanked. */
export function commentEdits(text: string, visible: string): Edit[] {
  return [...visible.matchAll(comments)].map(({ index: from, 0: all }) => {
    const to = from + all.length;
    const mark = all.startsWith('%') ? 2 : 3;
    const inner = text
      .slice(from + mark, to - mark)
      .replace(/--(?=!?>)/g, '- -')
      .replace(/^(?=-?>)|-$/g, '$& ');
    const margin = marginAt(text, from);
    const beginsLine = from - text.lastIndexOf('\n', from - 1) - 1 <= margin.length;
    // Only a comment that begins its line can span blocks, and then nothing behind it on its last line is Markdown.
    const isBlock = beginsLine || inner.includes('\n');
    const before = isBlock && !beginsLine ? `\n${margin}` : '';
    const after = isBlock && !/^[ \t]*(?:\n|$)/.test(text.slice(to, to + 200)) ? `\n${margin}` : '';
    return { from, to, insert: `${before}<!--${inner}-->${after}` };
  });
}
