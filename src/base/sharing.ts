/** Structural sharing: a snapshot reuses each part of the last one that is still equal, so that views can skip it. */

type Parts = Record<string, unknown>;

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** For plain data and bytes. It stops at the first difference, and skips parts that are the same object. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isObject(a) || !isObject(b)) return false;
  if (Array.isArray(a) !== Array.isArray(b) || ArrayBuffer.isView(a) !== ArrayBuffer.isView(b)) return false;
  if (Array.isArray(a) || ArrayBuffer.isView(a)) {
    const [left, right] = [a as unknown[], b as unknown[]];
    if (left.length !== right.length) return false;
    // `every` takes ten times as long.
    for (let at = 0; at < left.length; at++)
      if (left[at] !== right[at] && !isEqual(left[at], right[at])) return false;
    return true;
  }
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every(key => Object.hasOwn(b, key) && isEqual((a as Parts)[key], (b as Parts)[key]))
  );
}

/**
 * `last` if it equals `next`. Otherwise `next`, frozen in place, with the equal parts of `last`. A part that is
 * frozen already is a snapshot of its own, and is taken or left as a whole.
 */
export function shared<Data>(last: unknown, next: Data): Data {
  if (!isObject(next)) return next;
  if (Object.isFrozen(next) || ArrayBuffer.isView(next)) return isEqual(last, next) ? (last as Data) : next;
  const before = (isObject(last) ? last : {}) as Parts;
  // Items after an insertion or a deletion have moved by this much.
  const shift = Array.isArray(last) && Array.isArray(next) ? last.length - next.length : 0;
  const parts = next as Parts;
  const keys = Object.keys(next);
  let isSame = isObject(last) && Array.isArray(last) === Array.isArray(next) && !ArrayBuffer.isView(last);
  for (const key of keys) {
    const was = Object.hasOwn(before, key) ? before[key] : undefined;
    if (isObject(parts[key])) parts[key] = shared(was, parts[key]);
    if (shift !== 0 && parts[key] !== was) parts[key] = shared(before[Number(key) + shift], parts[key]);
    isSame &&= Object.is(parts[key], was) && (was !== undefined || Object.hasOwn(before, key));
  }
  return isSame && keys.length === Object.keys(before).length ? (last as Data) : Object.freeze(next);
}

/** `last` if it has the very same objects, or else `next`, frozen in place. */
export function sameOr<Item>(last: readonly Item[] | undefined, next: readonly Item[]): readonly Item[] {
  let at = last?.length === next.length ? next.length : -1;
  while (at > 0 && last?.[at - 1] === next[at - 1]) at--;
  return at === 0 && last !== undefined ? last : Object.freeze(next);
}
