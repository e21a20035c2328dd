/**
 * Highlights a merge after a disconnection. For ten seconds, colours show who wrote what. Merge sites
 * (passages where both sides wrote) stay underlined until somebody has reviewed them. This is not in the
 * editor's own chunk, since most writers never need it.
 */
import { StateEffect, StateField, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { hueClass } from '../../base/hue-class.ts';
import { shownRange } from '../../space/codemirror/held-changes.ts';
import { contentStrings } from './content-strings.ts';

const tintedForMs = 10_000;

export interface Tint {
  readonly from: number;
  readonly to: number;
  /** The colour of the person who wrote it. */
  readonly colour: number;
}
export interface Both {
  readonly key: string;
  readonly from: number;
  readonly to: number;
}

const tint = StateEffect.define<readonly Tint[]>();
const mark = StateEffect.define<readonly Both[]>();

const tints = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(set, transaction) {
    let next = set.map(transaction.changes);
    for (const effect of transaction.effects)
      if (effect.is(tint))
        next = Decoration.set(
          effect.value
            .filter(({ from, to }) => from < to && to <= transaction.newDoc.length)
            .map(({ from, to, colour }): Range<Decoration> =>
              Decoration.mark({ class: `cm-tint ${hueClass(colour)}` }).range(from, to),
            ),
          true,
        );
    return next;
  },
  provide: field => EditorView.decorations.from(field),
});

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(set, transaction) {
    let next = set.map(transaction.changes);
    for (const effect of transaction.effects)
      if (effect.is(mark))
        next = Decoration.set(
          effect.value
            .filter(({ from, to }) => from < to && to <= transaction.newDoc.length)
            .map(({ key, from, to }): Range<Decoration> =>
              Decoration.mark({
                class: 'cm-both',
                attributes: { 'data-both': key, title: contentStrings.bothSides },
              }).range(from, to),
            ),
          true,
        );
    return next;
  },
  provide: field => EditorView.decorations.from(field),
});

const theme = EditorView.baseTheme({
  '.cm-tint': { background: 'color-mix(in oklch, var(--c) 18%, transparent)' },
  '.cm-both': { borderBottom: '2px dashed var(--thread)', cursor: 'pointer' },
});

const extended = new WeakSet<EditorView>();

/** Calls `open` with the key of the merge site that was clicked. */
export function showMerge(
  view: EditorView,
  tinted: readonly Tint[],
  both: readonly Both[],
  open: (key: string) => void,
): void {
  if (!extended.has(view)) {
    extended.add(view);
    const clicks = EditorView.domEventHandlers({
      click: event => {
        const key =
          event.target instanceof Element && event.target.closest<HTMLElement>('.cm-both')?.dataset.both;
        if (key !== undefined && key !== false) open(key);
        return false;
      },
    });
    const extension: Extension = [tints, marks, theme, clicks];
    view.dispatch({ effects: StateEffect.appendConfig.of(extension) });
  }
  const { state } = view;
  view.dispatch({
    effects: [
      tint.of(tinted.map(one => shownRange(state, one))),
      mark.of(both.map(one => shownRange(state, one))),
    ],
  });
  if (tinted.length > 0)
    setTimeout(() => {
      // The view may have been closed meanwhile.
      if (view.dom.isConnected) view.dispatch({ effects: tint.of([]) });
    }, tintedForMs);
}

/** Merge sites that nobody has reviewed yet. */
export function markBoth(view: EditorView, both: readonly Both[]): void {
  if (extended.has(view)) view.dispatch({ effects: mark.of(both.map(one => shownRange(view.state, one))) });
}
