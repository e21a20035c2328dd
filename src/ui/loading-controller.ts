/** Renders a part of a component whose code is loaded when it is first shown. */
import {
  html,
  nothing,
  type ReactiveController,
  type ReactiveControllerHost,
  type TemplateResult,
} from 'lit';
import { strings } from './loading-strings.ts';

type Retry = (load: () => Promise<unknown>) => Promise<unknown>;

export class LoadingController implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #retry: Retry;
  readonly #loaded = new Map<() => Promise<unknown>, unknown>();
  readonly #failed = new Set<() => Promise<unknown>>();

  /** `retry`: repeats a load that has failed, until it succeeds. */
  constructor(host: ReactiveControllerHost, retry: Retry) {
    this.#host = host;
    this.#retry = retry;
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
    const arrived = (loaded: unknown): void => {
      this.#loaded.set(load, loaded);
      this.#host.requestUpdate();
    };
    this.#loaded.set(load, undefined);
    load().then(arrived, (error: unknown) => {
      console.error(error);
      if (!this.#failed.has(load)) void this.#retry(load).then(arrived);
      this.#failed.add(load);
      this.#host.requestUpdate();
    });
  }
}
