/** The Lab's experiment “Consensus: a majority decides in a partition”, with its story. */
import type { Story } from '../story.ts';
import { confirms, endsShowing, isEver, neverShows } from './expectations.ts';
import { majorities } from './views.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const place = '10 o’clock';

/** A partition with a majority on one side. */
export const story: Story = {
  id: 'ten-o-clock',
  title: 'Consensus: a majority decides in a partition',
  subtitle: 'Ten o’clock, twice',
  module: 'consensus',
  terms: ['Consensus', 'Quorum', 'Majority', 'Network partition', 'Linearizable', 'Raft', 'CAP'],
  goal: 'Explain why only one side of a network partition can commit.',
  setup: [
    {
      atMs: 5000,
      text: 'Five friends share a boat, and there is no server. Their devices agree on each booking by *consensus*, using Raft. **Ana**’s device is the leader.',
    },
    {
      atMs: 6100,
      text: 'A *network partition* cuts **Ana** and **Bo** off from **Cleo**, **Dov** and **Eli**. Nothing passes between the two sides.',
    },
    {
      atMs: 6700,
      text: 'Ana books ten o’clock, and then Cleo does. Neither can know of the other.',
      highlight: /^(AppendEntries|client request)/,
      sinceMs: 6300,
    },
  ],
  question: 'Who gets the boat?',
  answers: [
    {
      words: 'Ana. She was first.',
      isRight: false,
      reply:
        'A leader needs three of the five devices to store a booking in its own term. Ana’s side has two.',
    },
    {
      words: 'Cleo. Her side has three devices.',
      isRight: true,
      reply: 'A leader needs three of the five devices to store a booking in its own term.',
    },
    {
      words: 'Both, until the sides meet.',
      isRight: false,
      reply: 'Then two people would stand at one boat. Only one side has three of the five devices.',
    },
    {
      words: 'Nobody, until the sides meet.',
      isRight: false,
      reply: 'That would be safe, but needless: three of five devices can decide.',
    },
  ],
  explanation: [
    {
      atMs: 7450,
      text: 'Cleo’s side no longer hears the leader, so **Eli** becomes a candidate. Three of five is a *majority*, and Eli becomes leader.',
      highlight: /^(RequestVote|vote granted)/,
    },
    {
      atMs: 8050,
      text: 'Eli replicates Cleo’s booking. It is of his own term, so when a *quorum* of three has stored it, it is committed, and Cleo reads *Confirmed*.',
      highlight: /^(AppendEntries #|success)/,
      sinceMs: 7900,
      isKey: true,
    },
    {
      atMs: 12_000,
      text: 'Ana’s side can never gather three, so her request waits. Any two quorums share a device. It votes only for a leader whose log is as up to date as its own, so every later leader has Cleo’s booking.',
    },
    {
      atMs: 15_300,
      text: 'The partition heals. Ana’s device receives the log, and she reads who has the boat.',
      highlight: /^AppendEntries #/,
      sinceMs: 14_000,
    },
  ],
  concept: {
    called:
      'This is **consensus by majority quorum**. Bookings are **linearizable**: they behave as if there were one copy. In the terms of **CAP**, the minority gives up availability.',
    paper: 'Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014.',
    differs:
      'This is the app’s own Raft. It adds a pre-vote before each election, and a leader that hears no majority steps down.',
    usedIn: 'Booking sheets: a slot is confirmed only by the space’s Raft group.',
    source: 'src/consensus/raft/raft.ts',
  },
  tries: [
    {
      title: 'Put Cleo on Ana’s side',
      text: 'Now Ana, Bo and Cleo are the majority, and Ana asked first. Who has the boat?',
      atMs: 6100,
      change: {
        add: [
          {
            atMs: 6200,
            type: 'part',
            groups: [
              [ana, bo, cleo],
              [dov, eli],
            ],
          },
        ],
      },
      expect: confirms(ana),
    },
    {
      title: 'Crash Eli',
      text: 'Now no side has three devices, and the partition never heals. What do Ana and Cleo read?',
      atMs: 6100,
      change: { drop: ({ type }) => type === 'heal', add: [{ atMs: 6200, type: 'kill', device: eli }] },
      expect: confirms(),
    },
    {
      title: 'Plant a bug: two copies are enough',
      text: 'An entry now commits with one copy too few. Who has the boat?',
      atMs: 6100,
      change: { rules: { voters: [ana, bo, cleo, dov, eli], plant: 'commits-by-one-too-few' } },
      expect: confirms(ana, cleo),
    },
  ],
  questions: [
    {
      asks: 'Could the two sides ever both say yes?',
      answer:
        'No. Both need three of the same five, so they would share a device. It may say yes again in a later term, but only to a leader that has every committed booking.',
    },
    {
      asks: 'Why five devices, and not four?',
      answer:
        'A majority of four is three, so only one may fail, as with three devices. The fourth adds work and no fault tolerance.',
    },
  ],
  view: majorities,
  experiment: {
    version: 1,
    seed: 'ten 89',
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
    story: 'ten-o-clock',
  },
  mustHappen: [
    {
      words: 'Ana leads before the network breaks',
      isSo: isEver({ device: ana, kind: 'leads', untilMs: 6000 }),
    },
    {
      words: 'Eli leads within five seconds after',
      isSo: isEver({ device: eli, kind: 'leads', fromMs: 6000, untilMs: 11_000 }),
    },
    { words: 'Cleo has the boat', isSo: endsShowing(cleo, 'confirmed') },
    { words: 'Ana is never told that she has it', isSo: neverShows(ana, 'confirmed') },
    { words: 'Ana is told in the end that it is taken', isSo: endsShowing(ana, 'refused') },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
  hash: 'bc43d031a08d14a0',
};
