import { expect, test } from 'vitest';
import { parseShard, shardOf, tierInPlaywright, tierInVitest } from './tiers.mjs';

test('a test without tags is in `npm test`, unless it is end-to-end; slow overrides other tags', () => {
  expect([[], ['rest'], ['rest', 'slow']].map(tierInVitest)).toEqual(['core', 'rest', 'slow']);
  expect([['core'], [], ['core', 'slow']].map(tierInPlaywright)).toEqual(['core', 'rest', 'slow']);
});

test('shards have each test once, and separate neighbours, in whatever order tests were listed', () => {
  const tests = ['e', 'a', 'd', 'b', 'c'].map(name => ({ name }));
  const shards = [1, 2, 3].map(index => shardOf(tests, { index, count: 3 }).map(({ name }) => name));
  expect(shards).toEqual([['a', 'd'], ['b', 'e'], ['c']]);
  expect(shardOf(tests)).toHaveLength(5);
});

test('commits choose every shard, and a shard that does not exist is refused', () => {
  expect(parseShard('2/4', 7)).toEqual({ index: 2, count: 4 });
  expect([6, 7, 8].map(seed => parseShard('commit/3', seed).index)).toEqual([1, 2, 3]);
  for (const text of ['0/4', '5/4', 'commit/0', '2', '1.5/2'])
    expect(() => parseShard(text, 7)).toThrow('--shard takes');
});
