/** Decides when this device signs a new acknowledgement (ACK3, ACK7). */
import { covers } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { readStored, tailsOf, type Stored } from '../../sync/acknowledgement.ts';
import { RecurringJob, type Jobs } from '../runtime/jobs.ts';
import type { AcknowledgementTable } from './table.ts';

/**
 * From a change to its signature. It is multiplied by the number of other members online, who all verify it,
 * and doubles with each recent signature.
 */
const delayMs = { first: 500, max: 60_000 };
const recentMs = 240_000;
/** A signature waits this much longer for writes that are under way. */
const storedWithinMs = 2000;

export class Signer {
  readonly #replica: Replica;
  readonly #jobs: Jobs;
  readonly #table: AcknowledgementTable;
  readonly #job: RecurringJob;
  #signedMs: number[] = [];
  /** Since when the disk may differ from `#checked`. */
  #changedMs: number | undefined;
  /**
   * What the disk held at the last check. Only a change of that leads to a signature: two tabs that know
   * different parts of their disk would otherwise correct each other for ever.
   */
  #checked: string | undefined;

  constructor(replica: Replica, jobs: Jobs, table: AcknowledgementTable) {
    this.#replica = replica;
    this.#jobs = jobs;
    this.#table = table;
    this.#job = new RecurringJob(jobs, 'signing an acknowledgement', () => this.#sign());
    this.diskMayHaveChanged();
  }

  diskMayHaveChanged(): void {
    this.#changedMs ??= this.#jobs.nowMs;
  }
  /** The current acknowledgement may be wrong although the disk has not changed. */
  doubt(): void {
    this.#checked = undefined;
    this.diskMayHaveChanged();
  }

  /** `present`: how many other devices are online. */
  tick(present: number): void {
    if (this.#changedMs === undefined) return;
    const { nowMs } = this.#jobs;
    const recent = this.#signedMs.filter(atMs => nowMs - atMs < recentMs).length;
    const dueMs = this.#changedMs + Math.min(delayMs.max, delayMs.first * Math.max(1, present) * 2 ** recent);
    if (nowMs < dueMs || (nowMs < dueMs + storedWithinMs && !this.#replica.status().whole)) return;
    void this.flush();
  }

  /** Signs now, if there is anything new to say. Never rejects. */
  flush(): Promise<void> {
    this.#changedMs = undefined;
    return this.#job.run();
  }

  async #sign(): Promise<void> {
    if (!this.#table.isLoaded) await this.#table.load();
    const stored = this.#stored();
    const key = stored.tails.map(({ id }) => id).join();
    if (key === this.#checked) return;
    if (!this.#isAcknowledged(stored)) {
      const { nowMs } = this.#jobs;
      this.#signedMs = [...this.#signedMs.filter(atMs => nowMs - atMs < recentMs), nowMs];
      if (!(await this.#table.sign(stored))) {
        this.doubt();
        return;
      }
    }
    this.#checked = key;
  }

  /** A disk that has lost batches, or has not verified them, acknowledges none. */
  #stored(): Stored {
    const replica = this.#replica;
    const { keeping, lost, verification } = replica.status();
    const isCleared = keeping.type === 'not-kept' && keeping.reason === 'cleared';
    const isSound = !isCleared && lost === 0 && verification.type === 'verified';
    return {
      writer: replica.replicaId,
      tails: isSound ? tailsOf(replica.batchLog, replica.durableClock) : [],
    };
  }

  #isAcknowledged(stored: Stored): boolean {
    const { batchLog, deviceId } = this.#replica;
    const current = this.#table.get(deviceId);
    if (current === undefined) return stored.tails.length === 0;
    const [said, held] = [readStored(batchLog, current), readStored(batchLog, stored)];
    return said.unknown === 0 && covers(said.clock, held.clock) && covers(held.clock, said.clock);
  }
}
