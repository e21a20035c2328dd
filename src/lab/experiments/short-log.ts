import type { Tale } from '../../experiment/experiment.ts';
import { endsTold, isEver } from './promised.ts';

const [ana, bo, cleo] = [0, 1, 2];
const [first, second] = ['Court 1', 'Court 2'];
const goneMs = 8000;

/** Who may lead: only a device that has the log, or also one that fetches it first. */
export const shortLog: Tale = {
  id: 'short-log',
  title: 'A leader without a log',
  invites: 'She missed everything, and now she is to put it in order.',
  before: [
    'Three devices keep one list of who has which court. **Ana**’s laptop leads. At 4 seconds **Cleo**’s train enters a tunnel.',
    'Ana and **Bo** book both courts. Two of three devices have written it down, so it counts. Cleo’s device hears nothing of it.',
    'At 8 seconds Cleo is back, and in that very moment Ana closes her laptop. Cleo’s device has waited for a leader for so long that it is the first to say: *I will do it.*',
  ],
  question: 'Most of the list is missing on Cleo’s device. May it lead?',
  answers: [
    {
      words: 'No. It would give the courts away a second time.',
      isRight: false,
      reply:
        'By *Raft* that is the rule: who has less than a voter has is not elected. These devices go by *Multi-Paxos*, which is older and has another answer.',
    },
    {
      words: 'Yes, if it asks first what the others have.',
      isRight: true,
      reply: 'Yes. These devices go by *Multi-Paxos*. There anybody may lead who listens first.',
    },
    {
      words: 'Yes. What it has not heard of does not count.',
      isRight: false,
      reply:
        'What two of three have written down counts for good, under any leader. So Cleo’s device has to find out about it first.',
    },
  ],
  after: [
    'Cleo’s device asks: *promise me this ballot, from slot 2 on.* The promise comes with all that Bo’s device has accepted there. Cleo’s device puts that to the vote again, under its own ballot. Only then does it take anything new.',
    'At 12 seconds Cleo asks for the first court. Her device reads *taken by Ana*, although it was in a tunnel when that was decided.',
    'Both rules are safe, and for the same reason: any two of three devices have one in common. Raft uses that to choose a leader who knows everything. Multi-Paxos uses it to tell the leader.',
  ],
  tryNext: [
    {
      words: 'Play the same by Raft. Cleo’s device stands first again. Who leads?',
      rules: { group: { engine: 'raft' } },
    },
    {
      words: 'Go to 8.1 seconds and close Bo’s page for a moment. Can Cleo’s device lead alone?',
      atMs: 8100,
    },
  ],
  opensAtMs: 8050,
  experiment: {
    version: 1,
    seed: 'slots 42',
    devices: ['Ana', 'Bo', 'Cleo'],
    rules: { group: { engine: 'multi-paxos' } },
    text: '',
    places: [first, second],
    forMs: 15_000,
    steps: [
      { atMs: 4000, type: 'part', groups: [[ana, bo], [cleo]] },
      { atMs: 5000, type: 'book', device: ana, place: first },
      { atMs: 6000, type: 'book', device: bo, place: second },
      { atMs: goneMs, type: 'heal' },
      { atMs: goneMs, type: 'kill', device: ana },
      { atMs: 12_000, type: 'book', device: cleo, place: first },
    ],
    tale: 'short-log',
  },
  mustHappen: [
    { words: 'Ana leads first', isSo: isEver({ device: ana, kind: 'leads', untilMs: 4000 }) },
    {
      words: 'Cleo’s device has less than Bo’s when it stands, and leads',
      isSo: ({ knots, knowledge }) => {
        const stands = knots.find(
          ({ device, kind, atMs }) => device === cleo && kind === 'asks-for-votes' && atMs > goneMs,
        );
        const [mine, his] = [cleo, bo].map(
          device =>
            knowledge.findLast(known => known.device === device && known.atMs <= (stands?.atMs ?? 0))
              ?.committed ?? 0,
        );
        return (
          (mine ?? 0) < (his ?? 0) && knots.some(({ device, kind }) => device === cleo && kind === 'leads')
        );
      },
    },
    { words: 'Bo keeps his court', isSo: endsTold(bo, 'confirmed') },
    { words: 'Cleo is told that Ana has hers', isSo: endsTold(cleo, 'refused') },
    {
      words: 'there is one owner at every moment',
      isSo: ({ verdicts }) => verdicts.at(-1)?.words === 'One owner at every moment.',
    },
  ],
};
