/** The buttons of the formatting bar. Each also has a key, or an entry in the menu of Alt+F10. */
import type { EditorView } from '@codemirror/view';
import { html, nothing, type TemplateResult } from 'lit';
import { isApple, keyNames } from '../../ui/keys.ts';
import { toggleMenu } from './caret-menu.ts';
import { commentCommand, commentKey } from './comment-marks.ts';
import { emphasize, isEmphasized, type Emphasis } from './emphasis.ts';
import { icons } from './icons.ts';
import { lineStyleOf, setLineStyle, type LineStyle } from './line-styles.ts';
import { linkAt } from './link-edits.ts';
import { askForLink } from './link-form.ts';
import { tab } from './markdown-keys.ts';
import { commitComposition } from './markup/filter.ts';
import { revert } from './preview/cell-editor.ts';
import { caretCell } from './preview/tables.ts';
import { insertMenu, styleMenu } from './slash-menu.ts';
import { columnMenu, rowMenu } from './table-menu.ts';

const withKey = (name: string, keys: string): string =>
  `${name} (${keyNames(keys)
    .flat()
    .join(isApple ? '' : '+')})`;

type Face = TemplateResult | string;

/** `isDocked`: it is the toolbar of a touch screen, which has no keys for undo. */
export function barButtons(view: EditorView, isDocked: boolean): TemplateResult[] {
  const { state } = view;
  const { main } = state.selection;
  const button = (name: string, face: Face, run: (view: EditorView) => unknown, isOn?: boolean) =>
    html`<button
      type="button"
      tabindex="-1"
      title=${name}
      aria-label=${name.replace(/ \(.*/, '')}
      aria-pressed=${isOn ?? nothing}
      @click=${() => {
        commitComposition(view);
        run(view);
      }}
    >
      ${face}
    </button>`;
  const menu = (source: typeof rowMenu, face: Face = `${source.name} ▾`, name = source.name) =>
    button(withKey(name, 'Alt+F10'), face, () => toggleMenu(view, source));
  const emphasis = (kind: Emphasis, name: string, keys: string) =>
    button(withKey(name, keys), icons[kind], emphasize(kind), isEmphasized(state, main, kind));
  const list = (style: LineStyle, face: Face) => {
    const isOn = lineStyleOf(state) === style;
    return button(style, face, () => view.dispatch(setLineStyle(view.state, isOn ? 'Text' : style)), isOn);
  };
  const isCell = caretCell(state) !== undefined;
  if (main.empty && !isDocked && !isCell) return [button('Edit link', 'Edit link', askForLink)];
  const style = isDocked ? 'Aa' : lineStyleOf(state);
  const comment = main.empty ? undefined : state.facet(commentCommand);
  return [
    isDocked ? button('Undo', icons.undo, () => revert(view, 'historyUndo')) : [],
    isDocked ? button('Redo', icons.redo, () => revert(view, 'historyRedo')) : [],
    isDocked && !isCell && main.empty ? menu(insertMenu, icons.insert) : [],
    isCell
      ? [menu(rowMenu), menu(columnMenu)]
      : menu(styleMenu, isDocked ? style : `${style} ▾`, `${styleMenu.name}: ${style}`),
    isDocked && /list/i.test(lineStyleOf(state))
      ? [button('Outdent', icons.outdent, tab(false)), button('Indent', icons.indent, tab(true))]
      : [],
    emphasis('bold', 'Bold', '$mod+B'),
    emphasis('italic', 'Italic', '$mod+I'),
    button('Link', icons.link, askForLink, linkAt(view) !== undefined),
    comment ? button(withKey('Comment', commentKey), icons.comment, comment) : [],
    isCell ? [] : list('Checklist', icons.checklist),
    // A phone has room for eight buttons, and scrolls to more. These two are also in the style menu.
    isCell || isDocked ? [] : [list('List', icons.list), list('Numbered list', icons.numbered)],
  ].flat();
}
