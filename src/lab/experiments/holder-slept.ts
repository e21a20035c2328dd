/** The Lab's experiment “Leases and fencing tokens”, with its story. */
import type { Cell } from '../../recording/picture.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { endsReading, endsWith, isEver } from './expectations.ts';
import { alertOf, byAuthor, byDevice } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const pen = 'The pen';
const rules = { voters: [ana, bo, cleo], leaseMs: 3000 };
const wakesMs = 12_000;

/** A lock cannot stop a holder that has already checked it; the resource can. */
export const story: Story = {
  id: 'holder-slept',
  title: 'Leases and fencing tokens',
  subtitle: 'The holder who slept',
  module: 'leases',
  terms: ['Lease', 'Lock service', 'Fencing token'],
  goal: 'Explain why a lock with a lease needs fencing tokens.',
  setup: [
    {
      atMs: 5600,
      text: 'Only the holder of *the pen* may write the logbook. A *lock service* lends it as a *lease* of three seconds. **Ana** takes it.',
    },
    {
      atMs: 6150,
      text: 'Ana’s page checks that she holds the lock, and she does. Just before it sends her write, her phone is paused.',
    },
    {
      atMs: 11_200,
      text: 'Her lease expires. **Bo** takes the lock and writes. Both now believe that they hold it. At 12 s Ana resumes and sends her write.',
    },
  ],
  question: 'What does the logbook say in the end?',
  answers: [
    {
      words: 'Ana’s text. It came last.',
      isRight: false,
      reply: 'A plain disk would take it. This logbook checks a number.',
    },
    {
      words: 'Bo’s. Ana sees that her lease is over.',
      isRight: false,
      reply: 'She had checked already, and no time passes for a paused process.',
    },
    {
      words: 'Bo’s. The logbook refuses Ana’s.',
      isRight: true,
      reply: 'Ana cannot know better, but the logbook can.',
    },
  ],
  explanation: [
    {
      atMs: 11_900,
      text: 'Every grant of the lock comes with a higher number, its *fencing token*. A write carries the token under which it was made.',
    },
    {
      atMs: 14_700,
      text: 'Ana’s write arrives with the old token. The logbook knows a newer one, and refuses it.',
      highlight: /^client request/,
      sinceMs: 12_000,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is a **fencing token**. No lock and no clock can stop a paused holder, so the resource itself must reject stale writers.',
    paper:
      'Burrows, *The Chubby Lock Service*, 2006, where it is called a sequencer. Gray and Cheriton, *Leases*, 1989.',
    differs:
      'Chubby’s sequencer holds the lock’s name, mode and generation, and another server checks it. Here the token is one number, and the logbook is in the store that grants the lock.',
    usedIn: 'Locks in the group’s store, for programs that use the library.',
    source: 'src/consensus/machine/leases.ts',
  },
  tries: [
    {
      title: 'Switch off the tokens',
      text: 'The logbook takes every write. What does it say now?',
      atMs: 11_000,
      change: { rules: { ...rules, withoutTokens: true } },
      expect: endsWith(/What Bo wrote is gone/),
    },
    {
      title: 'Resume Ana in time',
      text: 'She resumes at 7 s, while the lease is still hers. Is her write refused?',
      atMs: 6200,
      change: { drop: ({ type }) => type === 'thaw', add: [{ atMs: 7000, type: 'thaw', device: ana }] },
      expect: {
        words: 'her write is accepted',
        isSo: ({ knots, knowledge }) =>
          !knots.some(({ kind }) => kind === 'refusal') && knowledge.some(({ text }) => text === 'Calm sea.'),
      },
    },
  ],
  questions: [
    {
      asks: 'Would it help to check the lease again just before writing?',
      answer: 'No. The pause can come after any check.',
    },
    {
      asks: 'Why not hold the lock without a time limit?',
      answer: 'A holder that crashes would keep it for ever.',
    },
  ],
  view: {
    kinds: ['log'],
    hidesRoles: true,
    badges: (timeline, ms, device) => alertOf(timeline, ms, device, /token/, 'Write refused: stale token'),
    panel: (timeline, ms) => {
      const { bookings, knots } = timeline.recording;
      const grants = timeline.bars.filter(({ token, fromMs }) => token !== undefined && fromMs <= ms);
      const latest =
        bookings.findLast(({ token, fromMs }) => token !== undefined && fromMs <= ms)?.token ?? 0;
      const rows = grants.map(({ device, token = 0 }) => {
        const isRefused = knots.some(
          knot => knot.device === device && knot.atMs <= ms && knot.words.includes('token'),
        );
        const state: Cell =
          token === latest
            ? { text: 'the latest', tone: 'safe' }
            : isRefused
              ? { text: `Refused: ${token} is older than ${latest}`, tone: 'broken' }
              : { text: 'stale', tone: 'waiting' };
        return { head: timeline.nameOf(device), cells: [String(token), state] };
      });
      return [
        { type: 'table', title: 'Fencing tokens', columns: ['token', 'state'], rows },
        byDevice(timeline, ms, { title: 'The logbook' }, ({ text }) => [byAuthor(timeline, text)]),
      ];
    },
  },
  experiment: {
    version: 1,
    seed: 'pen 6',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules,
    text: '',
    places: [pen],
    forMs: 16_000,
    steps: [
      { atMs: 5000, type: 'book', device: ana, place: pen },
      { atMs: 6000, type: 'write', device: ana, at: 0, remove: 0, insert: 'Calm sea.' },
      { atMs: 6100, type: 'freeze', device: ana },
      { atMs: 9300, type: 'book', device: bo, place: pen },
      { atMs: 10_500, type: 'write', device: bo, at: 0, remove: 0, insert: 'Storm! Stay ashore.' },
      { atMs: wakesMs, type: 'thaw', device: ana },
    ],
    story: 'holder-slept',
  },
  mustHappen: [
    { words: 'at 10 seconds Ana and Bo both read that the pen is theirs', isSo: bothHoldAt(10_000) },
    {
      words: 'Ana’s words are refused when she wakes up',
      isSo: isEver({ device: ana, kind: 'refusal', fromMs: wakesMs }),
    },
    {
      words: 'the logbook says what Bo wrote',
      isSo: recording => endsReading(recording, 'text').every(text => text === 'Storm! Stay ashore.'),
    },
    { words: 'the verdict holds', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
  ],
  hash: 'a6986ea7f05d7f96',
};

function bothHoldAt(ms: number): (recording: Recording) => boolean {
  return ({ bookings }) =>
    [ana, bo].every(device =>
      bookings.some(
        booking =>
          booking.device === device &&
          booking.state === 'held' &&
          booking.fromMs <= ms &&
          booking.untilMs > ms,
      ),
    );
}
