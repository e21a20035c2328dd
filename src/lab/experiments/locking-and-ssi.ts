/** The Lab's experiment “Two-phase locking and serializable snapshot isolation”, with its story. */
import type { Change, Story } from '../story.ts';
import { ask } from './ask.ts';
import { endsWith } from './expectations.ts';

const [ana, bo] = [1, 2];
const ssi: Change = { settings: { scheduler: 'SSI' } };
const snapshot: Change = { settings: { scheduler: 'snapshot' } };

/** Two ways for one database to prevent write skew. */
export const story: Story = {
  id: 'locking-and-ssi',
  title: 'Two-phase locking and serializable snapshot isolation',
  subtitle: 'Wait, or try again',
  module: 'consistency',
  terms: ['Two-phase locking', 'Serializable snapshot isolation', 'Deadlock'],
  goal: 'Compare how locking and SSI keep two transactions serializable, and what each costs.',
  setup: [
    {
      atMs: 1220,
      text: 'One doctor must stay on call. **Ana** and **Bo** both want to leave, so each first reads that the other is on call. Under *two-phase locking*, a read takes a shared lock until the commit.',
      highlight: /^(read|on call)/,
      sinceMs: 1000,
    },
    {
      atMs: 1480,
      text: 'Ana writes her own row. That needs an exclusive lock, and Bo holds a shared one. She waits.',
      highlight: /^write/,
    },
  ],
  question: 'Now Bo writes his row. What happens?',
  answers: [
    { words: 'Both go home.', isRight: false, reply: 'That is write skew, which the locks prevent.' },
    {
      words: 'Both wait for ever.',
      isRight: false,
      reply: 'They would, if the database did not look for cycles.',
    },
    {
      words: 'One is aborted, and the other goes home.',
      isRight: true,
      reply: 'Each waits for the other, and the database breaks the cycle.',
    },
  ],
  explanation: [
    {
      atMs: 2050,
      text: 'Bo’s request would close a cycle of waiting: a *deadlock*. The database aborts him, which frees his lock, and Ana commits.',
      highlight: /^deadlock/,
      isKey: true,
    },
    {
      atMs: 2050,
      text: 'Under plain snapshot isolation nobody waits. They write different rows, so both commit, and nobody is on call. The checker finds the cycle.',
      change: snapshot,
    },
    {
      atMs: 2050,
      text: '*Serializable snapshot isolation* does not wait either, but remembers reads. Bo read what Ana overwrote, and overwrites what she read. That is a dangerous structure, so his commit is refused.',
      change: ssi,
      highlight: /^dangerous/,
      sinceMs: 1900,
    },
  ],
  concept: {
    called:
      '**Two-phase locking** is pessimistic: it makes conflicts wait. **Serializable snapshot isolation** is optimistic: it lets them run, and aborts some that would have been harmless.',
    paper:
      'Eswaran and others, *The Notions of Consistency and Predicate Locks*, 1976; Cahill, Röhm and Fekete, *Serializable Isolation for Snapshot Databases*, 2008.',
    differs: 'The schedulers see single keys. They have no predicate locks, so phantoms are not shown.',
    usedIn: 'In the library only. A space’s store checks a transaction’s reads when it commits.',
    source: 'src/toolkit/consistency/schedulers/two-phase-locking.ts',
  },
  tries: [
    {
      title: 'Use SSI',
      text: 'At which step does Bo learn that he has lost?',
      atMs: 900,
      change: ssi,
      expect: endsWith(/^Serializable\. On call: Bo\. Bo was aborted: dangerous structure/),
    },
    {
      title: 'Use snapshot isolation',
      text: 'Who is on call at the end?',
      atMs: 900,
      change: snapshot,
      expect: endsWith(/^Not serializable: the checker finds G2-item\. On call: nobody/),
    },
    {
      title: 'Crash Bo while he holds a lock',
      text: 'How long does Ana wait?',
      atMs: 900,
      change: { add: [{ atMs: 1300, type: 'kill', device: bo }] },
      expect: {
        words: 'Ana is never answered',
        isSo: ({ bookings }) => bookings.every(({ state }) => state === 'wished'),
      },
    },
  ],
  questions: [
    {
      asks: 'What happens when Bo tries again?',
      answer: 'He reads that Ana is off call, and stays. That is the result of running one after the other.',
    },
  ],
  controls: [{ setting: 'scheduler', label: 'Scheduler', options: ['2PL', 'SSI', 'snapshot'] }],
  view: { isPictureCentral: true },
  experiment: {
    version: 1,
    seed: 'locking-and-ssi',
    devices: ['Database', 'Ana', 'Bo'],
    rules: { protocol: { name: 'schedulers', settings: { scheduler: '2PL' } } },
    text: '',
    places: [],
    forMs: 3500,
    steps: [ask(1000, ana, 'go off call'), ask(1150, bo, 'go off call')],
    story: 'locking-and-ssi',
  },
  mustHappen: [endsWith(/^Serializable\. On call: Bo\. Bo was aborted: deadlock/)],
  hash: '134e7926b7672bb4',
};
