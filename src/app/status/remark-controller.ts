/** Shows a brief message at the foot of the document, such as that a file or a picture was refused. */
import type { ReactiveControllerHost } from 'lit';

declare global {
  interface HTMLElementEventMap {
    /** A message for the user. */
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
