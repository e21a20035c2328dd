/** The Lab's experiment “Lamport, vector and hybrid clocks”, with its story. */
import type { Timeline } from '../../recording/diagram/timeline.ts';
import type { TableBlock } from '../../recording/picture.ts';
import type { Stamps } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { endsReading } from './expectations.ts';
import { byAuthor, byDevice } from './views.ts';

const [ana, bo, cleo] = [0, 1, 2];
const question = 'Who brings bread? ';
const answer = 'I do. ';
const apart = 'I come later. ';

/** It does not break across lines. */
const vectorOf = ({ vector }: Stamps): string => `[${vector.join('\u00a0')}]`;

/** The latest events, each with the rule that gave it its times. */
function updateRules(timeline: Timeline, ms: number): TableBlock {
  const events = timeline.recording.clockEvents?.filter(({ atMs }) => atMs <= ms) ?? [];
  const rows = events.slice(-4).map(({ device, before, received, after }) => {
    const inputsOf = (textOf: (stamps: Stamps) => string): string =>
      received === undefined ? textOf(before) : `max(${textOf(before)}, ${textOf(received)})`;
    return {
      head: { text: `${timeline.nameOf(device)} ${received === undefined ? 'writes' : 'receives'}`, device },
      cells: [
        `${inputsOf(({ lamport }) => String(lamport))} + 1 = ${after.lamport}`,
        `${inputsOf(vectorOf)}, own + 1 = ${vectorOf(after)}`,
        `${(after.hybrid.wallMs / 1000).toFixed(1)}, counter ${after.hybrid.logical}`,
      ],
    };
  });
  return { type: 'table', title: 'The update rules', columns: ['Lamport', 'vector', 'hybrid'], rows };
}

