/** `peerloom/svelte`: the parts of a space as Svelte's readable stores. It imports nothing of Svelte. */
import type { Present } from './presence.ts';
import type { Space } from './space.ts';
import type { SpaceStatus } from './status.ts';
import {
  documentSource,
  presenceSource,
  statusSource,
  type Observable,
  type Source,
} from './views/sources.ts';

export type { Observable } from './views/sources.ts';

/** Svelte's store contract, so `$store` works in a component. */
export interface Readable<State> {
  /** Calls `run` at once, and with each new value. Returns a function that unsubscribes. */
  subscribe(run: (value: State) => void): () => void;
}

function readable<State>({ subscribe, get }: Source<State>): Readable<State> {
  return {
    subscribe(run) {
      let last = get();
      const stop = subscribe(() => {
        if (get() === last) return;
        last = get();
        run(last);
      });
      run(last);
      return stop;
    },
  };
}

/**
 * The snapshot of a document, or the string of a text. Unchanged parts keep their identity.
 *
 * @group Start here
 * @example
 * ```ts
 * import { openSpace } from 'peerloom/space';
 * import { documentStore } from 'peerloom/svelte';
 *
 * const poll = (await openSpace()).document<{ votes: number }>('poll');
 * const snapshot = documentStore(poll); // in a component: {$snapshot.votes}
 * poll.counter('votes').add(1);
 * snapshot.subscribe(({ votes }) => console.log(votes)); // 1
 * ```
 */
export function documentStore<State>(document: Observable<State>): Readable<State> {
  return readable(documentSource(document));
}

/** `space.status`. */
export function statusStore(space: Space): Readable<SpaceStatus> {
  return readable(statusSource(space));
}

/** Everybody else who is present. */
export function presenceStore(space: Space): Readable<readonly Present[]> {
  return readable(presenceSource(space));
}
