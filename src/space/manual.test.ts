/** docs/library.md shows three of the examples, and these tests run what it shows. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runExample } from './examples.testing.ts';

const programs = ['records.ts', 'program.ts', 'partition.ts'];
const textOf = (path: string) => readFile(join(root, path), 'utf8');

test('the manual shows the examples as they are, and no other code', async () => {
  const manual = await textOf('docs/library.md');
  const shown = [...manual.matchAll(/^( *)```(?:html|ts|js)\n(.*?)^ *```$/gms)].map(
    ([, indent = '', code = '']) => code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  );
  expect(shown).toEqual(await Promise.all(programs.map(name => textOf(`examples/${name}`))));
});

test.each(programs)(
  '%s runs unchanged, prints the documented output, and exits',
  { tags: 'slow' },
  async name => {
    const says = /console\.log\(.*\); \/\/ (.*)/.exec(await textOf(`examples/${name}`))?.[1];
    expect(await runExample(name)).toBe(`${String(says)}\n`);
  },
);

test(
  '“Changing your data” shows two versions of one app, which run together as it says',
  { tags: 'rest', timeout: 60_000 },
  async () => {
    const shown = [...(await textOf('docs/changing-data.md')).matchAll(/^```ts\n(.*?)^```$/gms)].map(
      ([, code]) => code,
    );
    const files = ['version-1', 'version-2', 'together'].map(name => textOf(`examples/changing/${name}.ts`));
    expect(shown).toEqual(await Promise.all(files));
    const says = [...String(shown[2]).matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, line]) => line);
    expect((await runExample('changing/together.ts')).trimEnd().split('\n')).toEqual(says);
  },
);
