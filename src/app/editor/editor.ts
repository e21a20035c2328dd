/**
 * The CodeMirror editor of one page, where a keystroke begins its way to the text CRDT (Fugue). It is the
 * entry of the chunk that is loaded when a space is shown.
 *
 * What a page looks like must never decide whether people can read and write it. The page holds the text, and
 * gets each edit before it is drawn. So a view that cannot draw the text is dropped, and one with a plainer
 * look (a simpler presentation of the Markdown) replaces it, at the same caret.
 */
import { EditorSelection, EditorState, StateEffect, type Extension, type Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { titleOf } from '../../workspace/model/titles.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import { textStartOf } from './block-marks.ts';
import { boundTo, showFrom, showHeld } from '../../space/codemirror/binding.ts';
import { attaching } from './attaching.ts';
import { restingCaret } from './caret.ts';
import { caretPosition } from './caret-position.ts';
import { commentMarks, reading, type Commenting } from './comment-marks.ts';
import { freshText, markedPage } from './fresh-text.ts';
import { heldOf, pagePosition, shownPosition } from '../../space/codemirror/held-changes.ts';
import { markdownKeys } from './markdown-keys.ts';
import { markdown } from './markdown.ts';
import { caretNames, remoteCursors } from '../../space/codemirror/remote-cursors.ts';
import { editorExtensions, spaceAbove } from './setup.ts';
import { SteadyView, type Stand } from './steady-view.ts';
import { dispatchTo, tablesOf } from './table-binding.ts';
import { markdownIn } from './transfer/copy.ts';
import './ws-note.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';
import { nameOf } from '../../ui/names.ts';
import { noteCopiedSource } from './transfer/paste.ts';
import { pageLengthMax } from '../../base/limits.ts';

/** A position in a page's text, and how far below the top of the window its block begins. */
export interface ScrollPlace {
  readonly at: number;
  readonly belowPx: number;
}

export interface PageEditor {
  /** For code in separate chunks. It is replaced if the look becomes plainer. */
  readonly view: EditorView;
  /** Scrolls no further than necessary, and does not take the focus. */
  keepInSight(at: number): void;
  focus(): void;
  /** The Markdown of the selection, or else of the whole page. */
  markdown(): string;
  /** Shows which thread is open. `reveal`: also scrolls to its text. */
  readThread(thread: string | undefined, reveal: boolean): void;
  /** Selects a range of the text and scrolls to it. */
  reveal(from: number, to: number): void;
  /** The line that is at the top of the window, or `downPx` below it. */
  place(downPx?: number): ScrollPlace;
  /** Scrolls there, without taking the focus. */
  scrollToPlace(place: ScrollPlace): void;
  /** Puts this position at the top of the window, and the caret there. */
  goOnAt(position: number): void;
  /** Adds extensions that were loaded later. */
  extend(extension: Extension): void;
  /** The character under this point of the window; undefined beside the text. */
  indexAt(x: number, y: number): number | undefined;
  close(): void;
}

export interface PageEditorOptions {
  readonly parent: HTMLElement;
  readonly page: PageSession;
  /** The comments beside the page. */
  readonly values: ValuesSession;
  readonly onComment: (commenting: Commenting) => void;
  /** Called with the page's first line when the page opens, and whenever that line changes. */
  readonly onTitle: (title: string) => void;
  /** Extensions beyond those of the plain editor. */
  readonly extensions?: Extension;
  /** Shows Markdown in its formatted form. */
  readonly preview?: Extension;
  /** The preview has ended: it could not draw the page, or the page is too long for it. */
  readonly onPlain?: (reason: 'failed' | 'long') => void;
}

/**
 * The root for CodeMirror: a document without a `head`. CodeMirror would put a style element into
 * the head, which the content policy refuses. Without a head it adopts a style sheet, as it does in
 * a shadow root.
 */
const headless = {
  nodeType: document.nodeType,
  ownerDocument: document,
  get activeElement() {
    return document.activeElement;
  },
  getSelection: () => document.getSelection(),
  get adoptedStyleSheets() {
    return document.adoptedStyleSheets;
  },
  set adoptedStyleSheets(sheets) {
    document.adoptedStyleSheets = sheets;
  },
} as unknown as Document;

/**
 * CodeMirror has a style rule for selections in anything below the focused element in its text.
 * Because of that rule alone, the browser searches all elements of the space whenever the focus
 * moves, whatever is shown. For a sheet of two thousand that takes half a second. Our text does not
 * need this rule. The rule for the focused element itself stays.
 */
function easeFocus(): void {
  for (const { cssRules } of document.adoptedStyleSheets)
    for (const rule of cssRules)
      if (rule instanceof CSSStyleRule && rule.selectorText.includes(':focus ::selection'))
        rule.selectorText = rule.selectorText.replaceAll(':focus ::selection', ':focus::selection');
}

/** What is nearer to the upper edge does not count as the line at the top. */
const topMargin = 8;

interface Look {
  readonly language: Extension;
  readonly preview: Extension;
  /** The look that replaces it if it throws. */
  readonly plainer?: Look;
}
/**
 * A page only gets longer than this through others, or after years of typing. Its Markdown would be parsed
 * again at each keystroke: with 40 million letters that takes 50 ms each time, and opening takes four times
 * as long.
 */
const drawnLengthMax = 2 * pageLengthMax;
const plainText: Look = { language: markdownKeys, preview: [] };
const source: Look = { language: markdown, preview: [], plainer: plainText };

export function openEditor(options: PageEditorOptions): PageEditor {
  const { parent, page, values, onComment, onTitle, onPlain, extensions = [], preview = [] } = options;
  const isLong = page.text().length > drawnLengthMax;
  let look: Look = isLong ? plainText : { language: markdown, preview, plainer: source };
  let title: string | undefined;
  const reportTitle = (doc: Text): void => {
    const now = titleOf(doc.iterLines());
    if (now !== title) onTitle((title = now));
  };

  const later: Extension[] = [];
  const stateAt = (anchor: number, head: number): EditorState => {
    const doc = page.text();
    return EditorState.create({
      doc,
      selection: { anchor: Math.min(anchor, doc.length), head: Math.min(head, doc.length) },
      extensions: [
        later,
        editorExtensions(look.language),
        restingCaret,
        extensions,
        look.preview,
        remoteCursors,
        caretNames.of(nameOf),
        freshText,
        markedPage.of(page),
        caretPosition(page),
        boundTo(page),
        tablesOf(page),
        attaching(page),
        commentMarks(page, values, onComment),
        EditorView.updateListener.of(update => {
          if (!update.docChanged) return;
          reportTitle(update.state.doc);
          if (look !== plainText && update.state.doc.length > drawnLengthMax) grown(update.view);
        }),
      ],
    });
  };
  const fallBack = (error: unknown): void => {
    if (look.plainer === undefined) throw error;
    console.error(error);
    if (look.plainer === source) onPlain?.('failed');
    look = look.plainer;
  };
  // Before the mark of a heading, the first letter would spoil it.
  const { boxAt, box, heading } = marksOf(page.start(400));
  const beginning = heading === '' ? 0 : boxAt + box.length + heading.length;
  const draw = (anchor = beginning, head = anchor): EditorView => {
    for (;;) {
      try {
        const state = stateAt(anchor, head);
        const config = { root: headless, dispatchTransactions: dispatchTo(page), state };
        const drawn = look.plainer === undefined ? new EditorView(config) : new SteadyView(config, ended);
        easeFocus();
        parent.append(drawn.dom);
        reportTitle(drawn.state.doc);
        return drawn;
      } catch (error) {
        fallBack(error);
      }
    }
  };
  /**
   * Runs afterwards: a new subscriber that arrives while the page reports an edit would get that
   * edit twice.
   */
  const drawAnew = (changeLook: () => void, { hasFocus, scrollTop }: Stand): void =>
    queueMicrotask(() => {
      if (isClosed) return;
      end();
      changeLook();
      const { anchor, head } = view.state.selection.main;
      view = draw(anchor, head);
      end = showFrom(page, view);
      view.scrollDOM.scrollTop = scrollTop;
      if (hasFocus) view.focus();
    });

  const ended = (error: unknown, stand: Stand): void => drawAnew(() => fallBack(error), stand);
  const grown = (long: EditorView): void => {
    look = plainText;
    drawAnew(
      () => {
        long.destroy();
        onPlain?.('long');
      },
      { hasFocus: long.hasFocus, scrollTop: long.scrollDOM.scrollTop },
    );
  };

  let isClosed = false;
  let view = draw();
  if (isLong) onPlain?.('long');
  let end = showFrom(page, view);
  return {
    get view() {
      return view;
    },
    keepInSight: at =>
      view.dispatch({
        effects: EditorView.scrollIntoView(
          Math.min(shownPosition(heldOf(view.state), at), view.state.doc.length),
          {
            y: 'nearest',
            yMargin: 120,
          },
        ),
      }),
    focus: () => view.focus(),
    markdown: () => {
      const { selection, doc } = view.state;
      const range = selection.main.empty ? { from: 0, to: doc.length } : selection.main;
      return noteCopiedSource(markdownIn(view.state, range));
    },
    readThread: (thread, reveal) => view.dispatch(reading(view.state, thread, reveal)),
    reveal: (from, to) => {
      showHeld(view);
      const { length } = view.state.doc;
      const [anchor, head] = [Math.min(from, length), Math.min(to, length)];
      view.dispatch({
        selection: { anchor, head },
        effects: EditorView.scrollIntoView(EditorSelection.range(anchor, head), { y: 'center' }),
      });
      view.focus();
    },
    place: (downPx = topMargin) => {
      const top = view.scrollDOM.getBoundingClientRect().top - view.documentTop;
      const block = view.lineBlockAtHeight(top + downPx);
      return { at: block.from, belowPx: block.top - top };
    },
    scrollToPlace: ({ at, belowPx }) => {
      const line = view.state.doc.lineAt(Math.min(at, view.state.doc.length));
      view.dispatch({
        // A caret would open a table's cell, or show a fence.
        ...(marksOf(line.text).heading !== '' && { selection: { anchor: line.to } }),
        effects: EditorView.scrollIntoView(line.from, { y: 'start', yMargin: belowPx - spaceAbove }),
      });
    },
    goOnAt: position => {
      const line = view.state.doc.lineAt(Math.min(position, view.state.doc.length));
      view.dispatch({
        selection: { anchor: textStartOf(view.state, line) },
        effects: EditorView.scrollIntoView(line.from, { y: 'start', yMargin: topMargin / 2 - spaceAbove }),
      });
      view.focus();
    },
    extend: extension => {
      later.push(extension);
      view.dispatch({ effects: StateEffect.appendConfig.of(extension) });
    },
    indexAt: (x, y) => {
      const at = view.posAtCoords({ x, y });
      const box = at === null ? null : view.coordsAtPos(at, -1);
      if (at === null || box === null) return undefined;
      // A position is between two characters. This takes the character that the point is over.
      return pagePosition(view.state, x < box.left && at > 0 ? at - 1 : at);
    },
    close: () => {
      isClosed = true;
      end();
      view.destroy();
      page.select(undefined);
    },
  };
}
