/** Bytes cannot be frozen, so a part of a snapshot that has some is copied for each caller of a map's `get`. */

/** Frozen arrays and objects that are known to hold no bytes. Snapshots share most of theirs. */
const withoutBytes = new WeakSet<object>();

/** `value` itself, unless it holds bytes. */
export function withOwnBytes<T>(value: T): T {
  if (typeof value !== 'object' || value === null || withoutBytes.has(value)) return value;
  if (value instanceof Uint8Array) return value.slice() as T;
  const entries = Object.entries<unknown>(value as Record<string, unknown>);
  const own = entries.map(([key, item]) => [key, withOwnBytes(item)] as const);
  if (own.every(([, item], at) => Object.is(item, entries[at]?.[1]))) {
    withoutBytes.add(value);
    return value;
  }
  return Object.freeze(Array.isArray(value) ? own.map(([, item]) => item) : Object.fromEntries(own)) as T;
}
