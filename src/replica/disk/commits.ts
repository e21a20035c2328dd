/**
 * Turns the write queue's transactions into `commit` effects, which the driver signs, stores and then sends
 * (`effects.ts`), and handles the disk's answers. It also schedules snapshots, and a slow scrub of everything
 * stored.
 */
import { assert } from '../../base/assert.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { fillSignature, signedMessage, type Batch } from '../../sync/batch.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Devices } from '../peers/devices.ts';
import type { Input, Push, Signing, Token } from '../effects.ts';
import type { WriteQueue } from './write-queue.ts';
import type { Output } from '../output.ts';
import type { OwnLog } from '../log/own-log.ts';
import { Scrubber, scrubRecords } from './scrubber.ts';
import { Snapshots } from './snapshots.ts';

const nothingToPush: Push = { linkIds: [], message: undefined };

export interface CommitsContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly ownLog: OwnLog;
  readonly devices: Devices;
  readonly writeQueue: WriteQueue;
  readonly hybridClock: HybridLogicalClock;
  peerNetwork(): PeerNetwork | undefined;
}

export class Commits {
  readonly scrubber: Scrubber;
  readonly snapshots: Snapshots;
  readonly #context: CommitsContext;
  /** The oldest first, which is the order of the answers. */
  #inFlight: { readonly token: Token; readonly push: Push }[] = [];

  constructor(context: CommitsContext) {
    this.#context = context;
    const { config, output, log, ownLog, devices, writeQueue, hybridClock } = context;
    const { replicaId, incarnation } = config;
    this.scrubber = new Scrubber(
      {
        delivered: log.delivered,
        storedCount: () => writeQueue.merkleTree.size,
        holds: batchId => log.has(batchId) && writeQueue.has(batchId),
        rewrite: batch => {
          output.refusals.add('stored record damaged');
          writeQueue.rewrite(batch, this.#nowMs);
        },
        rewriteHead: author => ownLog.rewriteHead(author),
        rewriteSnapshot: () => this.snapshots.lost(),
      },
      this.#nowMs,
    );
    this.snapshots = new Snapshots(
      {
        writer: replicaId,
        incarnation,
        keyHash: config.gate?.keyHash,
        log,
        writeQueue,
        hybridClock,
        keyOf: author => devices.keyOf(author),
      },
      this.#nowMs,
    );
  }

  get #nowMs(): number {
    return this.#context.config.clock.monotonicMs();
  }

  /** The next transaction, if it is time for one. */
  commit(): void {
    const { output, writeQueue } = this.#context;
    const transaction = writeQueue.drain(this.#nowMs);
    if (transaction === undefined) return;
    const own = writeQueue.ownIssued;
    const push = (own && this.#context.peerNetwork()?.exchange.pushes.pushOf(own)) ?? nothingToPush;
    const token = output.newToken();
    const follows = this.#inFlight.push({ token, push }) > 1;
    output.emit({ type: 'commit', token, transaction, sign: signingOf(transaction, own), push, follows });
  }

  /**
   * Returns whether the transaction is stored now. If not, it is retried, or the answer was to an outdated
   * request.
   */
  committed({ token, result, signature }: Extract<Input, { type: 'committed' }>): boolean {
    const [oldest, ...later] = this.#inFlight;
    if (oldest?.token !== token) return false;
    const { push } = oldest;
    this.#inFlight = result.ok ? later : [];
    const { output, writeQueue } = this.#context;
    const exchange = this.#context.peerNetwork()?.exchange;
    const before = writeQueue.failure;
    if (!result.ok) {
      writeQueue.failed(result.reason, this.#nowMs);
      const { failure } = writeQueue;
      if (failure !== undefined && before !== failure) output.trace({ type: 'not-kept', reason: failure });
      output.emit({ type: 'status-changed' });
      return false;
    }
    const signed = writeQueue.ownInFlight;
    if (signed !== undefined) {
      assert(signature !== undefined, 'what was kept was signed');
      fillSignature(signed.bytes, signature);
    }
    const stored = writeQueue.committed(this.#nowMs);
    if (before !== undefined) output.trace({ type: 'kept-again' });
    if (signed !== undefined) {
      const { replicaId, sequence } = signed;
      output.trace({ type: 'batch-persisted', replicaId, sequence });
      exchange?.pushed(signed, push);
    }
    if (stored.length > Number(signed !== undefined)) exchange?.storedOthers(stored);
    return true;
  }

  /** Reads some of the stored records again, if it is time for that. */
  scrub(): void {
    const { output } = this.#context;
    const ask = this.scrubber.next(this.#nowMs, output.newToken);
    if (ask !== undefined) output.emit({ type: 'scrub', ...ask, recordsMax: scrubRecords });
  }
}

function signingOf({ batches = [] }: StoreTransaction, own: Batch | undefined): Signing | undefined {
  if (own === undefined) return undefined;
  return { message: signedMessage(own.id), batch: batches.findIndex(({ bytes }) => bytes === own.bytes) };
}
