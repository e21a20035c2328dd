/** Histories come from plain JavaScript and from logs. What a checker cannot read, it must not judge. */

export type Fields = Readonly<Record<string, unknown>>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const isName = (value: unknown): boolean => typeof value === 'string' || Number.isFinite(value);
export const isTime = (value: unknown): value is number => typeof value === 'number' && !Number.isNaN(value);

export function fieldError(field: string, expected: string, value: unknown): TypeError {
  return new TypeError(`${field} must be ${expected}; got ${describe(value)}`);
}

export function checkOneOf(field: string, value: unknown, allowed: readonly string[]): void {
  if (!allowed.includes(value as string)) throw fieldError(field, `one of ${allowed.join(', ')}`, value);
}

/** Puts the item's name before the message of a `TypeError` that `check` throws. */
export function checkEach(history: unknown, kind: string, check: (item: Fields) => void): void {
  if (!Array.isArray(history)) throw fieldError('a history', 'an array', history);
  for (const [index, item] of history.entries()) {
    if (!isFields(item)) throw fieldError(`${kind} ${index}`, 'an object', item);
    try {
      check(item);
    } catch (cause) {
      if (!(cause instanceof TypeError)) throw cause;
      const { id } = item;
      throw new TypeError(`${kind} ${index}${typeof id === 'string' ? ` (${id})` : ''}: ${cause.message}`, {
        cause,
      });
    }
  }
}

function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 60));
  if (typeof value === 'bigint') return `${value}n`;
  if (Array.isArray(value)) return `an array of ${value.length}`;
  return isFields(value) ? Object.prototype.toString.call(value) : String(value);
}
