/** The Lab's experiment “Try-confirm-cancel: a reservation expires”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const trip = 0;
const isFault = ({ type }: Step): boolean => type !== 'ask';
const stalled = { drop: isFault, settings: { last: 'stalls' } };
const undone = endsWith(/^All is undone\. Nothing is held/);

/** A reservation outlives its coordinator only until its deadline. */
export const story: Story = {
  id: 'try-confirm-cancel',
  title: 'Try-confirm-cancel: a reservation expires',
  subtitle: 'Held, but not for ever',
  module: 'transactions',
  terms: ['Try-confirm-cancel', 'Reservation'],
  goal: 'Explain why try-confirm-cancel does not block, and what it gives up for that.',
  setup: [
    {
      atMs: 1800,
      text: 'In *try-confirm-cancel* a coordinator first asks each service for a *reservation*, a semantic lock, and then confirms all or cancels all. The boat is reserved. Then the coordinator crashes.',
      highlight: /^try/,
      sinceMs: 1000,
    },
  ],
  question: 'How long is the boat unavailable to others?',
  answers: [
    {
      words: 'Until the coordinator is back.',
      isRight: false,
      reply: 'That is two-phase commit, where a prepared participant may not decide alone.',
    },
    {
      words: 'Until the reservation’s deadline.',
      isRight: true,
      reply: 'The boat service promised only that long.',
    },
    {
      words: 'Not at all.',
      isRight: false,
      reply: 'A confirm within the deadline must succeed, so the boat is held.',
    },
  ],
  explanation: [
    {
      atMs: 11_800,
      text: 'After ten seconds by its own log, the boat service cancels the reservation itself. It needs nobody’s permission.',
      isKey: true,
    },
    {
      atMs: 16_000,
      text: 'The coordinator returns and repeats its try. The boat service remembers that this id is cancelled, and refuses. The trip ends with nothing held.',
      highlight: /^(try|refused|cancel)/,
    },
    {
      atMs: 10_500,
      text: 'Another run: the try is stuck at the cabin, so the coordinator gives up and cancels. The cancel overtakes the try and leaves a mark. The late try finds it and reserves nothing.',
      change: stalled,
      highlight: /Cabin$/,
      sinceMs: 1000,
    },
  ],
  concept: {
    called:
      '**Try-confirm-cancel** reserves everywhere before it confirms anywhere. Reservations expire, so nobody blocks; the price is that a confirm can come too late.',
    paper: 'Pardon and Pautasso, *Atomic Distributed Transactions: a RESTful Design*, 2014.',
    differs:
      'The paper’s participants are REST resources, and the application makes the tries. Here they are stores, and the coordinator makes the tries too.',
    usedIn: 'store.tcc and store.participant, for programs that book in several spaces.',
    source: 'src/replica/store/participant.ts',
  },
  tries: [
    {
      title: 'No crash',
      text: 'Both tries, then both confirms.',
      atMs: 900,
      change: { drop: isFault },
      expect: endsWith(/^All is done/),
    },
    {
      title: 'Crash between the confirms',
      text: 'The boat is confirmed, and the cabin’s reservation expires. What can the coordinator still do?',
      atMs: 900,
      change: { drop: ({ type }) => type === 'kill', add: [{ atMs: 2900, type: 'kill', device: trip }] },
      expect: endsWith(/^The trip has failed.*Held: Boat\./),
    },
    {
      title: 'A cancel overtakes its try',
      text: 'Without the mark, the cabin would stay reserved for nobody.',
      atMs: 900,
      change: stalled,
      expect: undone,
    },
  ],
  questions: [
    {
      asks: 'What does a reservation give that a saga’s step does not?',
      answer:
        'Others see the boat as held, and not as booked by a trip that then does not happen, unless a reservation expires between two confirms. Then a person must repair it.',
    },
  ],
  controls: [{ setting: 'last', label: 'The cabin', options: ['accepts', 'refuses', 'stalls'] }],
  experiment: {
    version: 1,
    seed: 'try-confirm-cancel',
    devices: ['Trip', 'Boat', 'Cabin'],
    rules: { protocol: { name: 'trip', settings: { form: 'tcc', last: 'accepts' } } },
    text: '',
    places: [],
    forMs: 17_000,
    steps: [
      ask(1000, trip, 'book a trip'),
      { atMs: 1550, type: 'kill', device: trip },
      { atMs: 12_200, type: 'start', device: trip },
    ],
    story: 'try-confirm-cancel',
  },
  mustHappen: [
    undone,
    {
      words: 'the boat is free again while the coordinator is still down',
      isSo: ({ verdicts }) =>
        verdicts.some(
          ({ atMs, words }) => atMs > 11_000 && atMs < 11_800 && words.endsWith('Nothing is held.'),
        ),
    },
  ],
  hash: '6871a26dab0190dc',
};
