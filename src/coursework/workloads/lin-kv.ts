/** Linearizable registers with compare-and-set, judged by the checker of `peerloom/consistency`. */
import {
  casModel,
  checkLinearizable,
  shrinkHistory,
  type CasInput,
  type CasOutput,
} from '../../consistency/index.ts';
import { errorCodes, isDefiniteError, show, type Request } from '../protocol.ts';
import { anyValue, failureAt, isOk, type Call, type Workload } from './workload.ts';

/** Each unanswered update can double the search, so clients soon move on to a new key. */
const requestsPerKey = 20;

function answerCodes({ type }: Request): readonly unknown[] {
  if (type === 'cas') return [errorCodes.keyDoesNotExist, errorCodes.preconditionFailed];
  return type === 'read' ? [errorCodes.keyDoesNotExist] : [];
}

function outputOf(call: Call): CasOutput | undefined {
  const { request, reply } = call;
  if (!isOk(call) && !answerCodes(request).includes(reply?.code)) return undefined;
  if (request.type === 'write') return { type: 'written' };
  if (request.type === 'cas') return { type: isOk(call) ? 'swapped' : 'refused' };
  const value = isOk(call) ? reply?.value : null;
  return { type: 'value', value: value === null || typeof value === 'number' ? value : show(value) };
}

export const linKv: Workload = {
  request(index, random) {
    const key = Math.floor(index / requestsPerKey);
    // No value is written to a key twice, so a read identifies the update that it saw.
    const value = index % requestsPerKey;
    const choice = random.below(4);
    if (choice === 0) return { type: 'write', key, value };
    if (choice === 1) return { type: 'cas', key, from: Math.max(0, value - 1 - random.below(3)), to: value };
    return { type: 'read', key };
  },
  finalRequest: { type: 'read', key: 0 },
  result: { field: 'value', ...anyValue },
  mayRefuse: true,
  answerCodes,
  check(all) {
    const calls = all.filter(call => outputOf(call) !== undefined || !isDefiniteError(call.reply));
    const history = calls.map((call, process) => {
      const input = { ...call.request, key: String(call.request.key) } as CasInput;
      const output = outputOf(call);
      return { process, input, output, invokedAt: call.invokedMs, returnedAt: output && call.endedMs };
    });
    const verdict = checkLinearizable(casModel, history);
    if (verdict.type === 'linearizable') return undefined;
    if (verdict.type === 'unknown') {
      const text =
        'Too many operations overlap or went unanswered to decide linearizability. Lower --rate or --concurrency.';
      return { ...failureAt(calls.at(-1) as Call, 'undecided', text), evidence: [] };
    }
    const shrunk = shrinkHistory(casModel, history, verdict);
    const causes = shrunk.indexes.map(index => calls[index] as Call);
    const blocked = causes.splice(shrunk.verdict.blocked, 1)[0] as Call;
    const text = `Not linearizable: no order of the operations on key ${verdict.object} explains the result of the ${blocked.request.type} at ${blocked.node}.`;
    return failureAt(blocked, 'not-linearizable', text, causes);
  },
};
