/** The Lab's experiment “CRDTs: G-Counter and PN-Counter”, with its story. */
import type { Story } from '../story.ts';
import { endsWith } from './expectations.ts';
import { ask } from './ask.ts';

const [ana, bo] = [0, 1];

/** Counting at two doors that cannot reach each other. */
export const story: Story = {
  id: 'counters',
  title: 'CRDTs: G-Counter and PN-Counter',
  subtitle: 'Two doors, one count',
  module: 'crdts',
  terms: ['G-Counter', 'PN-Counter', 'CRDT'],
  goal: 'Explain how a counter with one entry for each replica merges without losing a count.',
  setup: [
    {
      atMs: 1500,
      text: '**Ana** and **Bo** count guests at two doors. One has come in so far, and both know it.',
      highlight: /^P/,
      sinceMs: 1000,
    },
    {
      atMs: 4500,
      text: 'The network fails. Ana counts three more. Bo counts two in and one out. Each also keeps a plain number, and sends its new value.',
      highlight: /^P/,
      sinceMs: 4000,
    },
  ],
  question: 'Five people are inside. What will the plain number say?',
  answers: [
    {
      words: '5',
      isRight: false,
      reply: 'That needs both sides’ clicks. A plain number keeps only the last value written.',
    },
    {
      words: '2',
      isRight: true,
      reply: 'Bo wrote last, so his value replaces Ana’s, and her three guests are lost.',
    },
    { words: '6', isRight: false, reply: 'Adding the two values would count the first guest twice.' },
  ],
  explanation: [
    {
      atMs: 4600,
      text: 'A *G-Counter* has one entry for each device, and a device raises only its own. The value is their sum. It can only grow.',
    },
    {
      atMs: 7200,
      text: 'The network heals. Each sends its whole state, and a *merge* takes the maximum of each entry. A *PN-Counter* is two G-Counters, P for up and N for down: 6 − 1 = 5.',
      highlight: /^P/,
      sinceMs: 6000,
      isKey: true,
    },
  ],
  concept: {
    called:
      'These are state-based counter **CRDTs**. The element-wise maximum is commutative, associative and idempotent, so states may arrive late, twice or in any order.',
    paper:
      'Shapiro, Preguiça, Baquero and Zawirski, *A Comprehensive Study of Convergent and Commutative Replicated Data Types*, 2011.',
    differs:
      'This is the library’s state-based counter. The counters in documents are operation-based: they have the same entries, but send each increment with an id, and not the whole state.',
    usedIn: 'Polls count with PN-Counters.',
    source: 'src/crdt/state-based/counters.ts',
  },
  tries: [
    {
      title: 'Count the same guest out twice',
      text: 'One guest is inside, and both doors count her out. Can a PN-Counter keep its value from going below zero?',
      atMs: 1900,
      change: {
        drop: ({ type, atMs }) => type === 'ask' && atMs > 2000,
        add: [ask(2500, ana, '−1'), ask(2600, bo, '−1')],
      },
      expect: endsWith(/Every PN-Counter says -1/),
    },
  ],
  questions: [
    {
      asks: 'Could a PN-Counter sell the last ticket exactly once?',
      answer: 'No. Each side sees one left. A limit needs consensus, or shares handed out in advance.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'counters',
    devices: ['Ana', 'Bo'],
    rules: { protocol: { name: 'state-counters', settings: {} } },
    text: '',
    places: [],
    forMs: 9000,
    steps: [
      ask(1000, ana, '+1'),
      { atMs: 2000, type: 'part', groups: [[ana], [bo]] },
      ask(2400, ana, '+1'),
      ask(2700, ana, '+1'),
      ask(3000, ana, '+1'),
      ask(3400, bo, '+1'),
      ask(3700, bo, '+1'),
      ask(4200, bo, '−1'),
      { atMs: 6000, type: 'heal' },
    ],
    story: 'counters',
  },
  mustHappen: [endsWith(/Every PN-Counter says 5, and the plain number says 2/)],
  hash: '0ebb32c832127ff7',
};
