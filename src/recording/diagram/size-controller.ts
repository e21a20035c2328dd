/** Tracks a component's size in pixels, and renders it again when that changes. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Size } from './geometry.ts';

export class SizeController implements ReactiveController {
  size: Size = { width: 0, height: 0 };
  readonly #host: HTMLElement;
  readonly #observer: ResizeObserver;

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    this.#observer = new ResizeObserver(([entry]) => {
      if (entry === undefined) return;
      const { width, height } = entry.contentRect;
      this.size = { width, height };
      host.requestUpdate();
    });
    host.addController(this);
  }
  hostConnected(): void {
    this.#observer.observe(this.#host);
  }
  hostDisconnected(): void {
    this.#observer.disconnect();
  }
}
