/** The Lab's experiment “The same requests, by N/R/W”, with its story. */
import type { Comparison, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';
import { finalRows, library, replicated } from './replicated.ts';

const [writer, reader] = [5, 6];
const forMs = 15_000;
/** Just after a stale read. */
const staleMs = 8930;
const sizes = [1, 2, 3, 4, 5];
const neverStale = endsWith(/Stale reads: 0 of \d\d/);
const someStale = endsWith(/Stale reads: [1-9]/);

const shares: Comparison = {
  type: 'comparison',
  title: 'The same requests, by N/R/W',
  columns: ['stale reads', 'write', 'read'],
  variants: ['3/1/1', '3/1/2', '3/2/1', '3/2/2', '5/2/2', '5/2/4', '5/4/2'].map(name => {
    const [n = 0, r = 0, w = 0] = name.split('/').map(Number);
    return { name, change: { settings: { n, r, w, picture: 'requests' } } };
  }),
  measure: recording => {
    const rows = finalRows(recording);
    const [answered = '', stale = '', readWait = ''] = rows.get('Reader reads') ?? [];
    const share = Math.round((100 * Number(stale)) / Number.parseInt(answered, 10));
    return [
      { text: `${share} %`, tone: share > 0 ? 'broken' : 'safe' },
      rows.get('Writer writes')?.[2] ?? '',
      readWait,
    ];
  },
};

/** One writer and one reader, and writes that reach each replica after a random delay. */
export const story: Story = {
  id: 'quorum-overlap',
  title: 'Quorums: R + W > N',
  subtitle: 'How stale can a read be?',
  module: 'replication',
  terms: ['Quorum', 'R + W > N', 'Stale read'],
  goal: 'Choose N, R and W, and predict whether reads can be stale and who has to wait.',
  setup: [
    {
      atMs: 1499,
      text: 'A key has N = 3 replicas. **Writer** sends each write to all three, and they get it up to 0.6 s late. The write is acknowledged when W = 1 has it.',
      highlight: /^(put|stored)/,
    },
    {
      atMs: 1650,
      text: '**Reader** asks all three, and takes the first R = 1 answer. Such a set of replicas is a *quorum*.',
      highlight: /^(get|got)/,
      sinceMs: 1500,
    },
  ],
  question: 'Which R and W make sure that a read sees every acknowledged write?',
  answers: [
    { words: 'R = 1, W = 2.', isRight: false, reply: 'The read may reach just the third replica.' },
    { words: 'R = 2, W = 2.', isRight: true, reply: 'Two and two out of three always share a replica.' },
    { words: 'Only W = 3.', isRight: false, reply: 'That works, but so does any pair with R + W > N.' },
  ],
  explanation: [
    {
      atMs: staleMs,
      text: 'With R = W = 1 the two quorums can miss each other. The result is a *stale read*: older than a write that was already acknowledged.',
      highlight: /^got/,
      sinceMs: staleMs - 100,
      isKey: true,
    },
    {
      atMs: 9400,
      text: 'With R = W = 2 some replica is in both, and its answer is the newest. That is the rule *R + W > N*.',
      change: { settings: { r: 2, w: 2 } },
    },
    {
      atMs: forMs,
      text: 'The price is waiting: a larger quorum waits for a slower replica. 5/2/4 suits many reads, and 5/4/2 many writes.',
    },
  ],
  concept: {
    called:
      'These are **read and write quorums**. If **R + W > N** they overlap, and no read is stale. That holds with strict quorums, and is still weaker than linearizability. Cassandra and Riak let each request choose its R or W.',
    paper:
      'Gifford, *Weighted Voting for Replicated Data*, 1979; Bailis et al., *Probabilistically Bounded Staleness*, 2012.',
    differs:
      'Gifford’s replicas have weighted votes, and are read and written in transactions. The library follows Dynamo: equal votes, and no locks.',
    usedIn: library,
    source: 'src/toolkit/replication/quorum/coordinator.ts',
  },
  tries: [
    {
      title: 'R + W = N',
      text: 'R = 1 and W = 2 of three. Is it enough that they add up to N?',
      atMs: 900,
      change: { settings: { w: 2 } },
      expect: someStale,
    },
    {
      title: 'R = 2, W = 2',
      text: 'The usual choice for three replicas.',
      atMs: 900,
      change: { settings: { r: 2, w: 2 } },
      expect: neverStale,
    },
    {
      title: 'Write to all, and lose one',
      text: 'W = 3 lets reads ask one replica. What happens to writes when a replica crashes?',
      atMs: 700,
      change: { settings: { w: 3 }, add: [{ atMs: 800, type: 'kill', device: 0 }] },
      expect: endsWith(/^Acknowledged writes: 0 of/),
    },
  ],
  questions: [
    {
      asks: 'Why is R + W > N not linearizable?',
      answer:
        'While a write is under way, one read may reach a replica that has it, and a later read two that do not.',
    },
  ],
  controls: ['n', 'r', 'w'].map(setting => ({
    setting,
    label: setting.toUpperCase(),
    options: sizes,
    ...(setting !== 'n' && { atMost: 'n' }),
  })),
  view: {
    panel: (timeline, ms) => {
      const isRow = timeline.recording.experiment.rules.protocol?.settings.picture === 'requests';
      const { n, r, w } = timeline.recording.experiment.rules.protocol?.settings ?? {};
      return isRow || (ms >= forMs && [n, r, w].join() === '3,1,1') ? [shares] : timeline.blocks(ms);
    },
  },
  experiment: replicated(
    'quorum-overlap',
    ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Writer', 'Reader'],
    { mode: 'strict', r: 1, w: 1, repair: 'off', lag: 600, picture: 'overlap' },
    forMs,
    [ask(1000, writer, 'keep writing'), ask(1500, reader, 'keep reading')],
  ),
  mustHappen: [
    someStale,
    {
      words: 'the key scene shows a stale read',
      isSo: ({ frames }) =>
        JSON.stringify(frames?.findLast(({ atMs }) => atMs <= staleMs)).includes(': stale'),
    },
  ],
  hash: '35909f251461cb5b',
};
