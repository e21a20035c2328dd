/**
 * Copying, pasting and dragging text. CodeMirror's own handlers would carry the source. src/app/clipboard
 * comes before these, for pictures and other programs' formatting.
 */
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import { isApple } from '../../../ui/keys.ts';
import { textStartOf } from '../block-marks.ts';
import { cellAt } from '../preview/tables.ts';
import { ownMarkdown, writeCopy } from './copy.ts';
import { markdownOfPaste, notePasteKey, pasting, typedMarkdown, withItems } from './paste.ts';
import { moveSource, moveTarget } from './record-moves.ts';
import { isInCode } from './surroundings.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';

/** Without a selection the line is copied, and is pasted as a line again. */
let copiedLine: string | undefined;
/** What was cut last, and where. Its first paste there completes a move. */
let cut: { readonly view: EditorView; readonly markdown: string | undefined } | undefined;

function copy({ clipboardData, type }: ClipboardEvent, view: EditorView): boolean {
  if (clipboardData === null) return false;
  const { state } = view;
  const { main } = state.selection;
  const { from, to } = main.empty ? state.doc.lineAt(main.head) : main;
  writeCopy(clipboardData, state, { from, to });
  copiedLine = main.empty ? ownMarkdown(clipboardData) : undefined;
  cut = type === 'cut' && !state.readOnly ? { view, markdown: ownMarkdown(clipboardData) } : undefined;
  if (cut)
    view.dispatch({
      changes: { from, to: Math.min(state.doc.length, main.empty ? to + 1 : to) },
      scrollIntoView: true,
      annotations: moveSource.of({ from, to }),
      userEvent: 'delete.cut',
    });
  return true;
}

function paste({ clipboardData }: ClipboardEvent, view: EditorView): boolean {
  const { state } = view;
  if (clipboardData === null || state.readOnly) return false;
  const { head, empty } = state.selection.main;
  const isMove = cut?.view === view && cut.markdown === ownMarkdown(clipboardData);
  const annotations = isMove ? moveTarget.of(true) : [];
  cut = undefined;
  if (empty && copiedLine !== undefined && ownMarkdown(clipboardData) === copiedLine) {
    const line = markdownOfPaste(state, clipboardData);
    // An item becomes a sibling of the one at the caret.
    const markdown = (marksOf(line).sign && marksOf(state.doc.lineAt(head).text).indent) + line;
    view.dispatch({
      changes: { from: state.doc.lineAt(head).from, insert: `${markdown}\n` },
      selection: { anchor: head + markdown.length + 1 },
      scrollIntoView: true,
      annotations,
      userEvent: 'input.paste',
    });
  } else view.dispatch({ ...pasting(state, clipboardData), annotations });
  return true;
}

/** The editor whose selection is being dragged. */
let dragSource: EditorView | undefined;

/** Cuts and pastes in one edit. */
function moveSelection(view: EditorView, data: DataTransfer, at: number): void {
  const { from, to } = view.state.selection.main;
  if (from <= at && at <= to) return;
  const deletion = view.state.update({
    changes: { from, to },
    selection: { anchor: at < from ? at : at - (to - from) },
    userEvent: 'delete.cut',
  });
  const { changes, newSelection } = deletion.state.update(pasting(deletion.state, data));
  view.dispatch({
    changes: deletion.changes.compose(changes),
    selection: newSelection,
    annotations: [moveSource.of({ from, to }), moveTarget.of(true)],
    userEvent: 'move.drop',
    filter: false,
  });
}

function drop(event: DragEvent, view: EditorView): boolean {
  const { dataTransfer: data, clientX: x, clientY: y } = event;
  const { state } = view;
  if (data === null || data.files.length > 0 || state.readOnly) return false;
  const point = view.posAtCoords({ x, y }, false);
  if (cellAt(state, point) !== undefined) return true;
  const at = Math.max(point, textStartOf(state, state.doc.lineAt(point)));
  view.focus();
  if (dragSource === view && !(isApple ? event.altKey : event.ctrlKey)) moveSelection(view, data, at);
  else {
    view.dispatch({ selection: { anchor: at } });
    // Firefox ignores the data that a constructor is given.
    const pasted = Object.defineProperty(
      new Event('paste', { bubbles: true, cancelable: true }),
      'clipboardData',
      { value: data },
    );
    view.contentDOM.dispatchEvent(pasted);
  }
  return true;
}

/**
 * These listen on an ancestor of the text, so they run after CodeMirror and also get the events of a cell's
 * field.
 */
const listeners = ViewPlugin.define(view => {
  const ended = new AbortController();
  const { signal } = ended;
  const dragged = ({ dataTransfer, target }: DragEvent): void => {
    const { main } = view.state.selection;
    if (
      dataTransfer === null ||
      main.empty ||
      (target instanceof Element && target.matches('a, img, input, textarea'))
    )
      return;
    dragSource = view;
    writeCopy(dataTransfer, view.state, main);
  };
  view.dom.addEventListener('dragstart', dragged, { signal });
  for (const type of ['dragend', 'drop'])
    view.dom.addEventListener(type, () => (dragSource = undefined), { signal });
  for (const type of ['keydown', 'pointerdown', 'paste'])
    view.dom.addEventListener(type, notePasteKey, { signal, capture: type !== 'paste' });
  return { destroy: () => ended.abort() };
});

/** A phone's keyboard pastes by typing several lines at once. */
const keyboardPaste = EditorView.inputHandler.of((view, from, to, text) => {
  if (!/\S\s*\n/.test(text) || view.compositionStarted || isInCode(view.state)) return false;
  const insert = withItems(view.state, typedMarkdown(view.state, text));
  if (insert !== text)
    view.dispatch({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
      scrollIntoView: true,
      userEvent: 'input.paste',
    });
  return insert !== text;
});

export const transfer: Extension = [
  Prec.low(EditorView.domEventHandlers({ copy, cut: copy, paste, drop })),
  listeners,
  keyboardPaste,
];
