/** Interleavings of transactions, step by step on the store's own `ClientTransaction` and machine. */
import { isDeepStrictEqual } from 'node:util';
import { ClientTransaction, type Isolation } from '../../../src/consensus/machine/client-transaction.ts';
import type { Value } from '../../../src/crdt/value.ts';
import { SingleNode } from '../../../src/replica/store/single-node.ts';
import { StoreTransaction } from '../../../src/replica/store/transaction.ts';
import { readJson, type Judged, type JudgeFile } from './files.ts';

type Data = Readonly<Record<string, Value>>;

class Schedule {
  readonly refused = new Set<string>();
  readonly #node = new SingleNode();
  readonly #open = new Map<string, ClientTransaction>();
  readonly #isolation: Isolation;

  constructor(isolation: Isolation, data: Data) {
    this.#isolation = isolation;
    for (const [key, value] of Object.entries(data)) {
      this.step('', tx => tx.put(key, value));
      this.commit('');
    }
  }
  get data(): Data {
    return StoreTransaction.run(new ClientTransaction(this.#node.machine, 'snapshot'), scan);
  }
  /** A transaction begins with its first step. */
  step<T>(by: string, run: (tx: StoreTransaction) => T): T {
    const transaction = this.#open.get(by) ?? new ClientTransaction(this.#node.machine, this.#isolation);
    this.#open.set(by, transaction);
    return StoreTransaction.run(transaction, run);
  }
  commit(by: string): void {
    const transaction = this.#open.get(by);
    if (transaction !== undefined && !this.#node.commit(transaction)) this.refused.add(by);
    this.abort(by);
  }
  abort(by: string): void {
    this.#open.delete(by);
  }
  commitOpen(): void {
    for (const by of this.#open.keys()) this.commit(by);
  }
}

const scan = (tx: StoreTransaction): Data => Object.fromEntries(tx.list());

interface Hermitage {
  readonly level: string;
  readonly start: Data;
  readonly steps: readonly { by: string; do: string; key?: string; value?: Value; answer?: Value }[];
  readonly refused: readonly string[];
  readonly after?: Data;
}
const isolations: Readonly<Record<string, Isolation>> = {
  'read-committed': 'read-committed',
  'snapshot-isolation': 'snapshot',
  serializable: 'serializable',
};

/** Writes never wait here: a transaction that PostgreSQL blocks and then refuses is refused at its commit. */
export function judgeHermitage(path: string): Judged {
  const { level, start, steps, refused, after } = readJson(path) as Hermitage;
  const isolation = isolations[level];
  if (isolation === undefined) return { wrong: [`unknown level ${level}`] };
  const schedule = new Schedule(isolation, start);
  const wrong: string[] = [];
  const expect = (what: string, found: unknown, expected: unknown): void => {
    if (!isDeepStrictEqual(found, expected))
      wrong.push(`${what}: ${JSON.stringify(found)}, but expected ${JSON.stringify(expected)}`);
  };
  for (const [at, { by, do: action, key = '', value = null, answer }] of steps.entries()) {
    // PostgreSQL's client aborts a transaction that was refused at a write. Here it must fail to commit.
    if (action === 'commit' || (action === 'abort' && refused.includes(by))) schedule.commit(by);
    else if (action === 'abort') schedule.abort(by);
    else if (action === 'write') schedule.step(by, tx => tx.put(key, value));
    else if (action === 'delete') schedule.step(by, tx => tx.delete(key));
    else if (action === 'read' || action === 'scan') {
      const found = schedule.step(by, tx => (action === 'scan' ? scan(tx) : (tx.get(key) ?? null)));
      if (answer !== undefined) expect(`step ${at + 1}`, found, answer);
    } else wrong.push(`unknown step ${action}`);
  }
  schedule.commitOpen();
  expect('refused', [...schedule.refused].sort(), refused.toSorted());
  if (after !== undefined) expect('at the end', schedule.data, after);
  return { wrong, counts: { reads: steps.filter(({ answer }) => answer !== undefined).length } };
}

type KeyOperation =
  | { get: string }
  | { list: string }
  | { put: string; value: Value }
  | { delete: string }
  | { add: string; by: number }
  | { copy: string; to: string; plus: number }
  | { replace: string; from: Value; to: Value };
interface Postgres {
  readonly data: Data;
  readonly sessions: Readonly<Record<string, Readonly<Record<string, string | readonly KeyOperation[]>>>>;
  readonly permutations: readonly { order: string; mustAbort: boolean; mustAbortIfStrict: boolean }[];
}

function operate(tx: StoreTransaction, operation: KeyOperation): void {
  const plus = (key: string, n: number): Value =>
    n === 0 ? (tx.get(key) ?? null) : Number(tx.get(key) ?? 0) + n;
  if ('get' in operation) tx.get(operation.get);
  else if ('list' in operation) tx.list(operation.list);
  else if ('put' in operation) tx.put(operation.put, operation.value);
  else if ('delete' in operation) tx.delete(operation.delete);
  else if ('add' in operation) tx.put(operation.add, plus(operation.add, operation.by));
  else if ('copy' in operation) tx.put(operation.to, plus(operation.copy, operation.plus));
  else if ('replace' in operation) {
    for (const [key, value] of tx.list(operation.replace))
      if (isDeepStrictEqual(value, operation.from)) tx.put(key, operation.to);
  } else throw new Error(`unknown operation ${JSON.stringify(operation)}`);
}

/** Every file runs at `serializable`, which is strict, whatever level PostgreSQL ran at. */
export const judgePostgres: JudgeFile = path => {
  const { data, sessions, permutations } = readJson(path) as Postgres;
  const steps = new Map(
    Object.entries(sessions).flatMap(([by, named]) =>
      Object.entries(named).map(([name, step]) => [name, { by, step }]),
    ),
  );
  if ([...steps.values()].some(({ step }) => step === 'prepare'))
    return { notApplicable: 'the store has no prepare' };
  const wrong: string[] = [];
  const counts = { orders: permutations.length, requiredAborts: 0, missedAborts: 0, needlessAborts: 0 };
  for (const { order, mustAbort, mustAbortIfStrict } of permutations) {
    const schedule = new Schedule('serializable', data);
    for (const name of order.split(' ')) {
      const { by = '', step } = steps.get(name) ?? {};
      if (step === 'commit') schedule.commit(by);
      else if (typeof step === 'object')
        schedule.step(by, tx => step.forEach(operation => operate(tx, operation)));
      else throw new Error(`unknown step ${name}`);
    }
    schedule.commitOpen();
    const [isRequired, isAborted] = [mustAbort || mustAbortIfStrict, schedule.refused.size > 0];
    if (isRequired) counts.requiredAborts++;
    if (isAborted && !isRequired) counts.needlessAborts++;
    if (isRequired && !isAborted) wrong.push(`nobody is refused in "${order}"`);
  }
  return { wrong, counts: { ...counts, missedAborts: wrong.length } };
};
