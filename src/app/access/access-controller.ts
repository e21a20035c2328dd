/** Loads a space's access lists (`Locks`) for a component, and re-renders it when they change. */
import type { ReactiveControllerHost } from 'lit';
import type { Locks } from '../../space/access/api.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { Following } from '../../ui/following.ts';

export class AccessController {
  readonly #host: ReactiveControllerHost;
  readonly #following: Following<Locks>;
  #session: Pick<SpaceSession, 'locks'> | undefined;
  hasFailed = false;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    this.#following = new Following(host, access => access.subscribe(() => host.requestUpdate()));
  }

  /** Undefined until they are loaded. */
  get locks(): Locks | undefined {
    return this.#following.target;
  }

  /** After a failure, `again` loads them once more. */
  follow(session: Pick<SpaceSession, 'locks'> | undefined, again = false): void {
    if (session === undefined || (session === this.#session && !(again && this.hasFailed))) return;
    this.#session = session;
    this.hasFailed = false;
    void session
      .locks()
      .then(
        access => this.#following.follow(access),
        (error: unknown) => {
          console.error(error);
          this.hasFailed = true;
        },
      )
      .then(() => this.#host.requestUpdate());
  }
}
