/** The Lab's experiment “Failure models: crash, omission, partition, Byzantine”, with its story. */
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { confirms, endsWith } from './expectations.ts';
import { owners } from './views.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const [monday, tuesday, wednesday, thursday] = ['Monday', 'Tuesday', 'Wednesday', 'Thursday'];
const lossy = [ana, cleo, dov, eli].map(to => ({ type: 'link', from: bo, to, bothWays: true }) as const);
const liesMs = 18_000;

/** The four ways to fail, from the mildest to the worst. */
export const story: Story = {
  id: 'four-failures',
  title: 'Failure models: crash, omission, partition, Byzantine',
  subtitle: 'Four days, four ways to fail',
  module: 'failures',
  terms: ['Crash', 'Omission', 'Idempotent requests', 'Network partition', 'Byzantine'],
  goal: 'Name four failure models, and say which of them a majority survives.',
  setup: [
    {
      atMs: 3800,
      text: 'A leader needs three of five devices to store a booking in its term. On four days **Ana** and **Cleo** both want the boat. Each day something else fails.',
    },
  ],
  question: 'On which day do two people get the boat?',
  answers: [
    {
      words: 'Monday: a device crashes.',
      isRight: false,
      reply: 'Four devices are left, and three are enough.',
    },
    {
      words: 'Tuesday: messages are lost.',
      isRight: false,
      reply: 'What is lost is sent again. That only takes time.',
    },
    {
      words: 'Wednesday: a partition.',
      isRight: false,
      reply: 'Only one side has three devices. The other waits.',
    },
    {
      words: 'Thursday: a device lies.',
      isRight: true,
      reply: 'Both sides count the liar as their third device.',
    },
  ],
  explanation: [
    {
      atMs: 5200,
      text: 'Monday is a *crash*: **Dov** stops. Four devices remain, and one booking wins.',
      highlight: /^AppendEntries #/,
      sinceMs: 4200,
    },
    {
      atMs: 10_600,
      text: 'Tuesday is an *omission*: two in five of **Bo**’s messages vanish. They are sent again. That is safe with *idempotent requests*: a repeat is recognised, and applied once.',
    },
    {
      atMs: 14_000,
      text: 'Wednesday is a *network partition*. The side with three elects a leader and decides, while Ana waits.',
    },
    {
      atMs: 20_200,
      text: 'Thursday is a *Byzantine* failure. **Eli** runs twice, and votes on both sides of a partition. Each side counts three, and both get the boat.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'These are **failure models**. With majorities, 2f + 1 devices survive f that fall silent. One that lies takes at least four devices, quorums above two thirds, and a Byzantine protocol. Signatures lower that number only if message delays have a known bound.',
    paper:
      'Lamport, Shostak and Pease, *The Byzantine Generals Problem*, 1982. Dwork, Lynch and Stockmeyer, *Consensus in the Presence of Partial Synchrony*, 1988.',
    differs:
      'The papers give algorithms that survive a liar. This run is the app’s Raft, which does not try to.',
    usedIn:
      'Bookings survive the first three, and trust the devices that members have let in. Edits are signed.',
    source: 'src/sim/sync/inflict.ts',
  },
  tries: [
    {
      title: 'Heal after the lie',
      text: 'Everybody hears everybody again. Do they ever agree whose boat it is on Thursday?',
      atMs: 22_500,
      change: { forMs: 28_000, add: [{ atMs: 23_000, type: 'heal' }] },
      expect: endsWith(/so they never agree/),
    },
    {
      title: 'Crash three of five',
      text: 'Bo and Eli crash along with Dov. Is anything confirmed?',
      atMs: 3900,
      change: {
        forMs: 7000,
        drop: ({ atMs }) => atMs >= 7000,
        add: [bo, eli].map(device => ({ atMs: 4100, type: 'kill', device })),
      },
      expect: confirms(),
    },
  ],
  questions: [
    {
      asks: 'Why does a majority fail against one liar?',
      answer: 'Two majorities may share only one device. If that one says yes twice, both succeed.',
    },
  ],
  view: { kinds: ['vote'], panel: (timeline, ms) => [owners(timeline, ms)] },
  experiment: {
    version: 1,
    seed: 'four 4',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    rules: { voters: [ana, bo, cleo, dov, eli] },
    text: '',
    places: [monday, tuesday, wednesday, thursday],
    forMs: 24_000,
    steps: [
      { atMs: 4000, type: 'kill', device: dov },
      { atMs: 4200, type: 'book', device: ana, place: monday },
      { atMs: 4300, type: 'book', device: cleo, place: monday },
      { atMs: 7000, type: 'start', device: dov },
      ...lossy.map(link => ({ ...link, atMs: 8000, state: 'lossy' }) as const),
      { atMs: 8200, type: 'book', device: cleo, place: tuesday },
      { atMs: 8300, type: 'book', device: ana, place: tuesday },
      { atMs: 11_000, type: 'heal' },
      {
        atMs: 12_000,
        type: 'part',
        groups: [
          [ana, bo],
          [cleo, dov, eli],
        ],
      },
      { atMs: 12_200, type: 'book', device: ana, place: wednesday },
      { atMs: 12_300, type: 'book', device: cleo, place: wednesday },
      { atMs: 16_000, type: 'heal' },
      {
        atMs: liesMs,
        type: 'part',
        groups: [
          [ana, bo],
          [cleo, dov],
        ],
      },
      { atMs: liesMs, type: 'lie', device: eli },
      { atMs: 18_200, type: 'book', device: ana, place: thursday },
      { atMs: 18_300, type: 'book', device: cleo, place: thursday },
    ],
    story: 'four-failures',
  },
  mustHappen: [
    ...[monday, tuesday, wednesday].map(day => ({
      words: `on ${day} one has the boat, and the other is told so`,
      isSo: (recording: Recording) => confirmedOn(recording, day).length === 1,
    })),
    { words: 'on Wednesday it is Cleo', isSo: recording => confirmedOn(recording, wednesday)[0] === cleo },
    {
      words: 'on Thursday both have it, and the verdict says so',
      isSo: recording =>
        confirmedOn(recording, thursday).length === 2 &&
        recording.verdicts.filter(({ holds }) => !holds).length === 1 &&
        (recording.verdicts.at(-1)?.atMs ?? 0) > liesMs,
    },
  ],
  hash: 'a40694806a218fbf',
};

const confirmedOn = ({ bookings }: Recording, day: string): readonly number[] => [
  ...new Set(
    bookings.flatMap(({ device, place, state }) => (place === day && state === 'confirmed' ? [device] : [])),
  ),
];
