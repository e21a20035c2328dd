/**
 * Markdown highlighting for the editor: the marks stay visible but dimmed, and the text is formatted around
 * them.
 *
 * This is @lezer/markdown with GitHub's extensions, as a CodeMirror language of our own. The ready-made
 * lang-markdown includes the HTML, CSS and JavaScript languages, most of a hundred kilobytes for code that
 * nobody writes here. Headings, quotes and code style the whole line. The marks of a list stand to its left,
 * so that wrapped lines align. Both are decorations of only the visible part of the tree.
 */
import {
  defineLanguageFacet,
  languageDataProp,
  HighlightStyle,
  Language,
  syntaxHighlighting,
  syntaxTree,
} from '@codemirror/language';
import {
  RangeSetBuilder,
  StateField,
  type Extension,
  type Line,
  type Range,
  type Text,
} from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, type DecorationSet } from '@codemirror/view';
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';
import { tags } from '@lezer/highlight';
import { blanksBefore } from './block-marks.ts';
import { InSight } from './in-sight.ts';
import { rightToLeft } from './right-to-left.ts';
import { markdownKeys } from './markdown-keys.ts';
import { replaceText } from './replacements.ts';
import { listDepthMax, pageParser } from '../../workspace/text/syntax/parser.ts';
import { markupFilter } from './markup/filter.ts';
import { markupKeys } from './markup/keys.ts';
import { boxOf } from './tasks.ts';
import { sharedPosition } from './shared-position.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';

const languageData = defineLanguageFacet();
const parser = pageParser({ props: [languageDataProp.add({ Document: languageData })] });
export const language = new Language(languageData, parser, [], 'markdown');

/** The line sets sizes (below): if a span grew, it would push its line apart. */
const highlight = HighlightStyle.define([
  { tag: tags.heading, fontWeight: '600' },
  { tag: tags.strong, fontWeight: '650' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: tags.strikethrough, textDecoration: 'line-through' },
  { tag: tags.monospace, fontFamily: 'var(--mono)', fontSize: '0.86em', lineHeight: '1' },
  { tag: tags.link, color: 'var(--thread)' },
  { tag: tags.url, color: 'var(--thread)' },
  { tag: tags.labelName, color: 'var(--ink-2)' },
  { tag: tags.comment, color: 'var(--ink-3)' },
  { tag: [tags.processingInstruction, tags.contentSeparator], color: 'var(--ink-3)', fontWeight: '400' },
]);

const lineClasses: Readonly<Record<string, string>> = {
  ATXHeading1: 'md-h1',
  ATXHeading2: 'md-h2',
  ATXHeading3: 'md-h3',
  ATXHeading4: 'md-h3',
  ATXHeading5: 'md-h3',
  ATXHeading6: 'md-h3',
  SetextHeading1: 'md-h1',
  SetextHeading2: 'md-h2',
  Blockquote: 'md-quote',
  FencedCode: 'md-code',
  CodeBlock: 'md-code',
  FrontMatter: 'md-code',
  Table: 'md-table',
};
const lines: Readonly<Record<string, Decoration>> = Object.fromEntries(
  [...new Set(Object.values(lineClasses)), 'md-task', 'md-done'].map(name => [
    name,
    Decoration.line({ class: name }),
  ]),
);

const listLines = Array.from({ length: listDepthMax }, (_, i) =>
  Decoration.line({ class: `md-li md-li-${String(i + 1)}` }),
);
const listMark = Decoration.mark({ class: 'md-bullet' });
const headingMark = Decoration.mark({ class: 'md-hash' });

type Placed = Range<Decoration>;

