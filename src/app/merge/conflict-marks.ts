/**
 * Shows competing versions (concurrent replacements of one word or number) on the page: the stored one, and
 * the others after it. A press opens Review.
 */
import { StateEffect, StateField, type EditorState, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { shownRange } from '../../space/codemirror/held-changes.ts';
import {
  isDrawable,
  deletedVersion,
  versionsBehind,
  versionTexts,
  type Conflict,
} from '../../space/pages/conflicts.ts';
import { cellMarks, type CellMark } from '../editor/preview/cell-marks.ts';
import { cellAt } from '../editor/preview/tables.ts';
import { touchedRanges } from '../editor/preview/touch.ts';
import { replaceText } from '../editor/replacements.ts';
import { drawnVersions } from '../editor/shown.ts';
import { inlineOf } from './formatted.ts';
import { conflictStrings } from './conflict-strings.ts';

type Mark = Conflict & { readonly open: () => void };

/** A button that replaces more text than this would not wrap with its line. */
const unitsMax = 80;
const attributes = { class: 'cm-both cm-conflict', title: conflictStrings.mark };

/** `skipped`: how many versions the text before it shows. */
function buttonOf(mark: Mark, skipped: 0 | 1): HTMLElement {
  const button = document.createElement('button');
  Object.assign(button, { type: 'button', className: attributes.class, title: attributes.title });
  for (const [at, text] of [...versionTexts(mark).entries()].slice(skipped))
    button.append(at === 0 ? '' : ' / ', text === '' ? deletedVersion : inlineOf(text));
  button.addEventListener('click', mark.open);
  return button;
}

const renderKeyOf = (mark: Mark): string => [mark.key, ...versionTexts(mark)].join('\n');

class Versions extends WidgetType {
  readonly #mark: Mark;
  readonly #skipped: 0 | 1;
  constructor(mark: Mark, skipped: 0 | 1) {
    super();
    this.#mark = mark;
    this.#skipped = skipped;
  }
  override eq(other: Versions): boolean {
    return other.#skipped === this.#skipped && renderKeyOf(other.#mark) === renderKeyOf(this.#mark);
  }
  override toDOM(): HTMLElement {
    return buttonOf(this.#mark, this.#skipped);
  }
}

/**
 * Whether a button can replace the text: no syntax reaches beyond the text, and the button shows the same.
 * The preview hides an escape, and would hide a button that begins with it too.
 */
const isReplaceable = (state: EditorState, { from, to, isSplice, versions }: Mark): boolean =>
  isSplice ||
  (to - from <= unitsMax &&
    state.sliceDoc(from, to) === versions[0]?.text &&
    !/^\\|[*_~`[\]]/.test(versions[0].text));

function decorationsOf(state: EditorState, mark: Mark): Range<Decoration>[] {
  const { from, to, isSplice } = mark;
  if (cellAt(state, from) !== undefined) return [];
  const behind = (skipped: 0 | 1) =>
    Decoration.widget({ widget: new Versions(mark, skipped), side: 1 }).range(to);
  if (from === to) return [behind(0)];
  const isTouched = touchedRanges({ state }).some(range => from <= range.from && range.to <= to);
  return isSplice || (!isTouched && isReplaceable(state, mark))
    ? replaceText(state.doc, from, to, new Versions(mark, 0))
    : [Decoration.mark({ attributes }).range(from, to), behind(1)];
}

const inCell = (state: EditorState, mark: Mark): CellMark => ({
  key: renderKeyOf(mark),
  from: mark.from,
  to: mark.to,
  draw(element) {
    const isReplaced = element.closest('[data-open]') === null && isReplaceable(state, mark);
    const button = buttonOf(mark, isReplaced ? 0 : 1);
    button.toggleAttribute('data-added', !isReplaced);
    if (isReplaced) element.replaceChildren(button);
    else element.append(button);
  },
});

const setMarks = StateEffect.define<readonly Mark[]>();

const marks = StateField.define<readonly Mark[]>({
  create: () => [],
  update: (before, { effects, changes }) =>
    effects.find(effect => effect.is(setMarks))?.value ??
    before.map(mark => {
      const from = changes.mapPos(mark.from, 1);
      return { ...mark, from, to: Math.max(from, changes.mapPos(mark.to, -1)) };
    }),
  provide: field => [
    EditorView.decorations.compute([field], state =>
      Decoration.set(
        state.field(field).flatMap(mark => decorationsOf(state, mark)),
        true,
      ),
    ),
    drawnVersions.from(field, all =>
      all.filter(({ isSplice }) => !isSplice).map(mark => ({ ...mark, markdown: versionsBehind(mark) })),
    ),
    cellMarks.compute([field], state => state.field(field).map(mark => inCell(state, mark))),
  ],
});

const theme = EditorView.theme({
  '.cm-both.cm-conflict': {
    padding: '0 3px',
    border: '0',
    borderBottom: '2px dashed var(--waiting)',
    background: 'color-mix(in oklch, var(--waiting) 16%, transparent)',
    color: 'inherit',
    font: 'inherit',
    textIndent: '0',
    textAlign: 'inherit',
    whiteSpace: 'pre-wrap',
    cursor: 'pointer',
  },
});

export function markConflicts(
  view: EditorView,
  conflicts: readonly Conflict[],
  open: (key: string) => void,
): void {
  const known = view.state.field(marks, false);
  const next = conflicts
    .map(one => ({ ...shownRange(view.state, one), open: () => open(one.key) }))
    .filter(
      one =>
        one.to <= view.state.doc.length &&
        isDrawable({ slice: (from, to) => view.state.sliceDoc(from, to) }, one),
    );
  if (JSON.stringify(next) === JSON.stringify(known ?? [])) return;
  if (known === undefined) view.dispatch({ effects: StateEffect.appendConfig.of([marks, theme]) });
  view.dispatch({ effects: setMarks.of(next) });
}
