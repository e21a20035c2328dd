/** Bugs to plant in atomic commit and the interval clock (docs/adr/0010), by the scenario that finds them. */
import { plant } from './raft.mjs';

const inClock = (...args) => ({ ...plant(...args), area: 'clock', file: 'src/clocks/interval-clock.ts' });

export const commitPlants = {
  'two-phase-commit': [
    plant(
      'timeout-after-yes',
      'a participant that voted yes aborts when it hears nothing',
      'commit/in-doubt.ts',
      [
        "if (this.#step === 'backup') return this.#decision();",
        "if (this.#step !== 'waiting') return this.#decision();",
      ],
    ),
    plant('yes-before-disk', 'a yes vote leaves before it is on disk', 'commit/participant.ts', [
      'this.#working.delete(id);\n    this.#write(id, yes',
      "this.#journal.send([coordinatorOf(id)], { type: 'vote', id, yes });\nthis.#working.delete(id);\n    this.#write(id, yes",
    ]),
    plant(
      'forgets-at-first-ack',
      'the coordinator forgets a commit after one acknowledgement',
      'commit/coordinator.ts',
      ['if (answered(transaction, from)) this.#forget(transaction);', 'this.#forget(transaction);'],
    ),
    plant(
      'reuses-ids',
      'a restarted coordinator numbers its transactions from 1 again',
      'commit/coordinator.ts',
      ["if (record.type === 'sequence') this.#next = this.#reserved = record.next;", ''],
    ),
    plant('late-prepare', 'a late prepare starts a forgotten transaction again', 'commit/participant.ts', [
      '!this.#isOver(id) && !this.#working.has(id)',
      '!this.#working.has(id)',
    ]),
    plant(
      'blocks-silently',
      'a blocked participant does not say whom it is waiting for',
      'commit/in-doubt.ts',
      ['willEnd ? [] : silent', '[]'],
    ),
  ],
  'three-phase-commit': [
    plant(
      'decides-before-passing-on',
      'a backup decides without moving the others into its state',
      'commit/in-doubt.ts',
      ['this.#recovered = false;', 'return this.#decision();'],
    ),
  ],
  'three-phase-recovery': [
    plant(
      'recovered-decides-alone',
      'a restarted participant acts as if it had missed nothing',
      'commit/in-doubt.ts',
      ['this.#recovered = recovered;', 'this.#recovered = false;'],
    ),
  ],
  'commit-wait': [
    inClock(
      'sleep-not-counted',
      'the interval grows by a clock that stands still during sleep',
      '',
      ['now.sleeps > sent.sleeps', 'false'],
      ['now.wallMs - sent.wallMs', '0'],
    ),
    inClock('drift-not-counted', 'the interval does not widen between answers', '', ['driftPpm / 1e6', '0']),
    inClock('one-source-is-enough', 'the narrowest bounds of any source are believed', '', [
      'intersect(intervals, Math.floor(intervals.length / 2) + 1)',
      '[Math.max(...intervals.map(one => one[0])), Math.min(...intervals.map(one => one[1]))]',
    ]),
    plant(
      'waits-for-latest',
      'commit wait ends when the timestamp may have passed',
      'commit/coordinator.ts',
      ['commitWait && earliest <= timestampMs', 'commitWait && latest + 1 <= timestampMs'],
    ),
    plant('waits-out-anything', 'commit wait accepts an interval of any width', 'commit/coordinator.ts', [
      'uncertaintyMsMax = 5000',
      'uncertaintyMsMax = Infinity',
    ]),
  ],
};
