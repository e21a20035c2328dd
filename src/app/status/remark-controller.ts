/** Shows a brief message at the foot of the document, such as that a file or a picture was refused. */
import type { ReactiveControllerHost } from 'lit';

declare global {
  interface HTMLElementEventMap {
    /** A message for the user. */
    'remark-made': CustomEvent<string>;
  }
}

const shownMs = 8000;

export class RemarkController {
  message: string | undefined;
  readonly #host: ReactiveControllerHost;
  #timer: number | undefined;

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    host.addEventListener('remark-made', ({ detail }) => this.show(detail));
  }

  show(message: string): void {
    this.#show(message);
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#show(undefined), shownMs);
  }
  #show(message: string | undefined): void {
    this.message = message;
    this.#host.requestUpdate();
  }
}
