import type { Belief, Rules, Tale } from '../../experiment/experiment.ts';
import { endsReading, endsTold } from './promised.ts';

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const place = 'The boat';
const words = 'Bring bread.';
const by = (belief: Belief): Rules => ({ voters: [ana, bo, cleo, dov, eli], belief });

/** The eight fallacies of distributed computing: each sets the network to what it really is. */
export const eightBeliefs: Tale = {
  id: 'eight-beliefs',
  title: 'What eight people believed',
  invites: 'Eight sentences about networks that everybody believes. Choose one, and see what it costs.',
  before: [
    'Eight people have written programs. Each believed one thing about networks, and nobody had told them otherwise. The sentences are thirty years old, and people still fall for them.',
    'Here five friends do the same thing every time. At 6 seconds **Ana** writes “Bring bread.” At 8 seconds **Bo** and **Cleo** both book the boat. What you see first is the network that the eight had in mind.',
  ],
  question: 'Which of these will keep Ana’s words from the others for the longest time?',
  answers: [
    {
      words: 'Latency is not zero: each message takes a third of a second.',
      isRight: false,
      reply: 'One notices it, but it is a third of a second, once.',
    },
    {
      words: 'The network is not reliable: two of her links are dead.',
      isRight: false,
      reply:
        'Nearly. After a second and a half her words are everywhere: the others notice who lacks them, and pass them on.',
    },
    {
      words: 'Bandwidth is not infinite: she has just sent a photo.',
      isRight: true,
      reply:
        'Yes. Her words wait in line behind her own photo. It takes two seconds on a link of one megabit.',
    },
  ],
  after: [
    'Now choose a sentence. Then go to 13 seconds and read the line below the Loom: it says how long Ana’s words and the booking took. Whatever the network is like, two things stay the same: in the end all read the same page, and one person has the boat. A program that keeps such promises believes none of the eight sentences.',
  ],
  tryNext: [
    {
      words: '*The network is reliable.* Links fall silent for ten seconds, one of them in one direction.',
      rules: by('the-network-is-reliable'),
    },
    {
      words:
        '*Latency is zero.* Each message takes 300 to 400 ms more. Her words go once. How often does a booking go there and back?',
      rules: by('latency-is-zero'),
    },
    {
      words: '*Bandwidth is infinite.* A link carries one megabit a second, and Ana has just sent a photo.',
      rules: by('bandwidth-is-infinite'),
    },
    {
      words:
        '*The network is secure.* A stranger has found the invitation. He changes what he hears, signs with others’ names, and says old things again. He may paint umbrellas on the page, as any guest may. Can he change one word of Ana’s?',
      rules: by('the-network-is-secure'),
    },
    {
      words: '*Topology does not change.* Each device goes from one network to another every thirty seconds.',
      rules: by('topology-does-not-change'),
    },
    {
      words:
        '*There is one administrator.* One has set Cleo’s clock an hour fast, another has let Dov’s disk fill up.',
      rules: by('there-is-one-administrator'),
    },
    {
      words:
        '*Transport costs nothing.* At 5 seconds nobody has written a word. The line below says what that costs.',
      atMs: 5000,
      rules: by('transport-cost-is-zero'),
    },
    {
      words: '*The network is the same everywhere.* Dov has an old phone on a slow road.',
      rules: by('the-network-is-homogeneous'),
    },
  ],
  opensAtMs: 6030,
  experiment: {
    version: 1,
    seed: 'eight',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
    rules: by('all-is-well'),
    text: '',
    places: [place],
    forMs: 16_000,
    steps: [
      { atMs: 6000, type: 'write', device: ana, at: 0, remove: 0, insert: words },
      { atMs: 8000, type: 'book', device: bo, place },
      { atMs: 8010, type: 'book', device: cleo, place },
    ],
    tale: 'eight-beliefs',
  },
  mustHappen: [
    {
      words: 'all read what Ana wrote',
      isSo: recording => endsReading(recording, 'text').every(text => text.includes(words)),
    },
    {
      words: 'one has the boat, and the other is told so',
      isSo: recording =>
        [bo, cleo].some(device => endsTold(device, 'confirmed')(recording)) &&
        [bo, cleo].some(device => endsTold(device, 'refused')(recording)),
    },
    { words: 'the verdict holds', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
  ],
};
