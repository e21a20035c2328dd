/** Warnings about a program's mistakes. They never throw, since released programs may have them and still work. */

const warned = new Set<string>();
/** A program that repeats a mistake under ever new keys must not fill the memory. */
const warnedMax = 1000;

export function warnOnce(message: string): void {
  if (warned.has(message) || warned.size >= warnedMax) return;
  warned.add(message);
  console.warn(`Peerloom: ${message}`);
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

/** Warns of each key of `given` that is not `known`, with the nearest that is. `call`: such as `openSpace()`. */
export function warnOfUnknown(call: string, given: object, known: readonly string[]): void {
  for (const [key, value] of Object.entries(given)) {
    if (known.includes(key) || value === undefined) continue;
    const [nearest = ''] = [...known].sort((a, b) => distance(key, a) - distance(key, b));
    const isNear = distance(key, nearest) <= Math.max(2, key.length / 3);
    warnOnce(
      `${call} ignores "${key}". ${isNear ? `Did you mean "${nearest}"?` : `It takes ${known.join(', ')}.`}`,
    );
  }
}
