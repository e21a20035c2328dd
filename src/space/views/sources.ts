/**
 * The parts of a space in the form that view libraries want: a subscription, and a value that keeps
 * its identity until it changes.
 */
import { isEqual } from '../../base/sharing.ts';
import type { Value } from '../../crdt/value.ts';
import type { Present } from '../presence.ts';
import type { Space } from '../space.ts';
import type { SpaceStatus } from '../status.ts';

/** A document or a text. */
export interface Observable<State> {
  toJSON(): State;
  subscribe(notify: () => void): () => void;
}

/** The entries below a prefix; `undefined` until this copy has a state. */
export type StoreEntries<V = Value> = ReadonlyMap<string, V> | undefined;

export interface Source<State> {
  readonly subscribe: (notify: () => void) => () => void;
  readonly get: () => State;
}

export function documentSource<State>(document: Observable<State>): Source<State> {
  return { subscribe: notify => document.subscribe(notify), get: () => document.toJSON() };
}

export function statusSource(space: Space): Source<SpaceStatus> {
  return { subscribe: notify => space.watchStatus(notify), get: () => space.status };
}

export function presenceSource({ presence }: Space): Source<readonly Present[]> {
  let last: readonly Present[] = [];
  return {
    subscribe: notify => presence.subscribe(notify),
    get() {
      const others = presence.others();
      return isEqual(others, last) ? last : (last = others);
    },
  };
}

export function storeSource<V>({ store }: Space, prefix: string): Source<StoreEntries<V>> {
  let last: StoreEntries<V>;
  return {
    subscribe: notify =>
      store.watch(prefix, entries => {
        last = new Map(entries) as unknown as ReadonlyMap<string, V>;
        notify();
      }),
    get: () => last,
  };
}
