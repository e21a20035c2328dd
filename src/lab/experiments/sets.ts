/** The Lab's experiment “CRDTs: G-Set, 2P-Set and OR-Set”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';

const [ana, bo] = [0, 1];

/** A concurrent add and remove, under three rules. */
export const story: Story = {
  id: 'sets',
  title: 'CRDTs: G-Set, 2P-Set and OR-Set',
  subtitle: 'Added and removed',
  module: 'crdts',
  terms: ['G-Set', '2P-Set', 'OR-Set', 'CRDT', 'Tombstone'],
  goal: 'Predict the result of a concurrent add and remove in each of three set CRDTs.',
  setup: [
    {
      atMs: 1500,
      text: '**Ana** puts milk on the shopping list, and **Bo** receives it. The list is kept in three set *CRDTs* at once.',
      highlight: /add/,
      sinceMs: 1000,
    },
    {
      atMs: 4200,
      text: 'The network fails. Ana has finished the milk and adds it again. A second later Bo, who has just bought some, removes it.',
      highlight: /add|remove/,
      sinceMs: 3000,
    },
  ],
  question: 'In which sets is milk after they merge?',
  answers: [
    {
      words: 'In none. The remove came last.',
      isRight: false,
      reply: 'No clock is asked. The two operations are concurrent.',
    },
    {
      words: 'In the G-Set and the OR-Set.',
      isRight: true,
      reply: 'The G-Set cannot remove, and the OR-Set removes only what Bo had seen.',
    },
    { words: 'In all three.', isRight: false, reply: 'In a 2P-Set a removal is final.' },
  ],
  explanation: [
    {
      atMs: 4400,
      text: 'A *G-Set* only grows, so it ignores Bo. A *2P-Set* keeps a *tombstone* for milk. An *OR-Set* tags each add, and Bo deletes the one tag that he has seen.',
    },
    {
      atMs: 7200,
      text: 'They merge. In the 2P-Set the tombstone wins. In the OR-Set Ana’s new tag survives, so the add wins. All three converge, to different answers.',
      highlight: /add|remove/,
      sinceMs: 6000,
      isKey: true,
    },
  ],
  concept: {
    called:
      'These are set CRDTs. Each fixes in advance who wins a conflict. The **observed-remove** rule is closest to what people expect.',
    paper:
      'Shapiro, Preguiça, Baquero and Zawirski, *A Comprehensive Study of Convergent and Commutative Replicated Data Types*, 2011.',
    differs:
      'These are the library’s sets, and all three send operations. The paper gives state-based forms of the G-Set and the 2P-Set, which merge by union, and leaves that of the OR-Set to the reader. The library has all three.',
    usedIn: 'The tags and people of a card are OR-Sets.',
    source: 'src/crdt/sets/or-set.ts',
  },
  tries: [
    {
      title: 'Add milk once more',
      text: 'After the merge Bo adds milk again. Does the 2P-Set ever take it back?',
      atMs: 7000,
      change: { add: [ask(7500, bo, 'add milk')] },
      expect: endsWith(/2P-Set: empty\. OR-Set: milk/),
    },
    {
      title: 'Leave out the partition',
      text: 'Now Bo has seen Ana’s second add when he removes. What does the OR-Set say?',
      atMs: 2500,
      change: { drop: ({ type }) => type === 'part' },
      expect: endsWith(/OR-Set: empty/),
    },
  ],
  questions: [
    {
      asks: 'Which set suits a list of revoked keys?',
      answer: 'A G-Set, or a 2P-Set for the valid ones: a revocation must never be undone by a merge.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'sets',
    devices: ['Ana', 'Bo'],
    rules: { protocol: { name: 'sets', settings: {} } },
    text: '',
    places: [],
    forMs: 9000,
    steps: [
      ask(1000, ana, 'add milk'),
      { atMs: 2000, type: 'part', groups: [[ana], [bo]] },
      ask(3000, ana, 'add milk'),
      ask(4000, bo, 'remove milk'),
      { atMs: 6000, type: 'heal' },
    ],
    story: 'sets',
  },
  mustHappen: [endsWith(/All agree\. G-Set: milk\. 2P-Set: empty\. OR-Set: milk/)],
  hash: '7a3b4b9daee2c779',
};
