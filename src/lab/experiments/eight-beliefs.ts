/** The Lab's experiment “What it costs when this is false”, with its story. */
import type { Belief, Rules } from '../../recording/experiment.ts';
import type { Change, Comparison, Story } from '../story.ts';
import { endsReading, endsShowing, endsWith } from './expectations.ts';
import { byAuthor, byDevice } from './views.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const place = 'The boat';
const words = 'Bring bread.';
const by = (belief: Belief): Rules => ({ voters: [ana, bo, cleo, dov, eli], belief });

const fallacies: readonly (readonly [Belief, title: string, truth: string])[] = [
  ['the-network-is-reliable', 'The network is reliable', 'Two of Ana’s links are cut for ten seconds.'],
  [
    'latency-is-zero',
    'Latency is zero',
    'Each message takes 300 to 400 ms more. An edit travels once; a booking needs several round trips.',
  ],
  [
    'bandwidth-is-infinite',
    'Bandwidth is infinite',
    'A link carries one megabit a second, and Ana has just sent a photo.',
  ],
  [
    'the-network-is-secure',
    'The network is secure',
    'A stranger with the invitation forges and replays messages. Signatures stop him from changing anyone’s edit.',
  ],
  [
    'topology-does-not-change',
    'Topology does not change',
    'One device after the other changes networks, and is offline for a moment.',
  ],
  [
    'there-is-one-administrator',
    'There is one administrator',
    'Cleo’s clock is an hour fast, and the leader’s disk is full.',
  ],
  [
    'transport-cost-is-zero',
    'Transport cost is zero',
    'The network is perfect, but even an idle device sends megabytes an hour.',
  ],
  [
    'the-network-is-homogeneous',
    'The network is homogeneous',
    'Dov, who leads, has an old phone on a slow link.',
  ],
];

/** Behind a slow leader the booking needs more time. */
const without = (belief: Belief): Change => ({
  rules: by(belief),
  ...(belief === 'the-network-is-homogeneous' ? { forMs: 26_000 } : {}),
});

const costs: Comparison = {
  type: 'comparison',
  title: 'What it costs when this is false',
  columns: ['edit', 'booking', 'MB/h'],
  variants: [['all-is-well', 'The perfect network'] as const, ...fallacies].map(([belief, name]) => ({
    name,
    change: without(belief),
  })),
  measure: ({ verdicts }) => {
    const verdictText = verdicts.map(verdict => verdict.words).join(' ');
    return [/every page after ([\d.]+ s)/, /’s after ([\d.]+ s)/, /([\d.]+) MB/].map(
      figure => figure.exec(verdictText)?.[1] ?? 'never',
    );
  },
};

/** Each fallacy sets the network to what it really is. */
export const story: Story = {
  id: 'eight-beliefs',
  title: 'The eight fallacies of distributed computing',
  subtitle: 'What eight people believed',
  module: 'fallacies',
  terms: ['Eight fallacies', 'Latency'],
  goal: 'List the eight fallacies, and estimate what each costs an edit and a booking.',
  setup: [
    {
      atMs: 6030,
      text: 'This is the network that programmers imagine. At 6 s **Ana** edits the page. At 8 s **Bo** and **Cleo** both book the boat.',
      highlight: /^(push|updates)/,
      sinceMs: 6000,
    },
  ],
  question: 'What keeps Ana’s edit from the others longest?',
  answers: [
    {
      words: 'Latency: each message takes 0.3 s more.',
      isRight: false,
      reply: 'That is a third of a second, once.',
    },
    {
      words: 'Two of her links are dead.',
      isRight: false,
      reply: 'Nearly. The others notice who lacks her edit, and pass it on.',
    },
    {
      words: 'Bandwidth: she has just sent a photo.',
      isRight: true,
      reply: 'Her edit waits behind the photo, for two seconds at one megabit.',
    },
  ],
  explanation: [
    {
      atMs: 9000,
      text: 'On the perfect network the edit needs one message, and the booking several round trips. The table runs the same steps, with the same first leader, without each assumption.',
      isKey: true,
    },
    {
      atMs: 13_000,
      text: 'With real *latency* the edit is a little late, and the booking much later: it pays for every round trip.',
      change: { rules: by('latency-is-zero') },
    },
    {
      atMs: 9600,
      text: 'On an insecure network a stranger forges and replays messages. Every device checks signatures, and refuses them.',
      change: { rules: by('the-network-is-secure') },
    },
    {
      atMs: 15_000,
      text: 'Choose any row to watch its run. In all of them the pages end up equal, and one person has the boat.',
    },
  ],
  concept: {
    called:
      'These are the **eight fallacies** of distributed computing: assumptions about the network that every program must do without.',
    paper: 'Deutsch and Gosling, *The Eight Fallacies of Distributed Computing*, 1994 to 1997.',
    differs:
      'The list names no algorithm. The figures are those of Peerloom’s own sync and Raft, on a simulated network.',
    usedIn: 'The simulator has a scenario for each.',
    source: 'src/sim/sync/scenarios.ts',
  },
  tries: [
    ...fallacies.map(([belief, title, text]) => ({
      title,
      text,
      atMs: 5500,
      change: without(belief),
      expect: endsWith(/on every page.*The boat was|The boat was.*on every page/),
    })),
  ],
  questions: [
    {
      asks: 'Why does latency hurt the booking more than the edit?',
      answer: 'An edit is sent once. A booking goes to the leader, to a majority and back, more than once.',
    },
  ],
  view: {
    kinds: ['log', 'text'],
    panel: (timeline, ms) => [
      ms < 8000
        ? byDevice(timeline, ms, { title: 'Each device’s page' }, ({ text }) => [byAuthor(timeline, text)])
        : costs,
    ],
  },
  experiment: {
    version: 1,
    seed: 'eight 29',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    rules: by('all-is-well'),
    text: '',
    places: [place],
    forMs: 16_000,
    steps: [
      { atMs: 6000, type: 'write', device: ana, at: 0, remove: 0, insert: words },
      { atMs: 8000, type: 'book', device: bo, place },
      { atMs: 8010, type: 'book', device: cleo, place },
    ],
    story: 'eight-beliefs',
  },
  mustHappen: [
    {
      words: 'all read what Ana wrote',
      isSo: recording => endsReading(recording, 'text').every(text => text.includes(words)),
    },
    {
      words: 'one has the boat, and the other is told so',
      isSo: recording =>
        [bo, cleo].some(device => endsShowing(device, 'confirmed')(recording)) &&
        [bo, cleo].some(device => endsShowing(device, 'refused')(recording)),
    },
    { words: 'the verdict holds', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
  ],
  hash: '32e1d8bc0cce92ac',
};
