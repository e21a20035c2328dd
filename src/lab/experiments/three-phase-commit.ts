/** The Lab's experiment “Three-phase commit: crashes and partitions”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [agent, boat, cabin, train] = [0, 1, 2, 3];

const partitioned = {
  drop: ({ type }) => type === 'kill',
  add: [
    {
      atMs: 1300,
      type: 'part',
      groups: [
        [agent, boat],
        [cabin, train],
      ],
    },
  ],
} as const satisfies Change;

/** A backup coordinator ends the transaction after a crash. After a partition there are two. */
export const story: Story = {
  id: 'three-phase-commit',
  title: 'Three-phase commit: crashes and partitions',
  subtitle: 'Silence is not death',
  module: 'transactions',
  terms: ['Three-phase commit', 'Backup coordinator'],
  goal: 'Explain how a third phase avoids blocking, and why a partition breaks it.',
  setup: [
    {
      atMs: 1520,
      text: 'All have voted yes to the trip. *Three-phase commit* adds a step before the decision: the **Agent** sends a precommit, which says that everybody has voted yes.',
      highlight: /^precommit/,
      sinceMs: 1400,
    },
    {
      atMs: 3110,
      text: 'The Agent crashes. The others ask around, and **Boat** becomes *backup coordinator*. It has a precommit, so it makes sure that all have one.',
      highlight: /^precommit/,
      sinceMs: 3000,
    },
    {
      atMs: 3700,
      text: 'Then it commits. Nobody has waited for the Agent. A backup without a precommit would abort: nobody can have committed yet.',
      highlight: /^commit/,
    },
  ],
  question: 'Now nobody crashes, but a partition lets the precommit reach only the boat. What happens?',
  answers: [
    {
      words: 'All wait until it heals.',
      isRight: false,
      reply: 'That is two-phase commit. Here each side takes the other for dead.',
    },
    {
      words: 'All commit.',
      isRight: false,
      reply: 'Cabin and Train have no precommit, and cannot learn of one.',
    },
    {
      words: 'One side commits, and the other aborts.',
      isRight: true,
      reply: 'Each side follows the rules for a crash of the other.',
    },
  ],
  explanation: [
    {
      atMs: 2400,
      text: 'Cabin and Train do not answer the precommit. The Agent takes them for dead, and commits with the boat.',
      change: partitioned,
      highlight: /^commit/,
      sinceMs: 2000,
    },
    {
      atMs: 4000,
      text: 'On the other side **Cabin** becomes backup coordinator. It has no precommit, so it aborts. The trip has a boat and nothing else.',
      change: partitioned,
      highlight: /^(preabort|abort)/,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **three-phase commit**. While one participant stays up it never blocks, if silence always means a crash. Real networks do not promise that, so real systems replicate the coordinator by consensus instead.',
    paper: 'Skeen, *Nonblocking Commit Protocols*, 1981.',
    differs:
      'The paper assumes that the network never fails, and that crashes are detected reliably. The library detects them by timeouts, which is why a partition can split it.',
    usedIn: 'In the library only.',
    source: 'src/consensus/commit/in-doubt.ts',
  },
  tries: [
    {
      title: 'Partition instead of a crash',
      text: 'Watch both sides decide.',
      atMs: 900,
      change: partitioned,
      expect: endsWith(/^Split decision: Boat committed, Cabin and Train aborted/),
    },
    {
      title: 'The same partition with two phases',
      text: 'What do Cabin and Train do instead?',
      atMs: 900,
      change: { ...partitioned, settings: { phases: 2 } },
      expect: endsWith(/^Blocked: Cabin and Train, waiting for Agent/),
    },
    {
      title: 'Crash before the precommit',
      text: 'Which way does the backup decide?',
      atMs: 900,
      change: { add: [{ atMs: 1300, type: 'kill', device: agent }] },
      expect: endsWith(/^All have aborted/),
    },
  ],
  questions: [
    {
      asks: 'Why does the backup send precommits before it commits?',
      answer: 'If it crashed after committing, the next backup might have no precommit, and would abort.',
    },
  ],
  controls: [{ setting: 'phases', label: 'Phases', options: [2, 3] }],
  experiment: {
    version: 1,
    seed: 'three-phase-commit',
    devices: ['Agent', 'Boat', 'Cabin', 'Train'],
    rules: { protocol: { name: 'commit', settings: { phases: 3, lastVotes: 'yes' } } },
    text: '',
    places: [],
    forMs: 5500,
    steps: [ask(1000, agent, 'book all'), { atMs: 1720, type: 'kill', device: agent }],
    story: 'three-phase-commit',
  },
  mustHappen: [
    endsWith(/^All have committed/),
    {
      words: 'nobody is ever blocked',
      isSo: ({ verdicts }) => !verdicts.some(({ words }) => words.startsWith('Blocked')),
    },
  ],
  hash: '567221b880f4193b',
};
