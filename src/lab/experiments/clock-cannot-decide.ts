import type { Tale } from '../../experiment/experiment.ts';
import { endsReading } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const question = 'Who brings bread? ';
const answer = 'I do. ';
const apart = 'I come later. ';

/** The same three lines under four kinds of clocks. */
export const clockCannotDecide: Tale = {
  id: 'clock-cannot-decide',
  title: 'A clock cannot decide',
  invites: 'An answer that is a minute older than its question, and four clocks that explain why.',
  before: [
    'Three friends plan a trip on one page. **Ana**’s phone is a minute fast. She has not noticed, and why should she?',
    'At 5 seconds Ana asks: “Who brings bread?” **Bo** reads it and answers at 7 seconds: “I do.” **Cleo** is in a tunnel. She has read neither, and writes at 8 seconds: “I come later.”',
    'Beside the shared page there is the *last writer’s copy*. It is kept whole: the latest text counts, and a text is as late as the clock of the phone it was written on.',
  ],
  question: 'Whose text does the last writer’s copy keep?',
  answers: [
    {
      words: 'Cleo’s. She wrote last.',
      isRight: false,
      reply:
        'She did, at 8 seconds. Ana’s phone says that she asked at 65 seconds. To the clocks, that is later.',
    },
    {
      words: 'Bo’s. He had read Ana’s question, so his text is newer.',
      isRight: false,
      reply:
        'It is newer, and he could prove it: he answers her. But the clocks put his answer almost a minute before the question.',
    },
    {
      words: 'Ana’s. Her clock is ahead.',
      isRight: true,
      reply:
        'Yes. Her phone stamps the question with 65 seconds, and nobody writes anything later for a minute.',
    },
  ],
  after: [
    'Go to 12 seconds and look at *Who wrote first?* on the right. It has the same three lines in the order of four clocks. Press a clock’s name to read what it does.',
    'The *wall clock* puts the answer before the question. *Lamport’s* clock counts, and who has read a 1 writes a 2: now the answer comes after the question. The *hybrid* clock does the same and still looks like a time. The app stamps with that one.',
    'And Cleo? All three give her a place, and none of these places means anything: she had read nobody, and nobody had read her. Only the *vector* clock says so.',
    'That is why no clock can decide who was first. Sometimes nobody was. Then one keeps both, as the shared page does, or asks a majority, as a booking does.',
  ],
  tryNext: [
    {
      words:
        'Go to 4.7 seconds, open Ana’s device, and under *Break it* set her clock a minute back. It is right now. Whose text counts?',
      atMs: 4700,
    },
    {
      words:
        'Go to 10 seconds, when Cleo is out of the tunnel. Open her device and write something. Where does each clock put that?',
      atMs: 10_000,
    },
  ],
  opensAtMs: 7500,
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
    tale: 'clock-cannot-decide',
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
        writings.find(({ device }) => device === bo)?.vector.join() === '1,1,0',
    },
  ],
};
