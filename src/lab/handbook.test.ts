import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stories } from './experiments/stories.ts';
import { aliases } from './aliases.ts';
import { modules, systems } from './handbook.ts';
import { searchIn } from './search.ts';

const search = searchIn(stories);
const rows = modules.flatMap(({ id }) => systems[id]);
/** Fault models and theorems. Every other row names an algorithm, and needs an import. */
const concepts = ['Eight fallacies', 'Crash-stop', 'Omission', 'Network partition', 'FLP', 'CAP'];

// stories.test.ts runs each experiment, and checks that its text names its terms.
test.each(rows)(
  '%s has a guarantee, code, a test and an experiment',
  (term, guarantee, inApp, source, tested, exported?: string) => {
    expect([guarantee, inApp]).not.toContain('');
    expect([source, tested].filter(path => !existsSync(`src/${path}`))).toEqual([]);
    expect(tested).toMatch(/\.test\.ts$/);
    expect(search(term!)[0]?.terms).toContain(term);
    expect(exported === undefined).toBe(concepts.includes(term!));
    if (exported === undefined) return;
    const [entry, name] = exported.replace('peerloom/', '').split(' ');
    const indexes = [
      `src/${existsSync(`src/${entry}`) ? '' : 'toolkit/'}${entry}/index.ts`,
      ...(entry === 'space' ? ['src/space/store/exports.ts'] : []),
    ];
    expect(indexes.map(path => readFileSync(path, 'utf8')).join('')).toMatch(
      new RegExp(`export [^;(]*\\b${name}\\b`),
    );
  },
);

test.each(Object.entries(aliases))('%s is found by its other names', (term, names) => {
  for (const name of names) expect(search(name).flatMap(({ terms }) => terms)).toContain(term);
});

test('docs/handbook.md has these rows; `npx vitest run handbook -u` writes them', async () => {
  const link = (path: string) => `[${path.split('/').at(-1)}](../src/${path})`;
  const tables = modules.map(({ id, name }, at) => {
    const lines = systems[id].map(([term, guarantee, inApp, source, tested, exported]) => {
      const imported = exported?.replace(/(.+) (.+)/, '`$2` from `$1`') ?? 'not an algorithm';
      return `| ${term} | ${guarantee} | ${inApp} | ${imported} | ${link(source)}, [test](../src/${tested}) | \`${search(term)[0]?.id}\` |`;
    });
    return [
      `## ${at + 1}. ${name}`,
      '',
      '| system | guarantee | in the app | import | source | experiment |',
      '|---|---|---|---|---|---|',
      ...lines,
      '',
    ].join('\n');
  });
  const page = readFileSync('docs/handbook.md', 'utf8');
  const written = page.replace(/^## 1\. .*?(?=^## Which model)/ms, () => `${tables.join('\n')}\n`);
  await expect(written).toMatchFileSnapshot('../../docs/handbook.md');
});
