/** Fenced code in the editor: colours, the language's name, *Copy*, and lines that scroll sideways together. */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, type ChangeSet, type EditorState, type Extension, type Range } from '@codemirror/state';
import {
  BlockWrapper,
  Decoration,
  EditorView,
  ViewPlugin,
  WidgetType,
  type ViewUpdate,
} from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { widgetMoved } from '../../space/codemirror/remote-cursors.ts';
import { composed } from './markup/composed.ts';
import { nodeAround } from './markup/complete-edit.ts';
import { side } from './theme.ts';
import { copyText } from '../links/copy.ts';
import { linkStrings } from '../links/strings.ts';
import { codeOf } from './preview/code-text.ts';
import { loadLanguage, tokensOf, type Token } from '../technical/highlight.ts';
import { languageName } from '../technical/languages.ts';
import { mathStyles, technicalStyles } from '../technical/styles.ts';

class Head extends WidgetType {
  readonly #name: string;
  constructor(name: string) {
    super();
    this.#name = name;
  }
  override eq(other: Head): boolean {
    return other.#name === this.#name;
  }
  override toDOM(view: EditorView): HTMLElement {
    const head = document.createElement('span');
    head.className = 'code-head';
    head.dataset.language = this.#name;
    // With a real button in the selection, Chromium ends a composition after its first letter.
    const button = head.appendChild(document.createElement('span'));
    Object.assign(button, { role: 'button', ariaLabel: linkStrings.copy, tabIndex: -1 });
    button.addEventListener('mousedown', event => event.preventDefault());
    button.addEventListener('click', () => {
      // In a list or a quote the fence begins after the start of its line.
      const block = nodeAround(view.state, view.state.doc.lineAt(view.posAtDOM(head)).to, /^FencedCode$/);
      if (block !== undefined) copyText(view.dom, codeOf(block, view.state.doc.toString()));
    });
    return head;
  }
}

const box = BlockWrapper.create({ tagName: 'div', attributes: { class: 'md-code-box' } });
const opening = Decoration.line({ class: 'md-opening' });
const languageLoaded = StateEffect.define();
const marks = new Map<string, Decoration>();

function markOf(className: string): Decoration {
  const mark = marks.get(className) ?? Decoration.mark({ class: className });
  marks.set(className, mark);
  return mark;
}

function blocksIn({ state, viewport }: EditorView): SyntaxNode[] {
  const blocks: SyntaxNode[] = [];
  syntaxTree(state).iterate({
    ...viewport,
    enter(node) {
      if (node.name === 'FencedCode') blocks.push(node.node);
      return /^(?:Document|Blockquote)$|List/.test(node.name);
    },
  });
  return blocks;
}

function infoOf(state: EditorState, block: SyntaxNode): string {
  const info = block.getChild('CodeInfo');
  return info === null ? '' : state.sliceDoc(info.from, info.to);
}

class CodeBlocks {
  decorations = Decoration.none;
  boxes = BlockWrapper.set([]);
  readonly #view: EditorView;
  /** By the text of the blocks in sight, so a keystroke tokenizes only its own. */
  #tokens = new Map<string, readonly Token[]>();
  /** The lines of the blocks that are drawn. */
  #spans: readonly { readonly from: number; readonly to: number }[] = [];
  readonly #requested = new Set<string>();

  constructor(view: EditorView) {
    this.#view = view;
    const { root } = view;
    for (const { styleSheet } of [mathStyles, technicalStyles])
      if (styleSheet && !root.adoptedStyleSheets.includes(styleSheet))
        root.adoptedStyleSheets = [...root.adoptedStyleSheets, styleSheet];
    // Carets and selections are drawn outside the box.
    view.contentDOM.addEventListener(
      'scroll',
      ({ target }) => {
        if ((target as Element).matches('.md-code-box'))
          view.dispatch({ selection: view.state.selection, effects: widgetMoved.of(null) });
      },
      { capture: true, passive: true },
    );
    this.#draw();
  }

