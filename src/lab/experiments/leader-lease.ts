/** The Lab's experiment “Leader leases and clock drift”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo, cleo] = [0, 1, 2];
const slow: Change = { settings: { clockSpeed: 25 } };

/** A lease read is right while clocks drift within the bound, and stale beyond it. */
export const story: Story = {
  id: 'leader-lease',
  title: 'Leader leases and clock drift',
  subtitle: 'Reading without asking',
  module: 'leases',
  terms: ['Leader lease', 'Clock drift', 'ReadIndex'],
  goal: 'State the assumption about clocks on which a lease read rests, and what happens without it.',
  setup: [
    {
      atMs: 1600,
      text: '**Ana** leads. With each heartbeat the others promise not to vote for the next 1 s. So for 0.8 s she has a *leader lease*, and answers reads without sending anything.',
    },
    {
      atMs: 2600,
      text: 'She is cut off, and answers one more read. That is safe: no other leader can exist yet. Her clock runs 10 % slow, which the margin allows for.',
    },
    {
      atMs: 5800,
      text: 'The others elect a leader, and **Bo** writes 2. By then Ana’s lease has run out, so her next read gets no answer.',
    },
  ],
  question: 'What would that last read return if Ana’s clock ran at a quarter of the speed?',
  answers: [
    { words: 'Nothing, as before.', isRight: false, reply: 'By her clock the lease has not run out.' },
    { words: 'The new value, 2.', isRight: false, reply: 'She is cut off, and has never heard of it.' },
    {
      words: 'The old value, 1.',
      isRight: true,
      reply: 'Her 0.8 s now last 3.2 s, far longer than the promise.',
    },
  ],
  explanation: [
    {
      atMs: 4500,
      text: 'With this much *clock drift* her lease outlasts the promise. The others have a new leader, and Bo’s write is done.',
      change: slow,
      highlight: /^AppendEntries/,
      sinceMs: 4200,
    },
    {
      atMs: 4800,
      text: 'Ana still believes in her lease, and returns 1. The read is stale, and she has no way to notice.',
      change: slow,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is a **leader lease**. It saves a round trip on each read, and is correct only while drift is bounded. **ReadIndex** asks a majority each time, and needs no clock.',
    paper: 'Ongaro, *Consensus: Bridging Theory and Practice*, 2014, section 6.4.1.',
    differs:
      'The thesis divides the election timeout by a bound on the drift. Peerloom subtracts a fixed margin from it.',
    usedIn:
      'An option of the library’s Raft. The app uses ReadIndex, since browsers slow down the timers of hidden tabs.',
    source: 'src/consensus/raft/leader.ts',
  },
  tries: [
    {
      title: 'Slow Ana’s clock',
      text: 'Watch her lease outlast the election.',
      atMs: 2000,
      change: slow,
      expect: endsWith(/^Stale read: Ana returned 1 after the write of 2/),
    },
    {
      title: 'Use ReadIndex with the slow clock',
      text: 'Which of her three reads are answered?',
      atMs: 1400,
      change: { settings: { clockSpeed: 25, reads: 'ReadIndex' } },
      expect: endsWith(/^No read was stale: 1 answered, 2 not/),
    },
  ],
  questions: [
    {
      asks: 'Must the clocks show the same time?',
      answer: 'No. Each measures only a duration, so only their speeds must be close.',
    },
  ],
  controls: [
    { setting: 'clockSpeed', label: 'Speed of Ana’s clock, %', options: [100, 90, 25] },
    { setting: 'reads', label: 'Reads by', options: ['lease', 'ReadIndex'] },
  ],
  experiment: {
    version: 1,
    seed: 'leader-lease',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { protocol: { name: 'leader-lease', settings: { clockSpeed: 90, reads: 'lease' } } },
    text: '',
    places: [],
    forMs: 6500,
    steps: [
      ask(1000, ana, 'write 1'),
      ask(1500, ana, 'read'),
      { atMs: 2200, type: 'part', groups: [[ana], [bo, cleo]] },
      ask(2500, ana, 'read'),
      ask(4200, bo, 'write 2'),
      ask(4700, ana, 'read'),
    ],
    story: 'leader-lease',
  },
  mustHappen: [endsWith(/^No read was stale: 2 answered, 1 not/)],
  hash: 'eca848e3b20db903',
};
