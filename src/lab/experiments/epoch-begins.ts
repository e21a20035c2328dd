import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, isEver } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const backMs = 12_000;

/** Why a new leader first makes all logs one: a leader's log is the beginning of everybody's. */
export const epochBegins: Tale = {
  id: 'epoch-begins',
  title: 'The epoch begins',
  invites: 'Something stands in her list that nobody else has ever seen.',
  before: [
    'These three devices go by *Zab*, as ZooKeeper does. **Cleo**’s laptop leads. At 4 seconds she books the second court. That is entry *1.2* in everybody’s list: the second of the first *epoch*.',
    'At 5 seconds her train enters a tunnel. In there she books the first court, too. Her laptop writes *1.3* into its list, and waits for the others. They hear nothing.',
    'Outside **Ana** and **Bo** find another leader, who opens epoch 2. At 9 seconds Ana books the first court, and has it.',
  ],
  question: 'At 12 seconds Cleo is back. What becomes of *1.3* in her laptop’s list?',
  answers: [
    {
      words: 'It is put behind all that the others have.',
      isRight: false,
      reply:
        'Then a list would say things that no majority ever had, and each device would have to find out which of them count. It is simpler: the entry goes.',
    },
    {
      words: 'It is struck out.',
      isRight: true,
      reply: 'Yes. Only one of three devices ever had it, so nobody was promised anything.',
    },
    {
      words: 'It counts. It is older than Ana’s.',
      isRight: false,
      reply:
        'It is older, but it stands on one device of three. Cleo was never told that the court is hers. Ana was. So the entry goes.',
    },
  ],
  after: [
    'The new leader says: *forget what is after 1.2.* Then it sends what came since. Cleo’s laptop has the same list as the others before it hears of anything new.',
    'That is how each epoch begins. Look at the time after 6 seconds. First the devices *look* for the one with the latest entry. That one asks which epochs the others know, and *opens* the next. Then it makes all lists one. It takes no booking before two of three have that list on their disks.',
    'Cleo herself loses nothing but time: her device asks again, and reads that the court is Ana’s.',
  ],
  tryNext: [
    {
      words: 'Go to 5.2 seconds and let Cleo out of the tunnel (*Heal all*). Who has the court now?',
      atMs: 5200,
    },
    {
      words: 'Go to 9.5 seconds and close Bo’s page. Does Ana’s device go on alone?',
      atMs: 9500,
    },
  ],
  opensAtMs: 5600,
  experiment: {
    version: 1,
    seed: 'epoch 1',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'zab' } },
    text: '',
    places: [first, second],
    forMs: 16_000,
    steps: [
      { atMs: 4000, type: 'book', device: cleo, place: second },
      { atMs: 5000, type: 'part', groups: [[ana, bo], [cleo]] },
      { atMs: 5100, type: 'book', device: cleo, place: first },
      { atMs: 9000, type: 'book', device: ana, place: first },
      { atMs: backMs, type: 'heal' },
    ],
    tale: 'epoch-begins',
  },
  mustHappen: [
    { words: 'Cleo leads first', isSo: isEver({ device: cleo, kind: 'leads', untilMs: 5000 }) },
    {
      words: 'Ana or Bo leads epoch 2 while she is away',
      isSo: ({ knots }) =>
        knots.some(({ words, atMs }) => words === 'leads, epoch 2' && atMs > 5000 && atMs < 9000),
    },
    {
      words: 'Cleo’s laptop is told to forget what nobody else has',
      isSo: ({ messages }) =>
        messages.some(
          ({ to, words, arrivedMs = 0 }) =>
            to === cleo && words.startsWith('forget what is after 1.2') && arrivedMs > backMs,
        ),
    },
    {
      words: 'Cleo is never told that the first court is hers',
      isSo: ({ bookings }) =>
        !bookings.some(
          ({ device, place, state }) => device === cleo && place === first && state === 'confirmed',
        ),
    },
    { words: 'Ana has the court', isSo: endsTold(ana, 'confirmed') },
    { words: 'Cleo is told that it is taken', isSo: endsTold(cleo, 'refused') },
  ],
};
