/** The Lab's experiment “Interval tree clocks”, with its story. */
import type { Step } from '../../recording/experiment.ts';
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const visitors = [1, 2, 3];
const [visits, visitEveryMs] = [12, 700];

/** Three visitors take turns, and their visits overlap. The last two stay. */
const steps = Array.from({ length: visits }, (_, visit): readonly Step[] => {
  const [visitor = 0, atMs] = [visitors[visit % visitors.length], 1000 + visit * visitEveryMs];
  const leaves = visit < visits - 2 ? [ask(atMs + 1750, visitor, 'leave')] : [];
  return [ask(atMs, visitor, 'enter'), ask(atMs + 300, visitor, 'edit'), ...leaves];
})
  .flat()
  .sort((a, b) => a.atMs - b.atMs);

export const story: Story = {
  id: 'interval-tree-clocks',
  title: 'Interval tree clocks',
  subtitle: 'Members come and go',
  module: 'clocks',
  terms: ['Interval tree clock'],
  goal: 'Explain why a vector clock grows with every member there ever was, and an interval tree clock does not.',
  setup: [
    {
      atMs: 1070,
      text: 'An *interval tree clock* has no names. **Ana** owns the interval from 0 to 1. When **Bo** opens a tab, she *forks*: he gets half of her share.',
      highlight: /^fork/,
      sinceMs: 1000,
    },
    {
      atMs: 2720,
      text: 'Each member counts its edits over its own share. Beside it runs a vector clock, with an entry for each tab that has edited.',
      highlight: /^edit/,
      sinceMs: 2700,
    },
  ],
  question: 'Twelve tabs come, edit and go, three at most at a time. Which clock ends up larger?',
  answers: [
    {
      words: 'The tree. It is split twelve times.',
      isRight: false,
      reply: 'Shares that come back are merged again.',
    },
    { words: 'The vector.', isRight: true, reply: 'It can never drop the entry of a tab that has left.' },
    {
      words: 'Neither. They hold the same information.',
      isRight: false,
      reply: 'They give the same order, but the tree reuses shares.',
    },
  ],
  explanation: [
    {
      atMs: 2900,
      text: 'Bo leaves and hands his share back, and Ana *joins* it with hers. The next guest counts on where Bo stopped.',
      highlight: /^join/,
    },
    {
      atMs: 9500,
      text: 'After twelve visits the vector has twelve entries, and the tree is still a few bytes. At every moment both have agreed on who has seen what.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is an **interval tree clock**. It tracks causality with three operations, fork, event and join, and its size follows the number of members present.',
    paper: 'Almeida, Baquero and Fonte, *Interval Tree Clocks: A Logical Clock for Dynamic Systems*, 2008.',
    differs: 'The paper lets any member fork and join. Here Ana does all of it.',
    usedIn: 'In the library only. The app uses vector clocks, which also say whose changes are missing.',
    source: 'src/clocks/interval-tree-clock.ts',
  },
  tries: [
    {
      title: 'Crash a guest',
      text: 'Bo’s share is never handed back. Look for the hole in the interval. Is the order still right?',
      atMs: 1900,
      change: {
        add: [
          { atMs: 2200, type: 'kill', device: 1 },
          { atMs: 2900, type: 'start', device: 1 },
        ],
      },
      expect: endsWith(/^Both clocks agree/),
    },
  ],
  questions: [
    {
      asks: 'Why must a lost share not be handed out again?',
      answer:
        'Its owner may only be offline. Two members counting over one share would make concurrent edits look ordered.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'interval-tree-clocks',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
    rules: { protocol: { name: 'interval-tree-clocks', settings: {} } },
    text: '',
    places: [],
    forMs: 10_000,
    steps,
    story: 'interval-tree-clocks',
  },
  mustHappen: [
    endsWith(/With 13 so far and 3 present, the tree takes \d bytes and the vector 205\./),
    { words: 'the clocks never disagree', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
  ],
  hash: 'd6ab863e5e730042',
};
