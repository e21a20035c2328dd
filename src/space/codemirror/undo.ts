/**
 * Undo and redo by the page, which knows who wrote each character (src/crdt/undo). CodeMirror's own undo
 * would write deleted text again, and anything attached to them, a comment or somebody's caret, would have
 * lost its position.
 */
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, type Command } from '@codemirror/view';
import type { BoundText } from './bound-text.ts';
import { fromPage, showHeld } from './binding.ts';
import { composedChanges } from './text-changes.ts';

function revert(step: BoundText['revert'], which: 'undo' | 'redo', view: EditorView): boolean {
  showHeld(view);
  const changes = step(which);
  const last = changes.at(-1);
  // Marks may have changed even if the text has not.
  view.dispatch({
    changes: composedChanges(changes, view.state.doc.length),
    selection: last && { anchor: last.from + last.insert.length },
    annotations: fromPage.of(true),
    userEvent: which,
    scrollIntoView: last !== undefined,
  });
  return last !== undefined;
}

export function undoOf(page: BoundText, step: BoundText['revert'] = which => page.revert(which)): Extension {
  const undo: Command = view => revert(step, 'undo', view);
  const redo: Command = view => revert(step, 'redo', view);
  return [
    keymap.of([
      { key: 'Mod-z', run: undo, preventDefault: true },
      { key: 'Mod-Shift-z', run: redo, preventDefault: true },
      // On a Mac that key shows the browser's history.
      { key: 'Ctrl-y', mac: 'Mod-Shift-z', run: redo, preventDefault: true },
    ]),
    // Handles the browser's own menu, and shaking a phone.
    EditorView.domEventHandlers({
      beforeinput: (event, view) => {
        const which =
          event.inputType === 'historyUndo' ? 'undo' : event.inputType === 'historyRedo' ? 'redo' : undefined;
        if (which === undefined) return false;
        event.preventDefault();
        revert(step, which, view);
        return true;
      },
    }),
  ];
}
