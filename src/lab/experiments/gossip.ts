/** The Lab's experiment “Gossip: N members in O(log N) rounds”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';

const ana = 0;

/** A rumour reaches N members in a number of rounds that grows as log N. */
export const story: Story = {
  id: 'gossip',
  title: 'Gossip: N members in O(log N) rounds',
  subtitle: 'A rumour spreads',
  module: 'anti-entropy',
  terms: ['Gossip', 'Epidemic', 'Fan-out'],
  goal: 'Estimate how the rounds that gossip needs grow with the group and with the fan-out.',
  setup: [
    {
      atMs: 6700,
      text: '**Ana** has news. Each member has about three neighbours. It hears news from one, and tells the other two with its next heartbeat, a round later. Two is the *fan-out*.',
    },
    {
      atMs: 7100,
      text: 'In the first round Ana tells her neighbours. Those who know are ringed.',
      highlight: /rumour/,
    },
  ],
  question: 'A hundred members need about 8 rounds. How many do 10,000 need?',
  answers: [
    { words: 'About 15.', isRight: true, reply: 'Ten times the members costs only a few rounds more.' },
    {
      words: 'About 80.',
      isRight: false,
      reply: 'The number who know multiplies in each round, so it is far fewer.',
    },
    { words: 'About 800.', isRight: false, reply: 'That would be so if only Ana did the telling.' },
  ],
  explanation: [
    {
      atMs: 8100,
      text: 'Now they pass it on. Some messages reach a member that knows already: that waste is what makes *gossip* robust.',
      highlight: /rumour/,
    },
    {
      atMs: 9100,
      text: 'While few know, their number doubles in each round, as in an *epidemic*. The last few take longest to be hit.',
      highlight: /rumour/,
      sinceMs: 8900,
    },
    {
      atMs: 28_000,
      text: 'The curves have one shape, shifted to the right. Each factor of ten adds about the same number of rounds: O(log N). Change the fan-out above the chart.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **gossip**, or epidemic dissemination. No member coordinates, and each talks only to its neighbours.',
    paper: 'Demers et al., *Epidemic Algorithms for Replicated Database Maintenance*, 1987.',
    usedIn:
      'Membership spreads as rumours to five to eight neighbours. Above eight devices, edits are passed on too.',
    source: 'src/membership/outbox.ts',
  },
  tries: [
    {
      title: 'Use a fan-out of four',
      text: 'Twice the messages in each round. Does it halve the rounds?',
      atMs: 6500,
      change: { settings: { fanout: 4 } },
      expect: endsWith(/^All 9 members knew after [23] rounds/),
    },
    {
      title: 'Crash the source',
      text: 'Ana crashes after the first round, and restarts at 16 s. Does the rumour need her?',
      atMs: 6500,
      change: {
        add: [
          { atMs: 7500, type: 'kill', device: ana },
          { atMs: 16_000, type: 'start', device: ana },
        ],
      },
      expect: endsWith(/^All 9 members knew after [2-8] rounds/),
    },
  ],
  questions: [
    {
      asks: 'Why is a fan-out of one so slow?',
      answer: 'The links form a ring, so only two more members hear in each round: O(N).',
    },
    {
      asks: 'Why not let Ana tell everyone herself?',
      answer: 'She would send N messages, and her crash or one cut link would leave members out.',
    },
  ],
  controls: [{ setting: 'fanout', label: 'Fan-out', options: [1, 2, 3, 4] }],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'gossip',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay', 'Gus', 'Hal', 'Ida'],
    rules: { protocol: { name: 'gossip', settings: { fanout: 2 } } },
    text: '',
    places: [],
    forMs: 28_000,
    steps: [ask(6600, ana, 'start a rumour')],
    story: 'gossip',
  },
  mustHappen: [
    endsWith(/^All 9 members knew after [2-5] rounds/),
    {
      words: '100 members need 7 to 9 rounds, and 10,000 need 13 to 17',
      isSo: ({ frames }) => {
        const bars = frames?.at(-1)?.blocks[1];
        const [, hundred = 0, , most = 0] = bars?.type === 'bars' ? bars.rows.map(({ to }) => to) : [];
        return Math.abs(hundred - 8) <= 1 && Math.abs(most - 15) <= 2;
      },
    },
  ],
  hash: '0ce70e122f360377',
};
