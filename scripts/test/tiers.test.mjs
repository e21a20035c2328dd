import { expect, test } from 'vitest';
import { selects, TIERS } from './tiers.mjs';

test.each([
  [[], ['core', 'ci', 'all']],
  [['rest'], ['rest', 'ci', 'all']],
  [['slow'], ['slow', 'all']],
  [
    ['rest', 'slow'],
    ['slow', 'all'],
  ],
])('a test with the tags %j is selected by %j', (tags, expected) => {
  expect(Object.keys(TIERS).filter(tier => selects(tier, tags))).toEqual(expected);
});
