/**
 * Hides the marks (syntax characters) of Markdown. Only what has no other way to be edited shows under the
 * caret: a fence with its language, a rule, a comment, a formula, a callout's kind, and the inside of a picture or a footnote's sign.
 *
 * Empty lines are drawn as the space between paragraphs.
 */
import { syntaxTree } from '@codemirror/language';
import { RangeSet, type EditorState, type Range } from '@codemirror/state';
import {
  Decoration,
  ViewPlugin,
  WidgetType,
  EditorView,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';
import { blanksBefore } from '../block-marks.ts';
import { InSight } from '../in-sight.ts';
import { isEmptyLine } from '../../../workspace/merge/markup/layout.ts';
import { replaceText } from '../replacements.ts';
import { safeHref } from '../../../workspace/export/safe-href.ts';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { letterOf } from '../../../workspace/text/syntax/entities.ts';
import { footnoteName } from '../../../workspace/text/syntax/footnotes.ts';
import { definitionsOf, targetOf, type Definitions } from '../../../workspace/text/syntax/link-targets.ts';
import { imageIdOf } from '../../images/image-store.ts';
import { fileIdIn } from '../../../space/files/address.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { Bullet, ListCount, bulletOf } from './bullets.ts';
import { FileWidget } from './files.ts';
import { imageArrived, imageOf } from './images.ts';
import { touchedRanges } from './touch.ts';
import { contentStrings } from '../content-strings.ts';
import { parseAddress } from '../../../workspace/text/address.ts';
import { calloutOf } from '../../../workspace/text/callouts.ts';
import { calloutTitles } from '../../technical/strings.ts';
import { formulaElement } from '../../technical/formula.ts';
import { formulaOfNode } from '../../../workspace/text/syntax/formulas.ts';

class Sign extends WidgetType {
  readonly #class: string;
  readonly #text: string;
  constructor(className: string, text = '') {
    super();
    this.#class = className;
    this.#text = text;
  }
  override eq(other: Sign): boolean {
    return other.#class === this.#class && other.#text === this.#text;
  }
  override toDOM(): HTMLElement {
    const sign = document.createElement('span');
    sign.className = this.#class;
    sign.textContent = this.#text;
    return sign;
  }
  override ignoreEvent(): boolean {
    return false;
  }
}

class Formula extends WidgetType {
  readonly #written: string;
  constructor(written: string) {
    super();
    this.#written = written;
  }
  override eq(other: Formula): boolean {
    return other.#written === this.#written;
  }
  override toDOM(view: EditorView): HTMLElement {
    const element = formulaElement(this.#written);
    // Its height changes when the typesetter has loaded.
    new MutationObserver(() => view.requestMeasure()).observe(element, { childList: true });
    element.addEventListener('mousedown', event => {
      event.preventDefault();
      view.dispatch({ selection: { anchor: view.posAtDOM(element) + this.#written.search(/[^$\n]/) } });
      view.focus();
    });
    return element;
  }
}

const rule = new Sign('md-rule');
/** After a picture from elsewhere. */
const arrow = new Sign('md-arrow');
const lineBreak = new Sign('', '\n');
const bareLink = Decoration.mark({ class: 'md-url', attributes: { role: 'link' } });
const note = Decoration.mark({ class: 'md-note' });
const quoted = Decoration.line({ class: 'md-quoted' });
/**
 * A browser may break a line at anything that is not text, so a hidden mark could cause a line
 * break.
 */
const together = Decoration.mark({ class: 'md-together' });
const closing = /^[.,;:!?…)\]}’”»]+/;
const code = Decoration.mark({ class: 'md-inline-code' });

const gap = Decoration.line({ class: 'md-gap' });
const fence = Decoration.line({ class: 'md-fence' });
/** A further line of a formula, which is drawn on its first. */
const folded = Decoration.line({ class: 'formula-line' });
const under = Decoration.line({ class: 'md-under' });

interface Context {
  readonly state: EditorState;
  /** Hides a range. If there is a `sign`, it is shown instead. */
  readonly hide: (from: number, to: number, sign?: WidgetType) => void;
  readonly mark: (from: number, to: number, decoration: Decoration) => void;
  /** Whether the person is writing in this range, or at its edge. */
  readonly isTouched: (from: number, to: number) => boolean;
  readonly count: ListCount;
  /** The visible part: a quote may be as long as the page. */
  readonly sight: TextSpan;
}

/** `asked`: collects each range whose appearance depends on where the caret is. */
function decorate(view: EditorView, asked: TextSpan[]): DecorationSet {
  const placed: Range<Decoration>[] = [];
  const { doc } = view.state;
  const context: Omit<Context, 'sight'> = {
    state: view.state,
    hide: (from, to, sign) => {
      placed.push(...replaceText(doc, from, to, sign));
      const behind = sign === undefined ? closing.exec(doc.sliceString(to, to + 4)) : null;
      if (behind !== null && to > from && from > doc.lineAt(from).from)
        placed.push(together.range(from - 1, to + behind[0].length));
    },
    mark: (from, to, decoration) => {
      if (to > from || decoration.point) placed.push(decoration.range(from, to));
    },
    isTouched: (from, to) => {
      const range = { from, to };
      asked.push(range);
      return touches(view, range);
    },
    count: new ListCount(),
  };
  for (const sight of view.visibleRanges) {
    const here = { ...context, sight };
    const written: TextSpan[] = [];
    syntaxTree(view.state).iterate({
      ...sight,
      enter: node => {
        if (asWritten.has(node.name)) written.push({ from: node.from, to: node.to });
        return enter(node, here);
      },
    });
    gaps(here, written);
    for (const { index } of doc.sliceString(sight.from, sight.to).matchAll(/\r$/gm))
      context.hide(sight.from + index, sight.from + index + 1);
  }
  return RangeSet.of(placed, true);
}

/** A selection that goes beyond a word leaves its marks hidden: nothing moves under the pointer. */
function touches(view: EditorView, { from, to }: TextSpan): boolean {
  return view.hasFocus && touchedRanges(view).some(range => from <= range.from && range.to <= to);
}

/** Blocks in which an empty line is content, and so keeps its height. */
const asWritten = new Set(['FencedCode', 'CodeBlock', 'HTMLBlock', 'CommentBlock', 'FrontMatter', 'Table']);

/**
 * An empty line is as high as the space between two paragraphs. The one that a new paragraph is
 * about to begin on has its full height already, so that nothing jumps at the first letter.
 */
function gaps({ state: { doc }, mark, isTouched, sight }: Context, written: readonly TextSpan[]): void {
  const isEmpty = (number: number): boolean => number > doc.lines || isEmptyLine(doc.line(number));
  for (let at = sight.from; at <= sight.to;) {
    const { from, to, number } = doc.lineAt(at);
    at = to + 1;
    // The first line is the title, or about to be.
    if (number === 1 || !isEmpty(number) || written.some(one => one.from <= from && to <= one.to)) continue;
    const isAlone = !isEmpty(number - 1) && !isEmpty(number + 1);
    if (isAlone || !isTouched(from, to)) mark(from, from, gap);
  }
}

/** False: skip what is inside. */
function enter(node: SyntaxNodeRef, context: Context): boolean {
  const { state, hide, mark, isTouched } = context;
  const { name, from, to } = node;
  switch (name) {
    case 'FencedCode':
      fences(node.node, context);
      quoteMarks(node.node, context);
      return false;
    case 'CodeBlock':
      quoteMarks(node.node, context);
      return false;
    case 'HTMLBlock':
    case 'FrontMatter':
    case 'Table':
      return false;
    case 'Comment':
    case 'CommentBlock':
      if (!isTouched(from, to))
        for (const { index, 0: comment } of state.sliceDoc(from, to).matchAll(/<!--[^]*?-->/g))
          hide(from + index, from + index + comment.length);
      return true;
    case 'Blockquote':
      quoteLines(from, to, context);
      return true;
    case 'Formula':
      if (isTouched(from, to)) return false;
      hide(from, to, new Formula(formulaOfNode(node.node, state.sliceDoc(from, to))));
      for (let line = state.doc.lineAt(from); line.to < to;) {
        line = state.doc.lineAt(line.to + 1);
        if (line.to <= to) mark(line.from, line.from, folded);
      }
      return false;
    case 'QuoteMark':
      quoteMark(node, context);
      return true;
    case 'HeaderMark':
      headerMark(node.node, context);
      return true;
    case 'ListMark':
      listMark(node.node, context);
      return true;
    case 'HorizontalRule':
      if (!isTouched(from, to)) hide(from, to, rule);
      return true;
    case 'EmphasisMark':
    case 'StrikethroughMark':
    case 'CodeMark':
      hide(from, to);
      return true;
    case 'HTMLTag':
      if (/^<br\s*\/?>$/i.test(state.sliceDoc(from, to))) hide(from, to, lineBreak);
      return true;
    case 'URL':
      if (!/Link|Image/.test(node.node.parent?.name ?? '')) mark(from, to, bareLink);
      return true;
    case 'InlineCode':
      mark(from, to, code);
      return true;
    case 'Escape':
      hide(from, from + 1);
      return true;
    case 'Entity': {
      const written = state.sliceDoc(from, to);
      const letter = letterOf(written);
      if (letter !== written) hide(from, to, new Sign('', letter));
      return true;
    }
    case 'HardBreak':
      if (state.sliceDoc(from, from + 1) === '\\') hide(from, from + 1);
      return true;
    case 'FootnoteCall':
    case 'FootnoteMark':
      footnote(node, context);
      return true;
    case 'Link':
    case 'Autolink':
      if (file(node.node, context)) return false;
      link(node.node, context);
      return true;
    case 'Image':
      if (file(node.node, context)) return false;
      image(node.node, context, isTouched(from + 1, to - 1));
      return true;
    default:
      return true;
  }
}

/** The start of the line, if only blanks are before this position. */
function indentFrom(state: EditorState, at: number): number {
  const { from, text } = state.doc.lineAt(at);
  return text.slice(0, at - from).trim() === '' ? from : at;
}

function listMark(node: SyntaxNode, { state, hide, count, isTouched }: Context): void {
  // A star that has just been typed before a space may yet begin a word.
  if (isTouched(node.to, node.to)) return;
  const blanks = blanksBefore(state.sliceDoc(node.to, node.to + 6));
  if (blanks > 0) hide(indentFrom(state, node.from), node.to + blanks, bulletOf(node, state, count));
}

function quoteLines(from: number, to: number, { state, hide, mark, isTouched, sight }: Context): void {
  const callout = calloutOf(state.sliceDoc(from, Math.min(to, from + 24)));
  const look = callout && Decoration.line({ class: `md-quoted callout callout-${callout.kind}` });
  if (callout && !isTouched(from + callout.from, from + callout.to))
    hide(from + callout.from, from + callout.to, new Sign('callout-title', calloutTitles[callout.kind]));
  const end = Math.min(to, sight.to);
  for (let at = Math.max(from, sight.from); at <= end;) {
    const line = state.doc.lineAt(at);
    mark(line.from, line.from, look ?? quoted);
    at = line.to + 1;
  }
}

function quoteMark({ from, to }: TextSpan, { state, hide, isTouched }: Context): void {
  // Until its space is typed, it may be a sign.
  if (!isTouched(to, to)) hide(from, state.sliceDoc(to, to + 1) === ' ' ? to + 1 : to);
}
/** Hides the quote marks in a code block, which has no other marks. */
function quoteMarks(code: SyntaxNode, context: Context): void {
  for (const mark of code.getChildren('QuoteMark')) quoteMark(mark, context);
}

/** Hides the fences. Their lines stay, as the space above and below the code. */
function fences(node: SyntaxNode, { state, hide, mark, isTouched }: Context): void {
  for (const { from: at } of node.getChildren('CodeMark')) {
    const { from, to } = state.doc.lineAt(at);
    if (at - from >= 4 || isTouched(from, to)) continue;
    hide(at, to);
    mark(from, from, fence);
  }
}

/** The opening marks with their space, the closing ones, and a line of them under the text. */
function headerMark(node: SyntaxNode, { state, hide, mark, isTouched }: Context): void {
  const line = state.doc.lineAt(node.from);
  if (!(node.parent?.name ?? '').startsWith('ATXHeading')) {
    if (isTouched(line.from, line.to)) return;
    hide(node.from, node.to);
    mark(line.from, line.from, under);
    return;
  }
  const opens = node.from === node.parent?.from;
  const space = opens ? (/^ */.exec(line.text.slice(node.to - line.from))?.[0].length ?? 0) : 0;
  // An empty heading keeps its mark, which shows what it is. In an item, the bullet does.
  if (opens && node.to + space === line.to && node.parent?.parent?.name !== 'ListItem') return;
  if (!isTouched(node.to, node.to)) hide(node.from, node.to + space);
}

const definitionsIn = (state: EditorState): Definitions =>
  definitionsOf(syntaxTree(state), (from, to) => state.sliceDoc(from, to));
const addressIn = (state: EditorState, node: SyntaxNode): string =>
  targetOf(
    node,
    (from, to) => state.sliceDoc(from, to),
    () => definitionsIn(state),
  ) ?? '';

/** Shows a footnote's name as a superscript. Without a note of that name it is text like any other. */
function footnote({ name, from, to }: SyntaxNodeRef, { state, hide, mark, isTouched }: Context): void {
  const written = state.sliceDoc(from, to);
  const isCall = name === 'FootnoteCall';
  if (isCall && !definitionsIn(state).footnotes.has(footnoteName(written))) return;
  const end = written.lastIndexOf(']');
  mark(from + 2, from + end, note);
  if (isTouched(from + 1, to - 1)) return;
  hide(from, from + 2);
  hide(from + end, to);
}

/** True if it links to a file. Its address never shows: it means nothing to a reader. */
function file(node: SyntaxNode, { state, hide }: Context): boolean {
  const id = fileIdIn(addressIn(state, node));
  const [first, second] = node.getChildren('LinkMark');
  if (id === undefined || first === undefined || second === undefined) return false;
  if (state.doc.lineAt(node.from).to < node.to) return false;
  hide(node.from, node.to, new FileWidget(id, state.sliceDoc(first.to, second.from)));
  return true;
}

/** Shows only a link's text. An address that is not allowed stays visible, and is no link. */
function link(node: SyntaxNode, { state, hide, mark }: Context): void {
  const address = addressIn(state, node);
  if (parseAddress(address) === undefined && safeHref(address) === undefined) return;
  const marks = node.getChildren('LinkMark');
  const [first, second] = marks;
  if (first === undefined || second === undefined) return;
  if (node.name === 'Autolink') {
    for (const { from, to } of marks) hide(from, to);
    mark(first.to, second.from, bareLink);
    return;
  }
  if (second.from === first.to) return;
  mark(first.to, second.from, Decoration.mark({ class: 'md-link' }));
  // It encloses what is kept `together` with its last letter, which would otherwise split it into two links.
  const end = node.to + (closing.exec(state.sliceDoc(node.to, node.to + 4))?.[0].length ?? 0);
  const name = shownInline(state.sliceDoc(first.to, second.from)).text;
  mark(node.from, end, Decoration.mark({ attributes: { role: 'link', 'aria-label': name } }));
  hide(first.from, first.to);
  hide(second.from, node.to);
}

/** A picture of this space is shown. One from elsewhere becomes a link, which loads nothing. */
function image(node: SyntaxNode, { state, hide, mark }: Context, active: boolean): void {
  const [first, second] = node.getChildren('LinkMark');
  const address = addressIn(state, node);
  if (address === '' || first === undefined || second === undefined) return;
  const altText = state.sliceDoc(first.to, second.from);
  const id = imageIdOf(address);
  if (id !== undefined) {
    if (!active) hide(node.from, node.to, imageOf(id, altText.replace(/\s+/g, ' ')));
    return;
  }
  if (safeHref(address) === undefined || altText === '') return;
  const title = contentStrings.remotePicture;
  // In a link, it is that link which people follow.
  const isLink = node.parent?.name !== 'Link';
  const look = {
    class: isLink ? 'md-link md-remote' : 'md-remote',
    ...(isLink ? { attributes: { title } } : {}),
  };
  mark(first.to, second.from, Decoration.mark(look));
  if (active) return;
  hide(first.from, first.to);
  hide(second.from, node.to, arrow);
}

interface Drawn {
  /** The ranges whose appearance depends on where the caret is … */
  readonly asked: TextSpan[];
  /** … and which of them the caret touched. */
  touched: string;
}
const touchedOf = (view: EditorView, { asked }: Drawn): string =>
  asked.flatMap((one, at) => (touches(view, one) ? [at] : [])).join();

class HiddenMarks extends InSight {
  readonly #drawn: Drawn;

  constructor(view: EditorView) {
    const drawn: Drawn = { asked: [], touched: '' };
    super(view, view => {
      drawn.asked.length = 0;
      const marks = decorate(view, drawn.asked);
      drawn.touched = touchedOf(view, drawn);
      return marks;
    });
    this.#drawn = drawn;
  }
  override update(update: ViewUpdate): void {
    super.update(update);
    const arrived = update.transactions.some(({ effects }) =>
      effects.some(effect => effect.is(imageArrived)),
    );
    const isOther = !update.docChanged && this.#drawn.touched !== touchedOf(update.view, this.#drawn);
    if (arrived || isOther) this.drawAgain();
  }
}

function isAtomic({ spec }: Decoration): boolean {
  const { widget } = spec as { widget?: unknown };
  return widget instanceof Bullet || widget instanceof FileWidget;
}

export const hiddenMarks = ViewPlugin.fromClass(HiddenMarks, {
  decorations: drawn => drawn.decorations,
  // Backspace deletes a bullet or a file as a whole.
  provide: plugin =>
    EditorView.atomicRanges.of(
      view =>
        view.plugin(plugin)?.decorations.update({ filter: (_from, _to, one) => isAtomic(one) }) ??
        Decoration.none,
    ),
});
