/**
 * Selects tests for `npm run test:changed`. Vitest follows imports. Tests that read
 * files, build them or start processes have no such imports, so they are listed here.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { ROOT, binOf, run } from '../run.mjs';

/** A pattern of changed files, and the tests that depend on them without importing them. */
export const DEPENDANTS = [
  [/./, 'scripts/docs.test.ts'],
  [/^SECURITY\.md$/, 'scripts/security.test.ts'],
  [
    /^api\/|README\.md$|^(?:headless|signaling-server|src\/(?:crdt|consensus|toolkit|space|workspace))\//,
    'scripts/package.test.ts',
  ],
  [
    /^examples\/|^docs\/(?:library|workspace)\.md$/,
    'src/space/manual.test.ts',
    'src/workspace/export.test.ts',
  ],
  [/^docs\/handbook\.md$/, 'src/lab/handbook.test.ts'],
  [
    /^src\/(?:sim|sync|replica|membership|consensus|toolkit\/replication|services\/(?:mailbox|files))\//,
    'scripts/sim/swarms.test.mjs',
  ],
  [
    /^src\/(?:app|ui|space|replica|net|storage)\/|^signaling-server\/|^index\.html$|^vite\.config/,
    'e2e/editor/writing-together.spec.ts',
  ],
  [/^src\/(?:lab|recording)\/|^lab\./, 'e2e/lab/lab.spec.ts'],
  [
    /\/precache\.ts$|^src\/lab\/page\/(?:offline|service-worker)\.ts$/,
    'e2e/lab/lab-offline.spec.ts',
    'e2e/hosting/upgrading.spec.ts',
  ],
  [
    /^(?:src\/toolkit|examples)\/coursework\//,
    'src/toolkit/coursework/check.test.ts',
    'src/toolkit/coursework/maelstrom.test.ts',
    'src/toolkit/coursework/mutants/mutants.test.ts',
    'src/toolkit/coursework/workloads/workloads.test.ts',
    'src/toolkit/coursework/virtual/environment.test.ts',
    'e2e/lab/lab-run.spec.ts',
  ],
  [/^src\/workspace\//, 'e2e/library/card-bot.spec.ts'],
  [/^src\/playground\/|^(?:playground|device)\.html$/, 'e2e/playground/stories.spec.ts'],
  [/^headless\//, 'e2e/storage/always-on.spec.ts'],
  [/^examples\/.*\.html$/, 'e2e/library/examples.spec.ts'],
];

/** What differs from the commit at which HEAD left `ref`, including uncommitted and new files. */
export function changesSince(ref, cwd = ROOT) {
  const git = (...args) => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });
  let base;
  try {
    base = git('merge-base', ref, 'HEAD').trim();
  } catch (cause) {
    throw new Error(`--since takes a branch or commit of this git repository; got "${ref}".`, { cause });
  }
  const names =
    git('diff', '-z', '--name-only', '--no-renames', base) +
    git('ls-files', '-z', '--others', '--exclude-standard');
  return { base, files: names.split('\0').filter(Boolean) };
}

/** `related`: files whose importers Vitest runs. `specs`: those of `allSpecs` to run. */
export function selectionFor(files, allSpecs) {
  const sources = files.filter(file => !/\.test\.\w+$/.test(file));
  const listed = DEPENDANTS.flatMap(([pattern, ...tests]) =>
    sources.some(file => pattern.test(file)) ? tests : [],
  );
  // A change in src/app/vault/ also selects e2e/storage/vault.spec.ts.
  const folders = new Set(
    sources.filter(file => file.startsWith('src/')).flatMap(file => file.split('/').slice(1, -1)),
  );
  const isNamed = spec => folders.has(basename(spec, '.spec.ts'));
  return {
    related: [...files, ...listed.filter(test => !test.startsWith('e2e/'))],
    specs: allSpecs.filter(spec => listed.includes(spec) || isNamed(spec)),
    touchesCode: sources.some(file =>
      /^src\/.*(?<!\.md)$|^package|\.config\.ts$|^scripts\/build\//.test(file),
    ),
  };
}

/** The specs that have changed since `base`, or that import a changed file. */
async function changedSpecs(base) {
  const args = ['test', `--only-changed=${base}`, '--list', '--pass-with-no-tests'];
  const { ok, output } = await run(binOf('@playwright/test', 'playwright'), args);
  if (!ok) throw new Error(output);
  return [...new Set(output.match(/[\w/-]+\.spec\.ts/g))].map(name => `e2e/${name}`);
}

/** @param {string} ref */
export async function affectedSince(ref) {
  const filesIn = (folder, ending) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith(ending) && !/^(?:screenshots|failover)\b|node_modules/.test(name))
      .map(name => `${folder}/${name.replaceAll(sep, '/')}`);
  const { base, files } = changesSince(ref);
  const { related, specs, touchesCode } = selectionFor(files, filesIn('e2e', '.spec.ts'));
  // Planted bugs patch the text of the sources.
  if (touchesCode) related.push(...filesIn('scripts/plants', '.test.mjs'));
  if (files.some(file => file.startsWith('e2e/'))) specs.push(...(await changedSpecs(base)));
  return { related, specs };
}
