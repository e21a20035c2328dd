/** The "+" in the margin of an empty line that has the caret. It opens the insert menu. */
import type { Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import { toggleMenu } from './caret-menu.ts';
import { insertMenu } from './slash-menu.ts';
import { side } from './theme.ts';
import { barStrings } from './strings.ts';

const plugin = ViewPlugin.define(view => {
  const button = document.createElement('button');
  Object.assign(button, {
    type: 'button',
    className: 'cm-insert',
    tabIndex: -1,
    hidden: true,
    ariaLabel: barStrings.insertHere,
    ariaHasPopup: 'listbox',
    title: barStrings.insertHelp,
  });
  button.addEventListener('mousedown', event => event.preventDefault());
  button.addEventListener('click', () => toggleMenu(view, insertMenu));
  view.scrollDOM.append(button);
  const isWanted = (): boolean => {
    const { doc, selection, readOnly } = view.state;
    return !readOnly && selection.main.empty && doc.lineAt(selection.main.head).length === 0;
  };
  const update = (): void => {
    if (button.hidden && !isWanted()) return;
    view.requestMeasure({
      key: button,
      read: () =>
        isWanted()
          ? view.lineBlockAt(view.state.selection.main.head).top + view.documentPadding.top
          : undefined,
      write: top => {
        button.hidden = top === undefined;
        button.style.top = `${String(top ?? 0)}px`;
      },
    });
  };
  update();
  return { update, destroy: () => button.remove() };
});

const theme = EditorView.theme({
  '.cm-insert': {
    position: 'absolute',
    left: `max(0px, ${side} - 32px)`,
    width: '24px',
    height: '28px',
    padding: '0',
    border: '0',
    borderRadius: 'var(--radius)',
    background: 'none',
    color: 'var(--ink-3)',
    font: '400 22px/28px var(--ui)',
    cursor: 'pointer',
  },
  '.cm-insert::before': { content: '"+"' },
  '.cm-insert:hover': { background: 'var(--line-soft)', color: 'var(--ink)' },
  '@media (pointer: coarse), (max-width: 699px)': {
    '.cm-insert': { left: `calc(${side} - 34px)`, width: '44px', height: '44px', marginTop: '-8px' },
  },
});

export const insertButton: Extension = [plugin, theme];
