/**
 * Marks passages in an editor, or in a past version: what was added is highlighted, and what was removed stands
 * struck through where it was. The text itself is untouched, and stays editable.
 */
import { StateEffect, StateField, type EditorState, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import { shorten } from '../../../base/shorten.ts';
import type { ChangeKind } from '../../../workspace/changes/pages/page-changes.ts';
import { cellMarks, type CellMark } from '../preview/cell-marks.ts';
import { changedCells, type ChangedCells } from '../preview/deleted-cells.ts';
import { cellAt } from '../preview/tables.ts';
import { strings } from '../../documents/change-strings.ts';
import { nodeAround } from '../markup/complete-edit.ts';

/** Of a longer deletion only the beginning is shown. All of it is put back. */
const removedMax = 2000;

export interface MarkedPassage {
  /** Where the removed text stood. */
  readonly at: number;
  /** As the page showed it. */
  readonly removed: string;
  /** Whether the removed text began or ended with a line break. */
  readonly breaks: { readonly before: boolean; readonly after: boolean };
  /** The same text by row and cell, if it was rows of a table or a row's part of a column. */
  readonly cells: readonly (readonly string[])[];
  readonly kind: ChangeKind;
  readonly added: readonly { readonly from: number; readonly to: number }[];
  /** Who did it, and when. */
  readonly label: string;
  readonly putBack: (() => void) | undefined;
}

function buttonOf(putBack: () => void): HTMLElement {
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    textContent: strings.putBack,
    onclick: putBack,
  });
  // In a table this would open the cell, whose field covers the button.
  button.addEventListener('mousedown', event => event.stopPropagation());
  return button;
}

/** `isBlock`: it was whole lines. */
function struckOf({ removed, added, label, putBack }: MarkedPassage, isBlock: boolean): HTMLElement {
  const shown = document.createElement(isBlock ? 'div' : 'span');
  const text = isBlock ? removed.trim() : removed.replaceAll('\n', '¶');
  const note = document.createElement('small');
  shown.className = 'cm-removed';
  shown.append(
    Object.assign(document.createElement('del'), { textContent: shorten(text, removedMax), title: label }),
  );
  if (isBlock) note.append(label);
  // A replaced word reads better without a button. The bar has one.
  if (putBack !== undefined && (isBlock || added.length === 0 || label === ''))
    note.append(buttonOf(putBack));
  if (note.hasChildNodes()) shown.append(note);
  return shown;
}

class Removed extends WidgetType {
  readonly #passage: MarkedPassage;
  readonly #isBlock: boolean;

  constructor(passage: MarkedPassage, isBlock: boolean) {
    super();
    this.#passage = passage;
    this.#isBlock = isBlock;
  }
  override toDOM(): HTMLElement {
    return struckOf(this.#passage, this.#isBlock);
  }
}

/** Moved text is not new, so it looks different. */
const classOf = ({ kind }: MarkedPassage): string => (kind.startsWith('moved') ? 'cm-moved' : 'cm-added');
const tagOf = ({ kind }: MarkedPassage): string => (kind.startsWith('moved') ? 'span' : 'ins');

class MovedNote extends WidgetType {
  readonly #label: string;

