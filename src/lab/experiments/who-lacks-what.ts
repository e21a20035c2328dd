import type { Step, Tale } from '../../experiment/experiment.ts';
import { endsReading } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const text = 'Gulls ';
const seen = { type: 'write', device: bo, at: text.length, remove: 0, insert: '|' } as const;
const gulls = 20;
const write = (atMs: number, insert: string): Step =>
  // Before everything else, so that no stroke moves it.
  ({ atMs, type: 'write', device: ana, at: 0, remove: 0, insert });
const wakeMs = 11_000;

/** Counting finds most of what is missing; a tree of hashes finds what counting cannot see. */
export const whoLacksWhat: Tale = {
  id: 'who-lacks-what',
  title: 'Who lacks what',
  invites: 'Two devices count their changes and get the same number. They do not have the same page.',
  before: [
    'Three friends watch birds from the boat. **Bo** makes a stroke on the shared page for each gull, twenty in all. **Ana** has seen a seal and a heron, and writes them down.',
    'At 6 seconds Bo and Cleo close their pages and go to sleep. Then Ana’s laptop falls into the water. She has a copy of its disk from this morning, puts it into another laptop, and goes on alone.',
    'At 9 seconds she sees a whale, and an owl. At 11 seconds Bo and Cleo are awake again.',
    'Devices find out what they lack by *counting*. Each asks the other: how many changes of Ana’s have you got? How many of Bo’s? Of Ana’s, everybody has three: the title, and two animals.',
  ],
  question: 'All three count the same. What happens?',
  answers: [
    {
      words: 'Nothing. All numbers agree, so all pages do.',
      isRight: false,
      reply:
        'The numbers agree. But Ana’s last change is a heron on two devices and an owl on the third. The devices have to look more closely.',
    },
    {
      words: 'The seal and the heron are lost. Ana’s laptop is the one that knows.',
      isRight: false,
      reply:
        'Nobody’s device knows better than another’s here. Bo and Cleo still have both, and everybody can have everything.',
    },
    {
      words: 'They notice, and in the end all have all four.',
      isRight: true,
      reply: 'Yes. Beside its numbers each device says one more thing: a hash of all that it has.',
    },
  ],
  after: [
    'Bo’s twenty gulls are found by counting. Ana’s device says that it has none of them, and gets them at once. The list of numbers is called a *version vector*. It is as short for a book as for a line.',
    'Look at 11.6 seconds, and open one device after the other. Each has the same numbers behind *edits*: 3 of Ana’s, 20 of Bo’s. But Ana’s page has a whale and an owl, and the others have a seal and a heron.',
    'A *Merkle tree* finds that. Its root is a hash of everything. The roots differ, so two devices compare sixteen branches, then only the branches that differ, and soon know the names of the four changes. Those they send. Step from message to message with the button beside *play*. Point at one to see its size. Below the Loom stands what it took in all.',
  ],
  tryNext: [
    {
      words:
        'Go to 5.9 seconds and press *Go on otherwise from here*. Part Ana from the others, write on both sides, and heal all. Nothing was put back this time. Is there a message called *merkle*?',
      atMs: 5900,
    },
  ],
  opensAtMs: 9600,
  experiment: {
    version: 1,
    seed: 'birds',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { voters: [bo] },
    text,
    places: [],
    forMs: 18_000,
    steps: [
      ...Array.from({ length: gulls }, (_, n) => ({ ...seen, atMs: 4000 + 50 * n })),
      write(5200, 'Seal. '),
      write(5500, 'Heron. '),
      { atMs: 6000, type: 'kill', device: bo },
      { atMs: 6000, type: 'kill', device: cleo },
      { atMs: 6500, type: 'restore', device: ana },
      write(9000, 'Whale! '),
      write(9300, 'Owl? '),
      { atMs: wakeMs, type: 'start', device: bo },
      { atMs: wakeMs, type: 'start', device: cleo },
    ],
    tale: 'who-lacks-what',
  },
  mustHappen: [
    {
      words: 'at 11.6 seconds all have the same numbers, and not the same page',
      isSo: ({ knowledge }) => {
        const known = [ana, bo, cleo].map(device =>
          knowledge.findLast(one => one.device === device && one.atMs <= 11_600),
        );
        return known.every(one => one?.clock.join() === '3,20,0') && known[0]?.text !== known[1]?.text;
      },
    },
    {
      words: 'in the end all have all four, and each gull',
      isSo: recording =>
        endsReading(recording, 'text').every(
          page =>
            ['Seal', 'Heron', 'Whale', 'Owl'].every(word => page.includes(word)) &&
            page.split('|').length === gulls + 1,
        ),
    },
    {
      words: 'the gulls are asked for by numbers, the rest by a walk down the tree',
      isSo: ({ messages }) => {
        const said = messages.filter(({ sentMs }) => sentMs > wakeMs).map(({ words }) => words);
        const [request, walk, want] = [/^request/, /^merkle: \d+ hashes/, /^want/].map(word =>
          said.findIndex(words => word.test(words)),
        );
        return request !== -1 && walk !== -1 && (want ?? -1) > (walk ?? 0);
      },
    },
    {
      words: 'the verdict says what it took',
      isSo: ({ verdicts }) => (verdicts.at(-1)?.words ?? '').includes('bytes'),
    },
  ],
};
