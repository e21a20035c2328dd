/** The Lab's experiment “TrueTime and commit wait”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const ana = 0;
const waiting: Change = { settings: { commitWait: 'on' } };

/** Timestamps from an interval clock follow real time only with commit wait. */
export const story: Story = {
  id: 'commit-wait',
  title: 'TrueTime and commit wait',
  subtitle: 'What a clock cannot know',
  module: 'clocks',
  terms: ['TrueTime', 'Commit wait', 'External consistency'],
  goal: 'Explain how waiting out a clock’s uncertainty makes timestamps follow real time, and what it costs.',
  setup: [
    {
      atMs: 2530,
      text: 'A *TrueTime* clock answers with an interval that contains the true time. It asks three sources and outvotes a wrong one. **Ana** is far from them, so her interval is a second wide.',
      highlight: /^time/,
      sinceMs: 2500,
    },
    {
      atMs: 3110,
      text: 'Ana commits a change. Its timestamp is the *latest* time it could be. Then she phones **Bo**, who commits a change of his own.',
      highlight: /^phone/,
    },
  ],
  question: 'Bo’s commit begins after Ana’s is done. Whose timestamp is lower?',
  answers: [
    {
      words: 'Ana’s. She was first.',
      isRight: false,
      reply: 'Her timestamp lies half a second in the future.',
    },
    { words: 'Bo’s.', isRight: true, reply: 'His interval is narrow, and Ana’s timestamp has not come yet.' },
  ],
  explanation: [
    {
      atMs: 3400,
      text: 'Both clocks are right, and the order is wrong. A read between the two timestamps would see Bo’s change without Ana’s.',
    },
    {
      atMs: 3700,
      text: 'With *commit wait* Ana tells nobody until her *earliest* has passed the timestamp. Then it is certainly in the past, on every clock.',
      change: waiting,
    },
    {
      atMs: 4500,
      text: 'Whatever begins after that gets a higher timestamp. Ana has paid with the width of her interval, and Bo with the width of his.',
      change: waiting,
      highlight: /^(phone|commit)/,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **commit wait**. It gives **external consistency**: timestamps follow real time. Spanner keeps the wait to a few milliseconds with GPS and atomic clocks.',
    paper: 'Corbett and others, *Spanner: Google’s Globally-Distributed Database*, 2012.',
    differs:
      'Spanner’s intervals are a few milliseconds wide, and its participants are Paxos groups. Here the interval is wide enough to be seen, and the database is one node.',
    usedIn: 'In the library only. The app orders edits by hybrid logical clocks.',
    source: 'src/clocks/interval-clock.ts',
  },
  tries: [
    {
      title: 'Wait',
      text: 'How long does Ana’s commit take now?',
      atMs: 2900,
      change: waiting,
      expect: endsWith(/^Timestamps follow real time\. The first commit took 1\d\d\d ms/),
    },
    {
      title: 'Wait with a better clock',
      text: 'Move Ana next to the time sources.',
      atMs: 2900,
      change: { settings: { commitWait: 'on', uncertaintyMs: 0 } },
      expect: endsWith(/^Timestamps follow real time\. The first commit took [12]\d\d ms/),
    },
  ],
  questions: [
    {
      asks: 'Why does a hybrid logical clock not help here?',
      answer: 'It orders only what messages of the system connect. The phone call carries no timestamp.',
    },
    {
      asks: 'Is commit wait all that a database across regions needs?',
      answer:
        'No. Spanner replicates each shard by Paxos, locks what a transaction touches, and runs two-phase commit across shards. Commit wait only orders the timestamps. CockroachDB has the same layers with Raft, but uses hybrid logical clocks, and retries a read that meets a timestamp within the clocks’ uncertainty.',
    },
  ],
  controls: [
    { setting: 'uncertaintyMs', label: 'Ana’s added uncertainty, ± ms', options: [0, 250, 500, 1000] },
    { setting: 'commitWait', label: 'Commit wait', options: ['off', 'on'] },
  ],
  experiment: {
    version: 1,
    seed: 'commit-wait',
    devices: ['Ana', 'Bo', 'Database', 'GPS 1', 'GPS 2', 'GPS 3'],
    rules: { protocol: { name: 'commit-wait', settings: { uncertaintyMs: 500, commitWait: 'off' } } },
    text: '',
    places: [],
    forMs: 6500,
    steps: [ask(3000, ana, 'commit')],
    story: 'commit-wait',
  },
  mustHappen: [endsWith(/^Bo began after another commit was done, and got an earlier timestamp/)],
  hash: 'e1a4b8ac2b2193bf',
};
