/**
 * Bugs to plant in registers without a log (docs/adr/0010), after those that Paxos implementations
 * have had, and that its papers warn of.
 */
const plant = (name, says, file, ...edits) => ({
  name,
  area: 'register',
  says,
  file: `src/consensus/caspaxos/${file}`,
  edits,
});

/**
 * @type {readonly { name: string, area: string, says: string, file: string, edits: readonly (readonly [string, string, string?])[] }[]}
 */
export const registerPlants = [
  plant('promise-before-disk', 'a promise leaves before the disk has it', 'registers.ts', [
    'this.#writing = { token, outbox: this.#outbox };\n    this.#outbox = [];',
    [
      'const outbox = this.#outbox.splice(0);',
      'for (const one of outbox) if (one.to !== this.id) this.#send(one);',
      'this.#writing = { token, outbox: outbox.filter(({ to }) => to === this.id) };',
    ].join('\n    '),
  ]),
  plant(
    'value-of-first-promise',
    'a proposer goes on from the first value that it is told, not from that of the highest ballot',
    'choice.ts',
    ['compareBallots(accepted, highest) !== 0', 'candidates.length > 0'],
  ),
  plant('ballot-used-again', 'after a restart a member begins with its first ballot', 'registers.ts', [
    'this.#reserved = this.#reservedBefore = this.#number = stored.reserved;',
    'this.#reserved = this.#reservedBefore = this.#number = 0;',
  ]),
  plant(
    'read-not-written-back',
    'a read is answered from promises, though what it saw may not be chosen',
    'proposer.ts',
    [
      'return this.#accept(attempt.change, attempt.ballot, from);',
      [
        'const seen = attempt.change(from);',
        'if (seen !== from) return this.#accept(attempt.change, attempt.ballot, from);',
        'this.#attempt = undefined;',
        "return { type: 'committed', value: seen };",
      ].join('\n    '),
    ],
  ),
  plant('half-is-enough', 'half of the acceptors count as a quorum', 'ballot.ts', [
    'Math.floor(acceptors / 2) + 1',
    'Math.max(1, Math.floor(acceptors / 2))',
  ]),
  plant('fast-majority', 'a majority is enough in a ballot that everybody may use', 'ballot.ts', [
    'Math.ceil((3 * acceptors) / 4)',
    'Math.floor(acceptors / 2) + 1',
  ]),
  plant('made-twice', 'a change whose answer was lost is made once more', 'asking.ts', [
    'const isMade = made?.change === change;',
    'const isMade = made?.change === change && false;',
  ]),
  plant('accepts-below-promise', 'a value is accepted though a later ballot was promised', 'acceptor.ts', [
    'const bound = boundTo(state);\n  if (compareBallots(ballot, bound) < 0)\n',
    'const bound = state.accepted;\n  if (compareBallots(ballot, bound) < 0)\n',
  ]),
];
