import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { downloadsOf } from './sizes.mjs';

const app = {
  'index.html': '<script src="./assets/first.js"></script><!--cached <link href="./assets/editor-1.js">-->',
  'assets/first.js': 'import"./document-engine-1.js";peerloomImport(`./search.js`)',
  'assets/editor-1.js': '',
  'assets/document-engine-1.js': '',
  'assets/search.js': 'import{a}from"./first.js";import{b}from"./shared.js";new URL(`worker.js`)',
  'assets/shared.js': '',
  'assets/worker.js': 'import(`./rare.js`)',
  'assets/rare.js': '',
};

function built(changes = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-sizes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'assets'));
  const cached = [...Object.keys(app), 'assets/catalogue-app-de-1.json'].map(url => `{url:"${url}"}`);
  const files = { ...app, 'sw.js': cached.join(), 'lab-sw.js': '{url:"lab.html"}', ...changes };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

test('a download counts its static imports and Workers, and nothing that loads before or after it', () => {
  expect(downloadsOf(built())).toEqual({
    firstPage: ['index.html', 'assets/first.js', 'assets/editor-1.js', 'assets/document-engine-1.js'],
    offlineCopy: ['sw.js', ...Object.keys(app)],
    catalogues: ['assets/catalogue-app-de-1.json'],
    largestFeature: ['assets/search.js', 'assets/shared.js', 'assets/worker.js'],
    lab: ['lab-sw.js', 'lab.html'],
  });
});

test('a build that cannot be measured whole is an error', () => {
  expect(() => downloadsOf(built({ 'assets/first.js': '' }))).toThrow('document-engine');
  expect(() => downloadsOf(built({ 'lab-sw.js': '' }))).toThrow('lists no files');
});
