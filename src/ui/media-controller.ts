/** Lets a component follow a media query. */
import { unsafeCSS } from 'lit';
import type { ReactiveController, ReactiveControllerHost } from 'lit';

/**
 * On such a screen, a phone on its side included, side panels open over the page, and the status moves to a
 * bar at the bottom.
 */
export const phone = '(max-width: 699px), (max-height: 479px)';
/** The same for `@media` in styles. */
export const onPhone = unsafeCSS(phone);
/** Wide enough for the People panel beside the page. */
export const wide = '(min-width: 900px) and (min-height: 480px)';

export class MediaController implements ReactiveController {
  readonly #query: MediaQueryList;
  readonly #changed: () => void;

  constructor(host: ReactiveControllerHost, query: string) {
    this.#query = matchMedia(query);
    this.#changed = () => host.requestUpdate();
    host.addController(this);
  }
  get matches(): boolean {
    return this.#query.matches;
  }
  hostConnected(): void {
    this.#query.addEventListener('change', this.#changed);
  }
  hostDisconnected(): void {
    this.#query.removeEventListener('change', this.#changed);
  }
}
