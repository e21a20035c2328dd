/**
 * Draws other people's cursors: a coloured caret, a tinted selection, and a name. The name appears when the
 * caret moves, and goes after two seconds, so it never covers what people read. All this is drawn in layers
 * above and below the text, not in it. So another person's caret never breaks a ligature, a line or a
 * composition of ours.
 */
import {
  EditorSelection,
  Facet,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
  type SelectionRange,
} from '@codemirror/state';
import { EditorView, RectangleMarker, layer, type LayerMarker, type ViewUpdate } from '@codemirror/view';
import { hueClass } from '../../base/hue-class.ts';
import { englishName } from '../../base/stored-names.ts';
import type { RemoteCursor } from './bound-text.ts';

const tagShownMs = 2000;
/** A tag this close to the right edge opens to the left instead. */
const tagWidthMax = 160;

export const setCursors = StateEffect.define<readonly RemoteCursor[]>();

/** Measures a range that lies inside a widget, in the window's coordinates. Undefined for any other range. */
export const widgetRects =
  Facet.define<(view: EditorView, range: SelectionRange) => readonly DOMRect[] | undefined>();
/** A widget has scrolled or rearranged its content. */
export const widgetMoved = StateEffect.define();

/** Turns a stored name into the one at a caret, for a page that translates placeholders. */
export const caretNames = Facet.define<typeof englishName, typeof englishName>({
  combine: ([first]) => first ?? englishName,
});

interface Shown {
  readonly cursor: RemoteCursor;
  readonly anchor: number;
  readonly head: number;
  /** Counts the moves: if the count went up, the marker shows its tag again. */
  readonly moves: number;
}

const cursorField = StateField.define<readonly Shown[]>({
  create: () => [],
  update(shown, transaction) {
    let next = shown;
    if (transaction.docChanged && shown.length > 0) {
      next = shown.map(one => ({
        ...one,
        anchor: transaction.changes.mapPos(one.anchor, -1),
        head: transaction.changes.mapPos(one.head, -1),
      }));
    }
    for (const effect of transaction.effects) {
      if (effect.is(setCursors)) next = placed(effect.value, next, transaction.newDoc.length);
    }
    return next;
  },
});

/** Whether another person's caret is in this range, or at one of its ends. */
export const hasRemoteCaret = (state: EditorState, from: number, to: number): boolean =>
  state.field(cursorField, false)?.some(({ head }) => from <= head && head <= to) === true;

/** Whether these cursors would look different from what is shown now. */
export function cursorsChanged(state: EditorState, cursors: readonly RemoteCursor[]): boolean {
  const shown = state.field(cursorField);
  return (
    shown.length !== cursors.length ||
    shown.some((one, index) => {
      const cursor = cursors[index];
      return (
        cursor?.replicaId !== one.cursor.replicaId ||
        cursor.anchor !== one.anchor ||
        cursor.head !== one.head ||
        cursor.profile.name !== one.cursor.profile.name ||
        cursor.profile.colour !== one.cursor.profile.colour
      );
    })
  );
}

function placed(
  cursors: readonly RemoteCursor[],
  before: readonly Shown[],
  length: number,
): readonly Shown[] {
  if (cursors.length === 0 && before.length === 0) return before;
  return cursors.map(cursor => {
    const old = before.find(one => one.cursor.replicaId === cursor.replicaId);
    const anchor = Math.min(Math.max(0, cursor.anchor), length);
    const head = Math.min(Math.max(0, cursor.head), length);
    const moved = old?.anchor !== anchor || old.head !== head;
    return { cursor, anchor, head, moves: (old?.moves ?? 0) + (moved ? 1 : 0) };
  });
}

class CaretMarker implements LayerMarker {
  readonly #shown: Shown;
  readonly #name: string;
  readonly #rectangle: RectangleMarker;
  readonly #leftwards: boolean;

