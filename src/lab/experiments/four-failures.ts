import type { Tale } from '../../experiment/experiment.ts';
import type { Recording } from '../../experiment/recording.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const [monday, tuesday, wednesday, thursday] = ['Monday', 'Tuesday', 'Wednesday', 'Thursday'];
const lossy = [ana, cleo, dov, eli].map(to => ({ type: 'link', from: bo, to, bothWays: true }) as const);
const liesMs = 18_000;

/** The four ways to fail, from the kindest to the worst. */
export const fourFailures: Tale = {
  id: 'four-failures',
  title: 'Crash, omission, split, lie',
  invites: 'Four days, four ways to fail. A majority gets through three of them.',
  before: [
    'Five friends share the boat. A booking counts when three of five devices have written it down. On each of four days **Ana** and **Cleo** both want it, and each day something else goes wrong.',
    '**Monday**, at 4 seconds, is a *crash*: Dov’s page dies, and says nothing any more. **Tuesday**, at 8 seconds, is an *omission*: two in five of Bo’s messages vanish. **Wednesday**, at 12 seconds, is a *split*: Ana and Bo are cut off from the rest.',
    '**Thursday**, at 18 seconds, is a *lie*. Ana and Bo here, Cleo and Dov there; only **Eli** hears both sides. And Eli runs his device twice. Each side has one of the two, and each believes that it has the only one.',
  ],
  question: 'On which day do two people have the boat?',
  answers: [
    {
      words: 'On Monday, the crash.',
      isRight: false,
      reply: 'Four devices are left, and three are enough. Who is dead votes for nobody.',
    },
    {
      words: 'On Tuesday, the omission.',
      isRight: false,
      reply: 'What is lost is sent again. That takes time, and nothing else.',
    },
    {
      words: 'On Wednesday, the split.',
      isRight: false,
      reply: 'Only one side has three devices. The other one waits, and says so.',
    },
    {
      words: 'On Thursday, the lie.',
      isRight: true,
      reply: 'Yes. Ana and Bo count Eli as their third device, and so do Cleo and Dov.',
    },
  ],
  after: [
    'Any three of five and any other three have a device in common, and it does not say yes twice. Everything rests on that. Eli says yes twice.',
    'A device that crashes, forgets to answer or cannot be reached is only *silent*. Against silence it helps to be more than half. Against a liar it takes more: four devices for one liar, and votes with signatures, so that each can show the others what it was told. The group of the app does not do that for bookings: it trusts the devices that its members have let in.',
  ],
  tryNext: [
    {
      words:
        'Go to 23 seconds and press *Heal all*. Everybody hears everybody again. Do they ever agree whose boat it is? Compare the logs on the right.',
      atMs: 23_000,
    },
    {
      words: 'Go to 4.1 seconds and close Bo’s and Eli’s pages, too. How many silent ones are too many?',
      atMs: 4100,
    },
  ],
  opensAtMs: 4500,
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
    tale: 'four-failures',
  },
  mustHappen: [
    ...[monday, tuesday, wednesday].map(day => ({
      words: `on ${day} one has the boat, and the other is told so`,
      isSo: (recording: Recording) => owners(recording, day).length === 1,
    })),
    { words: 'on Wednesday it is Cleo', isSo: recording => owners(recording, wednesday)[0] === cleo },
    {
      words: 'on Thursday both have it, and the verdict says so',
      isSo: recording =>
        owners(recording, thursday).length === 2 &&
        recording.verdicts.filter(({ holds }) => !holds).length === 1 &&
        (recording.verdicts.at(-1)?.atMs ?? 0) > liesMs,
    },
  ],
};

const owners = ({ bookings }: Recording, day: string): readonly number[] => [
  ...new Set(
    bookings.flatMap(({ device, place, state }) => (place === day && state === 'confirmed' ? [device] : [])),
  ),
];
