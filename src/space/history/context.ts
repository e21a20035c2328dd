/** What the background jobs of a long log share. */
import type { ReplicaId } from '../../base/ids.ts';
import type { History } from '../../replica/history/history.ts';
import type { Summary } from '../../replica/history/summary.ts';
import type { HistoryPort } from '../../replica/history/history-port.ts';
import type { Link } from '../../replica/peers/peers.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { signedMessage, type Batch } from '../../sync/batch.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { UnverifiedHistory } from './joiner/unverified-history.ts';
import type { StoredLog } from './stored-log.ts';
import { joinChanges } from './join-changes.ts';
import { TransientFailure } from '../runtime/failures.ts';
import type { Jobs } from '../runtime/jobs.ts';

export interface SharedState extends Pick<History, 'hasMailbox' | 'isLost' | 'lookUp' | 'search' | 'share'> {
  readonly port: HistoryPort;
  unverified: UnverifiedHistory | undefined;
  /** Handles a piece of a checkpoint (a signed state to start from) that a peer has shared. */
  ingestPiece(piece: Uint8Array, from: ReplicaId): Promise<void>;
  readonly log: StoredLog;
  readonly summary: Summary;
  /** `longLogBatches`, or less in a simulation. */
  readonly unit: number;
  /** Drops stored batches that nobody needs in memory. */
  trimMemory(): void;
}

export class Context {
  readonly state: SharedState;
  readonly runtime: SpaceRuntime;
  /** The jobs of the replica that has this log. */
  readonly jobs: Jobs;

  constructor(state: SharedState, runtime: SpaceRuntime) {
    this.state = state;
    this.runtime = runtime;
    this.jobs = runtime.jobs;
  }

  get nowMs(): number {
    return this.runtime.platform.clock.monotonicMs();
  }
  /** False once the replica is closed or replaced. */
  get isOpen(): boolean {
    const { driver } = this.runtime;
    return !driver.isClosed && driver.replica.historyPort === this.state.port;
  }

  /** Repeats `step` while it returns true, outside the replica's steps. Does nothing if the job is running. */
  run(job: string, step: () => Promise<boolean>, restMs = 0): void {
    const repeat = async (): Promise<void> => {
      try {
        for (let hasMore = true; hasMore && this.isOpen;) hasMore = await step();
      } catch (error) {
        // The network view lists these.
        this.runtime.replica.refusals.add(`${job}: ${String(error)}`);
        throw error;
      }
    };
    this.jobs.poll(job, repeat, restMs);
  }

  /** Carries out what a job has done to the replica. */
  flush(): void {
    if (!this.isOpen) return;
    const { driver } = this.runtime;
    const effects = driver.replica.step({ type: 'history-progressed' });
    driver.run(
      effects.map(effect =>
        effect.type === 'text-changed' ? { ...effect, changes: joinChanges(effect.changes) } : effect,
      ),
    );
  }

  send(link: Link, bytes: Uint8Array): void {
    this.state.port.send(link, bytes);
    this.flush();
  }

  idle(): Promise<void> {
    return new Promise(resolve => this.runtime.platform.scheduler.idle(resolve));
  }

  verify(deviceKey: Uint8Array, { id, signature }: Pick<Batch, 'id' | 'signature'>): Promise<boolean> {
    return this.verifyMessage(deviceKey, signedMessage(id), signature);
  }
  verifyMessage(deviceKey: Uint8Array, message: Uint8Array, signature: Uint8Array): Promise<boolean> {
    return new Promise(resolve =>
      this.runtime.platform.verify({ type: 'verify', token: 0, deviceKey, signature, message }, resolve),
    );
  }

  /** Rejects if the disk refuses, and then nothing has changed. */
  commit(transaction: Partial<StoreTransaction>): Promise<void> {
    return new Promise((resolve, reject) => {
      if (!this.isOpen) throw new TransientFailure('the space is closed');
      this.runtime.driver.store({ durability: 'strict', ...transaction }, result => {
        if (result.ok) resolve();
        else reject(new TransientFailure(`the disk refuses: ${result.reason}`, { cause: result.cause }));
        this.flush();
      });
    });
  }
}
