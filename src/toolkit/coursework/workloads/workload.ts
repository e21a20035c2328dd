/** A workload: what clients ask, and which histories are correct. */
import type { SeededRandom } from '../../../base/random.ts';
import type { IsolationLevel } from '../../consistency/index.ts';
import type { Note } from '../../../recording/node-run.ts';
import type { FailureKind, RunFailure } from '../failure.ts';
import { show, type Body, type Request } from '../protocol.ts';

/** A client's request, once it was answered or timed out. */
export interface Call {
  readonly client: string;
  readonly node: string;
  readonly request: Request;
  /** Undefined after a timeout. */
  readonly reply: Body | undefined;
  readonly invokedMs: number;
  readonly endedMs: number;
  /** Made after the network had healed and the nodes had had time to recover. */
  readonly isFinal: boolean;
}

export interface WorkloadSettings {
  /** How many keys are in use at a time, in `kafka` and transactions. Undefined: the workload's default. */
  readonly keyCount: number | undefined;
  /** After this many writes, a new key takes the place of one. Undefined: the workload's default. */
  readonly writesPerKeyMax: number | undefined;
  readonly transactionLengthMax: number;
  readonly levels: readonly IsolationLevel[];
}

/** One operation of a client. It yields each request, and is resumed with the outcome. */
export type Exchange = Generator<Request, void, Call>;
export type Perform = (operation: Request, client: string) => Exchange;

/** The field that a successful reply must have. */
interface ResultField {
  readonly field: string;
  readonly is: string;
  test(value: unknown, request: Request): boolean;
}

export interface Workload {
  /** Returns a function that draws the operations of a plan, in order. */
  generator(random: SeededRandom, settings: WorkloadSettings): (index: number) => Request;
  /** For a run in which requests depend on earlier replies. Without it, an operation is one request. */
  createClients?(): Perform;
  /** What each node is asked at the end. Never empty, and it reads all that `calls` may have stored. */
  finalOperations(calls: readonly Call[], hadPartitions: boolean): Request[];
  /** By the type of the request. Replies to other types have no field. */
  readonly results: Readonly<Record<string, ResultField>>;
  /** One request of each kind must succeed. By default, its kind is its type. */
  kindOf?(request: Request): string;
  /** Every request must succeed, whatever `--availability` says. */
  readonly mustAnswer?: boolean;
  /** Nodes share nothing, so they need no time to recover. */
  readonly isLocal?: boolean;
  /** Nodes may refuse requests, as followers do: one answer to each final operation is enough. */
  readonly mayRefuse?: boolean;
  /** Error codes that are valid answers to `request`. */
  answerCodes?(request: Request): readonly unknown[];
  check(calls: readonly Call[], settings: WorkloadSettings): RunFailure | undefined;
  /** For each acknowledged update, how long reads went on missing it. */
  staleMs?(calls: readonly Call[]): number[];
}

export const anyValue = { is: 'a value', test: (value: unknown) => value !== undefined };

export const isOk = ({ reply }: Call): boolean => reply !== undefined && reply.type !== 'error';

export function describe(body: Body): string {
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
