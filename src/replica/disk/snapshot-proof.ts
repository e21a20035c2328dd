/**
 * A snapshot is shown at once and verified afterwards. The log that it summarises is read again, each batch
 * is hashed, and the log is replayed beside what is shown. Until then the space is *not yet verified*. The
 * log is authoritative: if it contradicts the snapshot, the snapshot is dropped and the replica opens again
 * from the log.
 *
 * It works in slices of a few milliseconds, so the person can type in between:
 *
 *     reading    records, in the order of their keys → hashed → the log      no messages
 *     replaying  batches, in the order of delivery → documents of their own  links are up
 *     proven     those documents are, byte for byte, the snapshot's
 */
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { BatchKey, DamagedRecord, ScrubStep, StoredBatch } from '../../storage/store.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';
import { equalBytes } from '../../base/bytes.ts';
import type { DocumentId, DeviceId } from '../../base/ids.ts';
import type { Documents, SavedDocuments } from '../documents/documents.ts';
import type { Token } from '../effects.ts';

/** Bytes of operations in one slice: replaying them takes about as long. */
const replayBytes = 4096;

/** How far the log behind a snapshot has been checked. */
export type Verification =
  | { readonly type: 'verified' }
  /**
   * What is shown rests on a checkpoint (a signed state without its history) from `signer`. `isStalled`:
   * nobody is sending its history.
   */
  | {
      readonly type: 'promised';
      readonly signer: DeviceId;
      readonly done: number;
      readonly of: number;
      readonly isStalled: boolean;
    }
  | { readonly type: 'reading' | 'replaying'; readonly done: number; readonly of: number }
  /** The log contradicts it: the replica is about to reopen from the log. */
  | { readonly type: 'refuted' };

export interface SnapshotProofContext {
  readonly newToken: () => Token;
  readonly rest: (token: Token) => void;
  readonly ask: (token: Token, after: BatchKey | undefined) => void;
  /** Puts them into the log. */
  readonly load: (batches: readonly StoredBatch[], damaged: readonly DamagedRecord[]) => void;
  /** The log has everything that was on the disk. Returns whether it confirms the snapshot. */
  readonly read: () => boolean;
  readonly delivered: () => Deliveries;
  readonly newDocuments: () => Documents;
  /** The snapshot and the log differ. */
  readonly refuted: () => void;
  readonly proven: () => void;
}

export class SnapshotProof {
  readonly #context: SnapshotProofContext;
  readonly #snapshot: ReadonlyVectorClock;
  readonly #saved: SavedDocuments;
  readonly #of: number;
  #phase: 'reading' | 'replaying' | 'proven' | 'refuted' = 'reading';
  #token: Token | undefined;
  #after: BatchKey | undefined;
  #done = 0;
  #next = 0;
  #documents: Documents | undefined;

  constructor(context: SnapshotProofContext, snapshot: ReadonlyVectorClock, saved: SavedDocuments) {
    this.#context = context;
    this.#snapshot = snapshot;
    this.#saved = saved;
    this.#of = [...snapshot.values()].reduce((sum, count) => sum + count, 0);
  }

  get verification(): Verification {
    if (this.#phase === 'proven') return { type: 'verified' };
    if (this.#phase === 'refuted') return { type: 'refuted' };
    return { type: this.#phase, done: Math.min(this.#done, this.#of), of: this.#of };
  }

  /** Starts, unless it is running: at the beginning, and after the disk has not answered. */
  begin(): void {
    if (this.#token === undefined && !this.#isOver) this.#rest();
  }
  /** The documents are rebuilt from the log: nothing is left to prove. */
  stop(): void {
    if (!this.#isOver) this.#end('proven');
  }
  get #isOver(): boolean {
    return this.#phase === 'proven' || this.#phase === 'refuted';
  }

  /** The thread is idle, so a slice can run. */
  idle(token: Token): void {
    if (token !== this.#token) return;
    if (this.#phase === 'reading') {
      this.#token = this.#context.newToken();
      this.#context.ask(this.#token, this.#after);
    } else this.#replay();
  }

  /** Whether the answer was to us. */
  answered(token: Token, step: ScrubStep): boolean {
    if (token !== this.#token) return false;
    if (!step.ok) {
      this.#token = undefined;
      return true;
    }
    this.#context.load(step.whole, step.damaged);
    this.#done += step.whole.length;
    this.#after = step.next;
    if (step.next === undefined) {
      this.#phase = 'replaying';
      this.#done = 0;
      if (!this.#context.read()) {
        this.#end('refuted');
        this.#context.refuted();
        return true;
      }
    }
    this.#rest();
    return true;
  }

  #replay(): void {
    const delivered = this.#context.delivered();
    const documents = (this.#documents ??= this.#context.newDocuments());
    for (let bytes = 0; bytes < replayBytes && this.#done < this.#of; this.#next++) {
      const batch = delivered.at(this.#next);
      if (batch === undefined) break;
      if (batch.sequence >= (this.#snapshot.get(batch.replicaId) ?? 0)) continue;
      this.#done++;
      bytes += batch.bytes.length;
      const nothing = (): void => undefined;
      documents.apply(batch, nothing, nothing);
    }
    if (this.#done < this.#of || !documents.saveSome()) {
      this.#rest();
      return;
    }
    const { texts, documents: values } = documents.save();
    const isBorneOut = areEqual(texts, this.#saved.texts) && areEqual(values, this.#saved.documents);
    this.#end(isBorneOut ? 'proven' : 'refuted');
    if (isBorneOut) this.#context.proven();
    else this.#context.refuted();
  }

  #rest(): void {
    this.#token = this.#context.newToken();
    this.#context.rest(this.#token);
  }
  #end(phase: 'proven' | 'refuted'): void {
    this.#phase = phase;
    this.#token = undefined;
    this.#documents = undefined;
  }
}

function areEqual(
  one: ReadonlyMap<DocumentId, Uint8Array>,
  other: ReadonlyMap<DocumentId, Uint8Array>,
): boolean {
  if (one.size !== other.size) return false;
  for (const [id, bytes] of one) {
    const there = other.get(id);
    if (there === undefined || !equalBytes(bytes, there)) return false;
  }
  return true;
}
