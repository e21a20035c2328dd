/**
 * Footnotes as GitHub and most editors write them: `[^1]` in the text, and somewhere a line that
 * begins with `[^1]:`. Without this, a note of one word would be read as the address of a link.
 */
import type { Line, MarkdownConfig } from '@lezer/markdown';

const call = /^\[\^[^\]\s]{1,100}\]/;
/** Further paragraphs of a note are indented by this. */
const indent = 4;

function markOf({ text, pos, next, indent: column, baseIndent }: Line): string | undefined {
  if (next !== 91 /* [ */ || text.charCodeAt(pos + 1) !== 94 /* ^ */ || column >= baseIndent + indent)
    return undefined;
  const mark = call.exec(text.slice(pos, pos + 110))?.[0];
  return mark !== undefined && text.startsWith(':', pos + mark.length) ? `${mark}:` : undefined;
}

export const footnotes: MarkdownConfig = {
  defineNodes: [
    {
      name: 'Footnote',
      block: true,
      composite: (_context, line, value) => {
        if (line.indent < line.baseIndent + value && line.next > -1) return false;
        line.moveBaseColumn(line.baseIndent + value);
        return true;
      },
    },
    'FootnoteMark',
    'FootnoteCall',
  ],
  parseBlock: [
    {
      name: 'Footnote',
      before: 'LinkReference',
      parse: (context, line) => {
        const mark = markOf(line);
        if (mark === undefined) return false;
        const from = context.lineStart + line.pos;
        context.startComposite('Footnote', line.pos, indent);
        context.addElement(context.elt('FootnoteMark', from, from + mark.length));
        line.moveBase(line.skipSpace(line.pos + mark.length));
        return null;
      },
      endLeaf: (_context, line) => markOf(line) !== undefined,
    },
  ],
  parseInline: [
    {
      name: 'FootnoteCall',
      before: 'Link',
      parse: (context, next, pos) => {
        if (next !== 91 /* [ */ || context.char(pos + 1) !== 94 /* ^ */) return -1;
        const mark = call.exec(context.slice(pos, Math.min(context.end, pos + 110)))?.[0];
        if (mark === undefined) return -1;
        return context.addElement(context.elt('FootnoteCall', pos, pos + mark.length));
      },
    },
  ],
};

/** What a note is called: `1` in `[^1]` and `[^1]:`. */
export const footnoteName = (mark: string): string => mark.slice(2, mark.lastIndexOf(']'));
