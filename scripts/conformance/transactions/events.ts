/** Jepsen's histories as JSON lines: an `invoke`, and later an `ok`, `fail` or `info` of the same process. */
import type {
  MicroOperation,
  RecordedTransaction,
} from '../../../src/toolkit/consistency/transactions/history.ts';
import { readText } from './files.ts';

interface JepsenEvent {
  readonly type: 'invoke' | RecordedTransaction['status'];
  readonly f?: string;
  readonly process?: number | string;
  readonly value?: unknown;
}

export interface Call extends Omit<RecordedTransaction, 'ops'> {
  readonly f: string | undefined;
  /** The answer's if it is `ok`, otherwise the invocation's. */
  readonly value: unknown;
  /** Line numbers. */
  readonly invoked: number;
  readonly returned: number;
}

/** In the order of their invocations. One that never returns is in doubt. */
export function readCalls(path: string): Call[] {
  const calls: Call[] = [];
  const open = new Map<string, number>();
  for (const [line, text] of readText(path).split('\n').entries()) {
    if (text.trim() === '') continue;
    const { type, f, process, value } = JSON.parse(text) as JepsenEvent;
    if (process === 'nemesis') continue;
    // Without processes, calls of different functions may still overlap.
    const caller = String(process ?? f);
    let at = type === 'invoke' ? undefined : open.get(caller);
    at ??=
      calls.push({ id: `T${line}`, status: 'info', f, process, value, invoked: line, returned: Infinity }) -
      1;
    open.set(caller, at);
    if (type === 'invoke') continue;
    open.delete(caller);
    calls[at] = { ...(calls[at] as Call), status: type, ...(type === 'ok' && { value, returned: line }) };
  }
  return calls;
}

export const asTransactions = (calls: readonly Call[]): RecordedTransaction[] =>
  calls.flatMap(call =>
    Array.isArray(call.value) ? [{ ...call, ops: call.value as MicroOperation[] }] : [],
  );
