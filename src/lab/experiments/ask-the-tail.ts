/** The Lab's experiment “Chain replication and CRAQ”, with its story. */
import type { Expectation, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { answers, finalRows, library, replicated } from './replicated.ts';

const [ana, bo, cleo] = [0, 1, 2];
const craq = { settings: { mode: 'craq' } };
const readsAt = (...counts: readonly number[]): Expectation => ({
  words: `the replicas answer ${counts.join(', ')} reads`,
  isSo: recording => [...finalRows(recording, 1).values()].join() === counts.join(),
});

/** The same reads in a chain and in CRAQ, and one of them during a write. */
export const story: Story = {
  id: 'ask-the-tail',
  title: 'Chain replication and CRAQ',
  subtitle: 'Ask the tail',
  module: 'replication',
  terms: ['Chain replication', 'CRAQ'],
  goal: 'Explain why a chain reads at its tail, and how CRAQ reads anywhere and stays linearizable.',
  setup: [
    {
      atMs: 1350,
      text: 'In *chain replication* a write enters at the head, **Ana**, and passes from disk to disk. It is committed at the tail, **Cleo**, whose acknowledgement travels back. Then Ana answers the client.',
      highlight: /^(copy|ack)/,
      sinceMs: 1000,
    },
    {
      atMs: 3900,
      text: 'Every read goes to the tail, since she has only committed values. Cleo does all the work.',
      highlight: /^(read|reply)/,
    },
  ],
  question: 'When may Ana answer a read herself, and never be wrong?',
  answers: [
    {
      words: 'Always: she has the newest value.',
      isRight: false,
      reply: 'It may not be committed. A later read at Cleo would then go back in time.',
    },
    {
      words: 'When she has no uncommitted write of that key.',
      isRight: true,
      reply: 'Every write passes her first, so nobody has a newer one.',
    },
    { words: 'Never.', isRight: false, reply: 'Most of the time her value is the tail’s, and she knows it.' },
  ],
  explanation: [
    {
      atMs: 3900,
      text: 'That is *CRAQ*. A replica whose key is *clean* answers from its own disk, so the same reads spread over all three.',
      change: craq,
    },
    {
      atMs: 5400,
      text: 'Now a write of 2 is held up before the tail, so the key is *dirty* at Ana and Bo. Ana asks Cleo which version is committed, and answers 1.',
      highlight: /^(which|version)/,
      change: craq,
      isKey: true,
    },
    {
      atMs: 7000,
      text: 'The write reaches the tail. Its acknowledgement makes the key clean again, and Ana reads 2 without a message.',
      highlight: /^ack/,
      change: craq,
    },
  ],
  concept: {
    called:
      'This is **chain replication**, and **CRAQ**, chain replication with apportioned queries. Both are linearizable. A write takes longer with each replica. The key-value store FAWN-KV keeps each range of keys on such a chain.',
    paper:
      'Van Renesse and Schneider, *Chain Replication for Supporting High Throughput and Availability*, 2004; Terrace and Freedman, *Object Storage on CRAQ*, 2009.',
    differs:
      'In the papers a client sends a write to the head itself, and the master is replicated. In the first one the tail sends the client every reply. Here any replica forwards a request and answers its own client, and the master is one node.',
    usedIn: library,
    source: 'src/toolkit/replication/primary-backup/requests.ts',
  },
  tries: [
    {
      title: 'Run it as CRAQ',
      text: 'Count the reads that each replica answers.',
      atMs: 1800,
      change: craq,
      expect: readsAt(6, 4, 4),
    },
    {
      title: 'Crash the middle',
      text: 'Bo crashes while he holds the write of 2. How does it reach the tail?',
      atMs: 4800,
      change: { add: [{ atMs: 5500, type: 'kill', device: bo }], forMs: 9000 },
      expect: answers('write 2', 'saved'),
    },
  ],
  questions: [
    {
      asks: 'When is CRAQ no better than a plain chain?',
      answer:
        'When a key is written so often that it is always dirty. Every read then asks the tail, though only for a version number.',
    },
  ],
  controls: [{ setting: 'mode', label: 'Replication', options: ['chain', 'craq'] }],
  view: { isPictureCentral: true },
  experiment: replicated('ask-the-tail', ['Ana', 'Bo', 'Cleo', 'Master'], { mode: 'chain' }, 7500, [
    ask(1000, ana, 'write 1'),
    ...Array.from({ length: 12 }, (_, at) => ask(2000 + 150 * at, at % 3, 'read')),
    { atMs: 4800, type: 'link', from: bo, to: cleo, state: 'held', bothWays: false },
    ask(5000, cleo, 'write 2'),
    ask(5250, ana, 'read'),
    { atMs: 5700, type: 'link', from: bo, to: cleo, state: 'whole', bothWays: false },
    ask(6800, ana, 'read'),
  ]),
  mustHappen: [readsAt(0, 0, 14), answers('read', '2'), endsWith(/Stale reads: 0 of 14/)],
  hash: '0f6c092fa6cb4729',
};
