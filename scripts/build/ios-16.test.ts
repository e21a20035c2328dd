import { expect, test } from 'vitest';
import { tooNewIn } from './ios-16.ts';

test('the build finds what iOS 16 lacks, and allows what it has', () => {
  expect(tooNewIn('URL.canParse(a)&&/(?<!x)y/.test(m.keys().map(f))')).toEqual([
    'URL.canParse',
    '.keys().map(',
    '(?<!',
  ]);
  expect(tooNewIn('new URL(a),Object.keys(b).map(f).findLast(g),/(?<name>x)/')).toEqual([]);
});