  update({ state, startState, changes, viewportChanged, transactions }: ViewUpdate): void {
    const hasLoaded = transactions.some(({ effects }) => effects.some(one => one.is(languageLoaded)));
    if (hasLoaded) this.#tokens.clear();
    // Redrawing the word of an input method would end its composition.
    const isComposing = state.field(composed, false) !== undefined && this.#view.composing;
    if (isComposing || (!hasLoaded && !changes.empty && this.#areOnlyMoved(changes))) {
      this.#spans = this.#spans.map(({ from, to }) => ({
        from: changes.mapPos(from),
        to: changes.mapPos(to),
      }));
      this.decorations = this.decorations.map(changes);
      this.boxes = this.boxes.map(changes);
    } else if (hasLoaded || viewportChanged || !changes.empty || syntaxTree(state) !== syntaxTree(startState))
      this.#draw();
    if (this.boxes.size > 0 && transactions.some(one => one.scrollIntoView)) this.#revealCaret();
  }

  /** Whether the same blocks are in sight as before these changes, with the same text. */
  #areOnlyMoved(changes: ChangeSet): boolean {
    const blocks = blocksIn(this.#view);
    return (
      blocks.length === this.#spans.length &&
      this.#spans.every(
        ({ from, to }, n) =>
          changes.touchesRange(from, to) === false &&
          changes.mapPos(to) === blocks[n]?.to &&
          changes.mapPos(from) === this.#view.state.doc.lineAt(blocks[n].from).from,
      )
    );
  }

  #draw(): void {
    const { state } = this.#view;
    const placed: Range<Decoration>[] = [];
    const boxes: Range<BlockWrapper>[] = [];
    const known = this.#tokens;
    this.#tokens = new Map();
    for (const block of blocksIn(this.#view)) {
      const first = state.doc.lineAt(block.from);
      const info = infoOf(state, block);
      boxes.push(box.range(first.from, block.to));
      placed.push(opening.range(first.from));
      placed.push(Decoration.widget({ widget: new Head(languageName(info)), side: -1 }).range(first.from));
      const end = block.getChildren('CodeText').at(-1)?.to;
      if (end === undefined || info === '') continue;
      this.#request(info);
      const code = state.sliceDoc(first.to, end);
      const tokens = known.get(info + code) ?? tokensOf(info, code);
      this.#tokens.set(info + code, tokens);
      for (const { from, to, className } of tokens)
        placed.push(markOf(className).range(first.to + from, first.to + to));
    }
    this.decorations = Decoration.set(placed, true);
    this.boxes = BlockWrapper.set(boxes);
    this.#spans = boxes;
  }

  #request(info: string): void {
    if (this.#requested.has(info)) return;
    this.#requested.add(info);
    loadLanguage(info)?.then(() => this.#view.dispatch({ effects: languageLoaded.of(null) }), console.error);
  }

  /** CodeMirror scrolls only its own scroller. */
  #revealCaret(): void {
    const { head } = this.#view.state.selection.main;
    if (nodeAround(this.#view.state, head, /^FencedCode$/) === undefined) return;
    this.#view.requestMeasure({
      key: this,
      read(view) {
        const at = view.state.selection.main.head;
        const { node } = view.domAtPos(at);
        const scroller = (node instanceof Element ? node : node.parentElement)?.closest('.md-code-box');
        const caret = view.coordsAtPos(at);
        if (!scroller || caret === null) return undefined;
        const { left, right } = scroller.getBoundingClientRect();
        return { scroller, by: Math.max(0, caret.left + 16 - right) + Math.min(0, caret.left - 16 - left) };
      },
      write: found => found?.scroller.scrollBy(found.by, 0),
    });
  }
}

const plugin = ViewPlugin.fromClass(CodeBlocks, { decorations: drawn => drawn.decorations });

const theme = EditorView.theme({
  '.md-code-box': {
    margin: `0 ${side}`,
    overflowX: 'auto',
    scrollbarWidth: 'thin',
    borderRadius: 'var(--radius)',
    background: 'var(--veil)',
  },
  '.md-code-box .cm-line.md-code': {
    width: 'max-content',
    minWidth: '100%',
    margin: '0',
    background: 'none',
    whiteSpace: 'pre',
    fontVariantLigatures: 'none',
  },
  '.md-code-box .cm-line.md-opening': { lineHeight: '30px' },
  // Its containing block is outside the box, so it stays while the code scrolls.
  '.md-code-box .code-head': {
    position: 'absolute',
    insetInline: side,
    font: '400 12.5px/30px var(--ui)',
    pointerEvents: 'none',
  },
  '.md-code-box .code-head :is(button, span)': { pointerEvents: 'auto' },
  // The fence shows while it is edited.
  '.md-opening:not(.md-fence) .code-head::before': { content: '""' },
});

export const codeBlocks: Extension = [
  plugin,
  EditorView.blockWrappers.of(view => view.plugin(plugin)?.boxes ?? BlockWrapper.set([])),
  theme,
];
