/** For callers in plain JavaScript, where an argument of another type would be converted to a wrong value. */

export function checkType(
  name: string,
  value: unknown,
  type: 'string' | 'number' | 'boolean' | 'object',
): void {
  if (type === 'boolean' && (value === 0 || value === 1)) return;
  if (typeof value !== type) throw new TypeError(`${name} must be of type ${type}; got ${typeof value}`);
}

export function checkBytes(name: string, value: unknown): void {
  if (!ArrayBuffer.isView(value) && !Array.isArray(value))
    throw new TypeError(`${name} must be a Uint8Array; got ${typeof value}`);
}

/** `call`: such as `map.set(key, value)`. `advice`: a sentence that says what would be right. */
export function checkArgumentCount(call: string, given: IArguments, count: number, advice?: string): void {
  if (given[count] === undefined) return;
  // `keys.forEach(map.delete)` also passes an index and the array, which are no mistake.
  if (given.length === 3 && typeof given[1] === 'number' && Array.isArray(given[2])) return;
  throw new TypeError(`${call} takes no further argument${advice === undefined ? '' : `. ${advice}`}`);
}

/** Levenshtein's, without regard to case. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  for (const [i, letter] of a.toLowerCase().split('').entries()) {
    const next = [i + 1];
    for (const [j, other] of b.toLowerCase().split('').entries())
      next.push(
        Math.min((row[j] ?? 0) + Number(letter !== other), (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1),
      );
    row = next;
  }
  return row[b.length] ?? 0;
}

/** Throws for a key of `given` that is not `known`, and names the nearest that is. `call`: such as `openSpace()`. */
export function checkKnown(call: string, given: unknown, known: readonly string[]): void {
  const takes = `It takes { ${known.join(', ')} }.`;
  if (typeof given !== 'object' || given === null || Array.isArray(given) || 'aborted' in given)
    throw new TypeError(`${call} needs an object of named fields there. ${takes}`);
  for (const [key, value] of Object.entries(given)) {
    if (known.includes(key) || value === undefined) continue;
    // Often a unit is missing, as in `ttl` for `ttlMs`.
    const distanceTo = (name: string): number => (name.startsWith(key) ? 0 : distance(key, name));
    const [nearest = ''] = [...known].sort((a, b) => distanceTo(a) - distanceTo(b));
    const isNear = distanceTo(nearest) <= Math.max(2, key.length / 3);
    throw new TypeError(`${call} has no "${key}". ${isNear ? `Did you mean "${nearest}"?` : takes}`);
  }
}

/** For a call whose only option is `signal`. */
export function signalOf<Signal>(call: string, options: { readonly signal?: Signal }): Signal | undefined {
  checkKnown(call, options, ['signal']);
  return options.signal;
}

/** Counts code points, as the code does that would cut it. */
export function checkLength(what: string, text: string, lengthMax: number): void {
  checkType(what, text, 'string');
  const { length } = Array.from(text);
  if (length > lengthMax)
    throw new RangeError(`${what} has ${String(lengthMax)} characters at most; got ${String(length)}`);
}
