/** The responses that are being made or sent, so that a server that stops can finish them. */
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** One listener for each connection, however many requests it has sent ahead. */
const waiting = new WeakMap<Socket, Set<() => void>>();

/**
 * Calls `listener` when the response is sent, or its connection is gone. Node emits no `close` for a response that
 * is still queued behind another.
 */
export function onceOver(response: ServerResponse, listener: () => void): void {
  const { socket } = response.req;
  const ends = waiting.get(socket) ?? new Set();
  if (!waiting.has(socket))
    socket.once('close', () => {
      for (const end of ends) end();
    });
  const end = (): void => {
    if (ends.delete(end)) listener();
  };
  waiting.set(socket, ends.add(end));
  response.once('close', end);
}

export class OpenResponses {
  #count = 0;
  #whenNone = (): void => undefined;

  add(response: ServerResponse): void {
    this.#count++;
    onceOver(response, () => {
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
