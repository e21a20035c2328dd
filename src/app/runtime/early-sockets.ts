/**
 * Opens signaling sockets early. Opening a socket and learning who is in the room takes longer than loading
 * the code that uses it, so a page in a hurry opens the socket first. Each socket is handed out once, with
 * everything that it has received.
 */
import { sendingFirst } from '../../net/webrtc/send-first.ts';

/**
 * More messages than a room sends before a page's code has loaded. If somebody floods the socket, it is
 * closed, and a new one is opened later.
 */
const receivedMax = 256;

interface Early {
  readonly socket: WebSocket;
  readonly received: MessageEvent[];
}

export class EarlySockets {
  readonly #early = new Map<string, Early>();
  readonly #opened: PromiseWithResolvers<void> = Promise.withResolvers();
  /** Resolves when `first` has been sent on one of them. */
  readonly opened = this.#opened.promise;

  open(urls: readonly string[]): void {
    for (const url of urls) {
      const early: Early = { socket: new WebSocket(url), received: [] };
      early.socket.onmessage = message => {
        if (early.received.push(message) > receivedMax) early.socket.close();
      };
      this.#early.set(url, early);
    }
  }

  /** Call it in the same turn as `open` or soon after, and before any socket is taken. */
  sendFirst(first: string): void {
    for (const { socket } of this.#early.values()) {
      const send = (): void => {
        socket.send(first);
        this.#opened.resolve();
      };
      if (socket.readyState === WebSocket.OPEN) send();
      else socket.onopen = send;
    }
  }

  /**
   * A socket on which `first` has been or will be sent. A new one, if none was opened before or the opened
   * one was lost.
   */
  take(url: string, first: string): WebSocket {
    const early = this.#early.get(url);
    this.#early.delete(url);
    if (early === undefined || early.socket.readyState > WebSocket.OPEN)
      return sendingFirst(new WebSocket(url), first);
    const { socket, received: heard } = early;
    socket.onmessage = null;
    // The caller listens by then.
    queueMicrotask(() => {
      for (const message of heard) socket.onmessage?.(message);
    });
    return socket;
  }

  close(): void {
    for (const { socket } of this.#early.values()) socket.close();
    this.#early.clear();
  }
}
