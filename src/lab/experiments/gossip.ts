/** The Lab's experiment “Gossip: N members in O(log N) rounds”, with its story. */
import type { Expectation, Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';
import { finalRows } from './replicated.ts';

const ana = 0;

const needs = (hundred: number, tenThousand: number): Expectation => ({
  words: `100 members need ${hundred} rounds and 10,000 need ${tenThousand}, give or take one`,
  isSo: recording => {
    const rounds = finalRows(recording, 1);
    return (
      Math.abs(Number(rounds.get('100')) - hundred) <= 1 &&
      Math.abs(Number(rounds.get('10,000')) - tenThousand) <= 1
    );
  },
});

/** A rumour reaches N members in a number of rounds that grows as log N. */
export const story: Story = {
  id: 'gossip',
  title: 'Gossip: N members in O(log N) rounds',
  subtitle: 'A rumour spreads',
  module: 'anti-entropy',
  terms: ['Gossip', 'Epidemic', 'Fan-out', 'Push-pull'],
  goal: 'Estimate how the rounds that gossip needs grow with the group and with the fan-out.',
  setup: [
    {
      atMs: 700,
      text: '**Ana** has news. In each round, every member that knows it picks a peer at random and sends it: a *push*. The number of peers that it picks, here one, is the *fan-out*.',
    },
    {
      atMs: 1400,
      text: 'In the first round Ana tells one member. Those who know are ringed: they are *infected*, and the others *susceptible*.',
      highlight: /^push/,
    },
  ],
  question: 'A hundred members need about 12 rounds. How many do 10,000 need?',
  answers: [
    { words: 'About 24.', isRight: true, reply: 'Ten times the members costs only about six rounds more.' },
    {
      words: 'About 120.',
      isRight: false,
      reply: 'The number who know multiplies in each round, so it is far fewer.',
    },
    {
      words: 'About 1,200.',
      isRight: false,
      reply: 'The rounds do not grow in step with the members: each one who hears helps.',
    },
  ],
  explanation: [
    {
      atMs: 3400,
      text: 'While few know, their number nearly doubles in each round, as in an *epidemic*. That phase takes about log₂ N rounds.',
      highlight: /^push/,
      sinceMs: 2900,
    },
    {
      atMs: 5400,
      text: 'Now most pushes reach a member that knows already. Hitting the last few takes about ln N rounds more. That waste is also what makes *gossip* robust.',
      highlight: /^push/,
      sinceMs: 4900,
    },
    {
      atMs: 28_000,
      text: 'The curves have one shape, shifted to the right: about log₂ N + ln N rounds. With *push-pull* the last few ask for themselves, and the tail shrinks. Change the mode and the fan-out above the chart.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **gossip**, or epidemic dissemination. No member coordinates, and each picks new peers at random in every round.',
    paper: 'Demers et al., *Epidemic Algorithms for Replicated Database Maintenance*, 1987.',
    differs:
      'This is the paper’s *simple epidemic*, in which nobody stops. In its *rumour mongering*, a member stops spreading what others know. Spaces pick no random peers, since a WebRTC link is slow to open: they flood each rumour over the links that they have.',
    usedIn:
      'Membership spreads as rumours to five to eight neighbours. Above eight devices, edits are passed on too.',
    source: 'src/toolkit/gossip/epidemic.ts',
  },
  tries: [
    {
      title: 'Use push-pull',
      text: 'Members that have not heard call a random peer too. Which end of the curve changes most?',
      atMs: 500,
      change: { settings: { mode: 'push-pull' } },
      expect: needs(7, 12),
    },
    {
      title: 'Use a fan-out of two',
      text: 'Twice the messages in each round. Does it halve the rounds?',
      atMs: 500,
      change: { settings: { fanout: 2 } },
      expect: needs(7, 14),
    },
    {
      title: 'Crash the source',
      text: 'Ana crashes after the first round. Does the rumour need her?',
      atMs: 500,
      change: { add: [{ atMs: 1500, type: 'kill', device: ana }] },
      expect: endsWith(/^All 9 members knew/),
    },
  ],
  questions: [
    {
      asks: 'Why is pull better than push at the end?',
      answer:
        'When most know, a push seldom finds one who does not, but a pull nearly always finds one who does.',
    },
    {
      asks: 'Why not let Ana tell everyone herself?',
      answer: 'She would send N messages, and her crash or one cut link would leave members out.',
    },
  ],
  controls: [
    { setting: 'fanout', label: 'Fan-out', options: [1, 2, 3, 4] },
    { setting: 'mode', label: 'Mode', options: ['push', 'push-pull'] },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'gossip',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay', 'Gus', 'Hal', 'Ida'],
    rules: { protocol: { name: 'epidemic', settings: { fanout: 1, mode: 'push' } } },
    text: '',
    places: [],
    forMs: 28_000,
    steps: [ask(600, ana, 'start a rumour')],
    story: 'gossip',
  },
  mustHappen: [endsWith(/^All 9 members knew after [5-9] rounds/), needs(12, 24)],
  hash: 'a60fe87197a2643c',
};
