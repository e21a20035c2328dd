/** The responses that are being made or sent, so that a server that stops can finish them. */
import type { ServerResponse } from 'node:http';

export class OpenResponses {
  #count = 0;
  #whenNone = (): void => undefined;

  add(response: ServerResponse): void {
    this.#count++;
    response.once('close', () => {
      if (--this.#count === 0) this.#whenNone();
    });
  }

  /** Resolves when none is open, or after `withinMs`. */
  async ended(withinMs: number): Promise<void> {
    if (this.#count === 0) return;
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>(resolve => {
      this.#whenNone = resolve;
      timer = setTimeout(resolve, withinMs);
    });
    clearTimeout(timer);
  }
}
