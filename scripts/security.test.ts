/** SECURITY.md may claim only what a test checks. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');

test('every list of claims in SECURITY.md names tests that exist', () => {
  const lists = read('SECURITY.md').match(/^Can(?:not)?:\n\n(?:.+\n)+/gm) ?? [];
  expect(lists.length).toBeGreaterThanOrEqual(8);
  for (const list of lists) {
    const links = [...list.matchAll(/\[([^\]]+)\]\((\S+?\.(?:test|spec)\.ts)\)/g)];
    expect(links, list).not.toEqual([]);
    for (const [, words = '', path = ''] of links)
      expect(read(path).includes(words), `${path}: ${words}`).toBe(true);
  }
});
