import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CauseFinder } from './causes.ts';
import { playStory } from '../lab/experiments/stories.testing.ts';
import type { Knot, Message } from './recording.ts';

const devices = ['Ana', 'Bo', 'Cleo', 'Dov'];
const device = fc.integer({ min: 0, max: devices.length - 1 });

/** Times of their own, so that no two things happen at one moment. */
const recordings = fc
  .array(
    fc.record({
      from: device,
      by: fc.integer({ min: 1, max: 3 }),
      tookMs: fc.option(fc.integer({ min: 1, max: 40 })),
    }),
    {
      maxLength: 14,
    },
  )
  .chain(sent =>
    fc.tuple(
      fc.constant(sent),
      fc.array(fc.tuple(device, fc.integer({ min: 0, max: 90 })), { maxLength: 8 }),
    ),
  )
  .map(([sent, happened]) => {
    const messages = sent.map(({ from, by, tookMs }, n): Message => {
      const sentMs = 5 * n;
      const arrivedMs = tookMs === null ? undefined : sentMs + tookMs + (n + 1) / 1000;
      const to = (from + by) % devices.length;
      return { from, to, kind: 'text', words: '', bytes: 1, sentMs, arrivedMs, isLost: tookMs === null };
    });
    const knots = happened.map(([at, atMs], n): Knot => ({
      device: at,
      atMs: atMs + 0.5 + n / 1000,
      kind: 'writes',
      words: '',
    }));
    return { experiment: { devices } as never, messages, knots: knots.sort((a, b) => a.atMs - b.atMs) };
  });

/** The obvious way: from event to event, for as long as there is another. */
function reachedFrom(
  { messages, knots }: { messages: readonly Message[]; knots: readonly Knot[] },
  start: { at: number; ms: number },
) {
  const lit = { messages: new Set<Message>(), knots: new Set<Knot>() };
  const visit = (at: number, ms: number): void => {
    for (const knot of knots) if (knot.device === at && knot.atMs >= ms) lit.knots.add(knot);
    for (const message of messages) {
      if (message.from !== at || message.sentMs < ms || lit.messages.has(message)) continue;
      lit.messages.add(message);
      if (message.arrivedMs !== undefined) visit(message.to, message.arrivedMs);
    }
  };
  visit(start.at, start.ms);
  return lit;
}

test('an event’s effects are exactly the events reachable from it', async () => {
  await fc.assert(
    fc.property(recordings, recording => {
      const finder = new CauseFinder(recording);
      for (const knot of recording.knots) {
        const reached = reachedFrom(recording, { at: knot.device, ms: knot.atMs });
        reached.knots.delete(knot);
        expect(finder.ofKnot(knot).after).toEqual(reached);
      }
    }),
  );
});

test('an event is among the causes of each of its effects', { tags: 'rest' }, async () => {
  await fc.assert(
    fc.property(recordings, recording => {
      const finder = new CauseFinder(recording);
      const [knots, messages] = [recording.knots, recording.messages];
      for (const knot of knots) {
        const { after, before } = finder.ofKnot(knot);
        for (const other of knots) {
          expect(finder.ofKnot(other).before.knots.has(knot)).toBe(after.knots.has(other));
          expect(finder.ofKnot(other).after.knots.has(knot)).toBe(before.knots.has(other));
        }
        for (const message of messages) {
          expect(finder.ofMessage(message).before.knots.has(knot)).toBe(after.messages.has(message));
          expect(finder.ofMessage(message).after.knots.has(knot)).toBe(before.messages.has(message));
        }
      }
    }),
  );
});

test(
  'a new leader’s causes include the votes and the silence before them, and no later message',
  { tags: 'rest' },
  () => {
    const recording = playStory('leader-goes-home');
    const leads = recording.knots.findLast(({ kind }) => kind === 'leads')!;
    const { before } = new CauseFinder(recording, ({ kind }) => kind === 'vote').ofKnot(leads);
    expect([...before.messages].some(({ words }) => words === 'vote granted')).toBe(true);
    expect([...before.knots].some(({ kind }) => kind === 'asks-for-votes')).toBe(true);
    expect([...before.messages].every(({ sentMs }) => sentMs < leads.atMs)).toBe(true);
  },
);
