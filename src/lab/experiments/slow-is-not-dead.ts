import type { Tale } from '../../experiment/experiment.ts';
import { isEver } from './promised.ts';

const [ana, bo, cleo, dov] = [0, 1, 2, 3];
const pauseMs = 1500;
const pauses = [5000, 8000, 11_000];
const killedMs = 15_000;

/** What a silence means: a fixed timeout, or how unusual it is. */
export const slowIsNotDead: Tale = {
  id: 'slow-is-not-dead',
  title: 'A slow one is not dead',
  invites: 'An old phone falls asleep for a moment. The others draw conclusions.',
  before: [
    'Nobody can see whether another device is there. One can only hear it, or hear nothing.',
    'These four have a simple rule: who says nothing for one second is gone.',
    '**Dov** has an old phone. At 5 seconds it stops his page for a second and a half, then again at 8 and at 11 seconds. Each time the page goes on as if nothing had been.',
  ],
  question: 'How often do the others take Dov for gone?',
  answers: [
    {
      words: 'Never. He comes back each time.',
      isRight: false,
      reply:
        'He does, but after a second of silence the others do not know that yet, and their rule does not wait.',
    },
    {
      words: 'Once. Then they know his phone.',
      isRight: false,
      reply: 'A fixed rule learns nothing. The third pause surprises it as much as the first.',
    },
    {
      words: 'Three times.',
      isRight: true,
      reply: 'Yes. Each time he was there. A fixed rule learns nothing.',
    },
  ],
  after: [
    'One could wait longer: three seconds, or ten. Then nobody is given up too soon, and one who is really gone is missed late. There is no number that is right for every road.',
    'The real app asks another question: *how unusual is this silence?* It remembers how regular a device was, and gives each silence a number, called **phi**. At 1, one silence in ten is as long by chance. At 8, one in a hundred million. Only then is anybody suspected.',
    'At 15 seconds Dov’s phone really dies. See how long each rule takes to notice.',
  ],
  tryNext: [
    { words: 'Let phi decide. Who is suspected now, and when?', rules: { voters: [ana, bo, cleo] } },
    {
      words: 'Let them wait two seconds, not one. What does that cost at 15 seconds?',
      rules: { voters: [ana, bo, cleo], fixedTimeoutMs: 2000 },
    },
  ],
  lesson: [
    {
      asks: 'What does it cost to give a device up too soon, and what too late?',
      answer:
        'Too soon: an election for nothing, and a moment in which nobody decides. Too late: all wait for one who does not come back.',
    },
  ],
  opensAtMs: 5500,
  experiment: {
    version: 1,
    seed: 'slow',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
    rules: { voters: [ana, bo, cleo], fixedTimeoutMs: 1000 },
    text: '',
    places: [],
    forMs: 20_000,
    steps: [
      ...pauses.flatMap(
        atMs =>
          [
            { atMs, type: 'freeze', device: dov },
            { atMs: atMs + pauseMs, type: 'thaw', device: dov },
          ] as const,
      ),
      { atMs: killedMs, type: 'kill', device: dov },
    ],
    tale: 'slow-is-not-dead',
  },
  mustHappen: [
    ...pauses.map((fromMs, n) => ({
      words: `Dov is taken for gone in pause ${n + 1}, and believed after it`,
      isSo: (recording: Parameters<ReturnType<typeof isEver>>[0]) =>
        isEver({ device: ana, kind: 'suspects', about: dov, fromMs, untilMs: fromMs + 2000 })(recording) &&
        isEver({ device: ana, kind: 'trusts', about: dov, fromMs, untilMs: fromMs + 3000 })(recording),
    })),
    {
      words: 'when he is gone they notice',
      isSo: isEver({ device: ana, kind: 'suspects', about: dov, fromMs: killedMs }),
    },
  ],
};
