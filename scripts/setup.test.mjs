import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { ensureInstalled, nodeTooOld, npmCommand, npmScript } from './setup.mjs';

const rangeOf = path => JSON.parse(readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')).engines.node;

test('only the Node versions of `engines` are accepted', () => {
  expect(rangeOf('package.json')).toBe('>=26');
  const versions = ['20.19.0', '24.11.0', '25.9.0', '26.0.0', '27.1.0'];
  expect(versions.filter(version => nodeTooOld(version) === undefined)).toEqual(['26.0.0', '27.1.0']);
});

test('npx is found as a script beside Node, as Windows lays it out', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-node-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [node, bin] = [
    join(folder, 'nodejs', 'node.exe'),
    join(folder, 'nodejs', 'node_modules', 'npm', 'bin'),
  ];
  expect(npmScript('npx', node, '')).toBeUndefined();
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(bin, 'npx-cli.js'), '');
  expect(npmScript('npx', node, '')).toBe(join(bin, 'npx-cli.js'));
});

test('development dependencies are installed although NODE_ENV is production', async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-tools-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  mkdirSync(join(folder, 'tool'));
  writeFileSync(join(folder, 'tool', 'package.json'), JSON.stringify({ name: 'tool', version: '1.0.0' }));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ devDependencies: { tool: 'file:tool' } }));
  const { command, first, shell } = npmCommand();
  const lock = ['install', '--package-lock-only', '--offline', '--no-audit'];
  execFileSync(command, [...first, ...lock], { cwd: folder, shell, stdio: 'pipe' });

  vi.stubEnv('NODE_ENV', 'production');
  await ensureInstalled(folder);
  expect(existsSync(join(folder, 'node_modules', 'tool', 'package.json'))).toBe(true);
});
