/** The buttons of the formatting bar. Each also has a key, or an entry in the menu of Alt+F10. */
import type { EditorView } from '@codemirror/view';
import { html, nothing, type TemplateResult } from 'lit';
import { isApple, keyNames } from '../../ui/keys.ts';
import { toggleMenu } from './caret-menu.ts';
import { commentCommand, commentKey } from './comment-marks.ts';
import { emphasize, isEmphasized } from './emphasis.ts';
import { icons } from './icons.ts';
import { isListStyle, lineStyleOf, setLineStyle, type LineStyle } from './line-styles.ts';
import { linkAt } from './link-edits.ts';
import { askForLink } from './link-form.ts';
import { tab } from './markdown-keys.ts';
import { commitComposition } from './markup/filter.ts';
import { revert } from './preview/cell-editor.ts';
import { caretCell } from './preview/tables.ts';
import { insertMenu, styleMenu } from './slash-menu.ts';
import { columnMenu, rowMenu } from './table-menu.ts';
import { barStrings, labels, type ActionId } from './strings.ts';

const withKey = (name: string, keys: string): string =>
  `${name} (${keyNames(keys)
    .flat()
    .join(isApple ? '' : '+')})`;

type Face = TemplateResult | string;
interface ButtonOptions {
  readonly isOn?: boolean;
  readonly keys?: string;
  readonly name?: string;
}

const menus = { insert: insertMenu, textStyle: styleMenu, row: rowMenu, column: columnMenu };

/** `isDocked`: it is the toolbar of a touch screen, which has no keys for undo. */
export function barButtons(view: EditorView, isDocked: boolean): TemplateResult[] {
  const { state } = view;
  const { main } = state.selection;
  const button = (
    id: ActionId,
    face: Face,
    run: (view: EditorView) => unknown,
    { isOn, keys, name = labels[id] }: ButtonOptions = {},
  ) =>
    html`<button
      type="button"
      tabindex="-1"
      data-action=${id}
      title=${keys === undefined ? name : withKey(name, keys)}
      aria-label=${name}
      aria-pressed=${isOn ?? nothing}
      @click=${() => {
        commitComposition(view);
        run(view);
      }}
    >
      ${face}
    </button>`;
  const menu = (id: keyof typeof menus, face: Face = `${labels[id]} ▾`, name: string = labels[id]) =>
    button(id, face, () => toggleMenu(view, menus[id]), { keys: 'Alt+F10', name });
  const emphasis = (kind: 'bold' | 'italic', keys: string) =>
    button(kind, icons[kind], emphasize(kind), { keys, isOn: isEmphasized(state, main, kind) });
  const list = (style: LineStyle) => {
    const isOn = lineStyleOf(state) === style;
    return button(style, icons[style], () => view.dispatch(setLineStyle(view.state, isOn ? 'text' : style)), {
      isOn,
    });
  };
  const isCell = caretCell(state) !== undefined;
  const style = isDocked ? 'Aa' : labels[lineStyleOf(state)];
  const comment = main.empty ? undefined : state.facet(commentCommand);
  return [
    isDocked ? button('undo', icons.undo, () => revert(view, 'historyUndo')) : [],
    isDocked ? button('redo', icons.redo, () => revert(view, 'historyRedo')) : [],
    isDocked && !isCell && main.empty ? menu('insert', icons.insert) : [],
    isCell
      ? [menu('row'), menu('column')]
      : menu('textStyle', isDocked ? style : `${style} ▾`, barStrings.currentStyle(style)),
    isDocked && isListStyle(lineStyleOf(state))
      ? [button('outdent', icons.outdent, tab(false)), button('indent', icons.indent, tab(true))]
      : [],
    emphasis('bold', '$mod+B'),
    emphasis('italic', '$mod+I'),
    button('link', icons.link, askForLink, { keys: '$mod+K', isOn: linkAt(view) !== undefined }),
    comment ? button('comment', icons.comment, comment, { keys: commentKey }) : [],
    isCell ? [] : list('checklist'),
    // A phone has room for eight buttons, and scrolls to more. These two are also in the style menu.
    isCell || isDocked ? [] : [list('list'), list('numbered')],
  ].flat();
}
