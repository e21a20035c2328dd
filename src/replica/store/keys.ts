/**
 * Where `space.store` lies in the Raft group's store, and how its values are encoded:
 * docs/protocols/agreement.md.
 */
import { utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { KeyRange } from '../../consensus/machine/commands.ts';
import { immutable, readValue, writeValue, type Value } from '../../crdt/value.ts';
import { appPrefix, headPrefix } from '../raft-group/store-keys.ts';

export { appPrefix, headPrefix };

/** Leaves room for a prefix within `storeKeyBytesMax`. */
const nameBytesMax = 900;
const version = 1;

/** Throws unless `name` can be stored as it is. `what` names it in the error. */
export function checkedName(name: unknown, what: string, bytesMax = nameBytesMax): string {
  if (typeof name !== 'string') throw new TypeError(`${what} must be a string; got ${typeof name}`);
  if (!name.isWellFormed()) throw new TypeError(`${what} must not contain a lone surrogate`);
  const bytes = utf8(name).length;
  if (bytes > bytesMax) throw new RangeError(`${what} has at most ${bytesMax} bytes; got ${bytes}`);
  return name;
}
/** For names and ids of which one key may hold two. */
export const checkedId = (id: unknown, what: string): string => checkedName(id, what, 256);
/**
 * The prefix of the records of one outbox, saga, participant or lock. With its length, no name is a prefix of
 * another.
 */
export const systemPrefix = (
  kind: 'outbox' | 'saga' | 'participant' | 'reservation' | 'waiter',
  name: string,
): string => `store/${kind}/${name.length}:${name}/`;
export const appKey = (key: string): string => appPrefix + checkedName(key, 'a key');
export const appRange = (prefix: string): KeyRange =>
  prefixRange(appPrefix + checkedName(prefix, 'a prefix'));

export function encodeStored(value: Value): Uint8Array {
  const writer = new Writer().byte(version);
  writeValue(writer, value);
  const bytes = writer.finish();
  // Replacing lone surrogates can put an object's keys out of order, and it would then read as absent.
  if (decodeStored(bytes) === undefined)
    throw new TypeError('the keys of an object must not contain a lone surrogate');
  return bytes;
}

const decoded = new WeakMap<Uint8Array, Value>();

/** Bytes of a later version, or of a changed client, read as absent. */
export function decodeStored(bytes: Uint8Array | undefined): Value | undefined {
  if (bytes === undefined) return undefined;
  if (!decoded.has(bytes)) {
    const read = decode(bytes, reader =>
      reader.byte() === version ? readValue(reader) : reader.fail('unknown version of a value'),
    );
    if (read.ok) decoded.set(bytes, read.value);
  }
  return immutable(decoded.get(bytes));
}

/** Stored entries below `appPrefix`, as a program sees them. */
export function appEntries(entries: Iterable<readonly [string, Uint8Array | undefined]>): Map<string, Value> {
  const found = new Map<string, Value>();
  for (const [key, bytes] of entries) {
    const value = decodeStored(bytes);
    if (value !== undefined) found.set(key.slice(appPrefix.length), value);
  }
  return found;
}
