import type { Recording } from '../../experiment/recording.ts';
import type { Tale } from '../../experiment/experiment.ts';
import { endsReading, isEver } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const pen = 'The pen';
const rules = { voters: [ana, bo, cleo], leaseMs: 3000 };
const wakesMs = 12_000;

/** Leases and fencing tokens: a lock cannot stop who has looked at it already. */
export const holderSlept: Tale = {
  id: 'holder-slept',
  title: 'The holder who slept',
  invites: 'One logbook, one pen. Its holder nods off in the middle of a sentence.',
  before: [
    'Three friends keep the logbook of their boat. Only who has *the pen* may write in it. The pen is lent for three seconds at a time, so that nobody can walk off with it.',
    'At 5 seconds **Ana** takes it. At 6 seconds she writes. Her page looks whether the pen is hers: it is. In that very moment her phone falls asleep.',
    'Her three seconds go by. **Bo** takes the pen and writes. At 12 seconds Ana’s phone wakes up. It goes on where it was, and sends her words.',
  ],
  question: 'What does the logbook say in the end?',
  answers: [
    {
      words: 'What Ana wrote. Her words came last.',
      isRight: false,
      reply:
        'They did. A simple disk would have taken them, and Bo’s words would be gone. This logbook looks at the number of the pen.',
    },
    {
      words: 'What Bo wrote. Ana’s page sees that her time is over.',
      isRight: false,
      reply:
        'It would, if it looked again. But it had looked already, and for a page that sleeps no time goes by. It is the logbook that refuses her words.',
    },
    {
      words: 'What Bo wrote. The logbook refuses Ana’s words.',
      isRight: true,
      reply: 'Yes. Ana’s page cannot know better. The logbook can.',
    },
  ],
  after: [
    'Each time the pen is lent, it gets a higher number. Words travel with the number of the pen that wrote them. The group knows which number is the latest, and takes no other. That number is called a *fencing token*.',
    'Look at 10 seconds: Ana and Bo both read that the pen is theirs. No lock can prevent that, and no clock. What is lent for a time is a *lease*, and who sleeps does not see it end.',
  ],
  tryNext: [
    {
      words: 'Play it without the numbers. What does the logbook say now?',
      rules: { ...rules, withoutTokens: true },
    },
    {
      words: 'Go to 7 seconds and wake Ana up, while the pen is still hers. Are her words refused?',
      atMs: 7000,
    },
  ],
  opensAtMs: 6150,
  experiment: {
    version: 1,
    seed: 'pen 6',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules,
    text: '',
    places: [pen],
    forMs: 16_000,
    steps: [
      { atMs: 5000, type: 'book', device: ana, place: pen },
      { atMs: 6000, type: 'write', device: ana, at: 0, remove: 0, insert: 'Calm sea.' },
      { atMs: 6100, type: 'freeze', device: ana },
      { atMs: 9300, type: 'book', device: bo, place: pen },
      { atMs: 10_500, type: 'write', device: bo, at: 0, remove: 0, insert: 'Storm! Stay ashore.' },
      { atMs: wakesMs, type: 'thaw', device: ana },
    ],
    tale: 'holder-slept',
  },
  mustHappen: [
    { words: 'at 10 seconds Ana and Bo both read that the pen is theirs', isSo: bothHoldAt(10_000) },
    {
      words: 'Ana’s words are refused when she wakes up',
      isSo: isEver({ device: ana, kind: 'refusal', fromMs: wakesMs }),
    },
    {
      words: 'the logbook says what Bo wrote',
      isSo: recording => endsReading(recording, 'text').every(text => text === 'Storm! Stay ashore.'),
    },
    { words: 'the verdict holds', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
  ],
};

function bothHoldAt(ms: number): (recording: Recording) => boolean {
  return ({ bookings }) =>
    [ana, bo].every(device =>
      bookings.some(
        booking =>
          booking.device === device &&
          booking.state === 'held' &&
          booking.fromMs <= ms &&
          booking.untilMs > ms,
      ),
    );
}
