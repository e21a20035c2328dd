import { expect, test } from 'vitest';
import { stories } from './experiments/stories.ts';
import { searchIn } from './search.ts';
import { scenesOf } from './story.ts';

const search = searchIn(stories);
const idsOf = (text: string): readonly string[] => search(text).map(({ id }) => id);

test('the search ignores case and punctuation, and takes the beginning of a word', () => {
  for (const text of ['2p set', '2P-SET', 'orset', 'tombst']) expect(idsOf(text)).toContain('sets');
  for (const text of ['blockchain', '', '?!']) expect(idsOf(text)).toEqual([]);
});

test.each([
  ['CAP theorem', 'three-times-three'],
  ['Brewer’s theorem', 'three-times-three'],
  ['commit index', 'raft-playground'],
  ['heartbeats', 'leader-goes-home'],
  ['AppendEntries RPC', 'log-repair'],
  ['split vote', 'leader-goes-home'],
  ['vector clocks', 'clock-cannot-decide'],
  ['Lamport timestamps', 'clock-cannot-decide'],
  ['Paxos algorithm', 'no-leader'],
  ['gossip protocol', 'gossip'],
  ['rumor', 'gossip'],
  ['randomisation', 'you-are-the-network'],
  ['FLP impossibility', 'you-are-the-network'],
  ['Byzantine generals problem', 'four-failures'],
  ['lost update', 'consistency-models'],
  ['sticky sessions', 'saved-and-gone'],
  ['semantic lock', 'try-confirm-cancel'],
  ['joint consensus', 'raft-playground'],
  ['outbox pattern', 'outbox'],
  ['linearizabilty', 'ten-o-clock'],
])('“%s” finds %s among the first three', (text, id) => {
  expect(idsOf(text).slice(0, 3)).toContain(id);
});

test('every phrase that a scene emphasises finds its story', { tags: 'rest' }, () => {
  for (const story of stories)
    for (const { text } of scenesOf(story))
      for (const [, phrase = ''] of text.matchAll(/(?<!\*)\*([^*]+)\*(?!\*)/g))
        expect(idsOf(phrase), phrase).toContain(story.id);
});
