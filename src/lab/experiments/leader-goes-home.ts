/** The Lab's experiment “Raft: leader election”, with its story. */
import type { Story } from '../story.ts';
import { endsShowing, endsWith, isEver } from './expectations.ts';
import { clusterControls, clusterView, raftPaper } from './raft-cluster.ts';

const [ana, bo, cleo] = [0, 1, 2];
const place = 'Court 1';

/** An election: silence, a timeout, a new term, votes. */
export const story: Story = {
  id: 'leader-goes-home',
  title: 'Raft: leader election',
  subtitle: 'The leader goes home',
  module: 'leases',
  terms: ['Raft', 'Leader election', 'Heartbeat', 'Candidate', 'Term', 'Total-order broadcast'],
  goal: 'Trace a Raft election from the missing heartbeat to the first commit of the new leader.',
  setup: [
    {
      atMs: 4900,
      text: 'Three servers keep one log of bookings with *Raft*. **Ana** is the leader. Each *heartbeat* of hers resets the others’ election timers, the rings around them.',
      highlight: /^heartbeat$/,
      sinceMs: 4500,
    },
    {
      atMs: 5300,
      text: 'Ana crashes. A moment later **Cleo** books the court, and forwards the request to her.',
      highlight: /^client request/,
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
      atMs: 6950,
      text: 'No heartbeat comes. Each timer has a random length, and Cleo’s runs out first. She becomes a *candidate*: she raises the *term* to 3, votes for herself, and sends RequestVote.',
      highlight: /^RequestVote/,
    },
    {
      atMs: 7120,
      text: 'Bo has not voted in term 3, and Cleo’s log is as up to date as his. So he grants his vote, and resets his timer. A server votes once in a term.',
      highlight: /^vote granted/,
      isKey: true,
    },
    {
      atMs: 7700,
      text: 'With two of three votes Cleo is leader. She appends a no-op and the booking, and sends AppendEntries. Once Bo has stored them, her commit index moves on.',
      highlight: /^(AppendEntries #|success)/,
    },
    {
      atMs: 14_000,
      text: 'Ana restarts as a follower, with her old log. She hears of the higher term, and Cleo sends her what she has missed.',
      highlight: /^AppendEntries #/,
      sinceMs: 12_000,
    },
  ],
  concept: {
    called:
      'This is **leader election** in Raft. One leader in each term puts all requests in one order, which is **total-order broadcast**.',
    paper: `${raftPaper}, section 5.2.`,
    differs:
      'The app’s Raft asks in a **pre-vote** before it raises its term. Peerloom’s Raft follows etcd: a heartbeat is a message of its own, and the commit index is stored, where the paper has it volatile.',
    usedIn: 'The group that confirms bookings.',
    source: 'src/consensus/raft/election.ts',
  },
  tries: [
    {
      title: 'Switch on pre-vote',
      text: 'Cleo first asks whether Bo would vote for her, and only then raises her term. So a server that is merely cut off cannot depose a working leader.',
      atMs: 4900,
      change: { settings: { preVote: 'on' } },
      expect: {
        words: 'a pre-vote comes before the election, and Cleo has the court',
        isSo: recording =>
          recording.messages.some(({ words, sentMs }) => words === 'pre-vote granted' && sentMs > 5000) &&
          endsShowing(cleo, 'confirmed')(recording),
      },
    },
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
      answer:
        'With equal timeouts all would become candidates at once, and there would be a split vote, again and again.',
    },
    {
      asks: 'What happens to a booking while nobody leads?',
      answer: 'It waits on its device. It is neither lost nor confirmed.',
    },
  ],
  controls: clusterControls.filter(({ setting }) => setting === 'preVote'),
  view: clusterView,
  experiment: {
    version: 1,
    seed: 'home 31',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: {
      protocol: {
        name: 'raft-cluster',
        settings: { nodes: 3, latencyMs: 100, timeoutMs: 1500, preVote: 'off' },
      },
    },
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
    endsWith(/^Cleo leads in term 3\. Committed up to #4\./),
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
  hash: 'fea62bd3e0d35752',
};
