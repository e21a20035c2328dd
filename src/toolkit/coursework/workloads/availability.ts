/** A node that answers nothing breaks no safety property. These rules keep it from passing. */
import type { RunFailure } from '../failure.ts';
import { describe, failureAt, isOk, type Call, type Workload } from './workload.ts';

export const succeeded = (workload: Workload, call: Call): boolean =>
  isOk(call) || (workload.answerCodes?.(call.request).includes(call.reply?.code) ?? false);

function unavailable(call: Call, why: string): RunFailure {
  const hint = call.reply === undefined ? ' Look for a missing reply, an endless loop or a deadlock.' : '';
  return failureAt(call, 'unavailable', `Unavailable: ${why}.${hint}`);
}

/** `stuck`: the last attempt at a final operation that was given up. */
export function checkAvailability(
  workload: Workload,
  calls: readonly Call[],
  stuck: Call | undefined,
  { availability, isMaelstrom }: { readonly availability: number; readonly isMaelstrom: boolean },
): RunFailure | undefined {
  const kindOf = ({ request }: Call): string => workload.kindOf?.(request) ?? request.type;
  const served = new Set(calls.filter(call => succeeded(workload, call)).map(kindOf));
  const unserved = calls.find(call => !served.has(kindOf(call)));
  if (unserved) return unavailable(unserved, `not one ${kindOf(unserved)} request succeeded`);

  if (stuck) {
    const who = workload.mayRefuse === true ? 'no node served' : `${stuck.node} did not serve`;
    return unavailable(stuck, `${who} the final ${describe(stuck.request)}, on a healthy network`);
  }

  const unanswered = workload.mustAnswer === true ? calls.find(call => !isOk(call)) : undefined;
  if (unanswered) return unavailable(unanswered, `every ${kindOf(unanswered)} request must succeed`);

  // One final request of each node counts, so that reading many keys cannot make up for an outage.
  const finals = new Map(calls.filter(call => call.isFinal).map(call => [call.node, call]));
  const counted = [...calls.filter(call => !call.isFinal), ...(isMaelstrom ? [] : finals.values())];
  const bad = counted.filter(call => !(isMaelstrom ? isOk(call) : succeeded(workload, call)));
  const good = counted.length - bad.length;
  if (bad[0] === undefined || good >= availability * counted.length) return undefined;
  return unavailable(
    bad[0],
    `${good} of ${counted.length} requests succeeded, fewer than --availability demands`,
  );
}
