/** The Lab's experiment “Anti-entropy: version vectors and Merkle trees”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo, cleo] = [0, 1, 2];

/** Version vectors find most of what is missing; a Merkle tree finds what they cannot see. */
export const story: Story = {
  id: 'who-lacks-what',
  title: 'Anti-entropy: version vectors and Merkle trees',
  subtitle: 'Who lacks what',
  module: 'anti-entropy',
  terms: ['Anti-entropy', 'Merkle tree', 'Version vector'],
  goal: 'Explain how two replicas find their difference without sending all their data.',
  setup: [
    {
      atMs: 2500,
      text: 'Three replicas store the keys a to h. **Ana** writes three of them, and **Bo** three. Each replica counts the writes that it has received from each author: its *version vector*.',
    },
    {
      atMs: 5500,
      text: 'Ana is cut off, and misses Bo’s writes of g and h. Her disk also loses c, and she does not notice. Then the network heals.',
    },
  ],
  question: 'Ana sends Bo her version vector. What does she get?',
  answers: [
    { words: 'Everything that Bo has.', isRight: false, reply: 'The vector is there to avoid that.' },
    {
      words: 'c, g and h.',
      isRight: false,
      reply: 'Her vector still counts c. It says what she has received, not what she still has.',
    },
    { words: 'g and h.', isRight: true, reply: 'Those are the writes that her vector does not count.' },
  ],
  explanation: [
    {
      atMs: 6600,
      text: 'Her vector counts three writes by Bo, and he has five. He sends the fourth and the fifth.',
      highlight: /^(vector|rows)/,
    },
    {
      atMs: 7400,
      text: 'Now the vectors are equal, and the data is not. Ana sends the root of her *Merkle tree*. It differs from Bo’s, so he answers with the two hashes below it.',
      highlight: /hash/,
      isKey: true,
    },
    {
      atMs: 8500,
      text: 'They descend only where the hashes differ. Three levels down they reach the leaf c, and Bo sends just that row.',
      highlight: /^(want|rows)/,
    },
    {
      atMs: 9500,
      text: 'The roots are equal again, and so is the data. One difference costs two hashes a level, so the cost grows with the logarithm of the number of keys.',
    },
  ],
  concept: {
    called:
      'This is **anti-entropy**: replicas compare summaries and repair the difference. A Merkle tree makes the cost follow the difference, not the data.',
    paper: 'DeCandia et al., *Dynamo: Amazon’s Highly Available Key-value Store*, 2007, section 4.7.',
    differs:
      'Dynamo has a tree for each key range, and a vector for each key. Peerloom has one vector and one tree over its log, with sixteen children for each node. The tree finds logs that have forked.',
    usedIn: 'Every heartbeat carries the Merkle root.',
    source: 'src/sync/merkle-walk.ts',
  },
  tries: [
    {
      title: 'Lose nothing',
      text: 'Ana’s disk keeps c. What does it cost to find out that nothing differs?',
      atMs: 5500,
      change: { drop: step => step.type === 'ask' && step.request === 'lose c' },
      expect: endsWith(/^All replicas have the same data.* 1 hash, and 0 of 8 rows/),
    },
    {
      title: 'Use the trees alone',
      text: 'Without the vectors, the walk finds all three keys. How many hashes does it take?',
      atMs: 5500,
      change: { drop: step => step.type === 'ask' && step.request.startsWith('vectors') },
      expect: endsWith(/^All replicas have the same data.* 11 hashes, and 3 of 8 rows/),
    },
  ],
  questions: [
    {
      asks: 'Why not send one hash of everything, and all data if it differs?',
      answer:
        'It shows that something differs, but not where. The tree narrows it down in a logarithmic number of steps.',
    },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'birds',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { protocol: { name: 'anti-entropy', settings: {} } },
    text: '',
    places: [],
    forMs: 10_000,
    steps: [
      ...['a', 'b', 'c', 'd', 'e', 'f'].map((key, at) =>
        ask(1000 + 200 * at, at < 3 ? ana : bo, `write ${key}`),
      ),
      { atMs: 3000, type: 'part', groups: [[ana], [bo, cleo]] },
      ask(3400, bo, 'write g'),
      ask(3800, bo, 'write h'),
      ask(4400, ana, 'lose c'),
      { atMs: 5000, type: 'heal' },
      ask(6000, ana, 'vectors with Bo'),
      ask(7000, ana, 'trees with Bo'),
    ],
    story: 'who-lacks-what',
  },
  mustHappen: [
    {
      words: 'after the vectors only the data differs',
      isSo: ({ verdicts }) =>
        verdicts.findLast(({ atMs }) => atMs <= 6600)?.words ===
        'The vectors are equal, but the data differs.',
    },
    endsWith(/^All replicas have the same data.* 7 hashes, and 1 of 8 rows/),
  ],
  hash: 'ccbda35c5a312d83',
};
