import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from './run.mjs';

/** Names of events and Web Locks in files that also store something. */
const notStores = ['peerloom-news', 'peerloom/'];
const usesStorage =
  /(local|session)Storage|keepChoice|keptChoice|openDB|new Connection|caches\.open|openMemberStorage\(|export const \w+Key\b/;
const namesIn = (code: string) =>
  [...code.matchAll(/(?<!from |\* .*|utf8\()['`](peerloom[-/: ][^'`$]*)/g)].map(([, name]) => name!);

test('every store that the code names is in the registry', () => {
  const read = (file: string) => readFileSync(join(ROOT, 'src', file), 'utf8');
  const registered = namesIn(read('storage/indexeddb/browser-stores.ts'));
  const used = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter(file =>
      /^(app|toolkit.cluster|guests|services.guest-links|lab|space.tab|storage|ui)\b.*(?<!\.test|\.testing)\.ts$/.test(
        file,
      ),
    )
    .map(read)
    .filter(code => usesStorage.test(code))
    .flatMap(namesIn);
  expect(used).toContain('peerloom-met');
  expect(
    used.filter(name => !notStores.includes(name) && !registered.some(prefix => name.startsWith(prefix))),
  ).toEqual([]);
});
