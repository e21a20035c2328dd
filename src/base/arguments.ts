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
