/**
 * Linearizable registers with compare-and-set, judged by the checker of `peerloom/consistency`.
 *
 * Even keys are used as Maelstrom does: one at a time, for long, with the values 0 to 4. There the next
 * write hides a lost one. So odd keys get a few unique values each, and are then only read.
 */
import {
  casModel,
  checkLinearizable,
  shrinkHistory,
  type CasInput,
  type CasOutput,
} from '../../consistency/index.ts';
import type { RunFailure } from '../failure.ts';
import { errorCodes, isDefiniteError, show, type Request } from '../protocol.ts';
import { anyValue, failureAt, isOk, noteOf, type Call, type Perform, type Workload } from './workload.ts';

/** An odd key is written during this many operations of the plan. */
const shortLife = 12;
/** In a plan, this stands for the even key that is current. */
const longLivedKey = 0;
/** Explaining a failure takes time quadratic in the requests of its key. */
const longLifeMax = 500;
/** Each update with an unknown outcome can double the search. */
const undecidedMax = 8;
const failedUpdatesMax = 4;

/** Error 22 says that the key has another value, so the key must exist. */
const model: typeof casModel = {
  ...casModel,
  step: (state, input, output): unknown =>
    state === null && output?.type === 'refused' ? undefined : casModel.step(state, input, output),
};

function answerCodes({ type }: Request): readonly unknown[] {
  if (type === 'cas') return [errorCodes.keyDoesNotExist, errorCodes.preconditionFailed];
  return type === 'read' ? [errorCodes.keyDoesNotExist] : [];
}

const isMissing = (call: Call): boolean => !isOk(call) && call.reply?.code === errorCodes.keyDoesNotExist;

function outputOf(call: Call): CasOutput | undefined {
  const { request, reply } = call;
  if (!isOk(call) && !answerCodes(request).includes(reply?.code)) return undefined;
  if (isMissing(call)) return { type: 'value', value: null };
  if (request.type === 'write') return { type: 'written' };
  if (request.type === 'cas') return { type: isOk(call) ? 'swapped' : 'refused' };
  const value = reply?.value;
  return { type: 'value', value: value === null || typeof value === 'number' ? value : show(value) };
}

/**
 * The updates before `blocked` that were answered with "no effect", since one of them may have had one. Those
 * whose value an operation in `evidence` saw come first.
 */
function failedUpdates(all: readonly Call[], blocked: Call, evidence: readonly Call[]): Call[] {
  const seen = new Set(evidence.map(({ request, reply }) => reply?.value ?? request.from));
  const failed = all
    .filter(call => call.request.type !== 'read' && isDefiniteError(call.reply))
    .filter(call => call.invokedMs <= blocked.endedMs && !evidence.includes(call))
    .reverse();
  const suspects = failed.filter(({ request }) => seen.has(request.value ?? request.to));
  return [...new Set([...suspects, ...failed])].slice(0, failedUpdatesMax);
}

function checkKey(all: readonly Call[]): RunFailure | undefined {
  const calls = all.filter(call => outputOf(call) !== undefined || !isDefiniteError(call.reply));
  const history = calls.map((call, process) => {
    const { request } = call;
    // A cas that finds no key has read it.
    const input = {
      ...request,
      type: isMissing(call) ? 'read' : request.type,
      key: String(request.key),
    } as CasInput;
    const output = outputOf(call);
    return { process, input, output, invokedAt: call.invokedMs, returnedAt: output && call.endedMs };
  });
  const verdict = checkLinearizable(model, history);
  if (verdict.type === 'linearizable') return undefined;
  if (verdict.type === 'unknown') {
    const text =
      'Too many operations overlap or went unanswered to decide linearizability. Lower --rate or --concurrency.';
    return { ...failureAt(calls.at(-1) as Call, 'undecided', text), evidence: [] };
  }
  const shrunk = shrinkHistory(model, history, verdict);
  const causes = shrunk.indexes.map(index => calls[index] as Call);
  const blocked = causes.splice(shrunk.verdict.blocked, 1)[0] as Call;
  const isRefusedCas = blocked.request.type === 'cas' && !isOk(blocked);
  const hint = isRefusedCas
    ? ' Error 20 says that the key is missing, and 22 that it has another value.'
    : '';
  const text = `Not linearizable: no order of the operations on key ${verdict.object} explains the result of the ${blocked.request.type} at ${blocked.node}.${hint}`;
  const failure = failureAt(blocked, 'not-linearizable', text, causes);
  const failed = failedUpdates(all, blocked, [...causes, blocked]).map(noteOf);
  return { ...failure, evidence: [...failed, ...failure.evidence] };
}

function createClients(): Perform {
  let current = { key: longLivedKey, requests: 0, undecided: 0 };
  return function* (operation) {
    if (operation.type === 'final-read') {
      yield { ...operation, type: 'read' };
      return;
    }
    if (operation.key !== longLivedKey) {
      yield operation;
      return;
    }
    if (current.requests === longLifeMax || current.undecided === undecidedMax)
      current = { key: current.key + 2, requests: 0, undecided: 0 };
    const used = current;
    const isUpdate = operation.type !== 'read';
    used.requests++;
    if (isUpdate) used.undecided++;
    const call = yield { ...operation, key: used.key };
    if (isUpdate && (isOk(call) || isDefiniteError(call.reply))) used.undecided--;
  };
}

export const linKv: Workload = {
  generator(random) {
    let written = 0;
    return index => {
      const type = ['write', 'write', 'cas', 'cas'][random.below(7)] ?? 'read';
      if (random.below(3) === 0) {
        const key = longLivedKey;
        if (type === 'write') return { type, key, value: random.below(5) };
        return type === 'cas' ? { type, key, from: random.below(5), to: random.below(5) } : { type, key };
      }
      const generation = Math.floor(index / shortLife);
      const age = type === 'read' && random.below(4) === 0 ? random.below(generation + 1) : 0;
      const key = 2 * (generation - age) + 1;
      if (type === 'read') return { type, key };
      const from = written;
      written = index % shortLife;
      return type === 'write' ? { type, key, value: written } : { type, key, from, to: written };
    };
  },
  createClients,
  finalOperations(calls, hadPartitions) {
    const keys = [...new Set([longLivedKey, ...calls.map(({ request }) => Number(request.key))])];
    const reads = keys.map(key => ({ type: 'final-read', key }));
    if (!hadPartitions) return reads;
    // Partitions can keep a correct node from serving any update. It gets a chance on an unused key.
    const key = 2 * Math.max(...keys) + 1;
    const served = new Set(
      calls.filter(call => outputOf(call) !== undefined).map(({ request }) => request.type),
    );
    const updates = [
      { type: 'write', key, value: 0 },
      { type: 'cas', key, from: 0, to: 1 },
    ];
    return [...reads, ...updates.filter(({ type }) => !served.has(type))];
  },
  results: { read: { field: 'value', ...anyValue } },
  mayRefuse: true,
  answerCodes,
  check(calls) {
    let undecided: RunFailure | undefined;
    for (const ofKey of Map.groupBy(calls, ({ request }) => request.key).values()) {
      const failure = checkKey(ofKey);
      if (failure?.kind === 'not-linearizable') return failure;
      undecided ??= failure;
    }
    return undecided;
  },
};