function decorate(view: EditorView): DecorationSet {
  const placed: Placed[] = [];
  const { doc } = view.state;
  for (const { from, to } of view.visibleRanges) {
    if (view.state.field(hasRightToLeft)) placeDirections(view, from, to, placed);
    syntaxTree(view.state).iterate({
      from,
      to,
      enter: node => {
        const className = lineClasses[node.name];
        const decoration = className === undefined ? undefined : lines[className];
        if (decoration !== undefined) {
          const end = Math.min(node.to, to);
          for (let at = Math.max(node.from, from); at <= end;) {
            const line = doc.lineAt(at);
            placed.push(decoration.range(line.from));
            at = line.to + 1;
          }
        }
        if (node.name === 'HeaderMark') placeHeadingMark(node, doc.lineAt(node.from), placed);
        else if (node.name === 'ListMark') placeListMark(node.node, doc.lineAt(node.from), placed);
        else if (node.name === 'TaskMarker')
          placed.push(
            ...replaceText(
              doc,
              node.from,
              // Includes the space, so that it is not struck through.
              doc.sliceString(node.to, node.to + 1) === ' ' ? node.to + 1 : node.to,
              boxOf(view.state.sliceDoc(node.from, doc.lineAt(node.from).to)),
            ),
          );
      },
    });
  }
  placed.sort((a, b) => a.from - b.from || a.value.startSide - b.value.startSide || b.to - a.to);
  const builder = new RangeSetBuilder<Decoration>();
  let last: Placed | undefined;
  for (const one of placed) {
    const twice = last?.from === one.from && last.to === one.to && last.value.eq(one.value);
    if (!twice) builder.add(one.from, one.to, one.value);
    last = one;
  }
  return builder.finish();
}

function runsLeft(text: Text): boolean {
  for (const part of text.iter()) if (rightToLeft.test(part)) return true;
  return false;
}
/** The line's direction follows its own first letter. */
const ownDirection = Decoration.line({ attributes: { dir: 'auto' } });

/** Whether the page has a right-to-left letter. Only then does CodeMirror ask for the direction of lines. */
const hasRightToLeft = StateField.define<boolean>({
  create: ({ doc }) => runsLeft(doc),
  update: (found, { docChanged, changes }) => {
    if (found || !docChanged) return found;
    changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => {
      found ||= runsLeft(inserted);
    });
    return found;
  },
  provide: field => EditorView.perLineTextDirection.from(field),
});

function placeDirections({ state: { doc } }: EditorView, from: number, to: number, placed: Placed[]): void {
  for (let at = from; at <= to;) {
    const line = doc.lineAt(at);
    if (rightToLeft.test(line.text)) placed.push(ownDirection.range(line.from));
    at = line.to + 1;
  }
}

/** `## ` at the start of its line, including its space, so that it can hang in the margin. */
function placeHeadingMark(node: SyntaxNodeRef, line: Line, placed: Placed[]): void {
  if (node.from !== line.from) return;
  const space = /^ */.exec(line.text.slice(node.to - line.from))?.[0].length ?? 0;
  if (node.to + space === line.to && space === 0) return;
  placed.push(headingMark.range(node.from, node.to + space));
}

/** The indentation, the mark and its space: one box that is as wide as the line's indentation. */
function placeListMark(node: SyntaxNode, line: Line, placed: Placed[]): void {
  const before = line.text.slice(0, node.from - line.from);
  const space = blanksBefore(line.text.slice(node.to - line.from));
  if (before.trim() !== '' || space === 0) return;
  let depth = 0;
  for (let up = node.parent; up !== null; up = up.parent) if (up.name === 'ListItem') depth++;
  const decoration = listLines[Math.min(depth, listDepthMax) - 1];
  if (decoration === undefined) return;
  placed.push(decoration.range(line.from));
  placed.push(listMark.range(line.from, node.to + space));
  const tick = marksOf(line.text).box[1];
  for (const name of tick === undefined ? [] : tick === ' ' ? ['md-task'] : ['md-task', 'md-done']) {
    const decoration = lines[name];
    if (decoration !== undefined) placed.push(decoration.range(line.from));
  }
}

const shape = ViewPlugin.define(view => new InSight(view, decorate), {
  decorations: drawn => drawn.decorations,
  // The caret skips a box, and Backspace deletes it as a whole.
  provide: plugin =>
    EditorView.atomicRanges.of(
      view =>
        view
          .plugin(plugin)
          ?.decorations.update({ filter: (_from, _to, { spec }) => 'widget' in (spec as object) }) ??
        Decoration.none,
    ),
});

export const markdown: Extension = [
  language,
  syntaxHighlighting(highlight),
  hasRightToLeft,
  shape,
  markupFilter,
  sharedPosition,
  markupKeys,
  markdownKeys,
];
