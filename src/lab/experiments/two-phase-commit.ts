/** The Lab's experiment “Two-phase commit and why it blocks”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [agent, boat, cabin, train] = [0, 1, 2, 3];

/** The coordinator decides, and crashes before anybody learns of it. */
export const story: Story = {
  id: 'two-phase-commit',
  title: 'Two-phase commit and why it blocks',
  subtitle: 'All or nothing',
  module: 'transactions',
  terms: ['Two-phase commit', 'Coordinator', 'Presumed abort'],
  goal: 'Explain why a participant that has voted yes can neither commit nor abort on its own.',
  setup: [
    {
      atMs: 1120,
      text: 'A trip needs the boat, the cabin and the train, or none of them. The **Agent** is the *coordinator*. In phase one of *two-phase commit* it asks each to prepare.',
      highlight: /^prepare/,
      sinceMs: 1000,
    },
    {
      atMs: 1290,
      text: 'Each locks its place, writes its vote to disk, and answers yes. That is a promise to commit if told to.',
      highlight: /^vote/,
    },
    { atMs: 1600, text: 'The Agent loses its network, and then crashes. Nobody has heard a decision.' },
  ],
  question: 'What may the boat do after a timeout?',
  answers: [
    {
      words: 'Abort, and free its place.',
      isRight: false,
      reply: 'The Agent may have committed, and told the customer so.',
    },
    {
      words: 'Commit, since it voted yes.',
      isRight: false,
      reply: 'Another vote may have been no, or may have come too late.',
    },
    {
      words: 'Nothing. It must wait.',
      isRight: true,
      reply: 'Either guess could contradict what the Agent has decided.',
    },
  ],
  explanation: [
    {
      atMs: 3400,
      text: 'All three are *blocked*. They keep their locks and keep asking. The Agent’s disk says commit, but they cannot see it.',
      highlight: /^outcome/,
      sinceMs: 3200,
      isKey: true,
    },
    {
      atMs: 5400,
      text: 'The Agent restarts, reads its log, and finishes phase two. Only now are the locks released.',
      highlight: /^commit/,
      sinceMs: 5000,
    },
  ],
  concept: {
    called:
      'This is **two-phase commit**: always atomic, but blocking. With **presumed abort** the coordinator logs only commits, and answers “abort” about anything else.',
    paper:
      'Gray, *Notes on Data Base Operating Systems*, 1978. Presumed abort: Mohan, Lindsay and Obermarck, *Transaction Management in the R∗ Distributed Database Management System*, 1986.',
    differs: 'Gray’s coordinator logs either decision. The library uses presumed abort.',
    usedIn: 'In the library only. A browser tab that never returns would block the others for good.',
    source: 'src/consensus/commit/coordinator.ts',
  },
  tries: [
    {
      title: 'Crash before the decision',
      text: 'The participants see exactly the same silence. What does the Agent say when it is back?',
      atMs: 900,
      change: { add: [{ atMs: 1310, type: 'kill', device: agent }] },
      expect: endsWith(/^All have aborted/),
    },
    {
      title: 'Restart the boat',
      text: 'Does a crash free a participant from its promise?',
      atMs: 2700,
      change: {
        add: [
          { atMs: 3000, type: 'kill', device: boat },
          { atMs: 3500, type: 'start', device: boat },
        ],
      },
      expect: endsWith(/^All have committed/),
    },
    {
      title: 'The Agent never returns',
      text: 'How long are the places locked?',
      atMs: 3400,
      change: { drop: ({ type }) => type === 'heal' },
      expect: endsWith(/^Blocked: Boat, Cabin and Train, waiting for Agent/),
    },
  ],
  questions: [
    {
      asks: 'Would it help if the participants asked each other?',
      answer:
        'Only if one of them knows the decision, has voted no, or has not voted yet and can still abort. Here all have voted yes and heard nothing.',
    },
  ],
  controls: [{ setting: 'lastVotes', label: 'The train votes', options: ['yes', 'no'] }],
  experiment: {
    version: 1,
    seed: 'two-phase-commit',
    devices: ['Agent', 'Boat', 'Cabin', 'Train'],
    rules: { protocol: { name: 'commit', settings: { phases: 2, lastVotes: 'yes' } } },
    text: '',
    places: [],
    forMs: 7000,
    steps: [
      ask(1000, agent, 'book all'),
      { atMs: 1300, type: 'part', groups: [[agent], [boat, cabin, train]] },
      { atMs: 1500, type: 'kill', device: agent },
      { atMs: 5000, type: 'heal' },
    ],
    story: 'two-phase-commit',
  },
  mustHappen: [
    {
      words: 'all three are blocked, and name the Agent',
      isSo: ({ verdicts }) =>
        verdicts.some(
          ({ words, isBlocked }) =>
            isBlocked === true && words === 'Blocked: Boat, Cabin and Train, waiting for Agent.',
        ),
    },
    endsWith(/^All have committed/),
  ],
  hash: '1ce08d235a5c827e',
};
