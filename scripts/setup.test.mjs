import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { nodeTooOld } from './setup.mjs';

const rangeOf = path => JSON.parse(readFileSync(new URL(`../${path}`, import.meta.url), 'utf8')).engines.node;

test('only versions of Node that get a bundler are let in', () => {
  expect(rangeOf('package.json')).toBe(rangeOf('node_modules/rolldown/package.json'));
  const versions = ['18.20.0', '20.18.3', '20.19.0', '21.7.3', '22.11.0', '22.12.0', '23.0.0'];
  expect(versions.filter(version => nodeTooOld(version) === undefined)).toEqual([
    '20.19.0',
    '22.12.0',
    '23.0.0',
  ]);
});