/** The same three edits under four kinds of clocks. */
export const story: Story = {
  id: 'clock-cannot-decide',
  title: 'Lamport, vector and hybrid clocks',
  subtitle: 'A clock cannot decide',
  module: 'clocks',
  terms: ['Lamport clock', 'Vector clock', 'Hybrid logical clock', 'Happened-before', 'Clock skew'],
  goal: 'Tell which clocks respect happened-before, and which one detects concurrency.',
  setup: [
    {
      atMs: 5200,
      text: 'Three friends share a page. **Ana**’s phone is a minute fast, which is called *clock skew*. She asks: “Who brings bread?”',
      highlight: /^(push|updates)/,
      sinceMs: 5000,
    },
    {
      atMs: 6990,
      text: '**Bo** has read it, and is about to answer. **Cleo** is in a tunnel, and will write a second later. A last-writer-wins copy keeps the text with the latest timestamp.',
    },
  ],
  question: 'Whose text does last-writer-wins keep?',
  answers: [
    {
      words: 'Cleo’s. She writes last.',
      isRight: false,
      reply: 'She does, at 8 s. But Ana’s phone has stamped her question 65 s.',
    },
    {
      words: 'Bo’s. He has read Ana’s.',
      isRight: false,
      reply: 'His text is newer, but the wall clocks put it almost a minute before the question.',
    },
    {
      words: 'Ana’s. Her clock is ahead.',
      isRight: true,
      reply: 'Her question is stamped 65 s, and nothing is later than that for a minute.',
    },
  ],
  explanation: [
    {
      atMs: 7200,
      text: 'The *wall clock* puts the answer before the question. A *Lamport clock* adds 1 for each event, and on receipt first takes the maximum. Ana sends 1, Bo receives at 2, and answers at 3. That respects *happened-before*.',
      highlight: /^(push|updates)/,
      sinceMs: 7000,
    },
    {
      atMs: 7600,
      text: 'A *hybrid logical clock* keeps the highest wall time that it has seen, its own or a message’s. If that has not risen, a counter goes one above those seen with it; otherwise it is 0. Bo takes Ana’s 65.0, and counts 1, 2.',
    },
    {
      atMs: 8200,
      text: '**Cleo** writes, and her Lamport time is 1, like Ana’s. Sorting by time and then by process id breaks such ties. That gives all devices one total order, which agrees with happened-before.',
    },
    {
      atMs: 8300,
      text: 'A *vector clock* has an entry for each device. An event raises its own, and a receipt first takes the maximum of each. Cleo’s [0 0 1] is neither below nor above Bo’s [1 2 0]: the two are *concurrent*.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'These are **logical clocks**. They order events by what their authors had seen, not by the time of day.',
    paper:
      'Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978. Fidge, *Timestamps in Message-Passing Systems That Preserve the Partial Ordering*, 1988. Mattern, *Virtual Time and Global States of Distributed Systems*, 1988. Kulkarni et al., *Logical Physical Clocks*, 2014.',
    differs:
      'The clocks shown count edits and receipts, as the papers do. The app has no Lamport clock, and its vectors count only what each replica has written: they are version vectors.',
    usedIn: 'Sync compares version vectors, and every batch has a hybrid timestamp.',
    source: 'src/clocks/vector-clock.ts',
  },
  tries: [
    {
      title: 'Set Ana’s clock right',
      text: 'Without the skew, whose text does last-writer-wins keep?',
      atMs: 4600,
      change: { drop: ({ type }) => type === 'clock' },
      expect: {
        words: 'Cleo’s text wins',
        isSo: recording => endsReading(recording, 'lastWritten').every(copy => copy === apart),
      },
    },
    {
      title: 'Let Cleo write after the tunnel',
      text: 'She has read both others by then. Where does each clock put her second edit?',
      atMs: 10_000,
      change: { add: [{ atMs: 11_000, type: 'write', device: cleo, at: 0, remove: 0, insert: 'Me too. ' }] },
      expect: {
        words: 'its vector covers all other edits',
        isSo: ({ writings = [] }) => writings.at(-1)?.vector.join() === '1,2,4',
      },
    },
  ],
  questions: [
    {
      asks: 'If a has a smaller Lamport time than b, did a happen before b?',
      answer: 'Not necessarily: they may be concurrent. Only the converse holds.',
    },
    { asks: 'What does a vector clock cost?', answer: 'One counter for every writer, in every timestamp.' },
  ],
  view: {
    kinds: ['text'],
    hidesRoles: true,
    isPictureCentral: true,
    badges: ({ recording: { writings = [] } }, ms, device) => {
      const last = writings.findLast(writing => writing.device === device && writing.atMs <= ms);
      return last === undefined
        ? []
        : [
            { text: `“${last.words.trim()}”` },
            { text: `Lamport ${last.lamport}, [${last.vector.join(' ')}]`, tone: 'lit' },
          ];
    },
    panel: (timeline, ms) => [
      updateRules(timeline, ms),
      { type: 'clocks' },
      byDevice(timeline, ms, { title: 'Last-writer-wins, by the wall clock' }, known => [
        byAuthor(timeline, known.lastWritten),
      ]),
    ],
  },
  experiment: {
    version: 1,
    seed: 'clocks',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { voters: [ana, bo, cleo], lastWriterWins: true },
    text: '',
    places: [],
    forMs: 14_000,
    steps: [
      { atMs: 4500, type: 'clock', device: ana, byMs: 60_000 },
      { atMs: 4600, type: 'part', groups: [[ana, bo], [cleo]] },
      { atMs: 5000, type: 'write', device: ana, at: 0, remove: 0, insert: question },
      { atMs: 7000, type: 'write', device: bo, at: question.length, remove: 0, insert: answer },
      { atMs: 8000, type: 'write', device: cleo, at: 0, remove: 0, insert: apart },
      { atMs: 9000, type: 'heal' },
    ],
    story: 'clock-cannot-decide',
  },
  mustHappen: [
    {
      words: 'the last writer’s copy has Ana’s question alone',
      isSo: recording => endsReading(recording, 'lastWritten').every(copy => copy === question),
    },
    {
      words: 'the shared page has all three',
      isSo: recording =>
        endsReading(recording, 'text').every(page =>
          [question, answer, apart].every(words => page.includes(words.trim())),
        ),
    },
    {
      words: 'by the wall clocks the answer came first, by Lamport’s and the hybrid one the question',
      isSo: ({ writings = [] }) => {
        const [asked, answered] = [ana, bo].map(device =>
          writings.find(writing => writing.device === device),
        );
        if (asked === undefined || answered === undefined) return false;
        const isLater =
          answered.hybrid.wallMs > asked.hybrid.wallMs ||
          (answered.hybrid.wallMs === asked.hybrid.wallMs && answered.hybrid.logical > asked.hybrid.logical);
        return answered.wallMs < asked.wallMs && answered.lamport > asked.lamport && isLater;
      },
    },
    {
      words: 'by the vector Cleo was neither before nor after',
      isSo: ({ writings = [] }) =>
        writings.find(({ device }) => device === cleo)?.vector.join() === '0,0,1' &&
        writings.find(({ device }) => device === bo)?.vector.join() === '1,2,0',
    },
  ],
  hash: '3f9b1b015583a687',
};
