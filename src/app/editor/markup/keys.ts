/**
 * Makes keys act on the text, not on the hidden markup beside the caret. These bindings move the caret past
 * that markup, and leave the key to the usual bindings.
 */
import { Prec, type Extension } from '@codemirror/state';
import { keymap, type Command, type EditorView } from '@codemirror/view';
import { isInlineParsed } from '../../../workspace/text/syntax/parser.ts';
import { isVerbatim } from './complete-edit.ts';
import { fenceOf, isRow } from '../../../workspace/merge/markup/layout.ts';
import { readInline } from '../../../workspace/merge/markup/read.ts';
import { spanOf, unitsOf } from '../../../workspace/merge/markup/roles.ts';
import { emphasisAt, setTyping, typing } from './typing-state.ts';

function lineAtCaret({ state }: EditorView) {
  const { main } = state.selection;
  const { from, text } = state.doc.lineAt(main.head);
  if (!main.empty || state.readOnly || !isInlineParsed(text) || isVerbatim(state, main)) return undefined;
  const units = unitsOf(text);
  return { from, units, at: main.head - from, ...readInline(units) };
}

const beforeDeleting =
  (step: 1 | -1): Command =>
  view => {
    const line = lineAtCaret(view);
    if (line === undefined) return false;
    const { from, units, roles, atoms } = line;
    const ahead = (at: number) => units[step < 0 ? at - 1 : at];
    let { at } = line;
    // Inside an address, the key edits that address.
    if (roles.has(units[at]) && roles.get(units[at]) === roles.get(units[at - 1])) return false;
    while (spanOf(roles.get(ahead(at)))) at += step;
    // A formula shows its source beside the caret, and is edited like text.
    const atom = atoms.find(one => one.at(step < 0 ? -1 : 0) === ahead(at) && one[0]?.text !== '$');
    if (atom || at !== line.at)
      view.dispatch({ selection: { anchor: from + at, head: from + at + step * (atom?.length ?? 0) } });
    return false;
  };

const beforeEnter: Command = view => {
  const line = lineAtCaret(view);
  if (line === undefined) return false;
  const { from, units, roles } = line;
  let { at } = line;
  while (roles.get(units[at])?.type === 'close') at++;
  while (['open', 'escape'].includes(roles.get(units[at - 1])?.type ?? '')) at--;
  if (at === line.at) return false;
  const anchor = from + at;
  const styles = { ...emphasisAt(view.state, from + line.at), ...view.state.field(typing)?.styles };
  view.dispatch({
    selection: { anchor },
    effects: at > line.at ? setTyping.of({ from: anchor, to: anchor, styles }) : [],
  });
  return false;
};

/** Swallows the key if it would move or copy a line across the edge of code or of a table. */
const stopAtBlock =
  (step: 1 | 0 | -1): Command =>
  ({ state: { doc, selection } }) => {
    const first = Math.max(1, doc.lineAt(selection.main.from).number + Math.min(0, step));
    const last = Math.min(doc.lines, doc.lineAt(selection.main.to).number + Math.max(0, step));
    const lines = [...doc.iterLines(first, last + 1)];
    return lines.some(line => fenceOf(line) !== undefined) || new Set(lines.map(isRow)).size > 1;
  };

export const markupKeys: Extension = Prec.high(
  keymap.of([
    { key: 'Backspace', run: beforeDeleting(-1), shift: beforeDeleting(-1) },
    { key: 'Delete', run: beforeDeleting(1) },
    { key: 'Mod-Backspace', mac: 'Alt-Backspace', run: beforeDeleting(-1) },
    { key: 'Mod-Delete', mac: 'Alt-Delete', run: beforeDeleting(1) },
    { key: 'Enter', run: beforeEnter, shift: beforeEnter },
    { key: 'Alt-ArrowUp', run: stopAtBlock(-1), shift: stopAtBlock(0) },
    { key: 'Alt-ArrowDown', run: stopAtBlock(1), shift: stopAtBlock(0) },
  ]),
);
