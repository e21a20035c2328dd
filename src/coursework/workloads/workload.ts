/** A workload: what clients ask, and which histories are correct. */
import type { SeededRandom } from '../../base/random.ts';
import type { Note } from '../../experiment/node-run.ts';
import type { FailureKind, RunFailure } from '../failure.ts';
import { show, type Body, type Request } from '../protocol.ts';

/** A client's request, once it was answered or timed out. */
export interface Call {
  readonly node: string;
  readonly request: Request;
  /** Undefined after a timeout. */
  readonly reply: Body | undefined;
  readonly invokedMs: number;
  readonly endedMs: number;
  /** Made after the network had healed and the nodes had had time to recover. */
  readonly isFinal: boolean;
}

export interface Workload {
  /** The request at position `index` of the run. */
  request(index: number, random: SeededRandom): Request;
  /** What each node is asked at the end. */
  readonly finalRequest: Request;
  /** The field that a successful reply to a request of the final type must have. */
  readonly result: { readonly field: string; readonly is: string; test(value: unknown): boolean };
  /** Nodes share nothing, so they need no time to recover. */
  readonly isLocal?: boolean;
  /** Nodes may refuse requests, as followers do: one answer at the end is enough. */
  readonly mayRefuse?: boolean;
  /** Error codes that are valid answers to `request`. */
  answerCodes?(request: Request): readonly unknown[];
  check(calls: readonly Call[]): RunFailure | undefined;
  /** For each acknowledged update, how long reads went on missing it. */
  staleMs?(calls: readonly Call[]): number[];
}

export const anyValue = { is: 'a value', test: (value: unknown) => value !== undefined };

export const isOk = ({ reply }: Call): boolean => reply !== undefined && reply.type !== 'error';

function describe(body: Body): string {
  const fields = Object.entries(body).filter(([name]) => !['type', 'msg_id', 'in_reply_to'].includes(name));
  return [body.type, ...fields.slice(0, 5).map(([name, value]) => `${name}=${show(value)}`)].join(' ');
}

export function noteOf({ node, request, reply, invokedMs, endedMs }: Call): Note {
  if (reply === undefined) return { atMs: invokedMs, node, text: `${describe(request)} → no reply` };
  const text = `${describe(request)} → ${describe(reply)} (took ${Math.round(endedMs - invokedMs)} ms)`;
  return { atMs: endedMs, node, text };
}

/** A failure that shows at `call`. The last few of `causes` explain it. */
export function failureAt(
  call: Call,
  kind: FailureKind,
  text: string,
  causes: readonly Call[] = [],
): RunFailure {
  return { ...noteOf(call), kind, text, evidence: [...causes.slice(-8), call].map(noteOf) };
}
