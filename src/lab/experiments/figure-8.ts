/** The Lab's experiment “Raft: Figure 8 and the commit rule”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const links = (atMs: number, state: 'cut' | 'whole', from: number, ...others: number[]): Step[] =>
  others.map(to => ({ atMs, type: 'link', from, to, state, bothWays: false }));
/** After Ana has sent #2 to Cleo, and before she sends #3. */
const betweenAppendsMs = 6200;
const ownEntryArrives: Change = { drop: ({ atMs }) => atMs === betweenAppendsMs };

/** The five panels of Figure 8 in the Raft paper, with Ana to Eli as S1 to S5. */
export const story: Story = {
  id: 'figure-8',
  title: 'Raft: Figure 8 and the commit rule',
  subtitle: 'A majority is not enough',
  module: 'consensus',
  terms: ['Raft', 'Figure 8', 'Commit rule'],
  goal: 'Explain why a leader counts copies only of entries from its own term.',
  setup: [
    {
      atMs: 1700,
      text: '(a) **Ana** leads in term 2. Her entry at #2, a new leader’s no-op, reaches only **Bo**.',
      highlight: /^AppendEntries/,
    },
    {
      atMs: 3300,
      text: '(b) Ana crashes. **Eli** wins term 3 with the votes of Cleo and Dov, and appends another entry at #2. It reaches nobody.',
      highlight: /^vote/,
    },
    {
      atMs: 7100,
      text: '(c) Eli crashes. Ana returns, wins term 4, and copies her old entry to **Cleo**. She now knows that three of five have #2.',
      highlight: /^success/,
      sinceMs: 5500,
    },
  ],
  question: 'May Ana report #2 as committed?',
  answers: [
    {
      words: 'Yes. A majority has it.',
      isRight: false,
      reply: 'Eli’s log ends in a later term than Cleo’s, so he can still be elected.',
    },
    {
      words: 'Not until #3 is on a majority too.',
      isRight: true,
      reply: 'Only an entry of term 4 shuts Eli out.',
    },
    {
      words: 'Not until all five have it.',
      isRight: false,
      reply: 'That would be safe, but one crash would stop everything.',
    },
  ],
  explanation: [
    {
      atMs: 8900,
      text: '(d) Ana crashes again, and Eli becomes a candidate. His last entry, of term 3, is later than Cleo’s and Dov’s, so they elect him.',
      highlight: /^vote/,
      sinceMs: 8300,
      isKey: true,
    },
    {
      atMs: 11_000,
      text: 'Eli overwrites #2, although a majority had it. Had Ana counted its copies, a committed entry would now be lost.',
    },
    {
      atMs: 8900,
      text: '(e) Suppose that Ana’s #3, of her own term, had reached Cleo too. That commits it, and #2 with it. Now Bo and Cleo both refuse Eli, and he cannot win.',
      highlight: /^vote/,
      sinceMs: 8300,
      change: ownEntryArrives,
    },
  ],
  concept: {
    called:
      'This is Raft’s **commit rule**: a leader commits by counting only entries of its own term. Earlier ones are committed with them.',
    paper:
      'Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014, section 5.4.2.',
    differs:
      'The entries at #2 are the no-ops of new leaders, where the figure has clients’ commands. Peerloom’s Raft follows etcd: a heartbeat is a message of its own, and the commit index is stored, where the paper has it volatile.',
    usedIn: 'Bookings and the store.',
    source: 'src/consensus/raft/leader.ts',
  },
  tries: [
    {
      title: 'Let #3 reach Cleo',
      text: 'Watch #2 and #3 being committed at the same moment.',
      atMs: 5400,
      change: ownEntryArrives,
      expect: endsWith(/^Committed up to #3.*none/),
    },
    {
      title: 'Plant a bug: count old entries',
      text: 'Ana now commits #2 as soon as three have it. What does Eli’s election do to that?',
      atMs: 5400,
      change: { rules: { protocol: { name: 'raft-log', settings: {} }, plant: 'figure-8' } },
      expect: endsWith(/^Eli leads in term 5 without the committed entry #2/),
    },
  ],
  questions: [
    {
      asks: 'Why does a new leader append an empty entry?',
      answer: 'Without an entry of its own term, it could not commit what it has inherited.',
    },
  ],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'figure-8',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    rules: { protocol: { name: 'raft-log', settings: {} } },
    text: '',
    places: [],
    forMs: 11_500,
    steps: [
      ask(500, ana, 'time out'),
      ...links(800, 'cut', ana, cleo, dov, eli),
      { atMs: 1900, type: 'kill', device: ana },
      ask(2500, eli, 'time out'),
      ...links(2800, 'cut', eli, bo, cleo, dov),
      { atMs: 3400, type: 'kill', device: eli },
      { atMs: 3400, type: 'start', device: ana },
      ...links(3400, 'whole', ana, cleo),
      ...links(3400, 'whole', eli, bo, cleo, dov),
      // A server that returns first campaigns in a term whose votes are taken.
      ask(4200, ana, 'time out'),
      ask(5000, ana, 'time out'),
      ...links(betweenAppendsMs, 'cut', ana, cleo),
      { atMs: 7200, type: 'kill', device: ana },
      ...links(7200, 'whole', ana, cleo, dov, eli),
      { atMs: 7300, type: 'start', device: eli },
      ask(7500, eli, 'time out'),
      ask(8300, eli, 'time out'),
    ],
    story: 'figure-8',
  },
  mustHappen: [
    {
      words: 'Ana hears that Cleo has #2, and commits nothing',
      isSo: ({ messages, verdicts }) =>
        messages.some(
          ({ from, to, words, arrivedMs }) =>
            from === cleo && to === ana && words === 'success #2' && arrivedMs !== undefined,
        ) && verdicts.every(({ atMs, words }) => atMs > 8900 || words.startsWith('Committed up to #1')),
    },
    endsWith(/^Committed up to #3.*#2 of term 2/),
  ],
  hash: 'e3717ba9f5d651ac',
};
