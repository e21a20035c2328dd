/** `peerloom/lit`: reactive controllers that update an element when a part of a space changes. */
import type { Value } from '../crdt/value.ts';
import type { Present } from './presence.ts';
import type { Space } from './space.ts';
import type { SpaceStatus } from './status.ts';
import {
  documentSource,
  presenceSource,
  statusSource,
  storeSource,
  type Observable,
  type Source,
  type StoreEntries,
} from './views/sources.ts';

export type { Observable, StoreEntries } from './views/sources.ts';

/** What the controllers need of Lit's `ReactiveControllerHost`. */
export interface ControllerHost {
  addController(controller: { hostConnected(): void; hostDisconnected(): void }): void;
  requestUpdate(): void;
}

/** Follows a value while its host is connected. */
export class SpaceController<State> {
  readonly #source: Source<State>;

  protected constructor(host: ControllerHost, source: Source<State>) {
    this.#source = source;
    let unsubscribe: (() => void) | undefined;
    host.addController({
      hostConnected() {
        unsubscribe = source.subscribe(() => host.requestUpdate());
        // The value may have changed while the host was detached.
        host.requestUpdate();
      },
      hostDisconnected: () => unsubscribe?.(),
    });
  }

  /** The same object until it changes. */
  get value(): State {
    return this.#source.get();
  }
}

/**
 * Updates its host when a document changes. `value` is the snapshot of a document, or the string of a
 * text.
 *
 * @group Start here
 * @example
 * ```ts
 * import { LitElement, html } from 'lit';
 * import { DocumentController } from 'peerloom/lit';
 * import { openSpace } from 'peerloom/space';
 *
 * const poll = (await openSpace()).document<{ votes: number }>('poll');
 * class VoteCount extends LitElement {
 *   readonly #poll = new DocumentController(this, poll);
 *   override render() {
 *     return html`Votes: ${this.#poll.value.votes ?? 0}`;
 *   }
 * }
 * customElements.define('vote-count', VoteCount);
 *
 * const element = document.body.appendChild(new VoteCount());
 * poll.counter('votes').add(1);
 * await element.updateComplete;
 * console.log(element.shadowRoot?.textContent); // Votes: 1
 * ```
 */
export class DocumentController<State> extends SpaceController<State> {
  constructor(host: ControllerHost, document: Observable<State>) {
    super(host, documentSource(document));
  }
}

/** `value` is `space.status`. */
export class StatusController extends SpaceController<SpaceStatus> {
  constructor(host: ControllerHost, space: Space) {
    super(host, statusSource(space));
  }
}

/** `value` is everybody else who is present. */
export class PresenceController extends SpaceController<readonly Present[]> {
  constructor(host: ControllerHost, space: Space) {
    super(host, presenceSource(space));
  }
}

/** `value` is the store's entries whose keys begin with `prefix`; `undefined` until this copy has a state. */
export class StoreController<V = Value> extends SpaceController<StoreEntries<V>> {
  constructor(host: ControllerHost, space: Space, prefix = '') {
    super(host, storeSource<V>(space, prefix));
  }
}
