import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, isEver, neverTold } from './promised.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const place = '10 o’clock';

/** A majority: the leader, and the device that asks first. */
export const tenOClock: Tale = {
  id: 'ten-o-clock',
  title: 'Ten o’clock, twice',
  invites: 'One boat, two bookings, and a network that breaks in between.',
  before: [
    'Five friends share a boat. Each has a list of bookings on a device of their own. There is no server.',
    'At 6 seconds the network breaks. **Ana** and **Bo** still hear each other. **Cleo**, **Dov** and **Eli** hear each other, too. Nothing passes between the two sides.',
    'Right after that Ana books ten o’clock, and then Cleo does. Neither can know of the other.',
  ],
  question: 'Who gets the boat?',
  answers: [
    {
      words: 'Ana. She was first.',
      isRight: false,
      reply:
        'She was, and until the network broke her device even led the others. But a booking counts when three of the five devices have written it down. Ana’s side has two.',
    },
    {
      words: 'Cleo. Her side has three devices.',
      isRight: true,
      reply:
        'Yes. A booking counts when three of the five devices have written it down. Cleo’s side has three. Ana’s side has two.',
    },
    {
      words: 'Both, until the sides meet again.',
      isRight: false,
      reply:
        'Then two people would stand at one boat. A booking counts when three of the five devices have written it down, and only one side has three.',
    },
    {
      words: 'Nobody, until the sides meet again.',
      isRight: false,
      reply:
        'That would be safe. It would also keep the boat ashore for no reason: three of the five devices can decide, and Cleo’s side has three.',
    },
  ],
  after: [
    'Press play, under the map, and watch Cleo’s side. A second takes ten, so that you see the messages fly. Nobody there hears Ana’s device any more, and it led them. After a second one of the three asks the others for their votes. It gets them, and leads from then on. Now Cleo reads *confirmed*.',
    'Ana’s device still asks. Then it notices that the others are out of reach, and she reads that her request is waiting for one of them. Her device can promise no more than that.',
    'Why can there never be two winners? Take any three of five devices, and then any other three. At least one device is in both. It does not say yes twice.',
    'At 14 seconds the network is whole again. A second later Ana reads who has the boat.',
  ],
  tryNext: [
    {
      words:
        'Cleo is on Ana’s side: go to 6.2 seconds, press *Part them*, and choose Ana, Bo and Cleo. Who has the boat now?',
      atMs: 6200,
    },
    {
      words:
        'Eli goes home: go to 6.2 seconds, click Eli, and under *Break it* close his page. Now no side has three. What do Ana and Cleo read?',
      atMs: 6200,
    },
    {
      words: 'Plant a bug: two copies are enough now. Who has the boat?',
      rules: { voters: [ana, bo, cleo, dov, eli], plant: 'commits-by-one-too-few' },
    },
  ],
  lesson: [
    {
      asks: 'Could three devices on one side and two on the other ever both say yes?',
      answer: 'No. Both need three of the same five, so at least one device would have to say yes twice.',
    },
    {
      asks: 'Why five devices, and not four?',
      answer:
        'With four, more than half is three. So one may be missing, as with three devices. The fourth brings work and no safety.',
    },
  ],
  opensAtMs: 6700,
  experiment: {
    version: 1,
    seed: 'ten 10',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    rules: { voters: [ana, bo, cleo, dov, eli] },
    text: '',
    places: [place],
    forMs: 20_000,
    steps: [
      {
        atMs: 6000,
        type: 'part',
        groups: [
          [ana, bo],
          [cleo, dov, eli],
        ],
      },
      { atMs: 6300, type: 'book', device: ana, place },
      { atMs: 6600, type: 'book', device: cleo, place },
      { atMs: 14_000, type: 'heal' },
    ],
    tale: 'ten-o-clock',
  },
  mustHappen: [
    {
      words: 'Ana leads before the network breaks',
      isSo: isEver({ device: ana, kind: 'leads', untilMs: 6000 }),
    },
    {
      words: 'one of Cleo’s side leads within five seconds after',
      isSo: recording =>
        [cleo, dov, eli].some(device =>
          isEver({ device, kind: 'leads', fromMs: 6000, untilMs: 11_000 })(recording),
        ),
    },
    { words: 'Cleo has the boat', isSo: endsTold(cleo, 'confirmed') },
    { words: 'Ana is never told that she has it', isSo: neverTold(ana, 'confirmed') },
    { words: 'Ana is told in the end that it is taken', isSo: endsTold(ana, 'refused') },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
};
