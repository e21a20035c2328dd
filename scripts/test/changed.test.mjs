import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { changesSince, DEPENDANTS, selectionFor } from './changed.mjs';

const specs = ['e2e/lab/lab.spec.ts', 'e2e/storage/vault.spec.ts', 'e2e/editor/writing-together.spec.ts'];

test('every listed test exists', () => {
  expect(DEPENDANTS.flatMap(([, ...tests]) => tests).filter(file => !existsSync(join(ROOT, file)))).toEqual(
    [],
  );
});

test('a feature selects its own spec and the basic one; a manual or a test selects none', () => {
  expect(selectionFor(['src/app/vault/vault.ts'], specs)).toMatchObject({
    specs: specs.slice(1),
    touchesCode: true,
  });
  expect(selectionFor(['docs/files.md', 'src/lab/a.test.ts'], specs)).toEqual({
    related: ['docs/files.md', 'src/lab/a.test.ts', 'scripts/docs.test.ts'],
    specs: [],
    touchesCode: false,
  });
});

test('committed, edited and new files count as changed', { tags: 'rest' }, () => {
  const cwd = mkdtempSync(join(tmpdir(), 'peerloom-changed-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const config = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap(one => [
    '-c',
    one,
  ]);
  const git = (...args) => execFileSync('git', [...config, ...args], { cwd, stdio: 'pipe' });
  git('init');
  for (const name of ['same', 'edited', 'committed']) {
    writeFileSync(join(cwd, name), name);
    git('add', name);
    git('commit', '-m', name);
  }
  for (const name of ['edited', 'new one']) writeFileSync(join(cwd, name), 'changed');
  expect(changesSince('HEAD~', cwd).files).toEqual(['committed', 'edited', 'new one']);
  expect(() => changesSince('nowhere', cwd)).toThrow('--since takes');
});
