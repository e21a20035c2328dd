/** The Lab's experiment “Multi-Paxos, and Raft’s election restriction”, with its story. */
import type { Change, Story } from '../story.ts';
import { endsShowing, isEver } from './expectations.ts';
import { logs } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const goneMs = 8000;
const withRaft: Change = { rules: { group: { engine: 'raft' } } };

/** Who may lead: only a device that has the log, or also one that fetches it first. */
export const story: Story = {
  id: 'short-log',
  title: 'Multi-Paxos, and Raft’s election restriction',
  subtitle: 'A leader without a log',
  module: 'consensus',
  terms: ['Multi-Paxos', 'Election restriction', 'Raft'],
  goal: 'Compare how Multi-Paxos and Raft keep committed entries across a change of leader.',
  setup: [
    {
      atMs: 7000,
      text: 'Three devices keep one log with *Multi-Paxos*. **Cleo** is cut off while **Ana** and **Bo** book both courts.',
    },
    {
      atMs: 8050,
      text: 'Cleo is back just as Ana, the leader, crashes. Cleo will be the first to try to lead.',
    },
  ],
  question: 'Most of the log is missing on Cleo’s device. May she lead?',
  answers: [
    {
      words: 'No. She would give the courts away again.',
      isRight: false,
      reply: 'That is Raft’s rule. Multi-Paxos has another answer.',
    },
    {
      words: 'Yes, if she first asks what the others have.',
      isRight: true,
      reply: 'In Multi-Paxos anybody may lead who listens first.',
    },
    {
      words: 'Yes. What she has not seen does not count.',
      isRight: false,
      reply: 'What a majority has accepted counts for good, under any leader.',
    },
  ],
  explanation: [
    {
      atMs: 9430,
      text: 'Cleo prepares one ballot for all slots that she lacks. Bo’s promise brings everything that he has accepted there.',
      highlight: /^(prepare|promise)/,
      sinceMs: 9000,
      isKey: true,
    },
    {
      atMs: 12_400,
      text: 'She proposes those entries again under her own ballot, and only then new ones. Her own request for Court 1 is refused: Ana has it.',
    },
    {
      atMs: 12_500,
      text: 'The same run with *Raft*. Its *election restriction* makes Bo refuse his vote to a less up-to-date log: the last term counts first, and then the length. So Bo leads instead.',
      highlight: /refused/,
      sinceMs: 8000,
      change: withRaft,
    },
  ],
  concept: {
    called:
      'This is **Multi-Paxos**: one phase 1 serves all later slots. Two majorities always overlap. Raft uses that to elect a leader who has the log, Multi-Paxos to hand it over.',
    paper: 'Van Renesse and Altinbuken, *Paxos Made Moderately Complex*, 2015.',
    differs:
      'The paper has separate replicas, leaders and acceptors. Here each device is all three, and asks in a pre-vote before it prepares a ballot.',
    usedIn: 'In the library only. The app uses Raft.',
    source: 'src/consensus/multi-paxos/leader.ts',
  },
  tries: [
    {
      title: 'Run it with Raft',
      text: 'Cleo times out first again. Who leads?',
      atMs: 7900,
      change: withRaft,
      expect: {
        words: 'Bo leads',
        isSo: ({ knots }) => knots.findLast(({ kind }) => kind === 'leads')?.device === bo,
      },
    },
    {
      title: 'Crash Bo as well',
      text: 'Can Cleo lead alone?',
      atMs: 7900,
      change: { add: [{ atMs: 8100, type: 'kill', device: bo }] },
      expect: {
        words: 'she never leads',
        isSo: recording => !isEver({ device: cleo, kind: 'leads' })(recording),
      },
    },
  ],
  questions: [
    {
      asks: 'What does Raft gain by its restriction?',
      answer: 'Entries flow one way only, from leader to follower, which makes it simpler.',
    },
  ],
  view: logs,
  experiment: {
    version: 1,
    seed: 'slots 42',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'multi-paxos' } },
    text: '',
    places: [first, second],
    forMs: 15_000,
    steps: [
      { atMs: 4000, type: 'part', groups: [[ana, bo], [cleo]] },
      { atMs: 5000, type: 'book', device: ana, place: first },
      { atMs: 6000, type: 'book', device: bo, place: second },
      { atMs: goneMs, type: 'heal' },
      { atMs: goneMs, type: 'kill', device: ana },
      { atMs: 12_000, type: 'book', device: cleo, place: first },
    ],
    story: 'short-log',
  },
  mustHappen: [
    { words: 'Ana leads first', isSo: isEver({ device: ana, kind: 'leads', untilMs: 4000 }) },
    {
      words: 'Cleo’s device has less than Bo’s when it prepares, and leads',
      isSo: ({ knots, knowledge }) => {
        const stands = knots.find(
          ({ device, kind, atMs }) => device === cleo && kind === 'asks-for-votes' && atMs > goneMs,
        );
        const [mine, his] = [cleo, bo].map(
          device =>
            knowledge.findLast(known => known.device === device && known.atMs <= (stands?.atMs ?? 0))
              ?.committed ?? 0,
        );
        return (
          (mine ?? 0) < (his ?? 0) && knots.some(({ device, kind }) => device === cleo && kind === 'leads')
        );
      },
    },
    { words: 'Bo keeps his court', isSo: endsShowing(bo, 'confirmed') },
    { words: 'Cleo is told that Ana has hers', isSo: endsShowing(cleo, 'refused') },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
  hash: 'ae3a88f37f760f59',
};
