import { readFileSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { LONG_TESTS } from './long-tests.mjs';
import { ROOT } from './run.mjs';

test('each long test is there, and its words stand in no other file of tests', () => {
  const sources = ['bench/types', 'headless', 'scripts', 'signaling-server', 'src']
    .flatMap(folder => readdirSync(join(ROOT, folder), { recursive: true }).map(name => join(folder, name)))
    .filter(file => /\.test\.(?:ts|mjs)$/.test(file))
    .map(file => [file.replaceAll(sep, '/'), readFileSync(join(ROOT, file), 'utf8')]);
  for (const [file, words] of LONG_TESTS) {
    const found = sources.filter(([, text]) => text.includes(words));
    expect(
      found.map(([name]) => name),
      words,
    ).toEqual([file]);
  }
});
