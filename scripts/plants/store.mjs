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
    "this.#session.freshness('linearizable')",
    "this.#session.freshness('sequential')",
  ]),
  plant('read-index-reused', 'a read relies on a ReadIndex that began before it', SESSION, [
    'this.#confirmed = { charterId, read };',
    'this.#confirmed = { charterId, read: this.#reads };',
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
