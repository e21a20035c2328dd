/** A node that answers nothing breaks no safety property. These rules keep it from passing. */
import type { RunFailure } from '../failure.ts';
import { failureAt, isOk, type Call, type Workload } from './workload.ts';

export const succeeded = (workload: Workload, call: Call): boolean =>
  isOk(call) || (workload.answerCodes?.(call.request).includes(call.reply?.code) ?? false);

/** `share`: the fraction of all requests that must succeed. */
export function checkAvailability(
  workload: Workload,
  calls: readonly Call[],
  share: number,
): RunFailure | undefined {
  const good = calls.filter(call => succeeded(workload, call));
  const bad = calls.filter(call => !succeeded(workload, call));
  const fail = (call: Call, why: string): RunFailure => {
    const hint = call.reply === undefined ? ' Look for a missing reply, an endless loop or a deadlock.' : '';
    return failureAt(call, 'unavailable', `Unavailable: ${why}.${hint}`);
  };

  const servedTypes = new Set(good.map(({ request }) => request.type));
  const unserved = bad.find(({ request }) => !servedTypes.has(request.type));
  if (unserved) return fail(unserved, `not one ${unserved.request.type} request succeeded`);

  const recovered = new Set(good.filter(({ isFinal }) => isFinal).map(({ node }) => node));
  const stuck = bad.find(({ isFinal, node }) => isFinal && !recovered.has(node));
  if (stuck && !(workload.mayRefuse === true && recovered.size > 0))
    return fail(
      stuck,
      `${stuck.node} did not serve the final ${stuck.request.type} request, on a healthy network`,
    );

  if (bad[0] === undefined || good.length >= share * calls.length) return undefined;
  return fail(
    bad[0],
    `${good.length} of ${calls.length} requests succeeded, fewer than --availability demands`,
  );
}
