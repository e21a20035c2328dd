/** For callers in plain JavaScript. A replica in place of its state would look like an empty one. */
export function checkState(isWellFormed: boolean): void {
  if (!isWellFormed) throw new TypeError('merge() takes the `state` of a replica of the same class');
}
