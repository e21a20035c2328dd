/** The Lab's experiment “Hinted handoff and sloppy quorums”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { answers, dynamo, library, replicated } from './replicated.ts';

const [ana, bo, cleo, dov, eli, fay] = [0, 1, 2, 3, 4, 5];
const regions: Change = { settings: { mode: 'strict', regions: 2 }, drop: ({ type }) => type !== 'ask' };

/** A fallback stores a write for a replica that is down, and hands it over. */
export const story: Story = {
  id: 'hinted-handoff',
  title: 'Hinted handoff and sloppy quorums',
  subtitle: 'The phone that was off',
  module: 'anti-entropy',
  terms: ['Hinted handoff', 'Sloppy quorum', 'Consistent hashing', 'Quorum per region'],
  goal: 'Explain how fallbacks keep writes available, and which promise that gives up.',
  setup: [
    {
      atMs: 700,
      text: '*Consistent hashing* puts members and keys on a ring. This key’s replicas are **Ana**, **Bo** and **Cleo**. A write needs two disks.',
    },
    {
      atMs: 2300,
      text: 'Bo and Cleo are off. Ana writes “tea”, and neither answers.',
      highlight: /^put/,
    },
  ],
  question: 'Can the write succeed?',
  answers: [
    { words: 'No: only one replica is up.', isRight: false, reply: 'In a strict quorum that would be so.' },
    { words: 'Yes, on other members.', isRight: true, reply: 'The next members on the ring are fallbacks.' },
    { words: 'Yes, on Ana’s disk alone.', isRight: false, reply: 'W = 2 still means two disks.' },
  ],
  explanation: [
    {
      atMs: 3100,
      text: 'Ana turns to **Dov** and **Eli**. Each stores the value with a hint that names the replica it is for. Counting them makes this a *sloppy quorum*.',
      highlight: /^(put .* for|stored)/,
      isKey: true,
    },
    {
      atMs: 6300,
      text: 'Bo and Cleo return, and the fallbacks deliver. Each deletes its hint only when the replica has the value on disk. This is *hinted handoff*.',
      highlight: /^hand/,
      sinceMs: 5000,
    },
    {
      atMs: 2300,
      text: 'Hints also carry writes between distant regions. With a *quorum per region*, Ana is answered by the three western replicas, while her hints are still on their way east.',
      highlight: /^(handoff|put|stored)/,
      sinceMs: 2000,
      change: regions,
    },
  ],
  concept: {
    called:
      'This is **hinted handoff**. A **sloppy quorum** accepts writes while replicas are away, but R + W > N then no longer prevents stale reads.',
    paper: dynamo,
    differs:
      'Dynamo spreads one preference list over its data centres. A quorum for each region is the library’s addition. Anti-entropy is off here, so that only hints repair.',
    usedIn: library,
    source: 'src/toolkit/replication/quorum/hints.ts',
  },
  tries: [
    {
      title: 'Use a strict quorum',
      text: 'Only replicas count. What is Ana told?',
      atMs: 1800,
      change: { settings: { mode: 'strict' } },
      expect: answers('write tea', 'too few replies'),
    },
    {
      title: 'Read before the handoff',
      text: 'Bo and Cleo return behind a partition, and form a quorum of their own. What do they read?',
      atMs: 4400,
      change: {
        add: [
          {
            atMs: 4500,
            type: 'part',
            groups: [
              [bo, cleo],
              [ana, dov, eli, fay],
            ],
          },
          ask(5500, bo, 'read'),
        ],
      },
      expect: answers('read', 'nothing (stale)'),
    },
    {
      title: 'Read in the other region',
      text: 'Each region has its own quorum. Dov reads in the east just after Ana’s write in the west.',
      atMs: 1800,
      change: { ...regions, add: [ask(2200, dov, 'read')] },
      expect: endsWith(/Stale reads: 1 of 1\. Replicas up to date: 6 of 6/),
    },
  ],
  questions: [
    {
      asks: 'What if a fallback is lost for good before it has handed off?',
      answer:
        'That copy is gone. Read repair or anti-entropy brings the replica up to date from the other copies.',
    },
  ],
  controls: [{ setting: 'mode', label: 'Quorum', options: ['sloppy', 'strict'] }],
  view: { isPictureCentral: true },
  experiment: replicated(
    'hinted-handoff',
    ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay'],
    { mode: 'sloppy', picture: 'ring' },
    8000,
    [
      { atMs: 1000, type: 'kill', device: bo },
      { atMs: 1000, type: 'kill', device: cleo },
      ask(2000, ana, 'write tea'),
      { atMs: 5000, type: 'start', device: bo },
      { atMs: 5000, type: 'start', device: cleo },
    ],
  ),
  mustHappen: [answers('write tea', 'saved'), endsWith(/Replicas up to date: 3 of 3/)],
  hash: 'f29b843b2cce1f32',
};
