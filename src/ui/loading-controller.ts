/** Renders a part of a component whose code is loaded when it is first shown. */
import {
  html,
  nothing,
  type ReactiveController,
  type ReactiveControllerHost,
  type TemplateResult,
} from 'lit';
import { strings } from './loading-strings.ts';

export class LoadingController implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #loaded = new Map<() => Promise<unknown>, unknown>();
  readonly #failed = new Set<() => Promise<unknown>>();

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }
  hostConnected(): void {
    // Nothing is loaded before it is shown.
  }

  /**
   * Shows nothing while `load` is under way. Always pass the same function. A failure can be
   * retried.
   */
  show<T>(load: () => Promise<T>, draw: (loaded: T) => TemplateResult): TemplateResult | typeof nothing {
    const loaded = this.#loaded.get(load) as T | undefined;
    if (loaded !== undefined) return draw(loaded);
    if (!this.#loaded.has(load)) this.#ask(load);
    if (!this.#failed.has(load)) return nothing;
    return html`<div class="unknown">
      <p>${strings.partAppDid}</p>
      <button type="button" class="button" @click=${() => this.#ask(load)}>${strings.tryAgain}</button>
    </div>`;
  }

  #ask(load: () => Promise<unknown>): void {
    this.#loaded.set(load, undefined);
    load().then(
      loaded => {
        this.#loaded.set(load, loaded);
        this.#host.requestUpdate();
      },
      (error: unknown) => {
        console.error(error);
        this.#failed.add(load);
        this.#host.requestUpdate();
      },
    );
  }
}
