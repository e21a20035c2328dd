/** Transactions on registers or on lists, judged by the checker of `peerloom/consistency`. */
import type { RecordedTransaction } from '../../consistency/index.ts';
import {
  checkTransactions,
  describeAnomaly,
  levelRules,
  violations,
  type IsolationLevel,
} from '../../consistency/transactions/check.ts';
import type { RunFailure } from '../failure.ts';
import { clip, isDefiniteError, show, type Body, type Request } from '../protocol.ts';
import { createKeyPool } from './keys.ts';
import { failureAt, isOk, noteOf, type Call, type Workload } from './workload.ts';

const keysPerFinalRead = 4;
const evidenceMax = 20;

const opsOf = (body: Body | undefined) => body?.txn as RecordedTransaction['ops'];
const writesOf = (request: Request) => opsOf(request).filter(([type]) => type !== 'r');

function statusOf(call: Call): RecordedTransaction['status'] {
  if (isOk(call)) return 'ok';
  return isDefiniteError(call.reply) ? 'fail' : 'info';
}

function checkLevel(calls: readonly Call[], level: IsolationLevel): RunFailure | undefined {
  const { order } = levelRules[level];
  // Orders that the level ignores are left out: the search for their cycles would take most of the time.
  const history = calls.map((call, index) => ({
    id: `T${index + 1}`,
    status: statusOf(call),
    ops: opsOf(isOk(call) ? call.reply : call.request),
    ...(order !== 'data' && { process: call.client }),
    ...(order === 'realtime' && { invoked: call.invokedMs, returned: call.endedMs }),
  }));
  const implied = { data: [], process: ['sequential-keys'], realtime: ['linearizable-keys'] } as const;
  const anomalies = violations(
    checkTransactions(history, { assume: ['wfr-keys', ...implied[order]] }),
    level,
  );
  // A cycle of versions names no transaction, so any other anomaly explains more.
  const anomaly = anomalies.find(({ transactions }) => transactions.length > 0) ?? anomalies[0];
  if (anomaly === undefined) return undefined;
  const involved = new Set(anomaly.transactions);
  const evidence = history
    .flatMap(({ id }, index) => {
      if (involved.size > 0 && !involved.has(id)) return [];
      const note = noteOf(calls[index] as Call);
      return [{ ...note, text: `${id}: ${note.text}` }];
    })
    .slice(-evidenceMax);
  const text = clip(`Not ${level}. ${describeAnomaly(anomaly)}`, 2000);
  return { ...noteOf(calls[0] as Call), ...evidence.at(-1), kind: 'anomaly', text, evidence };
}

/** Most levels allow any read to be stale, so a store that forgets everything would satisfy them. */
function checkDurability(calls: readonly Call[]): RunFailure | undefined {
  const committed = calls.filter(isOk);
  const finalReads = Map.groupBy(
    committed.flatMap(call =>
      call.isFinal ? opsOf(call.reply).map(([, key, value]) => ({ call, key, value })) : [],
    ),
    ({ key }) => key,
  );
  for (const call of committed)
    for (const [type, key, written] of writesOf(call.request)) {
      const reads = finalReads.get(key) ?? [];
      const isKept = reads.some(({ value }) =>
        Array.isArray(value) ? value.includes(written) : value !== null,
      );
      if (isKept || reads[0] === undefined) continue;
      const what = type === 'w' ? 'write' : 'append';
      const text = `Lost ${what}: ${call.node} committed the ${what} of ${show(written)} to key ${key}, but no node has ${type === 'w' ? 'that key' : 'it'} at the end.`;
      return failureAt(reads[0].call, 'lost', text, [call]);
    }
  return undefined;
}

export function transactionWorkload(write: 'w' | 'append'): Workload {
  const isValue = (value: unknown): boolean =>
    write === 'w' ? Number.isInteger(value) : Array.isArray(value) && value.every(Number.isInteger);
  const completes = (ops: unknown, request: Request): boolean =>
    Array.isArray(ops) &&
    ops.length === opsOf(request).length &&
    opsOf(request).every(([type, key, value], at) => {
      const op: unknown = ops[at];
      if (!Array.isArray(op) || op.length !== 3 || op[0] !== type || op[1] !== key) return false;
      return op[2] === value || (type === 'r' && isValue(op[2]));
    });
  return {
    generator(random, { keyCount = 10, writesPerKeyMax = 16, transactionLengthMax }) {
      const keys = createKeyPool(random, keyCount, writesPerKeyMax);
      const drawOp = () => {
        if (random.below(2) === 0) return ['r', keys.read(), null];
        const { key, value } = keys.write();
        return [write, key, value];
      };
      return () => ({
        type: 'txn',
        txn: Array.from({ length: 1 + random.below(transactionLengthMax) }, drawOp),
      });
    },
    finalOperations(calls) {
      const keys = new Set(calls.flatMap(({ request }) => writesOf(request).map(([, key]) => key)));
      const reads = [...(keys.size > 0 ? keys : [0])].map(key => ['r', key, null]);
      const operations: Request[] = [];
      while (reads.length > 0) operations.push({ type: 'txn', txn: reads.splice(0, keysPerFinalRead) });
      return operations;
    },
    results: {
      txn: {
        field: 'txn',
        is: `the request's operations, with null or ${write === 'w' ? 'an integer' : 'a list of integers'} for each read,`,
        test: completes,
      },
    },
    kindOf: request => (writesOf(request).length > 0 ? 'writing txn' : 'read-only txn'),
    mayRefuse: true,
    check: (calls, { levels }) =>
      checkDurability(calls) ?? levels.map(level => checkLevel(calls, level)).find(Boolean),
  };
}
