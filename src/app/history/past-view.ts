/**
 * Renders an old text in the page's style. Insertions are highlighted, and deletions are struck through where
 * they were.
 */
import { EditorState, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { shorten } from '../../base/shorten.ts';
import { markdown } from '../editor/markdown.ts';
import { preview } from '../editor/preview/preview.ts';
import { shownPictures } from '../editor/preview/images.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import { ordersField } from '../editor/preview/tables.ts';
import { theme } from '../editor/theme.ts';
import type { ImageStore } from '../images/image-store.ts';
import type { PastPiece } from './periods.ts';
import { strings } from './strings.ts';

/** Of a longer deletion only the beginning is shown. */
const removedMax = 200;

class Removed extends WidgetType {
  readonly #text: string;
  constructor(text: string) {
    super();
    this.#text = text;
  }
  override eq(other: Removed): boolean {
    return other.#text === this.#text;
  }
  override toDOM(): HTMLElement {
    const shown = document.createElement('del');
    const text = this.#text.replace(/\s+/g, ' ');
    shown.textContent = shorten(text, removedMax);
    return shown;
  }
}

const added = Decoration.mark({ tagName: 'ins' });

function changesOf(pieces: readonly PastPiece[]): Extension {
  const placed: Range<Decoration>[] = [];
  let at = 0;
  for (const { type, text } of pieces) {
    if (type === 'removed') {
      if (text.trim() !== '')
        placed.push(Decoration.widget({ widget: new Removed(text), side: 1 }).range(at));
      continue;
    }
    if (type === 'added') placed.push(added.range(at, at + text.length));
    at += text.length;
  }
  return EditorView.decorations.of(Decoration.set(placed, true));
}

const pastTheme = EditorView.theme({
  '& ins': { background: 'color-mix(in oklch, var(--c) 16%, transparent)', textDecoration: 'none' },
  '& del': { color: 'var(--ink-3)', textDecorationThickness: '1px' },
});

/** A read-only view. `root`: where it is drawn. */
export function pastView(
  root: ShadowRoot,
  pieces: readonly PastPiece[],
  imageStore: ImageStore | undefined,
  orders: readonly TableOrder[] = [],
): EditorView {
  const doc = pieces.flatMap(({ type, text }) => (type === 'removed' ? [] : [text])).join('');
  const changed = pieces.findIndex(({ type }) => type !== 'kept');
  const at = pieces.slice(0, Math.max(0, changed)).reduce((length, { text }) => length + text.length, 0);
  return new EditorView({
    root,
    state: EditorState.create({
      doc,
      extensions: [
        EditorState.lineSeparator.of('\n'),
        EditorState.readOnly.of(true),
        EditorState.changeFilter.of(() => false),
        EditorView.editable.of(false),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({
          'aria-label': strings.text,
          tabindex: '0',
          lang: navigator.language,
        }),
        markdown,
        imageStore === undefined ? [] : shownPictures(imageStore),
        preview,
        ordersField.init(() => orders),
        theme,
        pastTheme,
        changesOf(pieces),
      ],
    }),
    scrollTo: EditorView.scrollIntoView(at, { y: 'nearest', yMargin: 120 }),
  });
}
