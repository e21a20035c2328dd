import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, isEver } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const place = 'Court 1';

/** An election: silence, a term, votes. */
export const leaderGoesHome: Tale = {
  id: 'leader-goes-home',
  title: 'The leader goes home',
  invites: 'One device puts everything in order. Then its owner closes its lid.',
  before: [
    'Three friends book a tennis court. One device has to say which booking comes first, so the devices have chosen a leader: **Ana**’s laptop.',
    'At 5 seconds Ana closes the lid. She tells nobody. A fifth of a second later **Cleo** books the court.',
  ],
  question: 'What becomes of Cleo’s booking?',
  answers: [
    {
      words: 'It is lost. The leader never heard of it.',
      isRight: false,
      reply:
        'Cleo’s own device keeps the booking, and asks again until a device answers. It does not matter to it who that is.',
    },
    {
      words: 'It waits until Ana is back.',
      isRight: false,
      reply:
        'It would, if only Ana’s laptop could decide. But two of three devices are still there, and that is enough to choose another leader.',
    },
    {
      words: 'It waits for a moment. Then another device leads and decides it.',
      isRight: true,
      reply: 'Yes. Two of three devices are still there, and that is enough to choose another leader.',
    },
  ],
  after: [
    'Watch the heartbeats. Ana’s laptop sent them all the time, and each said: I am here, do not look for another leader. Now they stop.',
    'Bo’s and Cleo’s devices wait, each for a while of its own. The first to lose patience asks the other: may I lead? The *term* goes up by one, so that everyone can tell the new leader from the old one. Nobody votes twice in one term.',
    'At 12 seconds Ana opens the lid again. Her laptop still has what it knew. It hears of a higher term, and follows.',
  ],
  tryNext: [
    { words: 'Go to 5.1 seconds and close Bo’s page, too. Can Cleo’s device lead alone?', atMs: 5100 },
    {
      words:
        'Go to 4.5 seconds and freeze Ana’s page in place of closing it. Thaw it at 10 seconds. Who leads?',
      atMs: 4500,
    },
  ],
  lesson: [
    {
      asks: 'Who chooses the new leader?',
      answer:
        'Nobody from outside. One of those who are left asks, and more than half of all have to say yes.',
    },
    {
      asks: 'What happens to who books while nobody leads?',
      answer: 'The booking waits as a wish on their device. It is not lost, and not promised either.',
    },
  ],
  opensAtMs: 5300,
  experiment: {
    version: 1,
    seed: 'home 1',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { voters: [ana, bo, cleo] },
    text: '',
    places: [place],
    forMs: 16_000,
    steps: [
      { atMs: 5000, type: 'kill', device: ana },
      { atMs: 5200, type: 'book', device: cleo, place },
      { atMs: 12_000, type: 'start', device: ana },
    ],
    tale: 'leader-goes-home',
  },
  mustHappen: [
    { words: 'Ana leads first', isSo: isEver({ device: ana, kind: 'leads', untilMs: 5000 }) },
    {
      words: 'Bo or Cleo leads within five seconds after she is gone',
      isSo: recording =>
        [bo, cleo].some(device =>
          isEver({ device, kind: 'leads', fromMs: 5000, untilMs: 10_000 })(recording),
        ),
    },
    { words: 'Cleo has the court', isSo: endsTold(cleo, 'confirmed') },
    {
      words: 'Ana follows when she is back',
      isSo: isEver({ device: ana, kind: 'follows', fromMs: 12_000 }),
    },
  ],
};
