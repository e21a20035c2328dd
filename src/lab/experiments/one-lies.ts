/** The Lab's experiment “Byzantine fault tolerance: Tendermint”, with its story. */
import type { Story } from '../story.ts';
import { endsShowing, endsWith, neverShows } from './expectations.ts';
import { alertOf, owners } from './views.ts';

const [ana, bo, cleo, dov, twin] = [0, 1, 2, 3, 4];
const place = 'boat';
const apart = (from: number, to: number) =>
  ({ atMs: 4000, type: 'link', from, to, state: 'cut', bothWays: true }) as const;

/** Any two quorums of more than two thirds have an honest member in common. */
export const story: Story = {
  id: 'one-lies',
  title: 'Byzantine fault tolerance: Tendermint',
  subtitle: 'One of four lies',
  module: 'consensus',
  terms: ['Byzantine', 'Tendermint', 'Equivocation'],
  goal: 'Explain why tolerating one liar takes four members and a quorum of three.',
  setup: [
    {
      atMs: 5000,
      text: 'Four friends share a boat, and **Dov** is *Byzantine*: he runs twice with one key. **Ana** and **Bo** hear one half of him, **Cleo** the other.',
    },
    {
      atMs: 6690,
      text: 'Ana and Cleo both ask for the boat, and it is Dov’s turn to propose. He says “boat for Ana” to Ana and Bo, and will say “boat for Cleo” to Cleo.',
      highlight: /^proposal.*boat for/,
      sinceMs: 6600,
    },
  ],
  question: 'Who is told that the boat is theirs?',
  answers: [
    {
      words: 'Both. Each has Dov’s word.',
      isRight: false,
      reply: 'With Raft, yes. Here a decision needs three of four votes.',
    },
    {
      words: 'One of them, and Dov is caught.',
      isRight: true,
      reply: 'Tendermint needs three of four votes, and all are signed.',
    },
    {
      words: 'Nobody. A liar blocks all.',
      isRight: false,
      reply: 'The three honest members are a quorum by themselves.',
    },
  ],
  explanation: [
    {
      atMs: 6850,
      text: 'In *Tendermint* a value needs three of four votes, twice: prevote and precommit. “Boat for Ana” has those of Ana, Bo and Dov. A round without a decision is followed by another, with the next proposer.',
      highlight: /^precommit boat/,
    },
    {
      atMs: 6960,
      text: 'Dov’s other half proposes “boat for Cleo” for the same height, and votes for it. With Cleo that makes two votes at most.',
      highlight: /^proposal.*boat for Cleo/,
      sinceMs: 6900,
    },
    {
      atMs: 7500,
      text: 'Votes are signed and passed on. Cleo now holds two conflicting votes by Dov. That *equivocation* is proof that anybody can check.',
      isKey: true,
    },
  ],
  concept: {
    called:
      'This is **Byzantine fault tolerance**. With 3f + 1 members, any two quorums of 2f + 1 share an honest one. Between rounds, **locks** keep it safe: a member that precommits a value is locked on it, and prevotes for another only if a later round gave that one a quorum of prevotes.',
    paper: 'Buchman, Kwon and Milosevic, *The Latest Gossip on BFT Consensus*, 2018.',
    differs:
      'The paper assumes a gossip layer, and weighs votes by voting power. The library passes votes on itself, and gives each member one vote.',
    usedIn: 'In the library only. The app’s group trusts its members.',
    source: 'src/consensus/tendermint/height.ts',
  },
  tries: [
    {
      title: 'Run it with Raft',
      text: 'Ana, Cleo and Dov vote, and Raft believes whatever a member says. What do Ana and Cleo read?',
      atMs: 5500,
      change: { rules: { voters: [ana, cleo, dov, twin], group: { engine: 'raft', twins: [dov, twin] } } },
      expect: endsWith(/Two were told/),
    },
    {
      title: 'Run it with PBFT',
      text: 'Dov is the primary, and gives one sequence number to different requests. Which of them gets three votes?',
      atMs: 5500,
      change: {
        rules: { voters: [dov, ana, bo, cleo, twin], group: { engine: 'pbft', twins: [dov, twin] } },
      },
      expect: {
        words: 'both halves of Dov propose number 3; Ana has the boat, and Cleo is told so',
        isSo: recording =>
          [dov, twin].every(half =>
            recording.messages.some(({ from, words }) => from === half && words.startsWith('pre-prepare #3')),
          ) &&
          endsShowing(ana, 'confirmed')(recording) &&
          endsShowing(cleo, 'refused')(recording),
      },
    },
    {
      title: 'Crash Bo',
      text: 'One liar and one crash are two faults, and four members tolerate one. They may stall. Can the boat get two owners?',
      atMs: 4900,
      change: { add: [{ atMs: 5000, type: 'kill', device: bo }] },
      expect: { words: 'never two owners', isSo: ({ verdicts }) => verdicts.every(({ holds }) => holds) },
    },
  ],
  questions: [
    {
      asks: 'Why are three members not enough for one liar?',
      answer: 'Two quorums of two may share only the liar, and a quorum of three lets him block everything.',
    },
  ],
  view: {
    kinds: ['vote', 'log'],
    hidesRoles: true,
    badges: (timeline, ms, device) =>
      device === dov
        ? [{ text: 'Byzantine: runs twice', tone: 'waiting' }]
        : alertOf(timeline, ms, device, /conflicting/, 'Holds two votes signed by Dov'),
    panel: (timeline, ms) => [
      {
        type: 'table',
        title: 'What Dov has proposed',
        note: 'A quorum is 3 of 4.',
        rows: [dov, twin].map(half => ({
          head: half === dov ? 'to Ana and Bo' : 'to Cleo',
          cells: [
            {
              text:
                timeline.messages
                  .findLast(
                    ({ from, sentMs, words }) =>
                      from === half && sentMs <= ms && /^pr(oposal|e-prepare).*boat for/.test(words),
                  )
                  ?.words.replace(/.*: /, '') ?? 'nothing yet',
              tone: 'broken',
            },
          ],
        })),
      },
      owners(timeline, ms),
    ],
  },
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
    story: 'one-lies',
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
    { words: 'Ana has the boat', isSo: endsShowing(ana, 'confirmed') },
    { words: 'Cleo is never told that it is hers', isSo: neverShows(cleo, 'confirmed') },
    { words: 'Cleo is told that Ana has it', isSo: endsShowing(cleo, 'refused') },
    {
      words: 'Cleo catches Dov',
      isSo: ({ knots }) =>
        knots.some(({ device, kind, about }) => device === cleo && kind === 'suspects' && about === dov),
    },
  ],
  hash: 'de15e4c6440b60c5',
};
