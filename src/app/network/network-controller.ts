/** Keeps an `Observer` running while the network view is shown. */
import type { ReactiveControllerHost } from 'lit';
import { Following } from '../../ui/following.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { Observer, type NetworkSample } from './observer.ts';

export class NetworkController {
  readonly #host: ReactiveControllerHost;
  readonly #following: Following<Observer>;
  #session: SpaceSession | undefined;

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    this.#following = new Following(host, observer =>
      observer.watch(() => document.hidden || host.requestUpdate()),
    );
  }

  get sample(): NetworkSample | undefined {
    return this.#following.target?.sample;
  }

  follow(session: SpaceSession): void {
    if (session === this.#session) return;
    this.#session = session;
    this.#following.follow(new Observer(session));
  }

  /** Called after a control has changed, so that the view responds at once. */
  read(): void {
    this.#following.target?.read();
    this.#host.requestUpdate();
  }
}
