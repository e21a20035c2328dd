/** SECURITY.md may claim only what a test checks. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');

test('every cell of the table in SECURITY.md names tests that exist', () => {
  const rows = read('SECURITY.md')
    .split('\n')
    .filter(line => line.startsWith('| '))
    .slice(1);
  const cells = rows.flatMap(row => row.split(' | ').slice(1));
  expect(cells.length).toBeGreaterThanOrEqual(8);
  for (const cell of cells) {
    const links = [...cell.matchAll(/\[([^\]]+)\]\((\S+?\.(?:test|spec)\.ts)\)/g)];
    expect(links, cell).not.toEqual([]);
    for (const [, words = '', path = ''] of links)
      expect(read(path).includes(words), `${path}: ${words}`).toBe(true);
  }
});
