/** The Lab's experiment “Asynchronous and synchronous replication”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { answers, library, replicated } from './replicated.ts';

const [ana, bo, cleo, master] = [0, 1, 2, 3];
const sync = { settings: { mode: 'sync' } };
const isCrash = ({ type }: Step): boolean => type === 'kill';

/** The primary acknowledges a write that no backup has, and crashes. */
export const story: Story = {
  id: 'saved-and-gone',
  title: 'Asynchronous and synchronous replication',
  subtitle: 'Saved, and gone',
  module: 'replication',
  terms: ['Asynchronous replication', 'Synchronous replication', 'Failover'],
  goal: 'Explain how an acknowledged write is lost in a failover, and what it costs to prevent that.',
  setup: [
    {
      atMs: 1200,
      text: '**Ana** is the primary. With *asynchronous replication* she says “saved” as soon as a write is on her own disk, and copies it to the backups afterwards.',
      highlight: /^copy/,
    },
    {
      atMs: 2600,
      text: 'Her network fails. She writes 2 and says “saved”, but the copies are lost. Then she crashes.',
      highlight: /^copy/,
    },
  ],
  question: 'The master makes Bo the primary. What does a read return?',
  answers: [
    {
      words: '2, since it was saved.',
      isRight: false,
      reply: 'It was saved on one disk, and that one is gone.',
    },
    { words: '1.', isRight: true, reply: 'Bo has never heard of the second write.' },
    { words: 'An error.', isRight: false, reply: 'Bo cannot know that anything is missing.' },
  ],
  explanation: [
    {
      atMs: 5200,
      text: 'After two seconds without a heartbeat comes the *failover*. Bo reads 1: an acknowledged write is lost.',
      isKey: true,
    },
    {
      atMs: 7500,
      text: 'Ana returns as a backup and takes Bo’s data. Now the write is gone from her disk too.',
      highlight: /^(digest|patch)/,
    },
    {
      atMs: 1200,
      text: 'With *synchronous replication* Ana waits until both backups have acknowledged. Every write now costs a round trip to the slowest one.',
      highlight: /^(copy|ack)/,
      sinceMs: 1000,
      change: sync,
    },
    {
      atMs: 5200,
      text: 'The same crash drops the same write, but nobody was told “saved”. No promise is broken.',
      change: sync,
    },
  ],
  concept: {
    called:
      'This is **primary-backup replication**. An **asynchronous** primary is fast and can lose its last writes; a **synchronous** one waits for its backups.',
    paper: 'Alsberg and Day, *A Principle for Resilient Sharing of Distributed Resources*, 1976.',
    differs:
      'In the paper the hosts themselves replace a failed primary, and a write waits for one backup. Here a master decides, and a write waits for all backups or for none.',
    usedIn: `${library} Pages are replicated asynchronously too, but they merge, so nothing is discarded.`,
    source: 'src/toolkit/replication/primary-backup/service.ts',
  },
  tries: [
    {
      title: 'A sticky session',
      text: 'After the write of 2, read at Ana and then at Bo. A client is sure to read its own write only if it sticks to one replica.',
      atMs: 1800,
      change: {
        drop: step => step.type === 'ask' && step.request === 'read',
        add: [ask(2350, ana, 'read'), ask(2400, bo, 'read')],
      },
      expect: {
        words: 'Ana reads 2, and Bo reads 1',
        isSo: ({ bookings }) =>
          bookings
            .filter(({ place, state }) => place === 'read' && state === 'confirmed')
            .map(({ words }) => words)
            .join() === '2,1 (stale)',
      },
    },
    {
      title: 'Crash a backup, synchronously',
      text: 'Cleo crashes in place of Ana. How long does the second write wait?',
      atMs: 1800,
      change: {
        ...sync,
        drop: step => isCrash(step) || step.type === 'part',
        add: [{ atMs: 2000, type: 'kill', device: cleo }],
      },
      expect: {
        words: 'the write is saved, after more than a second',
        isSo: ({ work }) => {
          const { askedMs = 0, answeredMs = 0 } = work?.requests[1] ?? {};
          return answeredMs - askedMs > 1000;
        },
      },
    },
    {
      title: 'Let Ana survive',
      text: 'She is only cut off, and never crashes. Does that save the write?',
      atMs: 1800,
      change: { drop: isCrash },
      expect: endsWith(/^The write of 2 was acknowledged, and lost/),
    },
    {
      title: 'Replicate synchronously',
      text: 'The same failure, with a primary that waits.',
      atMs: 800,
      change: sync,
      expect: endsWith(/^Acknowledged writes: 1 of 2\. Stale reads: 0 of 1/),
    },
  ],
  questions: [
    {
      asks: 'Why can Ana not hand in her write when she returns?',
      answer:
        'Bo may have accepted other writes since, from clients who read 1. There is one order of writes, and hers has no place in it.',
    },
  ],
  controls: [{ setting: 'mode', label: 'Replication', options: ['async', 'sync'] }],
  experiment: replicated('saved-and-gone', ['Ana', 'Bo', 'Cleo', 'Master'], { mode: 'async' }, 8000, [
    ask(1000, ana, 'write 1'),
    { atMs: 2000, type: 'part', groups: [[ana], [bo, cleo, master]] },
    ask(2200, ana, 'write 2'),
    { atMs: 2500, type: 'kill', device: ana },
    ask(5000, bo, 'read'),
    { atMs: 6000, type: 'heal' },
  ]),
  mustHappen: [
    answers('write 2', 'saved'),
    answers('read', '1 (stale)'),
    endsWith(/^The write of 2 was acknowledged, and lost/),
  ],
  hash: '9e1a61a4578da0aa',
};
