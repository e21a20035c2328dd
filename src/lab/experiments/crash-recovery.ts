/** The Lab's experiment “Crash-stop against crash-recovery”, with its story. */
import type { Story } from '../story.ts';
import { logs } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const restartMs = 11_000;

/** One device that never returns, and one that returns with its disk. */
export const story: Story = {
  id: 'crash-recovery',
  title: 'Crash-stop against crash-recovery',
  subtitle: 'One stays away, one comes back',
  module: 'failures',
  terms: ['Crash-stop', 'Crash-recovery', 'Stable storage'],
  goal: 'Say what a process must store so that it may rejoin after a crash.',
  setup: [
    {
      atMs: 4900,
      text: 'Three devices keep a Raft log. **Cleo** books the first court, and all three store that.',
    },
    {
      atMs: 6500,
      text: '**Ana** crashes and never returns. That is *crash-stop*. Two of three can carry on.',
    },
    {
      atMs: 10_500,
      text: 'Then **Bo** crashes too, and Cleo’s second booking waits. Bo will restart, with his memory gone and his disk intact.',
    },
  ],
  question: 'Can Bo and Cleo confirm the booking?',
  answers: [
    {
      words: 'No. Two of three have failed.',
      isRight: false,
      reply:
        'That would be so in the crash-stop model. But Bo returns, and only a majority at one time is needed.',
    },
    {
      words: 'Yes. Bo continues from his disk.',
      isRight: true,
      reply: 'His term, his vote and his log were stored before he answered anyone.',
    },
    { words: 'Only once Ana is back.', isRight: false, reply: 'Two of three are a majority.' },
  ],
  explanation: [
    {
      atMs: 11_020,
      text: 'Bo restarts as the same member: *crash-recovery*. His term, vote and log come from *stable storage*, so he keeps every promise that he made. The commit index need not be stored; Peerloom stores it too.',
    },
    {
      atMs: 16_000,
      text: 'To Cleo it was only a long silence. They elect a leader and commit the booking. Ana’s log stays where it stopped.',
      highlight: /^(AppendEntries #|success)/,
      isKey: true,
    },
  ],
  concept: {
    called:
      'These are the **crash-stop** and **crash-recovery** models. Recovery is safe only if a process writes to disk before it replies.',
    paper: 'Aguilera, Chen and Toueg, *Failure Detection and Consensus in the Crash-Recovery Model*, 2000.',
    differs:
      'The model is the paper’s, and the algorithm is Raft. In Raft’s paper the commit index is volatile, and starts again at 0. The logs also hold entries that open a client’s session.',
    usedIn: 'A reloaded tab is a recovery. Nothing is sent before IndexedDB has it.',
    source: 'src/replica/disk/recovery.ts',
  },
  tries: [
    {
      title: 'Wipe Bo’s disk',
      text: 'He has forgotten his promises, so he must return as a new member without a vote. Is the booking confirmed?',
      atMs: 10_000,
      change: { add: [{ atMs: 10_500, type: 'wipe', device: bo }] },
      expect: {
        words: 'the second court is not confirmed',
        isSo: ({ bookings }) =>
          !bookings.some(({ place, state }) => place === second && state === 'confirmed'),
      },
    },
  ],
  questions: [
    {
      asks: 'What could go wrong if the vote were kept in memory only?',
      answer: 'A restarted device could vote twice in one term, and two leaders could be elected.',
    },
  ],
  view: {
    ...logs,
    badges: (timeline, ms, device) =>
      timeline.recording.knots.some(
        knot => knot.device === device && knot.words === 'restarts' && knot.atMs <= ms,
      )
        ? [{ text: 'restarted from its disk', tone: 'lit' }]
        : [],
  },
  experiment: {
    version: 1,
    seed: 'crash-recovery',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'raft' } },
    text: '',
    places: [first, second],
    forMs: 17_000,
    steps: [
      { atMs: 4000, type: 'book', device: cleo, place: first },
      { atMs: 5000, type: 'kill', device: ana },
      { atMs: 8500, type: 'kill', device: bo },
      { atMs: 9000, type: 'book', device: cleo, place: second },
      { atMs: restartMs, type: 'start', device: bo },
    ],
    story: 'crash-recovery',
  },
  mustHappen: [
    {
      words: 'the second court is confirmed only after Bo has restarted',
      isSo: ({ bookings }) => {
        const atMs =
          bookings.find(({ place, state }) => place === second && state === 'confirmed')?.fromMs ?? 0;
        return atMs > restartMs && atMs < 16_000;
      },
    },
  ],
  hash: '4b1767a9e999f863',
};
