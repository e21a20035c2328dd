/**
 * Navigates to a new document and focuses it, to a search result, a heading or a card and scrolls it into
 * view, back to the place that was left, or home.
 * On a phone, navigating closes the list in which the target was chosen.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import type { Variant } from '../documents/kind.ts';
import type { Template } from '../documents/templates.ts';
import type { DocumentsController } from '../documents/documents-controller.ts';
import type { PanelsController } from './panels-controller.ts';
import type { SearchLocation } from './ws-search.ts';
import type { WsSpace } from './ws-space.ts';
import { tell } from '../../ui/tell.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { load } from '../chunks.ts';
import { parseRoute } from '../session/route.ts';
import type { ScrollPlace } from '../editor/editor.ts';
import { Places } from './places.ts';

declare global {
  interface HTMLElementEventMap {
    'template-chosen': CustomEvent<Template>;
    /** The location of a search result. */
    'place-chosen': CustomEvent<SearchLocation>;
  }
}

export class NavigationController {
  readonly #space: WsSpace;
  readonly #documents: DocumentsController;
  readonly #panels: PanelsController;
  /** The location to go to once its document is shown. */
  #wanted: SearchLocation | undefined;
  readonly #places = new Places();
  /** The address has changed, and its document is still to be scrolled. `place`: where it was left. */
  #arrival: { readonly place?: ScrollPlace | undefined } | undefined = {};
  /** People write on what they have just made, so the focus goes there next. */
  #focusNext = false;
  /** The document that was shown before it. */
  #focusFor: DocumentId | undefined;

  constructor(space: WsSpace, documents: DocumentsController, panels: PanelsController) {
    this.#space = space;
    this.#documents = documents;
    this.#panels = panels;
    space.addEventListener('template-chosen', ({ detail }) => {
      const arrival = this.#expect();
      documents.createFrom(detail);
      void holdTyping(arrival);
    });
    space.addEventListener('place-chosen', ({ detail }) => void this.#goTo(detail));
    const moved = (): void => {
      this.#arrival = this.#places.move(space.page?.place) ?? this.#arrival;
      this.#followCard().catch(console.error);
      space.requestUpdate();
    };
    // A link to the current address adds no entry to the history.
    space.addEventListener('click', event => {
      if (!event.composedPath().some(one => (one as HTMLAnchorElement).href === location.href)) return;
      this.#arrival = {};
      space.requestUpdate();
    });
    space.addController({
      hostConnected: () => addEventListener('popstate', moved),
      hostDisconnected: () => removeEventListener('popstate', moved),
    });
  }

  to(href: string): void {
    location.hash = href;
    void this.#panels.showRail(false);
  }

  async #goTo(target: SearchLocation): Promise<void> {
    await this.#panels.showRail(false);
    this.#wanted = target;
    location.hash = target.document.href;
    this.#space.requestUpdate();
  }

  /** Called when the next document has the focus. */
  #arrived: (() => void) | undefined;

  create(kind: DocumentKind, variant?: Variant): void {
    const arrival = this.#expect();
    void holdTyping(
      this.#documents.create(kind, variant).then(isCreated => (isCreated ? arrival : undefined)),
    );
    void this.#panels.showRail(false);
  }
  /** Resolves when the next document has the focus. */
  #expect(): Promise<void> {
    this.#focusNext = true;
    this.#focusFor = this.#documents.view?.current.documentId;
    return new Promise(resolve => (this.#arrived = resolve));
  }

  /** The board that a link names may have been deleted since its card moved away, and is then never shown. */
  async #followCard(): Promise<void> {
    const { hash } = location;
    const route = parseRoute(hash.slice(1));
    if (route?.type !== 'document' || route.part === undefined) return;
    const { followCard } = await load.linkTargets();
    if (hash === location.hash) followCard(this.#space, route.documentId, route.part);
  }

  /** Goes to the place that was left, or else to the heading or card that the address names. */
  async #scrollToAddress(): Promise<void> {
    const { page, screen, shown } = this.#space;
    const route = parseRoute(location.hash.slice(1));
    const arrival = this.#arrival;
    if (!arrival || route?.type !== 'document' || route.documentId !== shown) return;
    this.#arrival = undefined;
    await (page ?? screen)?.updateComplete;
    if (arrival.place !== undefined) page?.scrollToPlace(arrival.place);
    else if (route.part !== undefined) (await load.linkTargets()).showPart(this.#space, shown, route.part);
  }

  /** Call it each time the screen has been drawn. */
  arrive(): void {
    const { page, screen, shown } = this.#space;
    const there = page ?? screen;
    if (there === null) return;
    this.#places.mark();
    this.#scrollToAddress().catch(console.error);
    if (this.#focusNext && this.#focusFor !== shown) {
      this.#focusNext = false;
      void there.updateComplete.then(() => there.focus()).then(this.#arrived);
    }
    const wanted = this.#wanted;
    if (wanted === undefined || wanted.document.documentId !== shown) return;
    this.#wanted = undefined;
    void there.updateComplete.then(() => {
      if (wanted.key === '') page?.reveal(wanted.from, wanted.to);
      else if (page === null) screen?.reveal?.(wanted.key, wanted.opens);
      else {
        tell(this.#space, 'comment-opened', { type: 'open', thread: wanted.key, keyed: false });
        tell(this.#space, 'thread-chosen', wanted.key);
      }
    });
  }
}
