/** What an epoch of the Raft group had written when it lost to another, as programs see it (STORE16). */
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Value } from '../../crdt/value.ts';
import { appPrefix, conflictPrefix, systemKeysPrefix } from '../../replica/raft-group/store-keys.ts';
import { decodeStored } from '../../replica/store/keys.ts';
import { fieldOf } from '../../replica/store/records.ts';
import { followRange } from '../../replica/store/watch.ts';
import type { StoreConnection } from './connection.ts';

/** A committed write that a takeover has undone. */
export interface StoreConflict {
  /** For `dismissConflicts`. */
  readonly id: string;
  /**
   * `key`: a key of the program. `message`: one that was not delivered; `key` is its topic. `saga`: `key` is its
   * name, a slash and its id. `record`: another record of the store, such as `once/<id>`.
   */
  readonly kind: 'key' | 'message' | 'saga' | 'record';
  readonly key: string;
  /** What the losing side last wrote. Undefined if it deleted the key. */
  readonly lost: Value | undefined;
  /** What the store has now. */
  readonly value: Value | undefined;
}

const range = prefixRange(conflictPrefix);
/** Far below what a transaction can write. */
const dismissedAtOnce = 50;

/** @internal */
export function conflictsIn(machine: Machine): StoreConflict[] {
  const read = machine.range(range);
  return (read.ok ? read.items : []).map(({ key: storedKey, revision, value: bytes }) => {
    const key = storedKey.slice(storedKey.indexOf('/', conflictPrefix.length) + 1);
    const conflict = {
      id: `${revision} ${storedKey}`,
      lost: decodeStored(bytes),
      value: decodeStored(machine.get(key)?.value),
    };
    if (key.startsWith(appPrefix)) return { ...conflict, kind: 'key', key: key.slice(appPrefix.length) };
    const [, kind, length, rest = ''] = /^store\/(outbox|saga)\/(\d+):(.*)$/s.exec(key) ?? [];
    if (kind === 'outbox')
      return {
        ...conflict,
        kind: 'message',
        key: rest.slice(0, Number(length)),
        lost: fieldOf(conflict.lost ?? null, 'body'),
      };
    return kind === 'saga'
      ? { ...conflict, kind, key: rest }
      : { ...conflict, kind: 'record', key: key.slice(systemKeysPrefix.length) };
  });
}

/** @internal A conflict that was reported again since it was listed, with a later value, stays. */
export async function dismiss(
  connection: StoreConnection,
  conflicts: readonly StoreConflict[],
  signal: AbortSignal | undefined,
): Promise<void> {
  const listed = Array.from(conflicts, conflict => {
    const [, revision, key] = /^(\d+) (store\/conflict\/.*)$/s.exec(conflict.id) ?? [];
    if (key === undefined) throw new TypeError('dismissConflicts() takes a list from conflicts()');
    return { key, revision: Number(revision) };
  });
  for (let at = 0; at < listed.length; at += dismissedAtOnce)
    await connection.transact(tx => {
      for (const { key, revision } of listed.slice(at, at + dismissedAtOnce)) {
        // Reading it makes the commit depend on its revision.
        tx.getSystem(key);
        if (connection.session.state?.machine.get(key)?.revision === revision) tx.putSystem(key, undefined);
      }
    }, signal);
}

/** @internal Returns a function that counts them. The console hears of them, since a program may never ask. */
export function countConflicts({ session }: StoreConnection): () => number {
  const keys = new Set<string>();
  followRange(session, range, changes => {
    const before = keys.size;
    for (const { key, value } of changes)
      if (value === undefined) keys.delete(key);
      else keys.add(key);
    if (before === 0 && keys.size > 0)
      console.warn(
        'Peerloom: a takeover has undone commits of the store. store.conflicts() lists their writes.',
      );
  });
  return () => keys.size;
}
