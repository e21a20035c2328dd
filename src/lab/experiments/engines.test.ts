/** What the tales of groups alone invite to try. */
import { expect, test } from 'vitest';
import type { Step } from '../../experiment/experiment.ts';
import type { Recording } from '../../experiment/recording.ts';
import { otherwise, playTale, taleOf } from './tales.testing.ts';

const rulesOf = (id: string) => ({ rules: taleOf(id).tryNext.find(({ rules }) => rules)!.rules! });
const waitedMs = ({ work }: Recording, device: number) => {
  const { askedMs, answeredMs = Infinity } = work!.requests.find(request => request.device === device)!;
  return answeredMs - askedMs;
};

test('with a leader Cleo waits until there is another', () => {
  expect(waitedMs(playTale('no-leader'), 2)).toBeLessThan(250);
  expect(waitedMs(playTale('no-leader', rulesOf('no-leader')), 2)).toBeGreaterThan(1500);
});

test('with Bo away, too, Cleo’s register is on one device alone, and she is told nothing', () => {
  const { bookings } = otherwise(
    'no-leader',
    5100,
    { atMs: 5100, type: 'kill', device: 1 },
    {
      ...{ atMs: 5200, type: 'book', device: 2, place: 'Court 1' },
    },
  );
  expect(bookings.map(({ state }) => state)).toEqual(['wished']);
});

test('by Raft Cleo’s device stands first as well, and Bo’s leads', () => {
  const { messages, knots } = playTale('short-log', rulesOf('short-log'));
  const asked = messages.find(
    ({ from, to, words }) => from === 2 && to === 1 && words.startsWith('would you vote'),
  );
  const leads = knots.findLast(({ kind }) => kind === 'leads')!;
  expect([leads.device, asked!.sentMs < leads.atMs]).toEqual([1, true]);
});

test('out of the tunnel in time, Cleo has the court', () => {
  const { bookings } = otherwise('epoch-begins', 5200, { atMs: 5200, type: 'heal' });
  expect(bookings.at(-1)).toMatchObject({ device: 2, place: 'Court 1', state: 'confirmed' });
});

test('Raft believes a liar: two are told that the boat is theirs', () => {
  expect(playTale('one-lies', rulesOf('one-lies')).verdicts.at(-1)!.holds).toBe(false);
});

// ── You are the network ─────────────────────────────────────────────────────────────────────────────────────

const [ana, cleo] = [0, 2];
const says = (atMs: number, from: number, state: 'held' | 'whole'): readonly Step[] =>
  [0, 1, 2].filter(to => to !== from).map(to => ({ atMs, type: 'link', from, to, state, bothWays: false }));

test('the same delays, and chance: they agree while the network still tries', () => {
  const { verdicts } = playTale('you-are-the-network', rulesOf('you-are-the-network'));
  expect(verdicts.at(-1)).toMatchObject({ words: 'One owner at every moment.' });
  expect(verdicts.at(-1)!.atMs).toBeLessThan(8000);
});

test.each([50, 400, 1100])('a visitor who takes %d ms keeps them undecided as well', slowMs => {
  let steps: readonly Step[] = [];
  let [fromMs, speaks] = [12_700, ana];
  for (let round = 0; round < 12; round++) {
    const { messages } = playTale('you-are-the-network', {
      steps: [
        ...taleOf('you-are-the-network').experiment.steps.filter(({ atMs }) => atMs <= 12_700),
        ...steps,
      ],
      forMs: fromMs + 4000,
    });
    const promise = messages.find(
      ({ from, to, words, arrivedMs = 0 }) =>
        from === 1 && to === speaks && words.startsWith('promised') && arrivedMs > fromMs,
    )!;
    const heldMs = Math.ceil(promise.arrivedMs!);
    fromMs = heldMs + slowMs;
    const other = speaks === ana ? cleo : ana;
    steps = [...steps, ...says(heldMs, speaks, 'held'), ...says(fromMs, other, 'whole')];
    speaks = other;
  }
  const { bookings } = otherwise('you-are-the-network', 12_700, ...steps);
  expect(bookings.map(({ state }) => state)).toEqual(['wished', 'wished']);
});
