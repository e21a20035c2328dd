/**
 * Marks passages in an editor, or in a past version: what was added is highlighted, and what was removed stands
 * struck through where it was. The text itself is untouched, and stays editable.
 */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, StateField, type EditorState, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import { shorten } from '../../../base/shorten.ts';
import { shownInline, shownText } from '../../../workspace/text/shown-text.ts';
import { strings } from '../../documents/change-strings.ts';

/** Of a longer deletion only the beginning is shown. All of it is put back. */
const removedMax = 2000;

export interface MarkedPassage {
  /** Where the removed text stood. */
  readonly at: number;
  readonly removed: string;
  readonly added: readonly { readonly from: number; readonly to: number }[];
  /** Who did it, and when. */
  readonly label: string;
  readonly putBack: (() => void) | undefined;
}

class Removed extends WidgetType {
  readonly #passage: MarkedPassage;
  /** It was whole lines. */
  readonly #isBlock: boolean;

  constructor(passage: MarkedPassage, isBlock: boolean) {
    super();
    this.#passage = passage;
    this.#isBlock = isBlock;
  }
  override toDOM(): HTMLElement {
    const { removed, added, label, putBack } = this.#passage;
    const shown = document.createElement(this.#isBlock ? 'div' : 'span');
    const text = this.#isBlock ? removed.trim() : removed.replaceAll('\n', '¶');
    const note = document.createElement('small');
    shown.className = 'cm-removed';
    shown.append(
      Object.assign(document.createElement('del'), { textContent: shorten(text, removedMax), title: label }),
    );
    if (this.#isBlock) note.append(label);
    // A replaced word reads better without a button. The bar has one.
    if (putBack !== undefined && (this.#isBlock || added.length === 0 || label === ''))
      note.append(
        Object.assign(document.createElement('button'), {
          type: 'button',
          textContent: strings.putBack,
          onclick: putBack,
        }),
      );
    if (note.hasChildNodes()) shown.append(note);
    return shown;
  }
}

/** As the page showed it. Code and formulas are literal, and so is a deletion of nothing but markup. */
function struckText(state: EditorState, at: number, removed: string, isBlock: boolean): string {
  if (/Code|Formula/.test(syntaxTree(state).resolve(at).name)) return removed;
  const source = removed.slice(0, 2 * removedMax);
  const { text } = isBlock ? shownText(source, { hasMarkers: true, isExcerpt: true }) : shownInline(source);
  return text.trim() === '' ? removed : text;
}

const changedLine = Decoration.line({ class: 'cm-changed' });

function decorationsOf(state: EditorState, passages: readonly MarkedPassage[]): DecorationSet {
  const { doc } = state;
  const placed: Range<Decoration>[] = [];
  const lines = new Set<number>();
  for (const passage of passages) {
    const { removed, added, label } = passage;
    const at = Math.min(passage.at, doc.length);
    const line = doc.lineAt(at);
    const isAbove = at === line.from && (removed.endsWith('\n') || line.length === 0);
    const block = removed.trim() !== '' && (isAbove || (at === line.to && removed.startsWith('\n')));
    const side = block && !isAbove ? 1 : -1;
    if (removed !== '') {
      const widget = new Removed({ ...passage, removed: struckText(state, at, removed, block) }, block);
      placed.push(Decoration.widget({ widget, block, side }).range(at));
    }
    if (removed !== '' && !block) lines.add(line.from);
    const mark = Decoration.mark({ tagName: 'ins', class: 'cm-added', attributes: { title: label } });
    for (const { from, to } of added.filter(range => range.from < range.to && range.to <= doc.length)) {
      placed.push(mark.range(from, to));
      const [first, last] = [doc.lineAt(from), doc.lineAt(to - 1)];
      for (
        let number = first.number + Number(from === first.to && last.number > first.number);
        number <= last.number;
        number++
      )
        lines.add(doc.line(number).from);
    }
  }
  return Decoration.set([...placed, ...[...lines].map(from => changedLine.range(from))], true);
}

const setPassages = StateEffect.define<readonly MarkedPassage[]>();

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(set, { effects, changes, state }) {
    const passages = effects.find(effect => effect.is(setPassages))?.value as MarkedPassage[] | undefined;
    return passages === undefined ? set.map(changes) : decorationsOf(state, passages);
  },
  provide: field => EditorView.decorations.from(field),
});

/** The editor knows nothing of struck text, and would copy the line of its own caret. */
function copyStruck(event: ClipboardEvent, { root }: EditorView): void {
  const selection = (root as Partial<Document>).getSelection?.() ?? document.getSelection();
  if (!selection?.anchorNode?.parentElement?.closest('.cm-removed')) return;
  event.stopPropagation();
  event.preventDefault();
  event.clipboardData?.setData('text/plain', selection.toString());
}

/** The space beside the lines, as in the editor's theme. */
const side = 'max(var(--side, 24px), calc((100% - var(--measure)) / 2))';
/** The first shadow covers all but a bar of the second, which is smaller so that its edges do not show when zoomed. */
const barOf = (colour: string): string => `-13px 0 var(--sheet), -17px 0 0 -1px var(--${colour})`;
const theme = EditorView.baseTheme({
  '.cm-added': { background: 'color-mix(in oklch, var(--safe) 22%, transparent)', textDecoration: 'none' },
  '.cm-changed': { boxShadow: barOf('safe') },
  '.cm-removed del': { color: 'var(--ink-3)', textDecorationColor: 'var(--broken)', whiteSpace: 'pre-wrap' },
  'div.cm-removed': { padding: `0 ${side}` },
  'div.cm-removed del': { display: 'block', boxShadow: barOf('broken') },
  '.cm-removed small': { color: 'var(--ink-3)', font: '400 13px/24px var(--ui)', userSelect: 'none' },
  '.cm-removed button': {
    minHeight: '24px',
    padding: '0 8px',
    border: 0,
    background: 'none',
    color: 'var(--thread)',
    font: '600 13px/24px var(--ui)',
    cursor: 'pointer',
  },
  '@media (forced-colors: active)': { '.cm-added': { textDecoration: 'underline' } },
  '@media print': { '.cm-removed': { display: 'none' } },
});

const extension: Extension = [marks, theme];

/** Replaces the marks. */
export function markPassages(view: EditorView, passages: readonly MarkedPassage[]): void {
  if (view.state.field(marks, false) === undefined) {
    if (passages.length === 0) return;
    view.dispatch({ effects: StateEffect.appendConfig.of(extension) });
    view.dom.addEventListener('copy', event => copyStruck(event, view), { capture: true });
  }
  view.dispatch({ effects: setPassages.of(passages) });
}
