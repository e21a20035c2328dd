import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { FEATURES, untestedFeatures } from './features.mjs';

test('every folder of the app and every entry point of the package is part of a listed feature', () => {
  const folders = readdirSync(join(ROOT, 'src', 'app'), { withFileTypes: true })
    .filter(entry => entry.isDirectory() && entry.name !== 'testing')
    .map(({ name }) => `app/${name}`);
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const entries = Object.keys(manifest.exports)
    .filter(path => path !== './package.json')
    .map(path => path.replace('.', 'peerloom'));
  const listed = FEATURES.flatMap(([, code]) => code.split(' '));
  expect([...folders, ...entries].filter(code => !listed.includes(code))).toEqual([]);
});

test('a feature fails if its test is gone, or has left the first tier', () => {
  const features = [['polls', 'app/documents', 'polls.test.ts votes']];
  const name = 'polls.test.ts votes are counted';
  expect(untestedFeatures([{ name }], features)).toEqual([]);
  for (const results of [[], [{ name: 'polls.test.ts polls close' }]])
    expect(untestedFeatures(results, features)).toMatchObject([{ state: 'failed' }]);
});

test('a folder of the app counts only for a test that runs the app’s code', () => {
  const ofApp = FEATURES.filter(([, code]) => code.includes('app/'));
  expect(ofApp.filter(([, , name]) => !/^(?:e2e|src\/app)\//.test(name))).toEqual([]);
});
