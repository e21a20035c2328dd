/** The Lab's experiment “Logoot: interleaving”, with its story. */
import type { Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo] = [0, 1];

/** Two sentences typed at one position: Logoot interleaves them, and the library's text does not. */
export const story: Story = {
  id: 'logoot',
  title: 'Logoot: interleaving',
  subtitle: 'Letter by letter',
  module: 'crdts',
  terms: ['Logoot', 'Interleaving'],
  goal: 'Show that a list CRDT can converge and still produce a text that nobody wants.',
  setup: [
    {
      atMs: 1100,
      text: 'In *Logoot* each letter gets a position, a number between those of its neighbours. The text is the letters sorted by position. **Ana** is offline, and types a sentence.',
    },
    {
      atMs: 2000,
      text: '**Bo** types another at the same place. His letters get positions from the same range. Both also type into an RGA, the kind of text that the app uses.',
    },
  ],
  question: 'They reconnect. What does Logoot show?',
  answers: [
    {
      words: 'One sentence, then the other.',
      isRight: false,
      reply: 'Nothing in a position says which letters belong together.',
    },
    {
      words: 'The letters of both, mixed.',
      isRight: true,
      reply: 'Sorting two rising sequences of numbers merges them.',
    },
    {
      words: 'Something different for each.',
      isRight: false,
      reply: 'Both sort the same positions, so they agree.',
    },
  ],
  explanation: [
    {
      atMs: 3100,
      text: 'Both replicas agree, on nonsense. This is *interleaving*. In the RGA each letter hangs on the one typed before it, so a sentence stays in one piece.',
      highlight: /^type/,
      sinceMs: 2500,
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **Logoot**. It needs no tombstones, since no letter refers to another. It pays with a position on every letter, and with **interleaving**.',
    paper:
      'Weiss, Urso and Molli, *Logoot*, 2009; Kleppmann and others, *Interleaving Anomalies in Collaborative Text Editors*, 2019.',
    differs:
      'The line marked RGA is Peerloom’s text, which is Fugue. For text that is typed forwards, both keep a sentence in one piece.',
    usedIn: 'In the library only.',
    source: 'src/crdt/logoot/position.ts',
  },
  tries: [
    {
      title: 'Stay online',
      text: 'Bo sees Ana’s sentence before he types. Where do his positions begin?',
      atMs: 400,
      change: { drop: ({ type }) => type === 'part' },
      expect: endsWith(/Logoot: “Bring bread\. I have milk\.”/),
    },
  ],
  questions: [
    {
      asks: 'Would smaller steps between positions help?',
      answer: 'No. With steps of one, the two sentences would alternate letter by letter.',
    },
  ],
  experiment: {
    version: 1,
    seed: 'letters',
    devices: ['Ana', 'Bo'],
    rules: { protocol: { name: 'logoot', settings: {} } },
    text: '',
    places: [],
    forMs: 4500,
    steps: [
      { atMs: 500, type: 'part', groups: [[ana], [bo]] },
      ask(1000, ana, 'type Bring bread.'),
      ask(1600, bo, 'type I have milk.'),
      { atMs: 2500, type: 'heal' },
    ],
    story: 'logoot',
  },
  mustHappen: [
    endsWith(/^All agree\. Logoot: “(?![^”]*(bread|milk))[^”]+”\. RGA: “Bring bread\. I have milk\.”/),
  ],
  hash: '79fa0d88d9c98c24',
};
