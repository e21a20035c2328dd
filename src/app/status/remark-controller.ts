/** A remark at the foot of the document for a moment: that a file was not taken, or a picture. */
import type { ReactiveControllerHost } from 'lit';

declare global {
  interface HTMLElementEventMap {
    /** Words for the person who writes. */
    'remark-made': CustomEvent<string>;
  }
}

const saidMs = 8000;

export class RemarkController {
  said: string | undefined;
  readonly #host: ReactiveControllerHost;
  #timer: number | undefined;

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    host.addEventListener('remark-made', ({ detail }) => this.say(detail));
  }

  say(words: string): void {
    this.#show(words);
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#show(undefined), saidMs);
  }
  #show(words: string | undefined): void {
    this.said = words;
    this.#host.requestUpdate();
  }
}
