/** Hides a success notice once the user has had time to read it. */
import type { ReactiveControllerHost } from 'lit';

export const goodNewsMs = 12_000;

export class ExpiryController {
  readonly #host: Element;
  readonly #expired: () => void;
  #news: unknown;
  #timer: number | undefined;

  constructor(host: ReactiveControllerHost & Element, expired: () => void) {
    this.#host = host;
    this.#expired = expired;
    host.addController({ hostDisconnected: () => this.show(undefined) });
  }

  /** `news`: identifies what is shown; undefined if there is no good news. */
  show(news: unknown): void {
    if (news === this.#news) return;
    this.#news = news;
    window.clearTimeout(this.#timer);
    if (news !== undefined) this.#wait();
  }

  /** Time in a hidden tab does not count, and a button that has the focus is not taken away. */
  #wait(): void {
    const wasHidden = document.hidden;
    this.#timer = window.setTimeout(() => {
      if (wasHidden || document.hidden || this.#host.matches(':focus-within')) this.#wait();
      else this.#expired();
    }, goodNewsMs);
  }
}
