/** The buttons of the formatting bar. Each also has a key, or an entry in the menu of Alt+F10. */
import type { EditorView } from '@codemirror/view';
import { html, nothing, svg, type TemplateResult } from 'lit';
import { icon } from '../../ui/icons.ts';
import { isApple, keyNames } from '../../ui/keys.ts';
import { toggleMenu } from './caret-menu.ts';
import { commentCommand, commentKey } from './comment-marks.ts';
import { emphasize, isEmphasized, type Emphasis } from './emphasis.ts';
import { lineStyleOf, setLineStyle, type LineStyle } from './line-styles.ts';
import { linkAt } from './link-edits.ts';
import { askForLink } from './link-form.ts';
import { revert } from './preview/cell-editor.ts';
import { caretCell } from './preview/tables.ts';
import { insertMenu, styleMenu } from './slash-menu.ts';
import { columnMenu, rowMenu } from './table-menu.ts';

const icons = {
  bold: icon(svg`<path d="M6 12h9a4 4 0 0 1 0 8H7a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h7a4 4 0 0 1 0 8"/>`),
  italic: icon(svg`<path d="M19 4h-9"/><path d="M14 20H5"/><path d="M15 4 9 20"/>`),
  link: icon(
    svg`<path d="M10 13a5 5 0 0 0 7.54.54l3-3a5 5 0 0 0-7.07-7.07l-1.72 1.71"/><path d="M14 11a5 5 0 0 0-7.54-.54l-3 3a5 5 0 0 0 7.07 7.07l1.71-1.71"/>`,
  ),
  comment: icon(svg`<path d="M21 15a2 2 0 0 1-2 2H7l-4 4V5a2 2 0 0 1 2-2h14a2 2 0 0 1 2 2z"/>`),
  insert: icon(svg`<path d="M5 12h14M12 5v14"/>`),
  undo: icon(svg`<path d="M9 14 4 9l5-5M4 9h10.5a5.5 5.5 0 0 1 0 11H11"/>`),
  redo: icon(svg`<path d="m15 14 5-5-5-5M20 9H9.5a5.5 5.5 0 0 0 0 11H13"/>`),
  list: icon(svg`<path d="M3 6h1M3 12h1M3 18h1M9 6h12M9 12h12M9 18h12"/>`),
  numbered: icon(svg`<path d="M11 6h10M11 12h10M11 18h10M3 5l2-1v6M3 15c2-2 5 0 0 5h4"/>`),
  checklist: icon(svg`<path d="m3 7 2 2 4-4M3 17l2 2 4-4M13 7h8M13 17h8"/>`),
};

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
      @click=${() => void run(view)}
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
    isDocked && !isCell && main.empty ? menu(insertMenu, icons.insert) : [],
    isCell
      ? [menu(rowMenu), menu(columnMenu)]
      : menu(styleMenu, isDocked ? style : `${style} ▾`, `${styleMenu.name}: ${style}`),
    emphasis('bold', 'Bold', '$mod+B'),
    emphasis('italic', 'Italic', '$mod+I'),
    button('Link', icons.link, askForLink, linkAt(view) !== undefined),
    comment ? button(withKey('Comment', commentKey), icons.comment, comment) : [],
    isCell
      ? []
      : [list('Checklist', icons.checklist), list('List', icons.list), list('Numbered list', icons.numbered)],
    isDocked ? button('Redo', icons.redo, () => revert(view, 'historyRedo')) : [],
  ].flat();
}
