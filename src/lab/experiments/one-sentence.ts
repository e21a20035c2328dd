/** The Lab's experiment “CRDTs: Fugue text against last-writer-wins”, with its story. */
import type { Timeline } from '../../recording/diagram/timeline.ts';
import type { TableBlock } from '../../recording/picture.ts';
import type { Story } from '../story.ts';
import { endsReading, endsWith } from './expectations.ts';
import { byAuthor, byDevice } from './views.ts';

const [ana, bo] = [0, 1];
const text = 'We meet at ten.';

function characterIds(timeline: Timeline, ms: number): TableBlock {
  const rows = timeline.devices.flatMap((name, device) =>
    (timeline.knowledge(device, ms)?.runs ?? []).map(({ text: run, author, counter }, at) => ({
      head: at === 0 ? name : '',
      cells: [
        { text: run, device: author },
        `${timeline.nameOf(author)} ${counter}–${counter + run.length - 1}`,
      ],
    })),
  );
  return { type: 'table', title: 'Sequence CRDT', columns: ['characters', 'their ids'], rows };
}

/** Two ways to merge concurrent edits: keep the last, or keep both. */
export const story: Story = {
  id: 'one-sentence',
  title: 'CRDTs: Fugue text against last-writer-wins',
  subtitle: 'Two write one sentence',
  module: 'crdts',
  terms: ['CRDT', 'Fugue', 'LWW-Register', 'Eventual consistency', 'Offline first'],
  goal: 'Say what a last-writer-wins register loses, and how a text CRDT keeps both edits.',
  setup: [
    {
      atMs: 3500,
      text: '**Ana** and **Bo** share a sentence. It is stored in two *CRDTs*: an *LWW-Register*, where the last writer wins, and a sequence of characters.',
    },
    {
      atMs: 5200,
      text: 'Ana’s train enters a tunnel. The app is *offline first*, so she goes on writing and adds “Bring bread.”',
      highlight: /^(push|updates)/,
      sinceMs: 4900,
    },
    {
      atMs: 7000,
      text: 'Bo has not seen that, and changes ten to *half past ten*.',
      highlight: /^(push|updates)/,
    },
  ],
  question: 'The tunnel ends. What does last-writer-wins keep?',
  answers: [
    {
      words: 'We meet at half past ten. Bring bread.',
      isRight: false,
      reply: 'A register knows only whole values. It has two now, and keeps one.',
    },
    {
      words: 'We meet at half past ten.',
      isRight: true,
      reply: 'Bo wrote last, and he had never seen the bread.',
    },
    {
      words: 'We meet at ten. Bring bread.',
      isRight: false,
      reply: 'Ana’s text is the earlier one, so Bo’s replaces it.',
    },
  ],
  explanation: [
    {
      atMs: 9500,
      text: 'The devices exchange what they missed. The register keeps Bo’s whole text: Ana’s sentence is gone, and nobody is told.',
      highlight: /^updates/,
      sinceMs: 8000,
      isKey: true,
    },
    {
      atMs: 10_500,
      text: 'The sequence sends operations: “insert this after that character”. Every character has an id that never changes: its author and a counter. So both edits find their places, in either order.',
    },
  ],
  concept: {
    called:
      'Both are **CRDTs**, and both give **eventual consistency**. The register converges by dropping one of two concurrent writes. The sequence, **Fugue**, keeps both.',
    paper:
      'Roh, Jeon, Kim and Lee, *Replicated Abstract Data Types*, 2011. Weidner and Kleppmann, *The Art of the Fugue*, 2023.',
    differs:
      'Like RGA, Fugue gives each character an id and keeps tombstones. Where RGA orders concurrent inserts by timestamp, Fugue can place a character before another, so that text typed backwards stays whole too.',
    usedIn: 'Every page is a text CRDT. Single values, such as a card’s title, are LWW-Registers.',
    source: 'src/crdt/text/text.ts',
  },
  tries: [
    {
      title: 'Set Ana’s clock a minute ahead',
      text: '“Last” is decided by the writers’ own clocks. Whose words are lost now?',
      atMs: 4400,
      change: { add: [{ atMs: 4500, type: 'clock', device: ana, byMs: 60_000 }] },
      expect: endsWith(/lost what Bo wrote/),
    },
    {
      title: 'Let both write at the same place',
      text: 'Bo adds a sentence at the end, as Ana does. Does the sequence mix their letters?',
      atMs: 4400,
      change: {
        drop: step => step.type === 'write' && step.device === bo,
        add: [{ atMs: 6000, type: 'write', device: bo, at: text.length, remove: 0, insert: ' Bring tea.' }],
      },
      expect: {
        words: 'both sentences are whole, in the same order everywhere',
        isSo: recording => {
          const [one = '', other] = endsReading(recording, 'text');
          return one === other && one.includes(' Bring bread.') && one.includes(' Bring tea.');
        },
      },
    },
  ],
  questions: [
    {
      asks: 'Where do you use software that keeps only the last copy?',
      answer: 'File sync, many phone apps, most web forms. People notice when a paragraph is gone.',
    },
    {
      asks: 'Whose clock says which copy is the last?',
      answer: 'Each writer’s own. Set one a minute ahead, and its words win against later ones.',
    },
  ],
  view: {
    kinds: ['text'],
    hidesRoles: true,
    badges: (timeline, ms, device) => {
      const known = timeline.knowledge(device, ms);
      return [
        { label: 'LWW', text: known?.lastWritten ?? '' },
        { label: 'Sequence', text: known?.text ?? '', tone: 'lit' },
      ];
    },
    panel: (timeline, ms) => [
      byDevice(timeline, ms, { title: 'Last-writer-wins register' }, known => [
        byAuthor(timeline, known.lastWritten),
      ]),
      characterIds(timeline, ms),
    ],
  },
  experiment: {
    version: 1,
    seed: 'sentence',
    devices: ['Ana', 'Bo'],
    rules: { voters: [ana], lastWriterWins: true },
    text,
    places: [],
    forMs: 14_000,
    steps: [
      { atMs: 4000, type: 'part', groups: [[ana], [bo]] },
      { atMs: 5000, type: 'write', device: ana, at: text.length, remove: 0, insert: ' Bring bread.' },
      { atMs: 6000, type: 'write', device: bo, at: text.indexOf('ten'), remove: 0, insert: 'half past ' },
      { atMs: 8000, type: 'heal' },
    ],
    story: 'one-sentence',
  },
  mustHappen: [
    {
      words: 'the shared page has what both wrote',
      isSo: recording =>
        endsReading(recording, 'text').every(page => page === 'We meet at half past ten. Bring bread.'),
    },
    {
      words: 'the last writer’s copy has Bo’s words alone',
      isSo: recording =>
        endsReading(recording, 'lastWritten').every(copy => copy === 'We meet at half past ten.'),
    },
    {
      words: 'the verdict says whose words are lost',
      isSo: ({ verdicts }) => verdicts.at(-1)?.holds === false,
    },
  ],
  hash: 'ddfcbcf7680f972c',
};
