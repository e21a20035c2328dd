/**
 * Bugs to plant in Tendermint (docs/adr/0010): those that its paper warns of, and some that real
 * systems had. `npm run sim -- --scenario tendermint --planted` must find each.
 */
import { plant } from './raft.mjs';

/**
 * @type {readonly { name: string, area: string, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const tendermintPlants = [
  // Tendermint had it (tendermint/tendermint, issue 44).
  plant('lock-in-memory', 'a restart forgets what it was locked on', 'tendermint/deciding.ts', [
    'this.#rounds.resume(round, stage, locked, valid);',
    'this.#rounds.resume(round, stage, undefined, valid);',
  ]),
  plant('two-thirds-at-least', 'two thirds are enough, and need not be exceeded', 'bft/quorum.ts', [
    '3 * part > 2 * all',
    '3 * part >= 2 * all',
  ]),
  // Istanbul BFT, as Celo had it (celo-org/celo-blockchain, issue 253): safe with 4 and 7 members.
  plant('quorum-by-faults', 'a quorum is twice the liars and one, of however many', 'bft/quorum.ts', [
    '3 * part > 2 * all',
    'part >= 2 * Math.floor((all - 1) / 3) + 1',
  ]),
  plant('unlocks-at-will', 'a lock ends with its round, without a later proof', 'tendermint/height.ts', [
    'this.#locked.round <= validRound;',
    'this.#locked.round < this.#round;',
  ]),
  plant(
    'counts-twice',
    'a vote that comes twice counts twice',
    'tendermint/votes.ts',
    [
      "if (first === value) return 'again';",
      "if (first === value) {\n        votes.add(by, value, weight);\n        return 'counted';\n      }",
    ],
    [
      'known === undefined || (known.value !== vote.value && !this.#caught.has(name));',
      '!this.#caught.has(name);',
      'src/consensus/tendermint/deciding.ts',
    ],
    [
      'else if (known.value === vote.value || this.#caught.has(name)) return;',
      'else if (this.#caught.has(name)) return;',
      'src/consensus/tendermint/deciding.ts',
    ],
  ),
  plant('anybody-proposes', 'a proposal is taken from any member that sends it', 'tendermint/deciding.ts', [
    'if (from !== this.proposer(message.round)) return false;',
    '',
  ]),
  plant('same-timeouts', 'timeouts do not grow', 'tendermint/deciding.ts', [
    '1 + ticks * (1 + this.#patience + round)',
    '1 + ticks',
  ]),
  // Tendermint had it (tendermint/tendermint, issue 1263): a liar can keep the others from
  // deciding.
  plant('valid-forgotten', 'what two thirds wanted is not proposed again', 'tendermint/height.ts', [
    'if (isProposer && this.#valid !== undefined) {',
    'if (isProposer && this.#valid?.round === round) {',
  ]),
  plant('votes-before-disk', 'a vote leaves before the disk has it', 'bft/outside.ts', [
    'if (isStored && signature !== undefined)',
    'if (signature !== undefined)',
  ]),
  plant('believes-any-time', 'what a proposer says of time is believed', 'bft/time.ts', [
    'return toldMs <= this.#passedMs;',
    'return toldMs >= 0;',
  ]),
];
