/**
 * The keys of Google Docs for links, lists, headings and strikethrough. A keymap cannot express them: digits
 * are matched by physical key, since Shift makes them other signs on each layout, and Ctrl+Alt counts only
 * where it types nothing.
 */
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { isApple } from '../../ui/keys.ts';
import { isLetter } from '../../ui/letter-key.ts';
import { emphasize } from './emphasis.ts';
import { lineStyleOf, setLineStyle, type LineStyle } from './line-styles.ts';
import { askForLink } from './link-form.ts';
import { cellKeys } from './preview/cell-editor.ts';

const withShift: Partial<Record<string, LineStyle>> = {
  Digit7: 'numbered',
  Digit8: 'list',
  Digit9: 'checklist',
};
const withAlt: Partial<Record<string, LineStyle>> = {
  Digit0: 'text',
  Digit1: 'heading',
  Digit2: 'subheading',
  Digit3: 'smallHeading',
};

function lineStyleFor({ code, key, shiftKey, altKey }: KeyboardEvent): LineStyle | undefined {
  if (shiftKey) return altKey ? undefined : withShift[code];
  // On Windows, Ctrl+Alt+2 types ² or @ on many layouts.
  return altKey && (isApple || code === `Digit${key}`) ? withAlt[code] : undefined;
}

function pressed(view: EditorView, event: KeyboardEvent): boolean {
  const { state } = view;
  const { shiftKey, altKey, code } = event;
  const hasMod = isApple ? event.metaKey : event.ctrlKey;
  if (state.readOnly || (!isApple && event.getModifierState('AltGraph'))) return false;
  const strikes = isApple
    ? hasMod && !altKey && isLetter(event, 'X')
    : altKey && !hasMod && code === 'Digit5';
  if (strikes && shiftKey) return emphasize('strikethrough')(view);
  if (!hasMod) return false;
  if (isLetter(event, 'K') && !shiftKey && !altKey && !state.selection.main.empty) {
    askForLink(view);
    return true;
  }
  const style = lineStyleFor(event);
  if (style !== undefined) view.dispatch(setLineStyle(state, lineStyleOf(state) === style ? 'text' : style));
  return style !== undefined;
}

/** Before all keymaps: on a German keyboard, Ctrl+Shift+7 is also CodeMirror's Ctrl+/. */
export const styleKeys: Extension = [
  Prec.highest(EditorView.domEventHandlers({ keydown: (event, view) => pressed(view, event) })),
  keymap.of([{ any: pressed, scope: cellKeys }]),
];
