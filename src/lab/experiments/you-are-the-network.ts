/** The Lab's experiment “FLP: consensus may never end”, with its story. */
import type { DeviceIndex, Step } from '../../recording/experiment.ts';
import type { Change, Story } from '../story.ts';
import { ownersBy } from './expectations.ts';
import { acceptors } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const place = 'boat';
const healedMs = 13_200;
const withChance: Change = { rules: { group: { engine: 'caspaxos' } } };

/**
 * At these moments one of the two proposers is about to succeed: her messages are held back, and the other's
 * released.
 */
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

/** Duelling proposers, kept apart by delays alone. */
export const story: Story = {
  id: 'you-are-the-network',
  title: 'FLP: consensus may never end',
  subtitle: 'You are the network',
  module: 'failures',
  terms: ['FLP', 'Livelock', 'Randomization', 'Timeouts'],
  goal: 'State the FLP theorem with its conditions, and name the two ways around it.',
  setup: [
    {
      atMs: 5080,
      text: '**Ana** and **Cleo** both want the boat, and run Paxos. You are the network. You deliver every message unchanged, but you may be late.',
      highlight: /^(prepare|promise)/,
      sinceMs: 5000,
    },
    {
      atMs: 6150,
      text: 'Whenever one of them has her promises, you hold back her *accept*, and let the other prepare a higher ballot.',
      highlight: /^(prepare|promise)/,
      sinceMs: 6000,
    },
    { atMs: 13_000, text: 'Eight seconds and sixteen ballots later, nothing is chosen.' },
  ],
  question: 'Could the network keep this up for ever?',
  answers: [
    {
      words: 'No. One day it is too slow.',
      isRight: false,
      reply: 'It need not be quick: a message takes as long as the network wants.',
    },
    {
      words: 'No, not with a better protocol.',
      isRight: false,
      reply: 'Every deterministic protocol that survives one crash has such a run.',
    },
    { words: 'Yes, as long as it likes.', isRight: true, reply: 'And not only for Paxos.' },
  ],
  explanation: [
    {
      atMs: 13_100,
      text: '*FLP*: if delays have no bound, no deterministic protocol that tolerates one crash can guarantee a decision. Letting Bo alone pick the value would always end, but not if he crashes.',
      highlight: /^prepare/,
      sinceMs: 12_400,
      isKey: true,
    },
    {
      atMs: 13_400,
      text: 'This *livelock* only prevents an answer, and never causes a wrong one. As soon as the network is fair, one value is chosen.',
      highlight: /^accept/,
    },
    {
      atMs: 13_500,
      text: 'FLP’s model is *asynchronous*: delays have no bound. In a *synchronous* one, a known bound always holds, so silence proves a crash. Under *partial synchrony* a bound holds from some unknown time on. Paxos and Raft need that to make progress.',
    },
    {
      atMs: 8000,
      text: 'Random backoff, shown here, only beats this fixed timetable: a network that watches could adapt. There are two real ways out. *Timeouts* assume that delays are bounded in the end. *Randomization* of the votes themselves decides with probability 1.',
      change: withChance,
    },
  ],
  concept: {
    called:
      'This is the **FLP** impossibility result. Real protocols are always safe, and make progress when the network lets them.',
    paper:
      'Fischer, Lynch and Paterson, *Impossibility of Distributed Consensus with One Faulty Process*, 1985.',
    differs:
      'The paper proves that such a run exists for every protocol. This is one run of one protocol, CASPaxos. Peerloom has no randomized consensus.',
    usedIn: 'Raft relies on timeouts. They are random only to avoid split votes.',
    source: 'src/consensus/caspaxos/registers.ts',
  },
  tries: [
    {
      title: 'Switch on random backoff',
      text: 'The network replays the same delays, and does not adapt. When do they agree?',
      atMs: 4900,
      change: withChance,
      expect: {
        words: 'they agree within three seconds',
        isSo: recording => ownersBy(8000)(recording).length === 1,
      },
    },
    {
      title: 'Be the network yourself',
      text: 'Pause, and step from message to message. When Bo has promised something to Ana or Cleo, click her and choose *Hold back its messages*. Then release the other’s.',
      atMs: 12_700,
      change: { drop: ({ atMs }) => atMs > 12_700 },
      expect: {
        words: 'nothing is chosen yet when the visitor takes over',
        isSo: recording => ownersBy(12_750)(recording).length === 0,
      },
    },
  ],
  questions: [
    {
      asks: 'Does FLP say that consensus is impossible in practice?',
      answer: 'No. It says that a run without a decision exists, not that it is likely.',
    },
  ],
  view: acceptors,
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
    story: 'you-are-the-network',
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
  hash: 'bca29462ef5da5ab',
};
