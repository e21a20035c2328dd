/** `peerloom/react`: hooks that render a component again when a part of a space changes. */
import { useEffect, useId, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { Value } from '../crdt/value.ts';
import type { OpenOptions } from './index.ts';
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

/** What `useSpace` returns. While the space is opening, both are `undefined`. */
export interface OpenedSpace {
  readonly space: Space | undefined;
  /** Why it could not be opened; usually an `OpenFailure`. */
  readonly error: unknown;
}

const opening: OpenedSpace = { space: undefined, error: undefined };

/**
 * Opens a space in the browser while the component is mounted, and again if the content of `options` changes.
 * StrictMode and hot reloads open no second peer, and without a link or a name they keep the space that was begun.
 */
export function useSpace(options: Omit<OpenOptions, 'signal'> = {}): OpenedSpace {
  const instance = useId();
  const key = JSON.stringify(options);
  const begunLink = useRef<string | undefined>(undefined);
  const [opened, setOpened] = useState<OpenedSpace & { readonly key: string }>();
  useEffect(() => {
    const unmounted = new AbortController();
    const { signal } = unmounted;
    const wanted = JSON.parse(key) as OpenOptions;
    // StrictMode's first effect has ended before this import has, so it opens nothing.
    const pending = import('./index.ts').then(({ openSpace }) =>
      openSpace({
        instance,
        ...wanted,
        link: wanted.link ?? (wanted.name === undefined ? begunLink.current : undefined),
        signal,
      }),
    );
    pending.then(
      space => {
        if (wanted.link === undefined && wanted.name === undefined) begunLink.current = space.link;
        if (!signal.aborted) setOpened({ key, space, error: undefined });
      },
      (error: unknown) => {
        if (!signal.aborted) setOpened({ key, space: undefined, error });
      },
    );
    return () => {
      unmounted.abort();
      setOpened(undefined);
      // A failure to close is reported as unhandled. One to open was shown above.
      void pending.then(
        space => space.close(),
        () => undefined,
      );
    };
  }, [instance, key]);
  return opened?.key === key ? opened : opening;
}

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