  constructor(label: string) {
    super();
    this.#label = label;
  }
  override toDOM(): HTMLElement {
    const note = Object.assign(document.createElement('div'), { className: 'cm-removed' });
    note.append(Object.assign(document.createElement('small'), { textContent: this.#label }));
    return note;
  }
}

/** Text within a cell. What stood above or below the table is not. */
const isInCell = (state: EditorState, { at, breaks, removed }: MarkedPassage): boolean =>
  cellAt(state, at) !== undefined && !breaks.before && !breaks.after && !removed.includes('\t');

function cellMarksOf(state: EditorState, passage: MarkedPassage): CellMark[] {
  const { at, removed, added, label, kind, cells } = passage;
  const hasStruck = removed !== '' && cells.length === 0 && isInCell(state, passage);
  const ranges = added.length === 0 && hasStruck ? [{ from: at, to: at }] : added;
  return ranges.map(({ from, to }, n) => ({
    from,
    to,
    key: [kind, label, removed].join(),
    draw(element) {
      const mark = Object.assign(document.createElement(tagOf(passage)), {
        className: classOf(passage),
        title: label,
      });
      mark.classList.toggle('cm-whole-cell', /Row|Column/.test(kind));
      mark.append(...element.childNodes);
      if (hasStruck && n === 0)
        element.appendChild(struckOf(passage, false)).toggleAttribute('data-added', true);
      if (added.length > 0) element.append(mark);
    },
  }));
}

function changedCellsOf(passage: MarkedPassage): ChangedCells[] {
  const { at, kind, cells, putBack } = passage;
  if (kind !== 'deletedRow' && kind !== 'deletedColumn' && kind !== 'addedColumn') return [];
  const draw = (element: HTMLElement, removed: string, isFirst: boolean): void =>
    element.append(struckOf({ ...passage, removed, putBack: isFirst ? putBack : undefined }, false));
  return [{ at, kind, cells, draw }];
}

/** A formula is drawn as one piece, which would hide a mark inside it. */
function aroundFormula(state: EditorState, passage: MarkedPassage): MarkedPassage {
  const formula = nodeAround(state, Math.min(passage.at, state.doc.length), /^Formula$/);
  if (formula === undefined || passage.at <= formula.from || passage.at >= formula.to) return passage;
  const added = passage.added.map(({ from, to }) => ({
    from: Math.min(from, formula.from),
    to: Math.max(to, formula.to),
  }));
  return { ...passage, at: formula.from, added };
}

const changedLine = Decoration.line({ class: 'cm-changed' });

function decorationsOf(state: EditorState, passages: readonly MarkedPassage[]): DecorationSet {
  const { doc } = state;
  const placed: Range<Decoration>[] = [];
  const lines = new Set<number>();
  for (const given of passages) {
    const passage = aroundFormula(state, given);
    const { added, label, breaks, kind, cells } = passage;
    const at = Math.min(passage.at, doc.length);
    const line = doc.lineAt(at);
    const isInTable = cells.length > 0 ? cellAt(state, at) !== undefined : isInCell(state, passage);
    const removed = isInTable ? '' : passage.removed;
    const isAbove = at === line.from && (breaks.after || line.length === 0);
    const block = removed.trim() !== '' && (isAbove || (at === line.to && breaks.before));
    const side = block && !isAbove ? 1 : -1;
    if (removed !== '') {
      const widget = new Removed(passage, block);
      placed.push(Decoration.widget({ widget, block, side }).range(at));
    }
    if (removed !== '' && !block) lines.add(line.from);
    if (kind === 'moved' && added.length > 0) {
      const widget = new MovedNote(label === '' ? strings.movedHere : label);
      placed.push(Decoration.widget({ widget, block: true, side: -1 }).range(line.from));
    }
    const mark = Decoration.mark({
      inclusive: passage !== given,
      tagName: tagOf(passage),
      class: classOf(passage),
      attributes: { title: label },
    });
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

const marks = StateField.define<{ readonly passages: readonly MarkedPassage[]; readonly set: DecorationSet }>(
  {
    create: () => ({ passages: [], set: Decoration.none }),
    update(before, { effects, changes, state }) {
      const passages = effects.find(effect => effect.is(setPassages))?.value as MarkedPassage[] | undefined;
      if (passages !== undefined) return { passages, set: decorationsOf(state, passages) };
      if (changes.empty || before.passages.length === 0) return before;
      const mapped = (at: number, side: number): number => changes.mapPos(Math.min(at, changes.length), side);
      return {
        passages: before.passages.map(passage => ({
          ...passage,
          at: mapped(passage.at, -1),
          added: passage.added
            .map(({ from, to }) => ({ from: mapped(from, 1), to: mapped(to, -1) }))
            .filter(({ from, to }) => from < to),
        })),
        set: before.set.map(changes),
      };
    },
    provide: field => [
      EditorView.decorations.from(field, ({ set }) => set),
      cellMarks.compute([field], state =>
        state.field(field).passages.flatMap(one => cellMarksOf(state, one)),
      ),
      changedCells.from(field, ({ passages }) => passages.flatMap(changedCellsOf)),
    ],
  },
);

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
  '.cm-moved': { textDecoration: 'underline dotted var(--safe) 2px', textUnderlineOffset: '4px' },
  ':is(th, td):has(.cm-added.cm-whole-cell)': {
    background: 'color-mix(in oklch, var(--safe) 12%, transparent)',
  },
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
  '@media print': { '.cm-removed, [data-ghost]': { display: 'none' } },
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
