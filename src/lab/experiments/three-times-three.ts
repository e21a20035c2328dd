import type { Recording } from '../../experiment/recording.ts';
import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, ownersBy } from './promised.ts';

const [ana, bo, cleo, dov, eli, fay, gus, hal, ida] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const place = '10 o’clock';
const meetMs = 12_000;

/** No majority anywhere: what it costs never to have two owners. */
export const threeTimesThree: Tale = {
  id: 'three-times-three',
  title: 'Three times three',
  invites:
    'Nine friends, one boat, and a network in three pieces. Who decides where nobody has more than half?',
  before: [
    'The boat has become popular: **nine** friends share it now. A booking counts when more than half of their devices have written it down, so it takes five.',
    'At 6 seconds the network falls into three pieces, with three devices in each. Then one person books ten o’clock on every piece: **Ana**, a moment later **Dov**, and then **Gus**.',
  ],
  question: 'Who gets the boat?',
  answers: [
    {
      words: 'Ana. She asked first.',
      isRight: false,
      reply:
        'Nobody on the other two pieces knows that, and Ana does not know of them. Her piece has three devices, and it takes five.',
    },
    {
      words: 'The piece that has the leader.',
      isRight: false,
      reply:
        'A leader puts bookings in order. It does not decide alone: five devices have to write a booking down, and the leader reaches three.',
    },
    {
      words: 'Each of the three, on their own piece.',
      isRight: false,
      reply: 'Then three people would stand at one boat. It takes five devices, and no piece has them.',
    },
    {
      words: 'Nobody, for now.',
      isRight: true,
      reply: 'Yes. It takes five devices, and no piece has more than three.',
    },
  ],
  after: [
    'So the boat stays ashore, although nothing is broken and everybody is awake. That is the price: who never wants two owners must at times accept that there is none.',
    'Nothing is lost, either. Each of the three reads that the booking waits, and for whom. At 12 seconds two of the pieces find each other. Six devices are more than half. Watch how soon they choose a leader, and who gets the boat.',
    'Nine is also where the app changes how words spread. Up to eight devices, each tells everybody else itself. From nine on that would be too much: a device tells some neighbours, and they pass it on. Who hears the same thing twice answers *prune*: tell me no more, others do.',
  ],
  tryNext: [
    {
      words:
        'Go to 6.2 seconds and part them again, five on one side and four on the other. Who decides now?',
      atMs: 6200,
    },
    {
      words:
        'How many of nine may fail? Go to 5 seconds and press *Go on otherwise from here*. Close four pages, one after the other, and book. Then close a fifth.',
      atMs: 5000,
    },
  ],
  opensAtMs: 7050,
  experiment: {
    version: 1,
    seed: 'three 3',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay', 'Gus', 'Hal', 'Ida'],
    rules: { voters: [ana, bo, cleo, dov, eli, fay, gus, hal, ida] },
    text: '',
    places: [place],
    forMs: 17_500,
    steps: [
      {
        atMs: 6000,
        type: 'part',
        groups: [
          [ana, bo, cleo],
          [dov, eli, fay],
          [gus, hal, ida],
        ],
      },
      { atMs: 6300, type: 'book', device: ana, place },
      { atMs: 6600, type: 'book', device: dov, place },
      { atMs: 6900, type: 'book', device: gus, place },
      {
        atMs: meetMs,
        type: 'part',
        groups: [
          [ana, bo, cleo, dov, eli, fay],
          [gus, hal, ida],
        ],
      },
      { atMs: 15_000, type: 'heal' },
    ],
    tale: 'three-times-three',
  },
  mustHappen: [
    { words: 'nobody has the boat while there are three pieces', isSo: hasNoOwnerBefore(meetMs) },
    {
      words: 'Ana or Dov has it before the third piece is back',
      isSo: recording => [ana, dov].includes(ownersBy(15_000)(recording)[0] ?? gus),
    },
    { words: 'Gus is told in the end that it is taken', isSo: endsTold(gus, 'refused') },
    {
      words: 'words are passed on by who did not write them, and who hears them twice says so',
      isSo: ({ messages }) =>
        messages.some(({ from, words }) => words === 'push' && ![ana, dov, gus].includes(from)) &&
        messages.some(({ words }) => words === 'prune'),
    },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
};

function hasNoOwnerBefore(ms: number): (recording: Recording) => boolean {
  return recording => ownersBy(ms)(recording).length === 0;
}
