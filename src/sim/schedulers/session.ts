/** Runs transactions on a scheduler one operation at a time, and records them for the checker. */
import type { MicroOperation, RecordedTransaction } from '../../toolkit/consistency/transactions/history.ts';
import type { Scheduled, Scheduler } from '../../toolkit/consistency/schedulers/scheduler.ts';

export type Operation = readonly ['r', key: string] | readonly ['append', key: string, element: number];

export class Session {
  readonly history: RecordedTransaction[] = [];
  readonly #scheduler: Scheduler;
  readonly #open = new Map<string, { readonly invoked: number; readonly ops: MicroOperation[] }>();
  #steps = 0;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Without an operation, commits. */
  step(id: string, operation?: Operation): Scheduled {
    const scheduler = this.#scheduler;
    const open = this.#open.get(id) ?? { invoked: this.#steps, ops: [] };
    this.#open.set(id, open);
    let result: Scheduled;
    if (operation === undefined) result = scheduler.commit(id);
    else
      result =
        operation[0] === 'r'
          ? scheduler.read(id, operation[1])
          : scheduler.append(id, operation[1], operation[2]);
    if (result.type === 'done' && operation !== undefined)
      open.ops.push(operation[0] === 'r' ? ['r', operation[1], result.list ?? []] : operation);
    else if (result.type !== 'wait') {
      this.#open.delete(id);
      this.history.push({
        id,
        status: result.type === 'done' ? 'ok' : 'fail',
        ...open,
        returned: this.#steps,
      });
    }
    this.#steps++;
    return result;
  }
}
