/** Shows a conflict on the page as its versions side by side, in place of the spliced text. A press opens Review. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { shownStretch } from '../../space/codemirror/held-changes.ts';
import { cellAt, elementOfCell } from '../editor/preview/tables.ts';
import { touchedRanges } from '../editor/preview/touch.ts';
import { textOfCell } from '../editor/table-cells.ts';
import { versionTexts, type Conflict } from './conflicts.ts';
import { inlineOf } from './formatted.ts';
import { words } from './words.ts';
import { replaceText } from '../editor/replacements.ts';

type Mark = Conflict & { readonly open: () => void };

/** A longer place is only underlined. */
const unitsMax = 80;

function buttonOf(mark: Mark): HTMLElement {
  const button = document.createElement('button');
  Object.assign(button, { type: 'button', className: 'cm-both cm-conflict', title: words.conflicts.mark });
  for (const [at, text] of versionTexts(mark).entries())
    button.append(at === 0 ? '' : ' / ', text === '' ? words.conflicts.deleted : inlineOf(text));
  button.addEventListener('click', mark.open);
  return button;
}

class Versions extends WidgetType {
  readonly #mark: Mark;
  constructor(mark: Mark) {
    super();
    this.#mark = mark;
  }
  override eq(other: Versions): boolean {
    return other.#mark.key === this.#mark.key;
  }
  override toDOM(): HTMLElement {
    return buttonOf(this.#mark);
  }
}

const setMarks = StateEffect.define<readonly Mark[]>();
const underline = Decoration.mark({
  class: 'cm-both cm-conflict',
  attributes: { title: words.conflicts.mark },
});

const marks = StateField.define<readonly Mark[]>({
  create: () => [],
  update: (before, { effects, changes }) =>
    effects.find(effect => effect.is(setMarks))?.value ??
    before
      .map(mark => ({ ...mark, from: changes.mapPos(mark.from, 1), to: changes.mapPos(mark.to, -1) }))
      .filter(({ from, to }) => from < to),
  provide: field =>
    EditorView.decorations.compute([field], state =>
      Decoration.set(
        state.field(field).flatMap(mark => {
          const { from, to, versions } = mark;
          if (cellAt(state, from) !== undefined) return [];
          const isShort = [state.sliceDoc(from, to), ...versions.map(({ text }) => text)].every(
            text => text.length <= unitsMax && !text.includes('\n'),
          );
          const isTouched = touchedRanges({ state }).some(range => from <= range.from && range.to <= to);
          return isShort && !isTouched
            ? replaceText(state.doc, from, to, new Versions(mark))
            : underline.range(from, to);
        }),
        true,
      ),
    ),
});

/** Decorations do not reach into a drawn table, so a marked cell gets a second content that hides its own. */
const inCells = EditorView.updateListener.of(({ view, state, startState }) => {
  const all = state.field(marks);
  if (all.length === 0 && (startState.field(marks, false) ?? []).length === 0) return;
  const stale = new Set(view.contentDOM.querySelectorAll('.cm-conflicts'));
  for (const { from } of all) {
    const cell = cellAt(state, from);
    const [element, range] = [cell && elementOfCell(view, cell), cell && textOfCell(state.doc, cell)];
    if (!element || !range) continue;
    const here = all.filter(mark => mark.from <= range.to && range.from <= mark.to);
    const shows = here.map(({ key }) => key).join() + state.sliceDoc(range.from, range.to);
    const box =
      element.querySelector('div') ??
      Object.assign(document.createElement('div'), { className: 'cm-conflicts' });
    stale.delete(box);
    if (box.dataset.shows === shows) continue;
    box.dataset.shows = shows;
    const between = (start = range.from, end = range.to) =>
      state.sliceDoc(start, Math.max(start, end)).replace(/\]\([^)]*\)|[*_~[\\]/g, '');
    box.replaceChildren(
      ...here.flatMap((mark, at) => [between(here[at - 1]?.to, mark.from), buttonOf(mark)]),
      between(here.at(-1)?.to),
    );
    element.prepend(box);
  }
  for (const box of stale) box.remove();
});

const look = EditorView.theme({
  '.cm-both.cm-conflict': {
    padding: '0 3px',
    border: '0',
    borderBottom: '2px dashed var(--waiting)',
    background: 'color-mix(in oklch, var(--waiting) 16%, transparent)',
    color: 'inherit',
    font: 'inherit',
    textIndent: '0',
    cursor: 'pointer',
  },
  '.md-table-box .cm-conflicts ~ span': { display: 'none' },
});

export function markConflicts(
  view: EditorView,
  conflicts: readonly Conflict[],
  open: (key: string) => void,
): void {
  const known = view.state.field(marks, false);
  const next = conflicts
    .map(one => ({ ...shownStretch(view.state, one), open: () => open(one.key) }))
    .filter(({ from, to }) => from < to && to <= view.state.doc.length);
  if (JSON.stringify(next) === JSON.stringify(known ?? [])) return;
  if (known === undefined) view.dispatch({ effects: StateEffect.appendConfig.of([marks, inCells, look]) });
  view.dispatch({ effects: setMarks.of(next) });
}
