/** A watch on a range of a program's keys. It continues through compactions and takeovers. */
import { equalBytes } from '../../base/bytes.ts';
import type { KeyRange, Version } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { Watch } from '../../consensus/machine/watch.ts';
import type { Value } from '../../crdt/value.ts';
import { appEntries, appPrefix, decodeStored } from './keys.ts';
import type { StoreSession } from './session.ts';

/** A key's new value; undefined if it was deleted. */
export interface StoreChange {
  readonly key: string;
  /** Undefined if the key was deleted. */
  readonly value: Value | undefined;
}
/** What has changed since a watcher was last called. */
export interface StoreUpdate {
  /** In the order of their commits, and only whole transactions. */
  readonly changes: readonly StoreChange[];
  /**
   * The single commits are not known, so `changes` is the difference from the last call: in the
   * first call, after a long absence, and after a takeover.
   */
  readonly isReset: boolean;
}
/** Receives the watched entries, and what has changed in them. */
export type StoreWatcher = (entries: Map<string, Value>, update: StoreUpdate) => void;

type Stored = ReadonlyMap<string, Uint8Array | undefined>;

export function storedIn(machine: Machine, range: KeyRange): Stored {
  const read = machine.range(range);
  return new Map(read.ok ? read.items.map(({ key, value }) => [key, value]) : []);
}

type StoredChange = Pick<Version, 'key' | 'value'>;

/**
 * Reports what changes in `range`, at a cost that does not depend on its size, except in a reset. The
 * first call comes with the next poll at which there is a state. Returns a function that stops this.
 */
export function followRange(
  session: StoreSession,
  range: KeyRange,
  notify: (changes: readonly StoredChange[], isReset: boolean, machine: Machine) => void,
): () => void {
  let last: { readonly epochId: string; readonly watch: Watch } | undefined;
  const stored = new Map<string, Uint8Array>();
  return session.onPoll(() => {
    const { state } = session;
    if (state === undefined) return;
    const { machine, epochId } = state;
    const watched = last?.epochId === epochId ? machine.take(last.watch, Infinity) : undefined;
    if (watched?.ok === true && watched.changes.length === 0) return;
    last = { epochId, watch: new Watch(range, machine.revision + 1) };
    const changes = watched?.ok === true ? watched.changes : difference(stored, storedIn(machine, range));
    for (const { key, value } of changes)
      if (value === undefined) stored.delete(key);
      else stored.set(key, value);
    notify(changes, watched?.ok !== true, machine);
  });
}

const updateOf = (changes: readonly StoredChange[], isReset: boolean): StoreUpdate => ({
  changes: changes.map(({ key, value }) => ({
    key: key.slice(appPrefix.length),
    value: decodeStored(value),
  })),
  isReset,
});

/** `followRange` for a program's keys. */
export const watchChanges = (
  session: StoreSession,
  range: KeyRange,
  notify: (update: StoreUpdate) => void,
): (() => void) => followRange(session, range, (changes, isReset) => notify(updateOf(changes, isReset)));

/** The same, and reads the whole range for each call. */
export const watchRange = (session: StoreSession, range: KeyRange, notify: StoreWatcher): (() => void) =>
  followRange(session, range, (changes, isReset, machine) =>
    notify(appEntries(storedIn(machine, range)), updateOf(changes, isReset)),
  );

function difference(before: Stored, now: Stored): StoredChange[] {
  return [...new Set([...before.keys(), ...now.keys()])].sort().flatMap(key => {
    const [old, value] = [before.get(key), now.get(key)];
    return old !== undefined && value !== undefined && equalBytes(old, value) ? [] : [{ key, value }];
  });
}
