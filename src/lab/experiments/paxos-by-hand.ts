/** The Lab's experiment “Paxos by hand: the highest ballot’s value”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const devices = ['Ana', 'Bo', 'Cleo'];
const [ana, bo, cleo] = [0, 1, 2];
const rules = { protocol: { name: 'paxos', settings: {} } };

/** A ballot up to its accepts: `promising` are asked and answer, and then `accepting` get the value. */
function ballot(
  fromMs: number,
  round: number,
  proposer: number,
  promising: number[],
  accepting: number[],
): Step[] {
  const send = (type: string, to: number): string =>
    `send ${type} ${round}.${devices[proposer] ?? ''} to ${devices[to] ?? ''}`;
  const requests: (readonly [device: number, request: string])[] = [
    [proposer, `pick round ${round}`],
    ...promising.map(to => [proposer, send('prepare', to)] as const),
    ...promising.map(from => [from, send('promise', proposer)] as const),
    ...accepting.map(to => [proposer, send('accept', to)] as const),
  ];
  // Equal gaps compress well, which keeps the experiment's link short.
  return requests.map(([device, request], at) => ask(fromMs + 230 * at, device, request));
}
const lateAccept = ask(4000, ana, 'send accept 1.Ana to Bo');
const refusal: Change = { add: [lateAccept] };

/** Three ballots, of which the last meets two promises with different values. */
export const story: Story = {
  id: 'paxos-by-hand',
  title: 'Paxos by hand: the highest ballot’s value',
  subtitle: 'Two promises, two values',
  module: 'consensus',
  terms: ['Basic Paxos', 'Ballot'],
  goal: 'Run both phases of Paxos by hand, and pick the right value when promises report different ones.',
  setup: [
    {
      atMs: 2200,
      text: '*Basic Paxos* chooses one drink. **Ana** picks *ballot* 1, and she and **Bo** promise. Neither has accepted anything, so she may propose her own value, tea. Only she gets her *accept*.',
      highlight: /^(prepare|promise)/,
      sinceMs: 500,
    },
    {
      atMs: 4400,
      text: '**Cleo** picks ballot 2. She and Bo promise, and report nothing. So she proposes juice, and both accept it.',
      highlight: /^(prepare|promise|accept)/,
    },
    {
      atMs: 5700,
      text: 'Bo wants milk, and picks ballot 3. Ana’s promise reports tea, accepted in ballot 1. Cleo’s arrives next, and reports juice, accepted in ballot 2.',
      highlight: /^promise/,
      isKey: true,
    },
  ],
  question: 'Which value must Bo propose?',
  answers: [
    {
      words: 'Tea. It came first.',
      isRight: false,
      reply: 'Only Ana accepted tea. Juice is chosen, and tea would be a second chosen value.',
    },
    {
      words: 'Juice. Its ballot is higher.',
      isRight: true,
      reply: 'Of the reported values, only that of the highest ballot can have been chosen.',
    },
    {
      words: 'Milk. They disagree, so he is free.',
      isRight: false,
      reply: 'He may use his own value only if no promise reports one.',
    },
  ],
  explanation: [
    {
      atMs: 6400,
      text: 'Of the values that the promises report, he must propose the one with the highest ballot. Only if there is none may he use his own. Two majorities overlap, so every ballot after a chosen one carries its value.',
      highlight: /^accept/,
    },
    {
      atMs: 4400,
      text: 'The acceptor has a rule too: it accepts unless it has promised a higher ballot. In this other run, Ana’s old *accept* reaches Bo after his promise to Cleo. He refuses. Otherwise tea would be chosen as well.',
      highlight: /^accept 1/,
      sinceMs: 3900,
      change: refusal,
    },
  ],
  concept: {
    called:
      'This is the central rule of **Basic Paxos**: a proposer adopts the value of the highest ballot among a majority’s promises.',
    paper: 'Lamport, *Paxos Made Simple*, 2001, section 2.2.',
    differs:
      'The paper’s proposal number is here a round and its proposer. An acceptor answers a low ballot with a nack, where the paper lets it stay silent. Only the proposer learns the result.',
    usedIn: 'In the library only. The app uses Raft.',
    source: 'src/consensus/caspaxos/choice.ts',
  },
  tries: [
    {
      title: 'Run it yourself',
      text: 'Click a device, and pick a round. Each message waits at its sender until you send it. Can you get two values chosen?',
      atMs: 400,
      change: { drop: () => true, forMs: 1000 },
      expect: endsWith(/^Nothing is chosen yet/),
    },
    {
      title: 'Send Ana’s accept late',
      text: 'It reaches Bo after he has promised ballot 2. What does he answer?',
      atMs: 3900,
      change: { add: [lateAccept, ask(4400, bo, 'send nack 1.Ana to Ana')] },
      expect: {
        words: 'Bo refuses, and only juice is chosen',
        isSo: recording =>
          recording.messages.some(({ words }) => words === 'nack 1.Ana') &&
          endsWith(/^One value is chosen: juice/).isSo(recording),
      },
    },
    {
      title: 'Plant a bug: adopt any value',
      text: 'Bo now proposes the first value that a promise reports. What is chosen?',
      atMs: 4500,
      change: { rules: { ...rules, plant: 'value-of-first-promise' } },
      expect: endsWith(/^Different values were chosen: juice in 2\.Cleo, and tea in 3\.Bo/),
    },
  ],
  questions: [
    {
      asks: 'Must the value of the highest reported ballot have been chosen?',
      answer:
        'No, and the proposer cannot tell. But if any value was chosen in a lower ballot than its own, it is that one.',
    },
  ],
  view: { kinds: ['vote', 'log'], opensDevicesInPlace: true },
  experiment: {
    version: 1,
    seed: 'paxos',
    devices,
    rules,
    text: '',
    places: [],
    forMs: 8000,
    steps: [
      ...ballot(500, 1, ana, [ana, bo], [ana]),
      ...ballot(2400, 2, cleo, [bo, cleo], [bo, cleo]),
      ...ballot(4600, 3, bo, [ana, cleo], [ana, bo]),
    ],
    story: 'paxos-by-hand',
  },
  mustHappen: [
    {
      words: 'Bo’s promises report two values, and he proposes juice',
      isSo: ({ messages }) =>
        ['promise 3.Bo, has tea', 'promise 3.Bo, has juice', 'accept 3.Bo: juice'].every(label =>
          messages.some(({ words, arrivedMs }) => words === label && arrivedMs !== undefined),
        ),
    },
    endsWith(/^One value is chosen: juice in 2\.Cleo/),
  ],
  hash: '559cdd03aeaa26b7',
};
