/**
 * Marks text that people have commented on with a dotted line, which is stronger while its thread is open.
 * The page knows where each range is. Between two edits the marks move along with the text. After that they
 * are requested again, since an undo may restore the text of a thread.
 */
import {
  Facet,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type Range,
  type TransactionSpec,
} from '@codemirror/state';
import {
  Decoration,
  EditorView,
  ViewPlugin,
  keymap,
  type Command,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import { readThreads, type CommentThread } from '../comments/comments.ts';
import { isFormer } from '../../ui/keys.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import { showHeld } from '../../space/codemirror/binding.ts';
import { shownRange } from '../../space/codemirror/held-changes.ts';
import { cellMarks } from './preview/cell-marks.ts';
import { positionOfThread } from '../comments/thread-position.ts';

export type Commenting =
  /** Somebody wants to open this thread. `keyed`: they used the keyboard, and will type the reply next. */
  | { readonly type: 'open'; readonly thread: string; readonly keyed: boolean }
  /** Somebody wants to comment on this range of the text. */
  | { readonly type: 'begin'; readonly from: number; readonly to: number };

interface Mark {
  readonly thread: string;
  readonly from: number;
  readonly to: number;
}
interface Marks {
  readonly marks: readonly Mark[];
  readonly active: string | undefined;
  readonly drawn: DecorationSet;
}

const setMarks = StateEffect.define<readonly Mark[]>();
/** The thread that is open. */
const setActive = StateEffect.define<string | undefined>();

const classOf = (thread: string, active: string | undefined): string =>
  thread === active ? 'cm-comment cm-comment-active' : 'cm-comment';

function draw(marks: readonly Mark[], active: string | undefined): DecorationSet {
  const ranges = marks.map(({ thread, from, to }): Range<Decoration> => {
    const attributes = { 'data-comment': thread };
    return Decoration.mark({
      class: classOf(thread, active),
      attributes,
    }).range(from, to);
  });
  return Decoration.set(ranges, true);
}

const marksField = StateField.define<Marks>({
  create: () => ({ marks: [], active: undefined, drawn: Decoration.none }),
  update(before, transaction) {
    let { marks, active, drawn } = before;
    if (transaction.docChanged && marks.length > 0) {
      drawn = drawn.map(transaction.changes);
      marks = marks.map(({ thread, from, to }) => ({
        thread,
        from: transaction.changes.mapPos(from, 1),
        to: transaction.changes.mapPos(to, -1),
      }));
    }
    for (const effect of transaction.effects) {
      if (effect.is(setMarks)) marks = effect.value;
      else if (effect.is(setActive)) active = effect.value;
      else continue;
      drawn = draw(marks, active);
    }
    return marks === before.marks && active === before.active ? before : { marks, active, drawn };
  },
  provide: field => EditorView.decorations.from(field, ({ drawn }) => drawn),
});

/** Shows which thread is open; `undefined` means none. `reveal`: scrolls to its text. */
export function reading(state: EditorState, thread: string | undefined, reveal: boolean): TransactionSpec {
  const mark = state.field(marksField).marks.find(one => one.thread === thread);
  const effects: StateEffect<unknown>[] = [setActive.of(thread)];
  if (reveal && mark !== undefined)
    effects.push(EditorView.scrollIntoView(mark.from, { y: 'nearest', yMargin: 96 }));
  return { effects };
}

/** The shortest thread at a position: the one that a click means. */
function threadAt(state: EditorState, position: number): string | undefined {
  const around = state
    .field(marksField)
    .marks.filter(({ from, to }) => from <= position && position <= to && from < to);
  around.sort((a, b) => a.to - a.from - (b.to - b.from));
  return around[0]?.thread;
}

/** The selection; if nothing is selected, the word at the caret, or else its line. */
function rangeOf(state: EditorState): { readonly from: number; readonly to: number } | undefined {
  const { main } = state.selection;
  const line = state.doc.lineAt(main.head);
  const { from, to } = main.empty ? (state.wordAt(main.head) ?? line) : main;
  return from < to ? { from, to } : undefined;
}

/** The same key as in spreadsheets. */
export const commentKey = 'Shift+F2';

/** Comments on the selection, for the bar over it. */
export const commentCommand = Facet.define<Command, Command | undefined>({ combine: values => values[0] });

/** Edits follow each other faster than anybody can see a mark move. */
const askAgainMs = 120;

export function commentMarks(
  page: PageSession,
  values: ValuesSession,
  ask: (commenting: Commenting) => void,
): Extension {
  const placed = (state: EditorState, threads: readonly CommentThread[]): Mark[] =>
    threads.flatMap(thread => {
      const known = positionOfThread(page, thread);
      const range = known && shownRange(state, known);
      const isShown = range !== undefined && range.from < range.to && range.to <= state.doc.length;
      return isShown ? [{ thread: thread.id, ...range }] : [];
    });

  const follower = ViewPlugin.fromClass(
    class {
      #timer: number | undefined;
      /** Without an open thread, no edit of the text can bring a mark. */
      #hasThreads = false;
      readonly #view: EditorView;
      readonly #end: () => void;

      constructor(view: EditorView) {
        this.#view = view;
        this.#end = values.subscribe(() => this.#askSoon());
        this.#askSoon();
      }
      update(update: ViewUpdate): void {
        if (this.#hasThreads && (update.docChanged || update.startState.readOnly !== update.state.readOnly))
          this.#askSoon();
      }
      destroy(): void {
        this.#end();
        window.clearTimeout(this.#timer);
      }
      #askSoon(): void {
        this.#timer ??= window.setTimeout(() => {
          this.#timer = undefined;
          const { state } = this.#view;
          const threads = readThreads(values.document).filter(({ resolved }) => !resolved);
          this.#hasThreads = threads.length > 0;
          const marks = placed(state, threads);
          if (JSON.stringify(marks) !== JSON.stringify(state.field(marksField).marks))
            this.#view.dispatch({ effects: setMarks.of(marks) });
        }, askAgainMs);
      }
    },
  );

  const comment = (view: EditorView): boolean => {
    if (view.state.readOnly) return true;
    showHeld(view);
    const { main } = view.state.selection;
    const thread = main.empty ? threadAt(view.state, main.head) : undefined;
    const range = rangeOf(view.state);
    if (thread !== undefined) ask({ type: 'open', thread, keyed: true });
    else if (range !== undefined) ask({ type: 'begin', ...range });
    return true;
  };

  return [
    marksField,
    follower,
    cellMarks.from(marksField, ({ marks, active }) =>
      marks.map(({ thread, from, to }) => ({
        key: `${thread} ${String(thread === active)}`,
        from,
        to,
        draw(element: HTMLElement) {
          element.className = classOf(thread, active);
          element.dataset.comment = thread;
          // By the time of the click, the cell's field covers the mark.
          element.addEventListener('mousedown', () => ask({ type: 'open', thread, keyed: false }));
        },
      })),
    ),
    keymap.of([{ key: commentKey.replace('+', '-'), run: comment, preventDefault: true }]),
    EditorView.domEventHandlers({
      keydown: (event, view) => isFormer(event, 'M') && comment(view),
      click: (event, view) => {
        const mark = event.target instanceof Element ? event.target.closest('.cm-comment') : null;
        const position = mark === null ? null : view.posAtCoords({ x: event.clientX, y: event.clientY });
        const thread = position === null ? undefined : threadAt(view.state, position);
        if (thread !== undefined && view.state.selection.main.empty)
          ask({ type: 'open', thread, keyed: false });
        return false;
      },
    }),
    commentCommand.of(comment),
    commentTheme,
  ];
}

const commentTheme = EditorView.baseTheme({
  '.cm-comment': {
    borderBottom: '2px dotted var(--waiting)',
    cursor: 'pointer',
  },
  '.cm-comment-active': { background: 'color-mix(in oklch, var(--waiting) 18%, transparent)' },
});
