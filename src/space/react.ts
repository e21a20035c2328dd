/** `peerloom/react`: hooks that render a component again when a part of a space changes. */
import { useMemo, useSyncExternalStore } from 'react';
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

function useSource<State>(create: () => Source<State>, dependencies: readonly unknown[]): State {
  const { subscribe, get } = useMemo(create, dependencies);
  return useSyncExternalStore(subscribe, get, get);
}

/**
 * The snapshot of a document, or the string of a text. Unchanged parts keep their identity.
 *
 * @group Start here
 * @example
 * ```ts
 * import { useDocument } from 'peerloom/react';
 * import { openSpace } from 'peerloom/space';
 * import { createElement } from 'react';
 * import { flushSync } from 'react-dom';
 * import { createRoot } from 'react-dom/client';
 *
 * const poll = (await openSpace()).document<{ votes: number }>('poll');
 * function Votes() {
 *   const { votes = 0 } = useDocument(poll);
 *   return `Votes: ${votes}`;
 * }
 *
 * const main = document.body.appendChild(document.createElement('main'));
 * flushSync(() => createRoot(main).render(createElement(Votes)));
 * flushSync(() => poll.counter('votes').add(1));
 * console.log(main.textContent); // Votes: 1
 * ```
 */
export function useDocument<State>(document: Observable<State>): State {
  return useSource(() => documentSource(document), [document]);
}

/** `space.status`. */
export function useStatus(space: Space): SpaceStatus {
  return useSource(() => statusSource(space), [space]);
}

/** Everybody else who is present. */
export function usePresence(space: Space): readonly Present[] {
  return useSource(() => presenceSource(space), [space]);
}

/** The store's entries whose keys begin with `prefix`; `undefined` until this copy has a state. */
export function useStore<V = Value>(space: Space, prefix = ''): StoreEntries<V> {
  return useSource(() => storeSource<V>(space, prefix), [space, prefix]);
}
