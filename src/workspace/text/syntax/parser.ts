/** The parser of pages: @lezer/markdown with GitHub's extensions, our own, and bounds on its work. */
import type { Input } from '@lezer/common';
import {
  Strikethrough,
  Table,
  TaskList,
  parser,
  type MarkdownConfig,
  type MarkdownParser,
} from '@lezer/markdown';
import { isEmptyFirstItem } from '../line-marks.ts';
import { addresses } from './addresses.ts';
import { footnotes } from './footnotes.ts';
import { findFrontMatter, frontMatter } from './front-matter.ts';
import { innerBrackets } from './inner-brackets.ts';
import { longParagraphs } from './long-paragraphs.ts';
import { steadyParse } from './steady-parse.ts';
import { formulas } from './formulas.ts';

/**
 * Quotes in lists in quotes, deeper than anybody reads. Code that walks a deeper tree would fail.
 */
const nestingMax = 40;
/** Each level is a list and an item. */
export const listDepthMax = nestingMax / 2 - 1;
/**
 * A longer table, or a paragraph that has no end of a piece (long-paragraphs.ts), continues as a new one.
 * While somebody types in one, all of it is parsed again: with two million short lines that takes 400 ms per
 * keystroke.
 */
const leafUnitsMax = 64_000;
const inlineUnitsMax = 96_000;
const inlineSignsMax = 16_000;

/**
 * Text with more signs, or a longer line, is treated as plain text. Inline marks are parsed all at once,
 * which in the worst case takes time in the square of their number. `share`: of those bounds, for text that
 * is about to grow.
 */
export const isInlineParsed = (text: string, share = 1): boolean =>
  text.length <= share * inlineSignsMax ||
  (text.length <= share * inlineUnitsMax &&
    text.length - text.replace(/[\\`*_~[\]()<&:@]/g, '').length <= share * inlineSignsMax);

const bounded: MarkdownConfig = {
  parseBlock: [
    {
      name: 'TooDeep',
      before: 'LinkReference',
      parse: (context, line) => {
        if (context.depth < nestingMax || line.pos >= line.text.length) return false;
        const { lineStart } = context;
        // Adds the text as a plain paragraph, so that readers still see it.
        context.addElement(context.elt('Paragraph', lineStart + line.pos, lineStart + line.text.length));
        context.nextLine();
        return true;
      },
    },
    // In CommonMark a `-` below a line makes that line a heading. People who type one begin a list,
    // and the line above would be large until their next letter. An empty `1. ` begins a list too.
    {
      name: 'EmptyItem',
      endLeaf: (_context, { next, text, pos }) =>
        (next === 45 || next === 49) && isEmptyFirstItem(text.slice(pos)),
    },
    { name: 'TooLong', endLeaf: (_context, _line, leaf) => leaf.content.length > leafUnitsMax },
  ],
};

/**
 * Every inline mark and address has one of these. Most cells of a table have none, and each keystroke parses
 * all cells.
 */
export const inlineSign = /[\n\\`*_~[\]<&:@$]|www\./i;
/** The same, but a line break counts only if it is hard. A large paste of plain lines then needs no inline parsing. */
const inlineMarkup = /[\\`*_~[\]<&:@$]|www\.| {2}\n/i;

/** A program may write CRLF. To the parser a CR is a trailing space, so no position moves. */
const withoutReturns = (input: Input): Input => ({
  length: input.length,
  lineChunks: input.lineChunks,
  chunk(from) {
    const chunk = input.chunk(from);
    // A string's chunk is all the rest of it, and the parser wants one line.
    const line = chunk.slice(0, chunk.indexOf('\n') + 1 || undefined);
    // It allows no space after a table's row of dashes.
    const row = line.includes('-') ? line.replace(/^([\s>|:-]+)\|([ \t\r]+)(?=\n|$)/, '$1$2|') : line;
    return row.replaceAll('\r', ' ');
  },
  read: (from, to) => input.read(from, to).replaceAll('\r', ' '),
});

/** `more`: what an editor attaches to the nodes. */
export function pageParser(more: MarkdownConfig = {}): MarkdownParser {
  const made = parser.configure([
    [Table, TaskList, Strikethrough, addresses],
    [frontMatter, footnotes, innerBrackets, formulas],
    [bounded, longParagraphs],
    more,
  ]);
  findFrontMatter(made);
  const createParse = made.createParse.bind(made);
  made.createParse = (input, ...rest) => steadyParse(createParse(withoutReturns(input), ...rest));
  const parseInline = made.parseInline.bind(made);
  made.parseInline = (text, offset) =>
    inlineMarkup.test(text) && isInlineParsed(text) ? parseInline(text, offset) : [];
  return made;
}

export const markdownParser = /* @__PURE__ */ pageParser();
