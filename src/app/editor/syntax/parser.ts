/** The parser of pages: @lezer/markdown with GitHub's extensions, our own, and bounds on its work. */
import { defineLanguageFacet, languageDataProp } from '@codemirror/language';
import { Strikethrough, Table, TaskList, parser, type MarkdownConfig } from '@lezer/markdown';
import { addresses } from './addresses.ts';
import { footnotes } from './footnotes.ts';
import { findFrontMatter, frontMatter } from './front-matter.ts';
import { innerBrackets } from './inner-brackets.ts';
import { steadyParse } from './steady-parse.ts';

export const languageData = defineLanguageFacet();

/**
 * Quotes in lists in quotes, deeper than anybody reads. Code that walks a deeper tree would fail.
 */
const nestingMax = 40;
/**
 * A longer paragraph or table continues as a new one. While somebody types in one, all of it is
 * parsed again: with two million short lines that takes 400 ms per key.
 */
const leafUnitsMax = 64_000;
/**
 * A longer paragraph is treated as plain words. Its inner marks are parsed all at once, which in
 * the worst case takes time in the square of its length.
 */
export const inlineUnitsMax = 16_000;

const bounded: MarkdownConfig = {
  parseBlock: [
    {
      name: 'TooDeep',
      before: 'LinkReference',
      parse: (context, line) => {
        if (context.depth < nestingMax || line.pos >= line.text.length) return false;
        const { lineStart } = context;
        // Words without any marks, which are there for readers all the same.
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
        (next === 45 || next === 49) && /^(?:-|1[.)] )\s*$/.test(text.slice(pos)),
    },
    { name: 'TooLong', endLeaf: (_context, _line, leaf) => leaf.content.length > leafUnitsMax },
  ],
};

export const markdownParser = parser.configure([
  [Table, TaskList, Strikethrough, addresses],
  [frontMatter, footnotes, innerBrackets],
  bounded,
  { props: [languageDataProp.add({ Document: languageData })] },
]);
findFrontMatter(markdownParser);
const createParse = markdownParser.createParse.bind(markdownParser);
markdownParser.createParse = (...args) => steadyParse(createParse(...args));
/** Every inline mark and address has one of these. Most cells of a table have none, and each key parses all cells. */
export const inlineSign = /[\n\\`*_~[\]<&:@]|www\./i;
const parseInline = markdownParser.parseInline.bind(markdownParser);
markdownParser.parseInline = (text, offset) =>
  text.length > inlineUnitsMax || !inlineSign.test(text) ? [] : parseInline(text, offset);
