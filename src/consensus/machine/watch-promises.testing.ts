/**
 * What a watch promises, and a judge that says which promise is broken. etcd's robustness tests
 * check the same promises (etcd-io/etcd, tests/robustness/validate). The judge keeps everything
 * that was ever written, so it is for tests only.
 */

/** A change of one key. */
export interface Written {
  readonly key: string;
  /** Undefined if it was deleted. */
  readonly value: string | undefined;
  readonly revision: number;
}
export interface Before {
  readonly value: string;
  readonly revision: number;
  /** How often the key had been written since it was created. */
  readonly version: number;
}
/** A change as a watcher was told about it. */
export interface Told extends Written {
  readonly created: boolean;
  /** Undefined if nothing was there, or if nothing was said about it. */
  readonly before: Before | undefined;
}
/** What a watcher got at one time. */
export interface Response {
  readonly events: readonly Told[];
  /** Says that everything up to this revision has been told. */
  readonly progress: number | undefined;
}
export interface Watched {
  readonly matches: (key: string) => boolean;
  /** Undefined: whatever comes from then on. */
  readonly from: number | undefined;
  /** No revision of this store has two changes. */
  readonly oneEventARevision?: boolean;
  readonly got: readonly Response[];
}

type IsBroken = (watched: Watched, history: readonly Told[]) => boolean;

/** The order in which the judge checks them: each may rely on those before it. */
const promises = {
  /** Only what the watcher asked for. */
  Filter: ({ matches, got }) => eventsOf(got).some(({ key }) => !matches(key)),
  Ordered: ({ got }) => fallsSomewhere(eventsOf(got).map(({ revision }) => revision)),
  Unique: ({ got, oneEventARevision = false }) =>
    hasTwice(eventsOf(got).map(({ key, revision }) => (oneEventARevision ? revision : `${revision} ${key}`))),
  /** A whole revision at once. */
  Atomic: ({ got }) => {
    const lists = got.map(({ events }) => events).filter(events => events.length > 0);
    return lists.some((events, at) => lists[at - 1]?.at(-1)?.revision === events[0]?.revision);
  },
  /** After a progress note, nothing from before it follows. */
  Bookmarkable: ({ got }) => {
    let [noted, told] = [0, 0];
    for (const { events, progress } of got) {
      if (events.some(({ revision }) => revision <= noted)) return true;
      told = events.at(-1)?.revision ?? told;
      if (progress === undefined) continue;
      if (progress < Math.max(noted, told)) return true;
      noted = progress;
    }
    return false;
  },
  /** The watch begins with the first change from the revision that was asked for. */
  Resumable: ({ matches, from, got }, history) => {
    if (from === undefined) return false;
    const [first] = eventsOf(got);
    const expected = history.find(({ key, revision }) => revision >= from && matches(key));
    if (first === undefined || expected === undefined) return false;
    return !isSame(first, expected) || first.created !== expected.created;
  },
  /** Nothing between the first and the last change is left out, and nothing is made up. */
  Reliable: ({ matches, got, from = firstOf(got) }, history) => {
    const told = eventsOf(got);
    const upTo = Math.max(
      ...told.map(({ revision }) => revision),
      ...got.map(({ progress = 0 }) => progress),
    );
    const expected = history.filter(
      ({ key, revision }) => revision >= from && revision <= upTo && matches(key),
    );
    return told.length !== expected.length || told.some((event, at) => !isSame(event, expected[at]));
  },
  PrevKV: ({ got }, history) =>
    eventsOf(got).some(event => {
      const [said, stood] = [event.before, history.find(known => isSame(event, known))?.before];
      if (said === undefined) return false;
      return (
        said.value !== stood?.value || said.revision !== stood.revision || said.version !== stood.version
      );
    }),
  IsCreate: ({ got }, history) =>
    eventsOf(got).some(event => event.created !== history.find(known => isSame(event, known))?.created),
} as const satisfies Record<string, IsBroken>;

export type WatchPromise = keyof typeof promises;
export const watchPromises = Object.keys(promises) as readonly WatchPromise[];

/** `written`: every change, in order. */
export function brokenPromise(
  written: readonly Written[],
  watches: readonly Watched[],
): WatchPromise | undefined {
  const history = remember(written);
  return watchPromises.find(name => watches.some(watched => promises[name](watched, history)));
}

/** The same changes, with what stood there before each. */
function remember(written: readonly Written[]): readonly Told[] {
  const store = new Map<string, Before>();
  return written.map(change => {
    const { key, value, revision } = change;
    const before = store.get(key);
    if (value === undefined) store.delete(key);
    else store.set(key, { value, revision, version: (before?.version ?? 0) + 1 });
    return { ...change, created: value !== undefined && before === undefined, before };
  });
}

const eventsOf = (got: readonly Response[]): readonly Told[] => got.flatMap(({ events }) => events);

/** If nobody asked for a revision, a watch begins with the first thing that it tells. */
function firstOf(got: readonly Response[]): number {
  for (const { events, progress } of got) {
    const first = events[0]?.revision ?? (progress === undefined ? undefined : progress + 1);
    if (first !== undefined) return first;
  }
  return Infinity;
}
function isSame(one: Written, other: Written | undefined): boolean {
  return one.key === other?.key && one.value === other.value && one.revision === other.revision;
}
const fallsSomewhere = (numbers: readonly number[]): boolean =>
  numbers.some((number, at) => number < (numbers[at - 1] ?? 0));
const hasTwice = (names: readonly unknown[]): boolean => new Set(names).size < names.length;
