/** The Lab's experiment “PBFT: three phases and the view change”, with its story. */
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { endsShowing, neverShows } from './expectations.ts';
import { byDevice } from './views.ts';

const [ana, bo, cleo, dov] = [0, 1, 2, 3];
const decides =
  (words: string) =>
  ({ knots }: Recording) =>
    knots.some(knot => knot.words === `decides ${words}`);

/** The primary crashes halfway through a request, and the next view inherits it. */
export const story: Story = {
  id: 'view-change',
  title: 'PBFT: three phases and the view change',
  subtitle: 'What the next primary owes',
  module: 'consensus',
  terms: ['PBFT', 'View change', 'Prepared certificate', 'Checkpoint'],
  goal: 'Name PBFT’s three phases, and explain how a view change keeps whatever may have been decided.',
  setup: [
    {
      atMs: 2223,
      text: 'In *PBFT* one member is primary: **Ana**. In phase one, *pre-prepare*, she gives a request the next number, and tells all backups.',
      highlight: /^pre-prepare #2/,
      sinceMs: 2100,
    },
    {
      atMs: 2260,
      text: 'In phase two, *prepare*, each backup tells everybody what it was given. Three matching signatures of four show that no other request can gather three for this number in this view, even if Ana lies.',
      highlight: /^prepare #2/,
      sinceMs: 2100,
    },
    {
      atMs: 2340,
      text: 'In phase three, *commit*, each says that it holds those signatures. After three commits the request is decided: any later primary will hear of it.',
      highlight: /^commit #2/,
      sinceMs: 2100,
    },
    {
      atMs: 3055,
      text: '**Cleo** asks for the cabin. Ana gives it number 3, but her message to **Dov** is lost, and she crashes.',
      highlight: /^pre-prepare/,
      sinceMs: 3000,
    },
    {
      atMs: 3400,
      text: '**Bo** and Cleo each hold three signatures for it, Ana’s and their own: a *prepared certificate*. But only they can commit, and two are not enough.',
      highlight: /^commit/,
    },
  ],
  question: 'Bo will be the next primary. What may he do with number 3?',
  answers: [
    {
      words: 'Anything. It was never decided.',
      isRight: false,
      reply: 'He cannot know that. Ana may have received both commits, and decided.',
    },
    {
      words: 'Only propose the cabin for Cleo again.',
      isRight: true,
      reply: 'The certificate binds him, and the others can check that.',
    },
    {
      words: 'Skip it.',
      isRight: false,
      reply: 'A number stays empty only if nobody shows a certificate for it.',
    },
  ],
  explanation: [
    {
      atMs: 4530,
      text: 'The request has waited too long, so the backups start a *view change*. Each signs a message with all its prepared certificates.',
      highlight: /^view-change/,
    },
    {
      atMs: 4585,
      text: 'Bo shows three of these messages as proof of the new view, and proposes number 3 again. A backup would refuse anything else there.',
      highlight: /^new-view/,
      isKey: true,
    },
    {
      atMs: 5000,
      text: 'The cabin is decided in view 1. The view change has cost a timeout and two message delays. Bo stays primary for as long as he serves requests.',
      highlight: /^commit/,
    },
    {
      atMs: 5000,
      text: 'Every few numbers each signs a hash of its state: a *checkpoint*. With three signatures it is stable. Votes up to it are dropped, and the watermarks, between which a primary may assign numbers, move up.',
      highlight: /^checkpoint/,
      sinceMs: 4585,
    },
  ],
  concept: {
    called:
      'This is PBFT’s **view change**. Anything decided was prepared by three of four, so any three view-change messages include an honest one that shows it.',
    paper: 'Castro and Liskov, *Practical Byzantine Fault Tolerance*, 1999.',
    differs:
      'Checkpoints come every third request here, so that a short run shows one. A client is a member, and reads the result from its own replica; in the paper it waits for f + 1 equal replies.',
    usedIn: 'In the library only. The app’s group trusts its members.',
    source: 'src/consensus/pbft/view-changes.ts',
  },
  tries: [
    {
      title: 'Let Dov hear Ana',
      text: 'All three backups have the request when she crashes. Do they need a new primary for it?',
      atMs: 2700,
      change: { drop: ({ type }) => type === 'link' },
      expect: { words: 'the cabin is decided in view 0', isSo: decides('#3 in view 0: cabin for Cleo') },
    },
    {
      title: 'Crash Bo too',
      text: 'Two of four are left. Can they change the view?',
      atMs: 3400,
      change: { add: [{ atMs: 3500, type: 'kill', device: bo }] },
      expect: {
        words: 'no new view begins',
        isSo: ({ messages }) => !messages.some(({ words }) => words.startsWith('new-view')),
      },
    },
  ],
  questions: [
    {
      asks: 'Tendermint has no view change. What does it do instead?',
      answer:
        'It changes the proposer in every round, and members carry their own locks from one round to the next: one that has precommitted a value prevotes for no other, unless a later round gave that one a quorum of prevotes.',
    },
  ],
  view: {
    kinds: ['vote', 'log'],
    panel: (timeline, ms) => [
      byDevice(
        timeline,
        ms,
        { title: 'Each replica’s state', columns: ['view', 'next number', 'watermarks'] },
        ({ own }) =>
          ['view', 'next', 'watermarks'].map(name => {
            const text = own?.lines.find(({ word }) => word === name)?.value ?? '';
            return { text, tone: text.includes(' prepared') ? 'lit' : undefined };
          }),
      ),
      { type: 'logs' },
    ],
  },
  experiment: {
    version: 1,
    seed: 'view-change',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
    rules: { group: { engine: 'pbft', earlyCheckpoints: true } },
    text: '',
    places: ['boat', 'cabin'],
    forMs: 6500,
    steps: [
      { atMs: 2000, type: 'book', device: cleo, place: 'boat' },
      { atMs: 2800, type: 'link', from: ana, to: dov, state: 'cut', bothWays: false },
      { atMs: 3000, type: 'book', device: cleo, place: 'cabin' },
      { atMs: 3050, type: 'kill', device: ana },
    ],
    story: 'view-change',
  },
  mustHappen: [
    { words: 'the boat is decided in view 0', isSo: decides('#2 in view 0: boat for Cleo') },
    {
      words: 'Bo commits number 3 before the view changes',
      isSo: ({ messages }) =>
        messages.some(({ from, words, sentMs }) => from === bo && words === 'commit #3' && sentMs < 3400),
    },
    { words: 'the cabin keeps its number in view 1', isSo: decides('#3 in view 1: cabin for Cleo') },
    {
      words: 'Cleo has both',
      isSo: recording => endsShowing(cleo, 'confirmed')(recording) && neverShows(cleo, 'refused')(recording),
    },
  ],
  hash: '895ddceecbe6ad16',
};
