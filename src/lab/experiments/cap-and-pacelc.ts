/** The Lab's experiment “Under the partition: Cleo’s requests”, with its story. */
import type { Settings, Step } from '../../recording/experiment.ts';
import type { Span } from '../../recording/picture.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Change, Comparison, Expectation, Story } from '../story.ts';
import { ask } from './ask.ts';
import { finalRows, library, replicated } from './replicated.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const [stopMs, forMs] = [9000, 10_000];

const modes: Readonly<Record<string, Settings>> = {
  async: { mode: 'async' },
  sync: { mode: 'sync' },
  chain: { mode: 'chain' },
  CRAQ: { mode: 'craq' },
  'strict 3/2/2': { mode: 'strict' },
  'sloppy 3/2/2': { mode: 'sloppy' },
  'strict 3/1/1': { mode: 'strict', r: 1, w: 1 },
};
/** No partition, but 100 ms more on every link, and Ana as the only writer. */
const slow = (settings: Settings = {}): Change => ({
  settings: { ...settings, latency: 100 },
  drop: (step: Step) =>
    step.type === 'part' || (step.type === 'ask' && step.device === cleo && step.request === 'keep writing'),
});

const cellsOf = (recording: Recording, row: string): readonly string[] => finalRows(recording).get(row) ?? [];
const isAnswered = (recording: Recording, row: string): boolean =>
  !(cellsOf(recording, row)[0] ?? '0').startsWith('0');
const staleOf = (recording: Recording): Span => {
  const text = cellsOf(recording, 'Cleo reads')[1] ?? '';
  return { text, tone: text === '0' ? 'safe' : 'broken' };
};

const partitioned: Comparison = {
  type: 'comparison',
  title: 'Under the partition: Cleo’s requests',
  columns: ['writes', 'reads', 'stale'],
  variants: Object.entries(modes).map(([name, settings]) => ({ name, change: { settings } })),
  measure: recording => [
    ...['Cleo writes', 'Cleo reads'].map((row): Span =>
      isAnswered(recording, row)
        ? { text: 'answered', tone: 'safe' }
        : { text: 'no answer', tone: 'waiting' },
    ),
    staleOf(recording),
  ],
};
const distant: Comparison = {
  type: 'comparison',
  title: 'No partition, 100 ms more each way',
  columns: ['write', 'read', 'stale'],
  variants: Object.entries(modes).map(([name, settings]) => ({ name, change: slow(settings) })),
  measure: recording => [
    ...['Ana writes', 'Cleo reads'].map(row => cellsOf(recording, row)[2] ?? ''),
    staleOf(recording),
  ],
};

const cleoGets = (writes: boolean, reads: boolean, stale: boolean): Expectation => ({
  words: `Cleo’s writes are answered: ${writes}; her reads: ${reads}; some are stale: ${stale}`,
  isSo: recording =>
    isAnswered(recording, 'Cleo writes') === writes &&
    isAnswered(recording, 'Cleo reads') === reads &&
    (staleOf(recording).text !== '0') === stale,
});

