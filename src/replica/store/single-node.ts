/**
 * A store on one machine that decides alone and answers at once. Schedules of interleaved
 * transactions run on it step by step, and the simulator uses it where consensus is not the subject.
 */
import { assert } from '../../base/assert.ts';
import type { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Command, LogEntry, Result } from '../../consensus/machine/commands.ts';
import { encodeEntry } from '../../consensus/machine/entries-codec.ts';
import { Machine, type Applied } from '../../consensus/machine/machine.ts';
import type { StoreBackend, StoreState } from './backend.ts';
import { headPrefix } from './keys.ts';

export class SingleNode implements StoreBackend {
  readonly machine = new Machine();
  readonly #epochId: string;
  #sequence = 0;

  /** Stores whose outboxes have a common receiver need different ids. */
  constructor(epochId = 'single') {
    this.#epochId = epochId;
    this.#apply({ type: 'open-session', member: 1, nonce: 0 });
  }

  execute(command: Command): Result {
    const sequence = ++this.#sequence;
    const applied = this.#apply({ type: 'request', session: 1, sequence, unansweredFrom: sequence, command });
    assert(applied.type === 'request' && applied.answer.type === 'answered', 'the command fits a log entry');
    return applied.answer.result;
  }
  /** False if it conflicts. */
  commit(transaction: ClientTransaction): boolean {
    if (transaction.isReadOnly) return true;
    const command = transaction.commit(this.machine, headPrefix + this.#epochId);
    const result = command && this.execute(command);
    return result?.type === 'transacted' && result.succeeded;
  }
  /** Lets time pass for leases. */
  advance(byMs: number): void {
    this.#apply({ type: 'advance', byMs });
  }
  #apply(entry: LogEntry): Applied {
    return this.machine.apply(this.machine.index + 1, encodeEntry(entry));
  }

  state(): StoreState {
    return { machine: this.machine, epochId: this.#epochId, rank: '0' };
  }
  canDecide(): boolean {
    return true;
  }
  ask(command: Command, done: Parameters<StoreBackend['ask']>[1]): void {
    done({ ok: true, value: this.execute(command) });
  }
  catchUp(done: Parameters<StoreBackend['catchUp']>[0]): void {
    done({ ok: true, value: undefined });
  }
}
