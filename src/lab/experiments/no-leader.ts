/** The Lab's experiment “Basic Paxos: proposer, acceptor, learner”, with its story. */
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { confirms, endsShowing } from './expectations.ts';
import { acceptors } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const asksMs = 5200;
const bothAskMs = 9000;

const answeredWithin = (
  { work }: Recording,
  device: number,
  { fromMs, ms }: { readonly fromMs: number; readonly ms: number },
): boolean =>
  work?.requests.some(
    request =>
      request.device === device &&
      request.askedMs === fromMs &&
      (request.answeredMs ?? Infinity) < fromMs + ms,
  ) === true;

/** One register for each court, decided by Basic Paxos. */
export const story: Story = {
  id: 'no-leader',
  title: 'Basic Paxos: proposer, acceptor, learner',
  subtitle: 'No leader at all',
  module: 'consensus',
  terms: ['Basic Paxos', 'Proposer', 'Acceptor', 'Learner', 'CASPaxos'],
  goal: 'Follow the two phases of Paxos, and say why a chosen value stays chosen.',
  setup: [
    {
      atMs: 4500,
      text: 'Three devices decide who gets a court with *Basic Paxos*. Each is an *acceptor*. There is no leader, so nothing is sent while nobody asks.',
    },
    {
      atMs: 5202,
      text: '**Ana** crashes. Then **Cleo** books the first court, which makes her device a *proposer*.',
    },
  ],
  question: 'How long does Cleo wait?',
  answers: [
    {
      words: 'Until the others notice the crash.',
      isRight: false,
      reply: 'Nobody has to notice it. Ana is just one of three acceptors.',
    },
    {
      words: 'Two round trips, if nobody competes.',
      isRight: true,
      reply: 'Two of three acceptors are enough.',
    },
    {
      words: 'Until Ana is back.',
      isRight: false,
      reply: 'Whatever was chosen is on two of three devices, so Bo or Cleo would know it.',
    },
  ],
  explanation: [
    {
      atMs: 5283,
      text: 'Phase 1. Cleo picks a ballot and sends *prepare*. Bo *promises* to accept no lower ballot, and reports what he has accepted: nothing.',
      highlight: /^(prepare|promise)/,
    },
    {
      atMs: 5365,
      text: 'Phase 2. With promises from a majority she sends *accept*. An acceptor accepts unless it has promised a higher ballot. Two do, so the value is chosen. The replies make Cleo a *learner* of that.',
      highlight: /^accept/,
      isKey: true,
    },
    {
      atMs: 9080,
      text: 'Now **Bo** and Cleo both propose for the second court. Cleo’s ballot is higher, so Bo’s is refused.',
      highlight: /^(prepare|nack|promise)/,
      sinceMs: 9000,
    },
    {
      atMs: 9310,
      text: 'Bo retries with a higher ballot. Of the values that the promises report, he must propose the one with the highest ballot: Cleo’s. Only if there is none may he use his own. So a chosen value stays chosen.',
      highlight: /^promise/,
    },
  ],
  concept: {
    called:
      'This is **Basic Paxos**, which chooses one value. Repeating it on one register, as here, is **CASPaxos**.',
    paper: 'Lamport, *Paxos Made Simple*, 2001. Rystsov, *CASPaxos*, 2018.',
    differs:
      'The library runs CASPaxos, whose first value for a key is chosen as in Basic Paxos. Only the proposer learns the result, and accepting also promises that proposer’s next ballot.',
    usedIn: 'In the library only. The app uses Raft.',
    source: 'src/consensus/caspaxos/acceptor.ts',
  },
  tries: [
    {
      title: 'Run it with Raft',
      text: 'Now there is a leader to lose. When is Cleo answered?',
      atMs: 4900,
      change: { rules: { group: { engine: 'raft' } } },
      expect: {
        words: 'she waits for an election',
        isSo: recording =>
          !answeredWithin(recording, cleo, { fromMs: asksMs, ms: 1000 }) &&
          answeredWithin(recording, cleo, { fromMs: asksMs, ms: 6000 }),
      },
    },
    {
      title: 'Crash Bo as well',
      text: 'One acceptor is no majority, and nobody restarts. What does Cleo read?',
      atMs: 4900,
      change: { drop: ({ atMs }) => atMs > asksMs, add: [{ atMs: 5100, type: 'kill', device: bo }] },
      expect: confirms(),
    },
  ],
  questions: [
    {
      asks: 'Why must a proposer adopt the reported value with the highest ballot?',
      answer: 'That value may already be chosen, and the proposer cannot tell.',
    },
  ],
  view: acceptors,
  experiment: {
    version: 1,
    seed: 'registers 2',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'caspaxos' } },
    text: '',
    places: [first, second],
    forMs: 12_000,
    steps: [
      { atMs: 5000, type: 'kill', device: ana },
      { atMs: asksMs, type: 'book', device: cleo, place: first },
      { atMs: 7000, type: 'start', device: ana },
      { atMs: bothAskMs, type: 'book', device: bo, place: second },
      { atMs: bothAskMs, type: 'book', device: cleo, place: second },
    ],
    story: 'no-leader',
  },
  mustHappen: [
    {
      words: 'nothing is sent before Cleo asks',
      isSo: ({ messages }) => messages.every(({ sentMs }) => sentMs >= asksMs),
    },
    {
      words: 'Cleo is answered within a quarter of a second, without Ana',
      isSo: recording => answeredWithin(recording, cleo, { fromMs: asksMs, ms: 250 }),
    },
    { words: 'Cleo has the first court', isSo: endsShowing(cleo, 'confirmed') },
    {
      words: 'when two ask at once, Bo has to ask again',
      isSo: ({ knots }) =>
        knots.filter(
          ({ device, kind, atMs }) => device === bo && kind === 'asks-for-votes' && atMs >= bothAskMs,
        ).length > 1,
    },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
  hash: 'f717d037351300f9',
};
