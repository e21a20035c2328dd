import type { DeviceIndex, Step, Tale } from '../../experiment/experiment.ts';

const [ana, bo, cleo] = [0, 1, 2];
const place = 'boat';
const healedMs = 13_200;

/** At these moments one of the two is about to be through: she is held back, and the other let go. */
const turns: readonly (readonly [atMs: number, held: DeviceIndex])[] = [
  [5086, cleo],
  [5261, ana],
  [6157, cleo],
  [6341, ana],
  [7226, cleo],
  [7419, ana],
  [8297, cleo],
  [8500, ana],
  [9366, cleo],
  [9578, ana],
  [10_435, cleo],
  [10_655, ana],
  [11_508, cleo],
  [11_736, ana],
  [12_579, cleo],
  [12_816, ana],
];
const says = (atMs: number, from: DeviceIndex, state: 'held' | 'whole'): readonly Step[] =>
  [ana, bo, cleo]
    .filter(to => to !== from)
    .map(to => ({ atMs, type: 'link', from, to, state, bothWays: false }));

/** Impossible for every rule: Fischer, Lynch and Paterson, 1985. */
export const youAreTheNetwork: Tale = {
  id: 'you-are-the-network',
  title: 'You are the network',
  invites: 'Lose nothing, change nothing, be late now and then. They will never agree.',
  before: [
    '**Ana** and **Cleo** both want the boat. Nobody leads. The boat is hers whose name two of three devices *accept*.',
    'And you are the network. You deliver every message, as it is. You may only be late: you hold back what a device says, and let it go a little later.',
    'Here the network has done that for eight seconds. Each time one of the two is about to get the boat, it holds her back and lets the other one speak.',
  ],
  question: 'Could the network go on like that for ever?',
  answers: [
    {
      words: 'No. One day it is too slow for one of them.',
      isRight: false,
      reply:
        'It does not have to be quick. A message takes as long as the network wants, so it always has the last word.',
    },
    {
      words: 'No. With a better rule they would agree in the end.',
      isRight: false,
      reply:
        'People looked for that rule for years. Then Fischer, Lynch and Paterson proved in 1985 that there is none, as long as nothing is left to chance.',
    },
    {
      words: 'Yes, for as long as it likes.',
      isRight: true,
      reply:
        'Yes, and with every rule there can be, as long as nothing is left to chance. Fischer, Lynch and Paterson proved it in 1985.',
    },
  ],
  after: [
    'Look closely. Ana has her promises and says *accept*. Before that arrives, Cleo has asked for a higher ballot, and has got it. So Ana’s is refused. She asks for a higher one, and now Cleo is late.',
    'There is one thing that the network cannot do: make both believe that the boat is theirs. It can prevent an answer. It cannot cause a wrong one.',
    'What helps is *chance*. A device that is refused waits before it tries again. Here both wait equally long, so the network knows when to be late. If each draws by lot how long it waits, no plan fits for long.',
  ],
  tryNext: [
    {
      words: 'Switch on chance, and let the network do the very same. When do they agree?',
      rules: { group: { engine: 'caspaxos' } },
    },
    {
      words:
        'Now you. Go to 12.7 seconds and choose *Go on otherwise from here*. Step from message to message. As soon as Bo has promised something to Ana or Cleo, open her device and hold back what it says. Then let the other one speak.',
      atMs: 12_700,
    },
  ],
  opensAtMs: 13_000,
  experiment: {
    version: 1,
    seed: 'flp e',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'caspaxos', withoutChance: true } },
    text: '',
    places: [place],
    forMs: 16_000,
    steps: [
      { atMs: 5000, type: 'book', device: ana, place },
      { atMs: 5000, type: 'book', device: cleo, place },
      ...turns.flatMap(([atMs, held], turn) => [
        ...(turn === 0 ? [] : says(atMs, held === ana ? cleo : ana, 'whole')),
        ...says(atMs, held, 'held'),
      ]),
      { atMs: healedMs, type: 'heal' },
    ],
    tale: 'you-are-the-network',
  },
  mustHappen: [
    {
      words: 'nobody is told anything for eight seconds',
      isSo: ({ bookings }) =>
        bookings.every(({ state, fromMs }) => state === 'wished' || fromMs > 5000 + 8000),
    },
    { words: 'every message arrives', isSo: ({ messages }) => messages.every(({ isLost }) => !isLost) },
    {
      words: 'as soon as the network is fair, one of them has the boat',
      isSo: ({ bookings }) =>
        bookings.some(({ state, fromMs }) => state === 'confirmed' && fromMs < healedMs + 1000),
    },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
};
