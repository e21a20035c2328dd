import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, neverTold } from './promised.ts';

const [ana, bo, cleo, dov, twin] = [0, 1, 2, 3, 4];
const place = 'boat';
const apart = (from: number, to: number) =>
  ({ atMs: 4000, type: 'link', from, to, state: 'cut', bothWays: true }) as const;

/** Two thirds: any two such sets have an honest member in common. */
export const oneLies: Tale = {
  id: 'one-lies',
  title: 'One of four lies',
  invites: 'Dov says yes to everybody. That would be kind, if there were two boats.',
  before: [
    'Four friends share a boat. **Dov** lies. His device runs *twice*, with one key: whatever either of the two says is signed by Dov. **Ana** and **Bo** hear the one, **Cleo** hears the other.',
    'At 6 seconds Ana and Cleo both ask for the boat. It is Dov’s turn to propose something. To Ana and Bo he says: *boat for Ana*. To Cleo he says: *boat for Cleo*. Then he votes for both.',
  ],
  question: 'Who is told that the boat is theirs?',
  answers: [
    {
      words: 'Both. Each side has Dov’s word for it.',
      isRight: false,
      reply:
        'By other rules that can happen, as you will see below. These four go by *Tendermint*: what counts needs three of their four votes, and Dov can lie for himself alone.',
    },
    {
      words: 'One of them, and Dov is caught.',
      isRight: true,
      reply: 'Yes. These four go by *Tendermint*: what counts needs three of their four votes.',
    },
    {
      words: 'Nobody. With a liar among them they decide nothing.',
      isRight: false,
      reply:
        'Four can bear one who lies. What counts needs three of their four votes, and the honest ones are three.',
    },
  ],
  after: [
    'Count them. *Boat for Ana* has the votes of Ana, Bo and Dov. *Boat for Cleo* has those of Cleo and Dov. For three on both sides Dov would need a friend who lies, too.',
    'Every vote is signed, and everybody passes on what they heard. So Cleo soon holds two votes of Dov’s for one thing. Nobody honest signs both, and anybody can check that. He is *caught*.',
    'With three devices that would not work: two honest ones are not *more* than two thirds. To bear one liar takes four devices, to bear two takes seven.',
  ],
  tryNext: [
    {
      words:
        'Play it by Raft, among Ana, Cleo and Dov. Raft believes whatever a member says. What do Ana and Cleo read?',
      rules: { voters: [ana, cleo, dov, twin], group: { engine: 'raft', twins: [dov, twin] } },
    },
    { words: 'Go to 5 seconds and close Bo’s page. Can the others still decide?', atMs: 5000 },
  ],
  opensAtMs: 6700,
  experiment: {
    version: 1,
    seed: 'lie 1',
    devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Dov’s twin'],
    rules: { group: { engine: 'tendermint', twins: [dov, twin] } },
    text: '',
    places: [place],
    forMs: 12_000,
    steps: [
      apart(dov, cleo),
      apart(twin, ana),
      apart(twin, bo),
      { atMs: 6000, type: 'book', device: ana, place },
      { atMs: 6000, type: 'book', device: cleo, place },
    ],
    tale: 'one-lies',
  },
  mustHappen: [
    {
      words: 'Dov proposes one thing here, and another there',
      isSo: ({ messages }) => {
        const says = (from: number, words: string) =>
          messages.some(message => message.from === from && message.words.endsWith(words));
        return says(dov, 'in round 0: boat for Ana') && says(twin, 'in round 0: boat for Cleo');
      },
    },
    { words: 'Ana has the boat', isSo: endsTold(ana, 'confirmed') },
    { words: 'Cleo is never told that it is hers', isSo: neverTold(cleo, 'confirmed') },
    { words: 'Cleo is told that Ana has it', isSo: endsTold(cleo, 'refused') },
    {
      words: 'Cleo catches Dov',
      isSo: ({ knots }) =>
        knots.some(({ device, kind, about }) => device === cleo && kind === 'suspects' && about === dov),
    },
  ],
};
