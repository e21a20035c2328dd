/**
 * Tracks the target of an asynchronous paste, such as a picture being resized or a text being converted.
 * Editing continues meanwhile, and the target moves with the text around it. The result replaces the
 * selection in one edit, so one undo reverts it.
 */
import { Annotation, StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import { fitted, fittedInTable } from '../editor/transfer/fitted.ts';
import { isWithin } from '../editor/transfer/surroundings.ts';

interface Range {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  /** The placeholder shown meanwhile. */
  readonly label: string;
}

const opened = StateEffect.define<Range>();
const setPlaceholder = StateEffect.define<Pick<Range, 'id' | 'label'>>();
const closed = StateEffect.define<number>();
const filled = Annotation.define<number>();

const waiting = StateField.define<readonly Range[]>({
  create: () => [],
  update: (before, transaction) => {
    const { changes, docChanged, effects } = transaction;
    let now = before;
    if (docChanged && now.length > 0) {
      // A later paste goes after an earlier one, and text typed at the target goes after it.
      const by = transaction.annotation(filled) ?? Infinity;
      now = now.map(one => {
        const from = changes.mapPos(one.from, one.id > by ? 1 : -1);
        const to = one.to === one.from ? from : Math.max(from, changes.mapPos(one.to, -1));
        return { ...one, from, to };
      });
    }
    for (const effect of effects) {
      if (effect.is(opened)) now = [...now, effect.value];
      else if (effect.is(closed)) now = now.filter(({ id }) => id !== effect.value);
      else if (effect.is(setPlaceholder))
        now = now.map(one => (one.id === effect.value.id ? { ...one, label: effect.value.label } : one));
    }
    return now;
  },
  provide: field => EditorView.decorations.from(field, drawn),
});

class Placeholder extends WidgetType {
  readonly #label: string;
  constructor(label: string) {
    super();
    this.#label = label;
  }
  override eq(other: Placeholder): boolean {
    return other.#label === this.#label;
  }
  override toDOM(): HTMLElement {
    const shown = document.createElement('span');
    shown.className = 'md-coming';
    shown.role = 'status';
    shown.textContent = this.#label;
    return shown;
  }
  override updateDOM(shown: HTMLElement): boolean {
    shown.textContent = this.#label;
    return true;
  }
}

function drawn(ranges: readonly Range[]): DecorationSet {
  const shown = ranges.filter(({ label }) => label !== '');
  return Decoration.set(
    shown.map(({ to, label }) => Decoration.widget({ widget: new Placeholder(label), side: 1 }).range(to)),
    true,
  );
}

const theme = EditorView.theme({
  '.md-coming': {
    margin: '0 4px',
    padding: '1px 8px',
    borderRadius: 'var(--radius)',
    background: 'var(--line-soft)',
    color: 'var(--ink-2)',
    font: '400 14px/20px var(--ui)',
  },
});

export const pasteTargets: Extension = [waiting, theme];

/** No placeholder is shown for a paste that is quicker than this. */
const patienceMs = 300;

export interface PasteTarget {
  setPlaceholder(label: string): void;
  /** Inserts the Markdown; with undefined, the old text stays. The target is closed afterwards. */
  fill(markdown: string | undefined): void;
}

let lastId = 0;

/** At the selection. The caret moves to its end, so that typing continues after it. */
export function openPasteTarget(view: EditorView): PasteTarget {
  const { from, to } = view.state.selection.main;
  const id = ++lastId;
  const isSince = performance.now();
  let timer: number | undefined;
  view.dispatch({
    effects: opened.of({ id, from, to, label: '' }),
    ...(from === to ? {} : { selection: { anchor: to } }),
  });
  const show = (label: string): void => view.dispatch({ effects: setPlaceholder.of({ id, label }) });
  return {
    setPlaceholder: label => {
      window.clearTimeout(timer);
      const leftMs = isSince + patienceMs - performance.now();
      if (leftMs <= 0) show(label);
      else timer = window.setTimeout(show, leftMs, label);
    },
    fill: markdown => {
      window.clearTimeout(timer);
      const { state } = view;
      const target = state.field(waiting, false)?.find(one => one.id === id);
      if (target === undefined) return;
      if (markdown === undefined) {
        view.dispatch({ effects: closed.of(id) });
        return;
      }
      const fit = isWithin(state, ['Table'], target) ? fittedInTable : fitted;
      const { changes, end } = fit(state, target, markdown);
      const { head, empty } = state.selection.main;
      const isHere = empty && head >= target.from && head <= target.to;
      view.dispatch({
        changes,
        effects: closed.of(id),
        annotations: filled.of(id),
        userEvent: 'input.paste',
        ...(isHere ? { selection: { anchor: end }, scrollIntoView: true } : {}),
      });
    },
  };
}
