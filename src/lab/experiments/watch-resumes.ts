/** The Lab's experiment “Key-value watch: resuming after a disconnect”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';

const [store, bo, cleo] = [0, 1, 2];

/** A watch by revision against plain notifications, across a disconnect. */
export const story: Story = {
  id: 'watch-resumes',
  title: 'Key-value watch: resuming after a disconnect',
  subtitle: 'What did I miss?',
  module: 'cheat-sheet',
  terms: ['Key-value watch', 'Revision', 'Compaction'],
  goal: 'Explain how revisions let a watcher miss nothing, and what compaction does to that.',
  setup: [
    {
      atMs: 1200,
      text: 'A store numbers its changes: each is a *revision*. **Bo** has a *key-value watch* on it. **Cleo** gets a plain notification of each change.',
      highlight: /^rev/,
      sinceMs: 1000,
    },
    {
      atMs: 4300,
      text: 'Both lose their connection. Meanwhile the door is shut and the alarm set.',
      highlight: /^rev/,
      sinceMs: 3000,
    },
  ],
  question: 'They reconnect. Who learns of these two changes?',
  answers: [
    {
      words: 'Both.',
      isRight: false,
      reply: 'Cleo’s notifications were sent once, and nothing tells her that they are missing.',
    },
    { words: 'Only Bo.', isRight: true, reply: 'He knows the last revision that he has seen.' },
    { words: 'Neither.', isRight: false, reply: 'The store keeps its history, and Bo can ask for it.' },
  ],
  explanation: [
    {
      atMs: 6200,
      text: 'Bo asks to watch from revision 2. The store replays its history from there, in order.',
      highlight: /^(watch|rev)/,
      sinceMs: 5500,
    },
    {
      atMs: 7300,
      text: 'The next change reaches both. Bo has seen every revision once. Cleo has a gap, and believes that the door is open.',
      highlight: /^rev/,
      sinceMs: 7000,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is a **watch** with a resume revision, as in etcd. History cannot be kept for ever, so after **compaction** a late watcher is told to read the state again.',
    paper:
      'Watches: Hunt, Konar, Junqueira and Reed, *ZooKeeper: Wait-free Coordination for Internet-scale Systems*, 2010.',
    differs:
      'A ZooKeeper watch fires once, and does not carry the change. Peerloom’s follows etcd: it is a stream of changes, which resumes from a revision.',
    usedIn: 'The group’s key-value store, for programs that use the library.',
    source: 'src/consensus/machine/watch.ts',
  },
  tries: [
    {
      title: 'Compact while Bo is away',
      text: 'Revision 2 is gone from the history when he returns. What is he told?',
      atMs: 4000,
      change: { add: [ask(4500, store, 'put door=locked'), ask(5000, store, 'compact')] },
      expect: endsWith(/^The watch was told that rev 2 is compacted/),
    },
  ],
  questions: [
    {
      asks: 'Why does the watcher, and not the store, remember the position?',
      answer: 'A watcher that is gone then costs the store nothing, and it can resume at any replica.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'watch-resumes',
    devices: ['Store', 'Bo', 'Cleo'],
    rules: { protocol: { name: 'watch', settings: {} } },
    text: '',
    places: [],
    forMs: 9000,
    steps: [
      ask(1000, store, 'put door=open'),
      { atMs: 2000, type: 'part', groups: [[store], [bo, cleo]] },
      ask(3100, store, 'put door=shut'),
      ask(4000, store, 'put alarm=on'),
      { atMs: 5500, type: 'heal' },
      ask(7000, store, 'put light=off'),
    ],
    story: 'watch-resumes',
  },
  mustHappen: [endsWith(/^The watch has skipped nothing\. Plain notifications have lost rev 2, 3\./)],
  hash: '939a57b7b2db8042',
};
