import type { Tale } from '../../experiment/experiment.ts';
import { endsReading } from './promised.ts';

const [ana, bo] = [0, 1];
const text = 'We meet at ten.';

/** Two ways to bring two changes together: keep the last, or keep both. */
export const oneSentence: Tale = {
  id: 'one-sentence',
  title: 'Two write one sentence',
  invites: 'Two friends change the same sentence while they cannot hear each other.',
  before: [
    '**Ana** and **Bo** have a page together. It says: “We meet at ten.”',
    'At 4 seconds Ana’s train enters a tunnel. Nothing passes between the two. At 5 seconds Ana adds a sentence: “Bring bread.” At 6 seconds Bo makes ten *half past ten*.',
    'The page is kept in two ways, side by side. The *last writer’s copy* is kept whole: the text that was written last counts. The *shared page* keeps each change separately.',
  ],
  question: 'At 8 seconds the train leaves the tunnel. What does the last writer’s copy say?',
  answers: [
    {
      words: 'We meet at half past ten. Bring bread.',
      isRight: false,
      reply:
        'That is what the shared page says. The last writer’s copy knows only whole texts. It has two of them now, and keeps one.',
    },
    {
      words: 'We meet at half past ten.',
      isRight: true,
      reply: 'Yes. Bo wrote last, so his text counts, and he had never seen the bread. Nobody brings any.',
    },
    {
      words: 'We meet at ten. Bring bread.',
      isRight: false,
      reply:
        'Ana’s text is the earlier one. Bo wrote last, so his text takes the place of hers, bread and all.',
    },
  ],
  after: [
    'Neither of them made a mistake, and nobody was told that anything was lost. That is the trouble with the last writer: the rule is simple, every device ends with the same text, and a sentence is gone.',
    'The shared page does not send texts. It sends changes: “after this letter, put these”. Every letter has a name that never changes, so a change finds its place whatever else was written meanwhile. This is called a CRDT.',
  ],
  tryNext: [
    {
      words:
        'How do two devices know who was last? By their clocks. Go to 4.5 seconds and set Ana’s clock one minute ahead. Whose words are lost now?',
      atMs: 4500,
    },
    {
      words: 'Go to 4.5 seconds and let both write at the very same place. What does the shared page do?',
      atMs: 4500,
    },
  ],
  lesson: [
    {
      asks: 'Where do you use software that keeps the last copy only?',
      answer: 'File sync, many phone apps, most web forms. People notice when a paragraph is gone.',
    },
    {
      asks: 'Whose clock says which copy is the last?',
      answer:
        'The clock of each writer’s own device. Set one a minute ahead, and its words win against later ones.',
    },
  ],
  opensAtMs: 7000,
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
    tale: 'one-sentence',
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
};
