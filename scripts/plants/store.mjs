/** Bugs to plant in `space.store` (docs/adr/0010). The checker of transactions finds most of them. */
const TRANSACTION = 'src/consensus/machine/client-transaction.ts';
const TRANSACTOR = 'src/replica/store/transactor.ts';
const SESSION = 'src/replica/store/session.ts';
const plant = (name, says, file, ...edits) => ({ name, area: 'store', says, file, edits });

export const storePlants = [
  plant(
    'reads-not-compared',
    'a commit validates only the keys that it writes',
    TRANSACTION,
    ["if (this.#isolation === 'serializable') this.#guarded.set(key, version?.revision ?? 0);", ''],
    ["if (this.#isolation === 'snapshot') this.#guarded", 'this.#guarded'],
  ),
  plant('head-not-compared', 'a listed range is validated only on the local copy', TRANSACTION, [
    'this.#ranges.length > 0 || ',
    '',
  ]),
  plant(
    'snapshot-at-second-read',
    'the snapshot is taken at the second read',
    TRANSACTION,
    ['readonly #revision: number;', '#revision: number;\n  #reads = 0;'],
    [
      '#read(range: KeyRange) {',
      '#read(range: KeyRange) {\n    if (++this.#reads === 2) this.#revision = this.#machine.revision;',
    ],
  ),
  plant('retry-in-doubt', 'a transaction runs again after its answer was lost', TRANSACTOR, [
    "if (result === 'in-doubt') this.#end(job, failed('in-doubt'));",
    "if (result === 'in-doubt') job.attempt = undefined;",
  ]),
  plant('abort-denies-commit', 'a commit that was sent and given up is reported as unavailable', TRANSACTOR, [
    "this.#asked?.job === job ? 'in-doubt' : 'unavailable'",
    "'unavailable'",
  ]),
  plant('no-read-index', 'a serializable transaction begins on a stale copy', TRANSACTOR, [
    "this.session.freshness('linearizable')",
    "this.session.freshness('sequential')",
  ]),
  plant('read-index-reused', 'a read relies on a ReadIndex that began before it', SESSION, [
    'this.#confirmed = { epochId, read };',
    'this.#confirmed = { epochId, read: this.#reads };',
  ]),
  plant('token-ignored', 'a second tab reads before it has what the first wrote', SESSION, [
    'if (position === undefined) return true;',
    'if (position !== null) return true;',
  ]),
  plant('lease-not-counted', 'a holder that is cut off keeps its lock', 'src/replica/store/lock.ts', [
    'return held.holds;',
    'return now?.machine.holder(name) === this.#index;',
  ]),
];

export const snapshotPlants = [
  plant('last-writer-wins', 'two updates of one version both commit', TRANSACTION, [
    "if (this.#isolation === 'snapshot') this.#guarded",
    "if (this.#isolation === 'read-committed') this.#guarded",
  ]),
];

const STATE = 'src/replica/store/saga-state.ts';
const OUTBOX = 'src/replica/store/outbox.ts';
const PARTICIPANT = 'src/replica/store/participant.ts';

export const sagaPlants = [
  plant(
    'cancel-does-not-bar',
    'a cancel that overtakes its try leaves no trace',
    'src/replica/store/barrier.ts',
    ["isAccepted: true, state: 'barred' }", 'isAccepted: true, state }'],
  ),
  plant(
    'new-keys-after-restart',
    'an orchestrator that resumes a saga uses new keys',
    'src/replica/store/saga.ts',
    ['key: `${saga.key}/${saga.step}`', 'key: `${saga.key}/${saga.step}/${lock.fencingToken}`'],
  ),
  plant(
    'undone-in-order',
    'compensations run in the order of the steps',
    STATE,
    ["status: 'compensating', failures: 0 }", "status: 'compensating', failures: 0, step: 0 }"],
    ['step: step - 1, status: step <= 0 ?', 'step: step + 1, status: step >= steps.length - 1 ?'],
  ),
  plant('step-in-doubt-not-undone', 'the step that failed is taken to have had no effect', STATE, [
    "status: 'compensating', failures: 0 }",
    "status: 'compensating', failures: 0, step: step - 1 }",
  ]),
  plant('undone-behind-pivot', 'a saga compensates after its mail has gone out', STATE, [
    "if (status === 'running') return { ...tried,",
    "if (status !== 'compensating') return { ...tried,",
  ]),
  plant('pivot-given-up', 'a pivot whose answer is lost counts as refused', STATE, [' || needsAnswer', '']),
];

export const tccPlants = [
  plant('expired-confirmed', 'a confirm is accepted although its reservation has expired', PARTICIPANT, [
    "settle('cancel') && phase === 'cancel'",
    "settle('cancel')",
  ]),
  plant('expires-early', 'time from before the try counts against its reservation', PARTICIPANT, [
    'tx.logTimeMs + advanceMsMax + ',
    'tx.logTimeMs - advanceMsMax + ',
  ]),
  plant('never-expires', 'a reservation whose coordinator is gone stays for good', PARTICIPANT, [
    'return expired !== undefined;',
    'return false;',
  ]),
];

export const outboxPlants = [
  plant('deleted-undelivered', 'a message is removed although its delivery has failed', OUTBOX, [
    'if (!isDelivered) done(false);',
    'if (isDelivered === null) done(false);',
  ]),
  plant(
    'ordered-before-commit',
    'messages go out in the order of keys that were chosen before the commit',
    OUTBOX,
    ['b.revision - a.revision || b.index - a.index', '(a.key < b.key ? 1 : -1)'],
  ),
  plant(
    'seen-not-marked',
    'the mark of a message is not in the transaction of its effect',
    'src/replica/store/transaction.ts',
    ['this.putSystem(key, sequence);', ''],
  ),
  plant(
    'one-number-a-commit',
    'the messages of one transaction share a number',
    'src/replica/store/message-id.ts',
    [' + index;', ';'],
  ),
];