/** Every mode under the same partition, and then with the same latency. */
export const story: Story = {
  id: 'cap-and-pacelc',
  title: 'CAP and PACELC: all replication modes',
  subtitle: 'Wait, or be wrong',
  module: 'consistency',
  terms: ['CAP', 'PACELC', 'Availability', 'Latency'],
  goal: 'Classify each replication mode by what it gives up during a partition, and without one.',
  setup: [
    {
      atMs: 1400,
      text: '**Ana**, **Bo** and **Cleo** store a value, with synchronous replication; **Eli** is their master. A partition separates Cleo and **Dov** from the others.',
    },
    {
      atMs: 5500,
      text: 'Ana keeps writing, and Cleo keeps reading and writing. Ana’s side goes on. Cleo gets no answers.',
    },
  ],
  question: 'Could any mode answer Cleo, and never give her a stale value?',
  answers: [
    {
      words: 'Yes, CRAQ: she has a copy.',
      isRight: false,
      reply: 'She cannot know whether it is current, so she stops when her lease ends.',
    },
    {
      words: 'Yes, a sloppy quorum with Dov.',
      isRight: false,
      reply: 'It answers, but Dov has not heard of Ana’s writes either.',
    },
    {
      words: 'No.',
      isRight: true,
      reply: 'Not while Ana’s writes succeed: no message can tell Cleo of them.',
    },
  ],
  explanation: [
    {
      atMs: forMs,
      text: 'Here all modes face this partition. Each that answers Cleo’s reads gives her stale ones. That is *CAP*: during a partition, choose *availability* or consistency.',
      isKey: true,
    },
    {
      atMs: forMs,
      text: 'Without a partition there is still a choice. Modes that are never stale pay with *latency*, on writes or on reads. That is *PACELC*. Choose a row to watch its run.',
      change: slow(),
    },
  ],
  concept: {
    called:
      '**CAP** and **PACELC**: if there is a Partition, choose Availability or Consistency; Else, choose Latency or Consistency. Synchronous, chain, CRAQ and strict 3/2/2 are **PC/EC**. Strict 3/1/1 and asynchronous reads are **PA/EL**. Sloppy 3/2/2 is **PA/EC**.',
    paper:
      'Gilbert and Lynch, *Brewer’s Conjecture*, 2002; Abadi, *Consistency Tradeoffs in Modern Distributed Database System Design*, 2012.',
    differs:
      'CAP’s consistency is linearizability. The tables count only stale reads, which are one way to violate it.',
    usedIn: `${library} In the app, pages choose availability and bookings choose consistency.`,
    source: 'src/toolkit/replication/README.md',
  },
  tries: [
    {
      title: 'A sloppy quorum',
      text: 'Dov is a fallback for the replicas that Cleo cannot reach.',
      atMs: 3800,
      change: { settings: { mode: 'sloppy' } },
      expect: cleoGets(true, true, true),
    },
    {
      title: 'Asynchronous replication',
      text: 'Cleo reads her own copy, but writes need the primary.',
      atMs: 3800,
      change: { settings: { mode: 'async' } },
      expect: cleoGets(false, true, true),
    },
    {
      title: 'CRAQ over slow links',
      text: 'Reads at the tail are immediate and never stale. Who pays?',
      atMs: 3800,
      change: slow({ mode: 'craq' }),
      expect: {
        words: 'no read is stale, and a write takes over half a second',
        isSo: recording =>
          staleOf(recording).text === '0' &&
          Number.parseInt(cellsOf(recording, 'Ana writes')[2] ?? '', 10) > 500,
      },
    },
  ],
  questions: [
    {
      asks: 'A strict quorum never reads stale here. Is it consistent in the sense of CAP?',
      answer:
        'No. CAP means linearizability, and two reads during one write can still see it and then miss it.',
    },
  ],
  view: {
    panel: (timeline, ms) => {
      const isSlow = timeline.recording.experiment.rules.protocol?.settings.latency !== 0;
      return ms < stopMs ? timeline.blocks(ms) : [isSlow ? distant : partitioned];
    },
  },
  experiment: replicated(
    'cap-and-pacelc',
    ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    { mode: 'sync', picture: 'requests' },
    forMs,
    [
      ask(700, ana, 'write'),
      {
        atMs: 1300,
        type: 'part',
        groups: [
          [ana, bo, eli],
          [cleo, dov],
        ],
      },
      ask(4000, ana, 'keep writing'),
      ask(4100, cleo, 'keep reading'),
      ask(4350, cleo, 'keep writing'),
      ask(stopMs, ana, 'stop'),
      ask(stopMs, cleo, 'stop'),
    ],
  ),
  mustHappen: [
    cleoGets(false, false, false),
    {
      words: 'all of Ana’s writes succeed',
      isSo: recording => cellsOf(recording, 'Ana writes')[0] === '9 of 9',
    },
  ],
  hash: 'c01100d8e79a8188',
};
