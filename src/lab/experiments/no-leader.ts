import type { Tale } from '../../experiment/experiment.ts';
import type { Recording } from '../../experiment/recording.ts';
import { endsTold } from './promised.ts';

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

/** A register: the device that asks does the work, and a majority answers. */
export const noLeader: Tale = {
  id: 'no-leader',
  title: 'No leader at all',
  invites: 'Nobody is in charge, and as long as nobody wants anything, nothing is sent.',
  before: [
    'Three friends share two tennis courts. Their devices have *no leader*. Nobody puts anything in order, and there is no list of what happened.',
    'There is a *register* for each court, with one name in it or none. Each device keeps a copy.',
    'At 5 seconds **Ana** closes her laptop. A fifth of a second later **Cleo** books the first court.',
  ],
  question: 'How long does Cleo wait for an answer?',
  answers: [
    {
      words: 'About two seconds. The others have to notice that Ana is gone, and to choose a leader.',
      isRight: false,
      reply:
        'So it would be if Ana’s laptop had led. Here it has one of three copies, and nobody has to notice that it is gone.',
    },
    {
      words: 'A fifth of a second, as at any other time.',
      isRight: true,
      reply: 'Yes. Cleo’s device asks the others itself. Bo’s answers, and two of three are enough.',
    },
    {
      words: 'Until Ana is back. Her copy may say something else.',
      isRight: false,
      reply:
        'It might. But whatever counts is on two of three devices. So Bo’s copy and Cleo’s own are enough to know it.',
    },
  ],
  after: [
    'Look at the time before 5 seconds: nothing is on its way. A leader has to say all the time that it is there. Here nobody’s silence means anything.',
    'Then Cleo’s device asks twice. First: *promise me this ballot, and tell me what you have.* A ballot is a number with a name. A device that promises it accepts nothing lower any more. Then: *accept my name.* As soon as two devices have written it down, the court is hers.',
    'What does that cost? At 9 seconds **Bo** and Cleo both want the second court, at the same moment. Cleo’s ballot is the higher one. So nobody keeps to what they promised Bo, and his device has to ask again. With a leader the two would simply stand in line.',
  ],
  tryNext: [
    {
      words: 'Play the same with a leader, by Raft. When is Cleo answered now?',
      rules: { group: { engine: 'raft' } },
    },
    { words: 'Go to 5.1 seconds and close Bo’s page, too. What does Cleo read?', atMs: 5100 },
  ],
  opensAtMs: 5210,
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
    tale: 'no-leader',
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
    { words: 'Cleo has the first court', isSo: endsTold(cleo, 'confirmed') },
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
};
