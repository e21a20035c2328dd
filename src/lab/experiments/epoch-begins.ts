/** The Lab's experiment “Zab: epochs and synchronization”, with its story. */
import type { Story } from '../story.ts';
import { confirms, endsShowing, isEver, neverShows } from './expectations.ts';
import { logs } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const backMs = 12_000;

/** Why a new leader first makes all logs equal to its own. */
export const story: Story = {
  id: 'epoch-begins',
  title: 'Zab: epochs and synchronization',
  subtitle: 'The epoch begins',
  module: 'consensus',
  terms: ['Zab', 'ZooKeeper', 'Epoch', 'Atomic broadcast'],
  goal: 'Say what becomes of an uncommitted entry when a new leader takes over.',
  setup: [
    {
      atMs: 4500,
      text: 'Three devices run *Zab*, the protocol of *ZooKeeper*. **Cleo** leads. An entry is numbered by *epoch* and counter: her booking is 1.2.',
    },
    {
      atMs: 5600,
      text: 'Cut off in a tunnel, she books the other court too. Entry 1.3 is in her log alone.',
      highlight: /^PROPOSE/,
      sinceMs: 5000,
    },
    {
      atMs: 10_000,
      text: '**Bo** is elected and opens epoch 2. **Ana** books that same court, and gets it.',
    },
  ],
  question: 'Cleo comes back. What becomes of her entry 1.3?',
  answers: [
    {
      words: 'It moves to the end of the log.',
      isRight: false,
      reply: 'Its place was given by a leader that no majority followed any more.',
    },
    {
      words: 'It is deleted.',
      isRight: true,
      reply: 'Only one of three devices had it, so nobody was promised anything.',
    },
    {
      words: 'It counts. It is older than Ana’s.',
      isRight: false,
      reply: 'It is older, but was never committed. Ana’s booking was.',
    },
  ],
  explanation: [
    {
      atMs: 12_490,
      text: 'Cleo accepts epoch 2, and reports her last entry. Bo answers: truncate after 1.2, then take these.',
      highlight: /^(TRUNC|ACK-E 2)/,
      sinceMs: 12_000,
      isKey: true,
    },
    {
      atMs: 12_900,
      text: 'Her log now equals the leader’s. Only then does she take part again. Her device repeats the request, and reads that Ana has the court.',
    },
  ],
  concept: {
    called:
      'This is Zab’s **synchronization** phase. Its **atomic broadcast** starts each epoch by making a majority’s logs equal to the leader’s.',
    paper:
      'Junqueira, Reed and Serafini, *Zab: High-performance Broadcast for Primary-backup Systems*, 2011.',
    differs:
      'In the paper a new leader takes over the most recent history of a quorum, and sends all of it. The library does as ZooKeeper does: it elects the server with that history, and sends a DIFF or a TRUNC.',
    usedIn: 'In the library only. The app uses Raft.',
    source: 'src/consensus/zab/leader.ts',
  },
  tries: [
    {
      title: 'Heal the partition at once',
      text: 'Cleo is back after a fifth of a second. Who has the court now?',
      atMs: 4900,
      change: { add: [{ atMs: 5200, type: 'heal' }] },
      expect: confirms(cleo),
    },
    {
      title: 'Crash the new leader',
      text: 'Bo crashes while Cleo is away. Can Ana book alone?',
      atMs: 8000,
      change: { drop: ({ type }) => type === 'heal', add: [{ atMs: 8500, type: 'kill', device: bo }] },
      expect: { words: 'Ana is not confirmed', isSo: neverShows(ana, 'confirmed') },
    },
  ],
  questions: [
    {
      asks: 'Why is it safe to delete 1.3?',
      answer: 'It was never on a majority, so no client was told that it succeeded.',
    },
    {
      asks: 'Do ZooKeeper’s reads and watches go through Zab?',
      answer:
        'No, only writes do. Each server answers reads from its own copy, and fires watches as it applies the log. So a read is fast and can be stale; a client calls sync first to catch up.',
    },
  ],
  view: logs,
  experiment: {
    version: 1,
    seed: 'epoch 1',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'zab' } },
    text: '',
    places: [first, second],
    forMs: 16_000,
    steps: [
      { atMs: 4000, type: 'book', device: cleo, place: second },
      { atMs: 5000, type: 'part', groups: [[ana, bo], [cleo]] },
      { atMs: 5100, type: 'book', device: cleo, place: first },
      { atMs: 9000, type: 'book', device: ana, place: first },
      { atMs: backMs, type: 'heal' },
    ],
    story: 'epoch-begins',
  },
  mustHappen: [
    { words: 'Cleo leads first', isSo: isEver({ device: cleo, kind: 'leads', untilMs: 5000 }) },
    {
      words: 'Ana or Bo leads epoch 2 while she is away',
      isSo: ({ knots }) =>
        knots.some(({ words, atMs }) => words === 'leads, epoch 2' && atMs > 5000 && atMs < 9000),
    },
    {
      words: 'Cleo’s laptop is told to forget what nobody else has',
      isSo: ({ messages }) =>
        messages.some(
          ({ to, words, arrivedMs = 0 }) =>
            to === cleo && words.startsWith('TRUNC after 1.2') && arrivedMs > backMs,
        ),
    },
    {
      words: 'Cleo is never told that the first court is hers',
      isSo: ({ bookings }) =>
        !bookings.some(
          ({ device, place, state }) => device === cleo && place === first && state === 'confirmed',
        ),
    },
    { words: 'Ana has the court', isSo: endsShowing(ana, 'confirmed') },
    { words: 'Cleo is told that it is taken', isSo: endsShowing(cleo, 'refused') },
  ],
  hash: '20e8cebe2a2b0ffc',
};
