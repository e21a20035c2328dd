/** The Lab's experiment “Snapshot isolation: write skew”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo] = [1, 2];
const serializable = { settings: { isolation: 'serializable' } };

/** One schedule under snapshot isolation and under serializable. */
export const story: Story = {
  id: 'write-skew',
  title: 'Snapshot isolation: write skew',
  subtitle: 'Both on call',
  module: 'consistency',
  terms: ['Snapshot isolation', 'Write skew', 'Serializable'],
  goal: 'Recognize write skew, and say what a commit must validate to prevent it.',
  setup: [
    {
      atMs: 1800,
      text: '**Ana** and **Bo** are on call, and one of them must stay. Each starts a transaction under *snapshot isolation*: if the other is on call, I leave.',
      highlight: /^(read|on call)/,
      sinceMs: 1000,
    },
    {
      atMs: 2700,
      text: 'Both snapshots show two doctors on call. Each is about to commit a change to their own row.',
    },
  ],
  question: 'Which transactions commit?',
  answers: [
    {
      words: 'Only the first.',
      isRight: false,
      reply: 'The first committer wins only among writers of the same key.',
    },
    { words: 'Both.', isRight: true, reply: 'They write different keys, and nothing else is compared.' },
    { words: 'Neither.', isRight: false, reply: 'Nothing has changed when the first commit arrives.' },
  ],
  explanation: [
    {
      atMs: 4000,
      text: 'Both commit, and nobody is on call. This is *write skew*: each overwrote what the other had read, so each must come before the other. No serial order gives this result.',
      highlight: /^commit/,
      isKey: true,
    },
    {
      atMs: 3800,
      text: 'Now the same schedule under *serializable*. A commit also compares the keys that it read. Ana’s row has changed since Bo’s snapshot, so his commit is refused.',
      change: serializable,
      highlight: /^(commit|conflict)/,
      sinceMs: 2700,
    },
    {
      atMs: 5000,
      text: 'Bo’s transaction runs again on a new snapshot. He is now the only one on call, and stays.',
      change: serializable,
      highlight: /^(read|on call)/,
      sinceMs: 3300,
    },
  ],
  concept: {
    called:
      '**Snapshot isolation** checks only for conflicting writes, and permits **write skew**. A **serializable** history equals some serial order of its transactions. Snapshots come from **MVCC**, multiversion concurrency control: a write adds a version, and a transaction reads the latest from before its start.',
    paper:
      'Berenson, Bernstein, Gray, Melton, O’Neil and O’Neil, *A Critique of ANSI SQL Isolation Levels*, 1995.',
    differs:
      'The paper’s serializable level takes locks. Peerloom’s store is optimistic: it checks a transaction’s reads when it commits.',
    usedIn: 'The transactions of space.store, which are serializable by default.',
    source: 'src/consensus/machine/client-transaction.ts',
  },
  tries: [
    {
      title: 'Serializable',
      text: 'The same steps. What does Bo’s second attempt read?',
      atMs: 900,
      change: serializable,
      expect: endsWith(/^Bo is on call\. The history is serializable; 1 refused/),
    },
    {
      title: 'One after the other',
      text: 'Bo begins after Ana has committed. Snapshot isolation is then enough.',
      atMs: 900,
      change: { drop: step => step.type === 'ask' && step.device === bo, add: [ask(4000, bo, 'leave')] },
      expect: endsWith(/^Bo is on call\. The history is serializable\./),
    },
  ],
  questions: [
    {
      asks: 'How could the program keep its rule under snapshot isolation?',
      answer:
        'Both transactions write one common key, such as the number on call. Then the first committer wins.',
    },
  ],
  controls: [
    { setting: 'isolation', label: 'Isolation', options: ['snapshot', 'serializable', 'read-committed'] },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'write-skew',
    devices: ['Store', 'Ana', 'Bo'],
    rules: { protocol: { name: 'isolation', settings: { isolation: 'snapshot' } } },
    text: '',
    places: [],
    forMs: 6000,
    steps: [ask(1000, ana, 'leave'), ask(1150, bo, 'leave')],
    story: 'write-skew',
  },
  mustHappen: [endsWith(/^Nobody is on call\. The history is not serializable \(G2-item\)/)],
  hash: '3c5882b7a8ce0848',
};
