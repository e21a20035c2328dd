import { expect, test } from 'vitest';
import { figuresOf } from './figures.ts';
import type { Recording } from '../recording/recording.ts';
import { playStory } from './experiments/stories.testing.ts';

const asked = { words: 'takes the boat', isInDoubt: false };
const message = {
  from: 0,
  to: 1,
  kind: 'log',
  words: 'accept 2',
  arrivedMs: undefined,
  isLost: false,
} as const;
const played = {
  ...{ beginsMs: 1000, endsMs: 9000 },
  experiment: { steps: [{ atMs: 2000, type: 'heal' }] },
  bookings: [{ device: 0, place: 'boat', state: 'confirmed', fromMs: 2300 }],
  faults: [{ groups: [[0], [1, 2]], fromMs: 3000, untilMs: 9000 }],
  messages: [
    { ...message, bytes: 100, sentMs: 1500 },
    { ...message, bytes: 100, sentMs: 3000 },
    { ...message, bytes: 10, sentMs: 5000 },
    { ...message, bytes: 10, sentMs: 5200 },
  ],
  work: {
    requests: [
      { ...asked, device: 0, askedMs: 2000, answeredMs: 2300 },
      { ...asked, device: 1, askedMs: 4000, answeredMs: undefined },
      { ...asked, device: 2, askedMs: 4000, answeredMs: 8000, isInDoubt: true },
    ],
    writes: [{ device: 2, atMs: 2100 }],
  },
} as unknown as Recording;

test('metrics count from the first step on, and each points to a moment of the run', () => {
  const figures = figuresOf(played).map(({ name, value, from }) => [name, value, from!.device, from!.atMs]);
  expect(figures).toEqual([
    ['answered', 2, 2, 8000],
    ['in doubt', 2, 1, 4000],
    ['first confirmation', 300, 0, 2300],
    ['answered during a partition', 1, 2, 8000],
    ['longest wait', 5000, 1, 4000],
    ['messages', 3, 0, 5000],
    ['bytes', 120, 0, 3000],
    ['disk writes', 1, 2, 2100],
  ]);
});

test('a run without requests has no moments to show', () => {
  const { work: _, ...silent } = { ...played, messages: [], bookings: [] };
  expect(figuresOf(silent).map(({ value, from }) => [value, from])).toEqual(
    Array.from({ length: 8 }, () => [0, undefined]),
  );
});

test('leaderless CASPaxos sends fewer messages than Raft and Tendermint', { tags: 'rest' }, () => {
  const messagesOf = (engine: 'raft' | 'tendermint' | 'caspaxos') =>
    figuresOf(playStory('no-leader', { rules: { group: { engine } } })).find(
      ({ name }) => name === 'messages',
    )!.value;
  expect(messagesOf('caspaxos')).toBeLessThan(messagesOf('raft'));
  expect(messagesOf('caspaxos')).toBeLessThan(messagesOf('tendermint'));
});
