/** The Lab's experiment “Raft: log replication and repair”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith, isEver } from './expectations.ts';

const [ana, bo, cleo] = [0, 1, 2];

/** A deposed leader has the longest log, loses the election, and is repaired. */
export const story: Story = {
  id: 'log-repair',
  title: 'Raft: log replication and repair',
  subtitle: 'Three logs diverge',
  module: 'consensus',
  terms: ['Raft', 'Log replication', 'Log matching', 'Election restriction'],
  goal: 'Say which of two logs is more up to date, and repair a diverged log by the consistency check.',
  setup: [
    {
      atMs: 2300,
      text: '*Log replication*: **Ana** leads in term 2, and appends x. Each AppendEntries names the index and term of the entry before it. A follower stores it only if it has that entry.',
      highlight: /^AppendEntries/,
      sinceMs: 2000,
    },
    {
      atMs: 2800,
      text: 'Checking the previous entry gives *log matching*: two logs with the same term at one index are equal up to there. Committing is a separate rule: an entry of the leader’s own term is committed once a majority has it.',
      highlight: /^success/,
      sinceMs: 2200,
    },
    {
      atMs: 5900,
      text: 'Ana is cut off, and appends y and z, which reach nobody. **Bo** is elected in term 3, and commits his own entry at #4. The logs have diverged.',
    },
  ],
  question: 'Bo crashes. Ana returns with the longest log, and becomes a candidate. Does Cleo vote for her?',
  answers: [
    {
      words: 'Yes. Her log is longer.',
      isRight: false,
      reply: 'Then she would overwrite the committed entry at #4.',
    },
    {
      words: 'No. Her last entry is older.',
      isRight: true,
      reply: 'The last term counts first, and the length only breaks a tie.',
    },
    {
      words: 'Yes, if her term is higher.',
      isRight: false,
      reply: 'That makes Cleo consider her. The logs decide.',
    },
  ],
  explanation: [
    {
      atMs: 8100,
      text: 'Ana’s log ends in term 2, and Cleo’s in term 3, so Cleo refuses. By this *election restriction*, every leader has all committed entries.',
      highlight: /^(RequestVote|vote)/,
      sinceMs: 7500,
    },
    {
      atMs: 9400,
      text: '**Cleo** is elected, and sends her new entry, to follow #4 of term 3. Ana’s #4 is of term 2, so she reports a mismatch.',
      highlight: /^(AppendEntries|mismatch)/,
      sinceMs: 8900,
      isKey: true,
    },
    {
      atMs: 9850,
      text: 'Cleo steps back to #3, where the logs match. Ana deletes everything after it, and takes Cleo’s #4.',
      highlight: /^(AppendEntries|success)/,
    },
    {
      atMs: 11_500,
      text: 'The two logs are equal again. Nobody was ever told that y or z had succeeded, so no promise is broken.',
    },
  ],
  concept: {
    called:
      'This is Raft’s **log replication**. A leader never changes its own entries; it makes the followers’ logs match.',
    paper:
      'Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014, sections 5.3 and 5.4.1.',
    differs:
      'Timers are off here, and an AppendEntries carries one entry. After a mismatch the paper steps back by one entry; Peerloom’s follower sends a hint, so that the leader can skip more.',
    usedIn: 'Bookings and the store.',
    source: 'src/consensus/raft/follower.ts',
  },
  tries: [
    {
      title: 'Let nobody else time out',
      text: 'No entry of a later term exists. What becomes of y and z?',
      atMs: 3000,
      change: { drop: step => step.type === 'ask' && step.device !== ana },
      expect: endsWith(/^Committed up to #5.*none/),
    },
  ],
  questions: [
    {
      asks: 'Why is it enough to compare one entry?',
      answer:
        'A term has one leader, who writes each index once. And the follower stored that entry after the same check.',
    },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'log-repair',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { protocol: { name: 'raft-log', settings: {} } },
    text: '',
    places: [],
    forMs: 12_000,
    steps: [
      ask(300, ana, 'time out'),
      ask(2000, ana, 'write x'),
      { atMs: 3200, type: 'part', groups: [[ana], [bo, cleo]] },
      ask(3400, ana, 'write y'),
      ask(3700, ana, 'write z'),
      ask(4200, bo, 'time out'),
      { atMs: 5950, type: 'heal' },
      { atMs: 6100, type: 'kill', device: bo },
      ask(7500, ana, 'time out'),
      ask(8500, cleo, 'time out'),
    ],
    story: 'log-repair',
  },
  mustHappen: [
    {
      words: 'Ana does not lead again',
      isSo: recording => !isEver({ device: ana, kind: 'leads', fromMs: 3000 })(recording),
    },
    {
      words: 'Ana’s candidacy for term 4 is no longer shown once she follows Cleo',
      isSo: ({ bookings }) =>
        bookings.some(({ words, untilMs }) => words === 'candidate in term 4' && untilMs < 9400),
    },
    endsWith(/^Committed up to #5.*: #4 of term 2, #5 of term 2\.$/),
  ],
  hash: 'fbb91577c180685d',
};