  constructor(shown: Shown, name: string, position: RectangleMarker, leftwards: boolean) {
    this.#shown = shown;
    this.#name = name;
    this.#rectangle = position;
    this.#leftwards = leftwards;
  }
  eq(other: LayerMarker): boolean {
    return (
      other instanceof CaretMarker &&
      other.#rectangle.eq(this.#rectangle) &&
      other.#shown.cursor.replicaId === this.#shown.cursor.replicaId &&
      other.#label() === this.#label() &&
      other.#shown.moves === this.#shown.moves &&
      other.#leftwards === this.#leftwards
    );
  }
  draw(): HTMLElement {
    const caret = document.createElement('div');
    const tag = document.createElement('div');
    caret.append(tag);
    this.#dress(caret, tag);
    showTag(tag);
    return caret;
  }
  update(caret: HTMLElement, before: LayerMarker): boolean {
    if (!(before instanceof CaretMarker)) return false;
    if (before.#shown.cursor.replicaId !== this.#shown.cursor.replicaId) return false;
    const tag = caret.firstElementChild;
    if (!(tag instanceof HTMLElement)) return false;
    this.#dress(caret, tag);
    if (before.#shown.moves !== this.#shown.moves) showTag(tag);
    return true;
  }
  #label(): string {
    const { colour } = this.#shown.cursor.profile;
    return `${hueClass(colour)} ${this.#name}`;
  }
  #dress(caret: HTMLElement, tag: HTMLElement): void {
    const { colour } = this.#shown.cursor.profile;
    const className = `cm-peer-caret ${hueClass(colour)}${this.#leftwards ? ' cm-peer-leftwards' : ''}`;
    if (caret.className !== className) caret.className = className;
    if (tag.className === '') tag.className = 'cm-peer-name';
    if (tag.textContent !== this.#name) tag.textContent = this.#name;
    // Moved by a transform, so the layer is not laid out again just because a caret moved.
    caret.style.transform = `translate(${String(this.#rectangle.left)}px, ${String(this.#rectangle.top)}px)`;
    const height = `${String(this.#rectangle.height)}px`;
    if (caret.style.height !== height) caret.style.height = height;
  }
}

/** How long each tag stays visible. */
const shownUntil = new WeakMap<HTMLElement, number>();

/**
 * Starts again at each move, so the name stays while its owner types. This is a timer and not an
 * animation. An animation would make the browser compose frames for two seconds on every page that
 * shows the caret, which costs more than anything else that another person's keystroke causes. And
 * a half-faded name is hard to read.
 */
function showTag(tag: HTMLElement): void {
  shownUntil.set(tag, performance.now() + tagShownMs);
  if (tag.style.visibility === 'visible') return;
  tag.style.visibility = 'visible';
  hideLater(tag, tagShownMs);
}
function hideLater(tag: HTMLElement, ms: number): void {
  window.setTimeout(() => {
    const left = (shownUntil.get(tag) ?? 0) - performance.now();
    if (left > 0) hideLater(tag, left);
    else tag.style.visibility = 'hidden';
  }, ms);
}

function markersOf(view: EditorView, className: string, range: SelectionRange): readonly RectangleMarker[] {
  const rects = view.state.facet(widgetRects)[0]?.(view, range);
  if (rects === undefined) return RectangleMarker.forRange(view, className, range);
  const { scrollLeft, scrollTop } = view.scrollDOM;
  const origin = view.scrollDOM.getBoundingClientRect();
  return rects.map(
    ({ x, y, width, height }) =>
      new RectangleMarker(className, x - origin.x + scrollLeft, y - origin.y + scrollTop, width, height),
  );
}

function carets(view: EditorView): CaretMarker[] {
  const width = view.scrollDOM.clientWidth;
  return view.state.field(cursorField).flatMap(shown => {
    const range = EditorSelection.cursor(shown.head, shown.head === view.state.doc.length ? -1 : 1);
    const name = view.state.facet(caretNames)(shown.cursor.profile.name);
    return markersOf(view, '', range).map(
      position => new CaretMarker(shown, name, position, position.left > width - tagWidthMax),
    );
  });
}

function selections(view: EditorView): RectangleMarker[] {
  return view.state.field(cursorField).flatMap(({ cursor, anchor, head }) => {
    if (anchor === head) return [];
    const className = `cm-peer-selection ${hueClass(cursor.profile.colour)}`;
    return markersOf(view, className, EditorSelection.range(anchor, head));
  });
}

const changed = (update: ViewUpdate): boolean =>
  update.state.field(cursorField) !== update.startState.field(cursorField) ||
  update.docChanged ||
  update.viewportChanged ||
  update.geometryChanged ||
  update.transactions.some(({ effects }) => effects.some(effect => effect.is(widgetMoved)));

const cursorTheme = EditorView.baseTheme({
  '.cm-peer-carets': { pointerEvents: 'none' },
  '.cm-peer-caret': {
    position: 'absolute',
    top: '0',
    left: '0',
    width: '2px',
    marginLeft: '-1px',
    background: 'var(--c)',
  },
  '.cm-peer-name': {
    position: 'absolute',
    left: '0',
    // Between the two lines: it covers neither the text above nor those beside the caret.
    bottom: 'calc(100% - 5px)',
    maxWidth: `${String(tagWidthMax)}px`,
    padding: '0 5px',
    overflow: 'hidden',
    textOverflow: 'ellipsis',
    whiteSpace: 'nowrap',
    font: '600 10px/13px var(--ui)',
    color: 'var(--on-peer)',
    background: 'var(--c)',
    borderRadius: '3px 3px 3px 0',
    visibility: 'hidden',
  },
  '.cm-peer-leftwards .cm-peer-name': { left: 'auto', right: '0', borderRadius: '3px 3px 0 3px' },
  '.cm-peer-selection': { background: 'color-mix(in oklch, var(--c) 20%, transparent)' },
});

export const remoteCursors: Extension = [
  cursorField,
  layer({ above: true, class: 'cm-peer-carets', update: changed, markers: carets }),
  layer({ above: false, class: 'cm-peer-selections', update: changed, markers: selections }),
  cursorTheme,
];
