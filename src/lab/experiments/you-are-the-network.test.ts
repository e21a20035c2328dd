import { expect, test } from 'vitest';
import type { Step } from '../../recording/experiment.ts';
import { branched, playStory, storyOf } from './stories.testing.ts';

const [ana, cleo] = [0, 2];
const says = (atMs: number, from: number, state: 'held' | 'whole'): readonly Step[] =>
  [0, 1, 2].filter(to => to !== from).map(to => ({ atMs, type: 'link', from, to, state, bothWays: false }));

test.each([50, 400, 1100])(
  'a visitor who reacts after %d ms can still keep the proposers from deciding',
  { tags: 'rest' },
  slowMs => {
    let steps: readonly Step[] = [];
    let [fromMs, speaks] = [12_700, ana];
    for (let round = 0; round < 12; round++) {
      const { messages } = playStory('you-are-the-network', {
        steps: [
          ...storyOf('you-are-the-network').experiment.steps.filter(({ atMs }) => atMs <= 12_700),
          ...steps,
        ],
        forMs: fromMs + 4000,
      });
      const promise = messages.find(
        ({ from, to, words, arrivedMs = 0 }) =>
          from === 1 && to === speaks && words.startsWith('promise') && arrivedMs > fromMs,
      )!;
      const heldMs = Math.ceil(promise.arrivedMs!);
      fromMs = heldMs + slowMs;
      const other = speaks === ana ? cleo : ana;
      steps = [...steps, ...says(heldMs, speaks, 'held'), ...says(fromMs, other, 'whole')];
      speaks = other;
    }
    const { bookings } = branched('you-are-the-network', 12_700, ...steps);
    expect(bookings.map(({ state }) => state)).toEqual(['wished', 'wished']);
  },
);
