/** The Lab's experiment “CAP: consistency costs availability”, with its story. */
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { endsShowing, ownersBy } from './expectations.ts';
import { majorities } from './views.ts';

const [ana, bo, cleo, dov, eli, fay, gus, hal, ida] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const place = '10 o’clock';
const meetMs = 12_000;

/** No majority anywhere: what it costs never to have two owners. */
export const story: Story = {
  id: 'three-times-three',
  title: 'CAP: consistency costs availability',
  subtitle: 'Three times three',
  module: 'consistency',
  terms: ['CAP', 'Network partition', 'Quorum', 'Availability'],
  goal: 'State what a consistent system gives up during a partition.',
  setup: [
    {
      atMs: 5500,
      text: 'Nine friends share a boat. A booking counts when a *quorum* of five devices has stored it.',
    },
    {
      atMs: 7050,
      text: 'A *network partition* leaves three groups of three. **Ana**, **Dov** and **Gus** each book ten o’clock.',
    },
  ],
  question: 'Who gets the boat?',
  answers: [
    {
      words: 'Ana. She asked first.',
      isRight: false,
      reply: 'The other groups cannot know that. Hers has three devices, and it takes five.',
    },
    {
      words: 'The group with the leader.',
      isRight: false,
      reply: 'A leader only orders bookings. Five devices must store one, and it reaches three.',
    },
    {
      words: 'Each, in their own group.',
      isRight: false,
      reply: 'Then three people would stand at one boat.',
    },
    {
      words: 'Nobody, for now.',
      isRight: true,
      reply: 'It takes five devices, and no group has more than three.',
    },
  ],
  explanation: [
    {
      atMs: 11_000,
      text: 'Every device runs, and still nobody gets an answer. To stay consistent, the system has given up *availability*.',
      isKey: true,
    },
    {
      atMs: 12_650,
      text: 'Two groups meet again. Six of nine are a quorum: they elect a leader and confirm one booking.',
      highlight: /^success/,
      sinceMs: 12_500,
    },
    {
      atMs: 16_500,
      text: 'The third group returns, and Gus learns that the slot is taken. Nothing was lost, and there never were two owners.',
    },
  ],
  concept: {
    called:
      'This is the **CAP** theorem: during a partition a system can be consistent or available, but not both.',
    paper:
      'Gilbert and Lynch, *Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services*, 2002.',
    differs:
      'The theorem is about any read/write register. This run is the app’s Raft, with nine voters where a space has one, three or five.',
    usedIn: 'Both choices. Bookings stay consistent and wait. Pages stay available and merge later.',
    source: 'src/replica/raft-group/raft-group.ts',
  },
  tries: [
    {
      title: 'Partition five against four',
      text: 'Ana’s side has five devices now. Who decides?',
      atMs: 6100,
      change: {
        forMs: 12_000,
        drop: ({ atMs }) => atMs >= meetMs,
        add: [
          {
            atMs: 6200,
            type: 'part',
            groups: [
              [ana, bo, cleo, dov, eli],
              [fay, gus, hal, ida],
            ],
          },
        ],
      },
      expect: {
        words: 'Ana or Dov has the boat',
        isSo: recording => [ana, dov].includes(ownersBy(meetMs)(recording)[0] ?? gus),
      },
    },
    {
      title: 'Write on the page instead',
      text: 'Pages are CRDTs and choose availability. Ana and Gus write during the partition. Open their devices: does either have to wait?',
      atMs: 6100,
      change: {
        add: [
          { atMs: 7000, type: 'write', device: ana, at: 0, remove: 0, insert: 'Oars. ' },
          { atMs: 7000, type: 'write', device: gus, at: 0, remove: 0, insert: 'Sails. ' },
        ],
      },
      expect: {
        words: 'both see their edit at once',
        isSo: ({ knowledge }) =>
          [ana, gus].every(one =>
            knowledge.some(({ device, atMs, text }) => device === one && atMs < 7500 && text !== ''),
          ),
      },
    },
  ],
  questions: [
    { asks: 'How many of nine devices may fail?', answer: 'Four. With five down, the rest is no majority.' },
    {
      asks: 'Which of your apps should wait in a partition, and which should go on?',
      answer: 'What exists once, such as a seat or money, must wait. What can be merged can go on.',
    },
  ],
  view: majorities,
  experiment: {
    version: 1,
    seed: 'three 2',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli', 'Fay', 'Gus', 'Hal', 'Ida'],
    rules: { voters: [ana, bo, cleo, dov, eli, fay, gus, hal, ida] },
    text: '',
    places: [place],
    forMs: 17_500,
    steps: [
      {
        atMs: 6000,
        type: 'part',
        groups: [
          [ana, bo, cleo],
          [dov, eli, fay],
          [gus, hal, ida],
        ],
      },
      { atMs: 6300, type: 'book', device: ana, place },
      { atMs: 6600, type: 'book', device: dov, place },
      { atMs: 6900, type: 'book', device: gus, place },
      {
        atMs: meetMs,
        type: 'part',
        groups: [
          [ana, bo, cleo, dov, eli, fay],
          [gus, hal, ida],
        ],
      },
      { atMs: 15_000, type: 'heal' },
    ],
    story: 'three-times-three',
  },
  mustHappen: [
    { words: 'nobody has the boat while there are three pieces', isSo: hasNoOwnerBefore(meetMs) },
    {
      words: 'Ana or Dov has it before the third piece is back',
      isSo: recording => [ana, dov].includes(ownersBy(15_000)(recording)[0] ?? gus),
    },
    { words: 'Gus is told in the end that it is taken', isSo: endsShowing(gus, 'refused') },
    {
      words: 'words are passed on by who did not write them, and who hears them twice says so',
      isSo: ({ messages }) =>
        messages.some(({ from, words }) => words === 'push' && ![ana, dov, gus].includes(from)) &&
        messages.some(({ words }) => words === 'prune'),
    },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
  hash: 'd8abcb30a0bdc55c',
};

function hasNoOwnerBefore(ms: number): (recording: Recording) => boolean {
  return recording => ownersBy(ms)(recording).length === 0;
}
