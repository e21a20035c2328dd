/**
 * Bugs to plant in Multi-Paxos (docs/adr/0010): those that the papers warn of, and some that real
 * systems had. `npm run sim -- --scenario multi-paxos --planted` must find each.
 */
import { plant } from './raft.mjs';

/**
 * @type {readonly { name: string, area: string, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const multiPaxosPlants = [
  plant(
    'forgets-what-it-found',
    'a new leader sends out its own where others may have decided something',
    'multi-paxos/leader.ts',
    ['this.#found.get(next)?.value ?? (next <= this.#foundTo ? nothing : own)', 'own'],
  ),
  plant(
    'last-answer-wins',
    'a new leader takes the value of the last answer, not that of the highest ballot',
    'multi-paxos/leader.ts',
    ['(known !== undefined && !isAbove(one.ballot, known.ballot))', 'known === one'],
  ),
  plant(
    'own-copy-before-disk',
    'a leader counts its own acceptance before its disk has it',
    'multi-paxos/paxos.ts',
    [
      'this.#accept(this.id, accept);',
      'this.#accept(this.id, accept);\n      leader.accepted(this.id, accept.slot, accept.slot + accept.values.length - 1);',
    ],
  ),
  plant('forgets-window', 'new voters count at once, not w slots later', 'multi-paxos/members.ts', [
    'from: slot + window, ids',
    'from: slot + 1, ids',
  ]),
  plant(
    'ballot-used-again',
    'others hear of a ballot before its owner has it on disk, who may use it again after a restart',
    'multi-paxos/paxos.ts',
    [
      "this.promises.push({ to: this.#others, message: { type: 'prepare'",
      "this.messages.push({ to: this.#others, message: { type: 'prepare'",
    ],
  ),
  plant('promise-not-stored', 'a promise is not in the transaction', 'multi-paxos/acceptor.ts', [
    '...(this.#isPromised ? { promised } : {})',
    '...(this.#isPromised && promised.round < 0 ? { promised } : {})',
  ]),
  // ScyllaDB, issue 6139: conflicting transactions were both committed.
  plant(
    'accepts-without-promise',
    'an acceptor that accepts a ballot may still accept a lower one',
    'multi-paxos/acceptor.ts',
    ['if (!this.promise(ballot)) return false;', 'if (isAbove(this.slots.promised, ballot)) return false;'],
  ),
  // Cassandra, CASSANDRA-12126, and ScyllaDB, issue 6299: one read saw nothing, the next one did.
  plant(
    'reads-before-it-knows',
    'a new leader answers reads before it has decided what it found',
    'multi-paxos/leader.ts',
    ['decidedTo >= this.#foundTo &&', 'decidedTo >= 0 &&'],
  ),
  // MyPaxos, issue 18: two values for one instance.
  plant('old-promises-count', 'promises of an earlier ballot count for the next', 'multi-paxos/paxos.ts', [
    'if (this.#leader === undefined || !isSame(this.#leader.ballot, message.ballot)) return done;',
    'if (this.#leader === undefined) return done;',
  ]),
  plant(
    'follows-any-ballot',
    'a follower takes as decided what it accepted under whichever ballot',
    'multi-paxos/learner.ts',
    ['if (next === undefined || !isSame(next.ballot, ballot)) return;', 'if (next === undefined) return;'],
  ),
  plant(
    'answers-for-what-it-forgot',
    'an acceptor says of compacted slots that it accepted nothing',
    'multi-paxos/paxos.ts',
    ['slot > this.#slots.compactedTo && !isAbove', '!isAbove'],
  ),
  plant(
    'reads-unasked',
    'a leader answers reads without asking whether it still is one',
    'multi-paxos/leader.ts',
    [
      'rounds.confirm(majorityReached(votersAt(members, decidedTo + 1), answered))',
      'rounds.confirm(rounds.round)',
    ],
  ),
  plant('half-decides', 'half of the voters decide', 'multi-paxos/leader.ts', [
    '2 * sent.accepted.length > sent.voters.length',
    '2 * sent.accepted.length >= sent.voters.length',
  ]),
];
