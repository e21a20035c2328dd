/** A watch on a range of a program's keys. It continues through compactions and takeovers. */
import { equalBytes } from '../../base/bytes.ts';
import type { KeyRange, Version } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { Watch } from '../../consensus/machine/watch.ts';
import type { Value } from '../../crdt/value.ts';
import { appEntries, appPrefix, decodeStored } from './keys.ts';
import type { StoreSession } from './session.ts';

export interface StoreChange {
  readonly key: string;
  /** Undefined if the key was deleted. */
  readonly value: Value | undefined;
}
export interface StoreUpdate {
  /** In the order of their commits, and only whole transactions. */
  readonly changes: readonly StoreChange[];
  /**
   * The single commits are not known, so `changes` is the difference from the last call: in the
   * first call, after a long absence, and after a takeover.
   */
  readonly isReset: boolean;
}
export type StoreWatcher = (entries: Map<string, Value>, update: StoreUpdate) => void;

type Stored = ReadonlyMap<string, Uint8Array | undefined>;

export function storedIn(machine: Machine, range: KeyRange): Stored {
  const read = machine.range(range);
  return new Map(read.ok ? read.items.map(({ key, value }) => [key, value]) : []);
}

/** The first call comes with the next poll at which there is a state. Returns a function that stops the watch. */
export function watchRange(session: StoreSession, range: KeyRange, notify: StoreWatcher): () => void {
  let last: { readonly charterId: string; readonly watch: Watch } | undefined;
  let stored: Stored = new Map();
  return session.onPoll(() => {
    const { state } = session;
    if (state === undefined) return;
    const { machine, charterId } = state;
    const watched = last?.charterId === charterId ? machine.take(last.watch, Infinity) : undefined;
    if (watched?.ok === true && watched.changes.length === 0) return;
    const before = stored;
    stored = storedIn(machine, range);
    last = { charterId, watch: new Watch(range, machine.revision + 1) };
    const changes = (watched?.ok === true ? watched.changes : difference(before, stored)).map(
      ({ key, value }) => ({
        key: key.slice(appPrefix.length),
        value: decodeStored(value),
      }),
    );
    notify(appEntries(stored), { changes, isReset: watched?.ok !== true });
  });
}

function difference(before: Stored, now: Stored): Pick<Version, 'key' | 'value'>[] {
  return [...new Set([...before.keys(), ...now.keys()])].sort().flatMap(key => {
    const [old, value] = [before.get(key), now.get(key)];
    return old !== undefined && value !== undefined && equalBytes(old, value) ? [] : [{ key, value }];
  });
}
