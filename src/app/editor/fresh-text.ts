/**
 * Underlines what others have just written, in their colour, for ten seconds, so that people see
 * what is new without being told. The marks move with the text, and one timer, set for the oldest
 * mark, removes them.
 */
import { Facet, StateEffect, StateField, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from '@codemirror/view';
import { hueClass } from '../../base/hue-class.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import { markFresh, type Fresh } from '../../space/codemirror/binding.ts';

export const freshForMs = 10_000;
/** After weeks offline, more arrives than underlines can show. Then only this many ranges are marked. */
const rangesMax = 500;

/** Marks end together, so a minute of typing causes a few updates and not one per letter. */
const fadeEveryMs = 1000;
/** Removes marks that are no longer fresh at this time. */
const fade = StateEffect.define<number>();

interface FreshSpec {
  readonly class: string;
  readonly until: number;
}
const untilOf = (mark: Decoration): number => (mark.spec as FreshSpec).until;

/**
 * `marks`, plus what has just come. If somebody goes on typing, that is one mark from where they
 * began. With one mark per letter, each would be a separate element in the line.
 */
function withFresh(marks: DecorationSet, { changes, colour, now }: Fresh): DecorationSet {
  const spec: FreshSpec = { class: `cm-fresh ${hueClass(colour)}`, until: now + freshForMs };
  const mark = Decoration.mark(spec);
  const add: Range<Decoration>[] = [];
  const joined = new Set<number>();
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    if (to === from || add.length >= rangesMax) return;
    let start = from;
    marks.between(from, from, (markFrom, markTo, before) => {
      if (markTo !== from || (before.spec as FreshSpec).class !== spec.class) return;
      start = markFrom;
      joined.add(markFrom);
    });
    add.push(mark.range(start, to));
  });
  const isJoined = (from: number, before: Decoration): boolean =>
    joined.has(from) && (before.spec as FreshSpec).class === spec.class;
  return marks.update({ filter: (from, _to, before) => !isJoined(from, before), add, sort: true });
}

/** The page whose changes are marked. */
export const markedPage = Facet.define<{ readonly isFirstCopy?: boolean }>();

const freshField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, transaction) {
    let next = marks.map(transaction.changes);
    for (const effect of transaction.effects) {
      if (effect.is(markFresh) && !transaction.startState.facet(markedPage).some(page => page.isFirstCopy))
        next = withFresh(next, effect.value);
      else if (effect.is(fade))
        next = next.update({ filter: (_from, _to, mark) => untilOf(mark) > effect.value });
    }
    return next;
  },
  provide: field => EditorView.decorations.from(field),
});

/** When the oldest mark ends. */
function firstEnd(marks: DecorationSet): number | undefined {
  let end: number | undefined;
  const mark = marks.iter();
  while (mark.value !== null) {
    end = Math.min(end ?? Infinity, untilOf(mark.value));
    mark.next();
  }
  return end;
}

const fader = ViewPlugin.fromClass(
  class {
    #timer: number | undefined;
    readonly #view: EditorView;

    constructor(view: EditorView) {
      this.#view = view;
    }
    update(update: ViewUpdate): void {
      if (this.#timer !== undefined) return;
      const end = firstEnd(update.state.field(freshField));
      if (end === undefined) return;
      this.#timer = window.setTimeout(
        () => {
          keysFirst(() => {
            this.#timer = undefined;
            this.#view.dispatch({ effects: fade.of(performance.now()) });
          });
        },
        Math.max(fadeEveryMs, end - performance.now()),
      );
    }
    destroy(): void {
      window.clearTimeout(this.#timer);
    }
  },
);

const freshTheme = EditorView.baseTheme({
  '.cm-fresh': { boxShadow: 'inset 0 -2px 0 color-mix(in oklch, var(--c) 65%, transparent)' },
});

export const freshText: Extension = [freshField, fader, freshTheme];
