import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { writeStaticFolder } from './static-folder.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-static-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

function built(script: string): string {
  const distDir = mkdtempSync(join(root, 'dist-'));
  mkdirSync(join(distDir, 'assets'));
  writeFileSync(join(distDir, 'assets', script), '');
  writeFileSync(join(distDir, 'index.html'), '<meta name="peerloom-signaling" content="" />');
  writeFileSync(join(distDir, 'sw.js'), 'x([{url:"index.html",revision:"12ab"}])');
  return distDir;
}

test('written again, the page names the new servers as a new version, and older scripts stay', async () => {
  const site = join(root, 'a', 'site');
  const textOf = (name: string) => readFileSync(join(site, name), 'utf8');
  await writeStaticFolder(built('old.js'), site, ['wss://a.example']);
  const worker = textOf('sw.js');
  await writeStaticFolder(built('new.js'), site, ['wss://b.example/loom']);
  expect(textOf('index.html')).toContain('content="wss://b.example/loom/signal" data-static');
  expect(textOf('sw.js')).not.toBe(worker);
  expect(readdirSync(join(site, 'assets'))).toEqual(['new.js', 'old.js']);
});

test('a folder with other files is left as it is, and without a build nothing is written', async () => {
  const site = mkdtempSync(join(root, 'home-'));
  writeFileSync(join(site, 'index.html'), 'Mine');
  await expect(writeStaticFolder(built('a.js'), site, ['wss://a'])).rejects.toThrow('holds other files');
  expect(readdirSync(site)).toEqual(['index.html']);
  await expect(writeStaticFolder(join(root, 'none'), site, ['wss://a'])).rejects.toThrow('not built');
});
