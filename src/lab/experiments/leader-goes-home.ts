/** The Lab's experiment “Raft: leader election”, with its story. */
import type { Story } from '../story.ts';
import { endsShowing, isEver } from './expectations.ts';
import { byDevice } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const place = 'Court 1';

/** An election: silence, a pre-vote, a new term, votes. */
export const story: Story = {
  id: 'leader-goes-home',
  title: 'Raft: leader election',
  subtitle: 'The leader goes home',
  module: 'leases',
  terms: ['Raft', 'Leader election', 'Heartbeat', 'Pre-vote', 'Term', 'Total-order broadcast'],
  goal: 'Trace a Raft election from the missing heartbeat to the first commit of the new leader.',
  setup: [
    {
      atMs: 4900,
      text: 'Three devices keep one log of bookings with *Raft*. **Ana**’s laptop is the leader, and says so with a *heartbeat* several times a second.',
      highlight: /^leader’s heartbeat/,
      sinceMs: 4500,
    },
    {
      atMs: 5300,
      text: 'Ana closes the lid without a word. A moment later **Cleo** books the court.',
      highlight: /^propose/,
      sinceMs: 5000,
    },
  ],
  question: 'What becomes of Cleo’s booking?',
  answers: [
    {
      words: 'It is lost.',
      isRight: false,
      reply: 'Cleo’s device keeps the request, and asks again until a leader answers.',
    },
    {
      words: 'It waits until Ana is back.',
      isRight: false,
      reply: 'Two of three devices are still there, and that is enough to elect another leader.',
    },
    {
      words: 'It waits until another device leads.',
      isRight: true,
      reply: 'Two of three devices are enough to elect another leader.',
    },
  ],
  explanation: [
    {
      atMs: 6230,
      text: 'Each follower waits for a random time. Cleo’s runs out first, and she asks whether Bo *would* vote for her. This *pre-vote* leaves the term at 1, so a device that is merely cut off cannot depose a working leader.',
      highlight: /^pre-vote/,
    },
    {
      atMs: 6310,
      text: 'Bo would. Now the election begins: Cleo raises the *term* to 2, votes for herself and requests votes. A device votes once in a term.',
      highlight: /^(request vote|vote granted)/,
      isKey: true,
    },
    {
      atMs: 6700,
      text: 'With two of three votes Cleo is leader. She appends the booking to her log, Bo stores it, and it is committed.',
      highlight: /^(append \d|stored)/,
    },
    {
      atMs: 14_000,
      text: 'Ana restarts with her old log. She hears of the higher term, follows Cleo and catches up.',
      highlight: /^append \d/,
      sinceMs: 12_000,
    },
  ],
  concept: {
    called:
      'This is **leader election** in Raft. One leader in each term puts all requests in one order, which is **total-order broadcast**.',
    paper:
      'Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014. Pre-vote is in Ongaro’s thesis, section 9.6.',
    usedIn: 'The group that confirms bookings.',
    source: 'src/consensus/raft/election.ts',
  },
  tries: [
    {
      title: 'Crash Bo as well',
      text: 'Cleo is alone until Ana returns at 12 s. Can she become leader by herself?',
      atMs: 4900,
      change: { add: [{ atMs: 5100, type: 'kill', device: bo }] },
      expect: {
        words: 'nobody is elected before Ana is back',
        isSo: ({ knots }) =>
          !knots.some(({ kind, atMs }) => kind === 'leads' && atMs > 5000 && atMs < 12_000),
      },
    },
    {
      title: 'Pause Ana instead of crashing her',
      text: 'Ana is paused at 4.5 s and resumes at 10 s, still believing that she leads. Who leads then?',
      atMs: 4400,
      change: {
        drop: ({ type }) => type === 'kill' || type === 'start',
        add: [
          { atMs: 4500, type: 'freeze', device: ana },
          { atMs: 10_000, type: 'thaw', device: ana },
        ],
      },
      expect: {
        words: 'Ana follows after she resumes',
        isSo: isEver({ device: ana, kind: 'follows', fromMs: 10_000 }),
      },
    },
  ],
  questions: [
    {
      asks: 'Why is the election timeout random?',
      answer: 'With equal timeouts all would stand at once and split the vote, again and again.',
    },
    {
      asks: 'What happens to a booking while nobody leads?',
      answer: 'It waits on its device. It is neither lost nor confirmed.',
    },
  ],
  view: {
    kinds: ['vote', 'log'],
    panel: (timeline, ms) => [
      { type: 'logs' },
      ...(timeline.recording.experiment.rules.group === undefined
        ? [
            byDevice(
              timeline,
              ms,
              { title: 'The election', columns: ['term', 'voted for'] },
              ({ term, votedFor }) => [String(term), { text: timeline.nameOf(votedFor), device: votedFor }],
            ),
          ]
        : []),
    ],
  },
  experiment: {
    version: 1,
    seed: 'home 1',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { voters: [ana, bo, cleo] },
    text: '',
    places: [place],
    forMs: 16_000,
    steps: [
      { atMs: 5000, type: 'kill', device: ana },
      { atMs: 5200, type: 'book', device: cleo, place },
      { atMs: 12_000, type: 'start', device: ana },
    ],
    story: 'leader-goes-home',
  },
  mustHappen: [
    { words: 'Ana leads first', isSo: isEver({ device: ana, kind: 'leads', untilMs: 5000 }) },
    {
      words: 'Bo or Cleo leads within five seconds after she is gone',
      isSo: recording =>
        [bo, cleo].some(device =>
          isEver({ device, kind: 'leads', fromMs: 5000, untilMs: 10_000 })(recording),
        ),
    },
    { words: 'Cleo has the court', isSo: endsShowing(cleo, 'confirmed') },
    {
      words: 'Ana follows when she is back',
      isSo: isEver({ device: ana, kind: 'follows', fromMs: 12_000 }),
    },
  ],
  hash: 'cdb1fc2ad8ecd2db',
};
