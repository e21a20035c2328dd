/** Checks that a snapshot shares with the one before it whatever has not changed. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { isObject } from '../../base/sharing.ts';

type Parts = Readonly<Record<string, unknown>>;

/** Items of arrays, at any depth, that have an id. They may move to another array. */
function itemsById(value: unknown, items = new Map<string, unknown>()): Map<string, unknown> {
  if (!isObject(value)) return items;
  if ('id' in value) items.set(JSON.stringify(value.id), value);
  for (const part of Object.values(value)) itemsById(part, items);
  return items;
}

/** Parts are matched by key, and items of arrays by id or else by content. Everything but bytes must be frozen. */
export function expectShared(before: unknown, after: unknown): void {
  const known = itemsById(before);
  const visit = (last: unknown, next: unknown, path: string): void => {
    if (!isObject(next)) return;
    if (isDeepStrictEqual(last, next)) expect(next, path).toBe(last);
    else if (ArrayBuffer.isView(next)) return;
    else if (Array.isArray(next))
      for (const item of next) visit(counterpartOf(item, last), item, `${path}[]`);
    else
      for (const [key, part] of Object.entries(next))
        visit((last as Parts | undefined)?.[key], part, `${path}.${key}`);
    expect(ArrayBuffer.isView(next) || Object.isFrozen(next), path).toBe(true);
  };
  const counterpartOf = (item: unknown, last: unknown): unknown => {
    if (isObject(item) && 'id' in item) return known.get(JSON.stringify(item.id));
    return Array.isArray(last) ? (last as unknown[]).find(one => isDeepStrictEqual(one, item)) : undefined;
  };
  visit(before, after, 'snapshot');
}
