/**
 * The waiters of a lock, in ordinary keys, as in etcd's `concurrency.Mutex`. Each has a lease, and
 * waits for the one whose lease was granted before its own. The queue gives only the order: the
 * machine's lock gives mutual exclusion, also against clients that do not queue.
 */
import { transactionOpsMax } from '../../base/limits.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { put, transaction, type Transaction } from '../../consensus/machine/commands.ts';
import type { StoreState } from './backend.ts';
import { decodeStored, encodeStored, systemPrefix } from './keys.ts';
import { storedIn } from './watch.ts';

/** So many of the longest keys fit into one command. */
const deletedMax = transactionOpsMax / 4;

const keyOf = (name: string, lease: number): string => systemPrefix('waiter', name) + String(lease);

function waitersOf({ machine, epochId }: StoreState, name: string) {
  const prefix = systemPrefix('waiter', name);
  return Array.from(storedIn(machine, prefixRange(prefix)), ([key, bytes]) => {
    const lease = Number(key.slice(prefix.length));
    return { key, lease, isAlive: machine.hasLease(lease) && decodeStored(bytes) === epochId };
  });
}

/** The lease of the waiter just before `lease`, or 0 if there is none. */
export const predecessorOf = (state: StoreState, name: string, lease: number): number =>
  Math.max(0, ...waitersOf(state, name).flatMap(one => (one.isAlive && one.lease < lease ? one.lease : [])));

export const enqueue = ({ epochId }: StoreState, name: string, lease: number): Transaction =>
  put(keyOf(name, lease), encodeStored(epochId));

/** Deletes the key of `lease`, if given, and those of waiters that have vanished. */
export function dequeue(state: StoreState, name: string, lease: number | undefined): Transaction | undefined {
  const keys = new Set(lease === undefined ? [] : [keyOf(name, lease)]);
  for (const { key, isAlive } of waitersOf(state, name))
    if (!isAlive && keys.size < deletedMax) keys.add(key);
  const deletions = [...keys].map(key => ({ type: 'delete', key }) as const);
  return keys.size === 0 ? undefined : transaction([], deletions);
}
