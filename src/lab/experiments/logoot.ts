/** The Lab's experiment “Logoot, RGA and Fugue: interleaving”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo] = [0, 1];
const backwards: Change = {
  drop: ({ type }) => type === 'ask',
  add: [
    ask(1000, ana, 'prepend bread.'),
    ask(1300, ana, 'prepend Bring'),
    ask(1600, bo, 'prepend milk.'),
    ask(1900, bo, 'prepend I have'),
  ],
};

/** Two sentences typed at one position: Logoot interleaves them, RGA if they are typed backwards, and Fugue does not. */
export const story: Story = {
  id: 'logoot',
  title: 'Logoot, RGA and Fugue: interleaving',
  subtitle: 'Letter by letter',
  module: 'crdts',
  terms: ['Logoot', 'RGA', 'Interleaving'],
  goal: 'Show that a list CRDT can converge and still produce a text that nobody wants.',
  setup: [
    {
      atMs: 1100,
      text: 'In *Logoot* each letter gets a position, a number between those of its neighbours. The text is the letters sorted by position. **Ana** is offline, and types a sentence.',
    },
    {
      atMs: 2000,
      text: '**Bo** types another at the same place. His letters get positions from the same range. Both also type into two other lists: an *RGA*, and *Fugue*, which the app uses.',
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
    {
      atMs: 3100,
      text: 'Now both type their last word first, and then the others before it. All hang on the start of the line, where RGA orders them by timestamp, latest first. So it interleaves too.',
      change: backwards,
    },
    {
      atMs: 3200,
      text: 'Fugue needs no timestamps. It hangs a word that is typed before another on that word’s left side, so each sentence is one subtree, and stays whole.',
      change: backwards,
    },
  ],
  concept: {
    called:
      'This is **Logoot**. It needs no tombstones, since no letter refers to another. It pays with a position on every letter, and with **interleaving**. **RGA** keeps tombstones, and interleaves what is typed backwards. **Fugue** keeps both sentences whole.',
    paper:
      'Weiss, Urso and Molli, *Logoot*, 2009. Roh and others, *Replicated Abstract Data Types*, 2011. Kleppmann and others, *Interleaving Anomalies in Collaborative Text Editors*, 2019. Weidner and Kleppmann, *The Art of the Fugue*, 2023.',
    differs:
      'All three lists are the library’s. Its RGA uses Lamport times, where the paper derives timestamps from vector clocks. Its Fugue is not FugueMax, which interleaves in still fewer cases.',
    usedIn: 'Every page is Fugue. Logoot and RGA are in the library only.',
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
    {
      title: 'Type backwards',
      text: 'Both put each new word at the start of the line. Which list keeps their sentences whole?',
      atMs: 400,
      change: backwards,
      expect: endsWith(/RGA: “Bring I have milk\. bread\.”\. Fugue: “Bring bread\. I have milk\.”/),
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
    endsWith(
      /^All agree\. Logoot: “(?![^”]*(bread|milk))[^”]+”\. RGA: “I have milk\. Bring bread\.”\. Fugue: “Bring bread\. I have milk\.”/,
    ),
  ],
  hash: '6ac20bfd09377003',
};
