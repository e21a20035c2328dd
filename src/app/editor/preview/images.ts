/** Pictures in a page, shown instead of their Markdown. */
import { Facet, StateEffect, type Extension } from '@codemirror/state';
import { ViewPlugin, WidgetType, type EditorView } from '@codemirror/view';
import type { DocumentId } from '../../../base/ids.ts';
import { isLong } from '../../images/image-info.ts';
import type { ImageStore } from '../../images/image-store.ts';
import { contentStrings } from '../content-strings.ts';

/** Where the pictures of the page are. */
const imageStores = Facet.define<ImageStore, ImageStore | undefined>({ combine: values => values[0] });

/** A picture that we waited for is here. */
export const imageArrived = StateEffect.define();

class Picture extends WidgetType {
  readonly #id: DocumentId;
  readonly #altText: string;
  /** While the picture is missing, its alt text is shown instead. */
  readonly #shown: { url: string | undefined };
  constructor(id: DocumentId, altText: string) {
    super();
    this.#id = id;
    this.#altText = altText;
    this.#shown = { url: undefined };
  }
  override eq(other: Picture): boolean {
    return other.#id === this.#id && other.#altText === this.#altText && this.#shown.url !== undefined;
  }
  override toDOM(view: EditorView): HTMLElement {
    const imageStore = view.state.facet(imageStores);
    const url = imageStore?.url(this.#id);
    this.#shown.url = url;
    if (url === undefined) {
      const missing = document.createElement('span');
      missing.className = 'md-missing';
      missing.textContent = this.#altText
        ? contentStrings.missingNamed(this.#altText)
        : contentStrings.missingPicture;
      return missing;
    }
    const { info } = imageStore?.get(this.#id) ?? {};
    const image = document.createElement('img');
    image.className = info !== undefined && isLong(info) ? 'md-image md-long' : 'md-image';
    image.alt = this.#altText;
    image.src = url;
    if (info !== undefined) [image.width, image.height] = [info.width, info.height];
    image.draggable = false;
    image.addEventListener('load', () => view.requestMeasure());
    return image;
  }
  override ignoreEvent(): boolean {
    return false;
  }
}

export function imageOf(id: DocumentId, altText: string): WidgetType {
  return new Picture(id, altText);
}

const arrivals = ViewPlugin.define(view => {
  const end = view.state.facet(imageStores)?.subscribe(() => {
    // This is called while an edit is being applied, sometimes one of this very page.
    queueMicrotask(() => view.dispatch({ effects: imageArrived.of(null) }));
  });
  return { destroy: () => end?.() };
});

export function shownPictures(imageStore: ImageStore): Extension {
  return [imageStores.of(imageStore), arrivals];
}
