/**
 * Verifies a shared checkpoint, the signed state from which a joiner has started: replays the history that it
 * covers in its signer's order, and compares the result (START2). It has a log and documents of its own and
 * takes only plain data, so it can run in a Worker. Signatures are checked before a batch gets here.
 */
import { assert } from '../../base/assert.ts';
import { equalBytes, toHex } from '../../base/bytes.ts';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { packBatchesMax } from '../../base/limits.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { BatchLog } from '../../sync/batch-log.ts';
import { type Batch, decodeBatch, isPack } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { generationOf } from '../../sync/generation.ts';
import { carriedBy } from '../../sync/access/carried.ts';
import { decodePack, proofsIn } from '../../sync/packs/pack.ts';
import { type LogEnd, encodeSpaceState } from '../disk/snapshot.ts';
import type { DocumentEngine } from '../documents/document-engine.ts';
import { Documents } from '../documents/documents.ts';
import type { UnverifiedRange } from './adopt-checkpoint.ts';
import { BatchIndex } from './batch-index.ts';
import { sizeClasses } from './index-format.ts';
import { isRecord } from './checkpoint.ts';
import { type SharedCheckpoint, decodeShared } from './shared-checkpoint.ts';

export interface VerifierSetup {
  readonly spaceId: SpaceId;
  readonly checkpoint: Uint8Array;
  readonly generation: number;
  readonly indexKey: Uint8Array;
  readonly held: UnverifiedRange['held'];
}

export type Verdict =
  /** `clock`: what has been replayed. */
  | {
      readonly type: 'needs';
      readonly next: Numbered;
      readonly clock: ReadonlyVectorClock;
      readonly done: number;
    }
  /** `fingerprints`: of the unverified batches, for `BatchIndex.fill`. */
  | { readonly type: 'true'; readonly fingerprints: Uint8Array }
  /** The batches that the checkpoint names give another state. */
  | { readonly type: 'false' }
  /** The history has other batches than it names. A fork can do that to an honest signer. */
  | { readonly type: 'other-history' };

/** What must be checked before a pack is stored. */
export interface PackOutline {
  readonly key: string;
  /** As `proofsIn`. */
  readonly proofs: readonly Uint8Array[];
}

/** Packs stay unpacked between `outline` and `replay`. */
const unpackedMax = 3;
const ignore = (): void => undefined;

export class Verifier {
  readonly #setup: VerifierSetup;
  readonly #shared: SharedCheckpoint;
  readonly #log: BatchLog;
  readonly #index: BatchIndex;
  /** An index of the unverified batches only. */
  readonly #unverified: BatchIndex;
  readonly #documents: Documents;
  readonly #records: BatchId[] = [];
  /** By the hash of a pack. */
  readonly #unpacked = new Map<string, readonly Batch[]>();
  /** For each log, by sequence: batches whose turn has not come. */
  readonly #ahead: ReadonlyMap<ReplicaId, Map<number, Batch>>;

  constructor(setup: VerifierSetup, engine: DocumentEngine) {
    const { spaceId, checkpoint, generation, indexKey } = setup;
    const shared = decodeShared(nobleCrypto, spaceId, checkpoint);
    assert(shared.ok, 'an adopted checkpoint can be decoded');
    const log = new BatchLog(nobleCrypto, {
      isRoot: batch => batch.sequence === 0 && generationOf(batch) < generation,
      holdsBack: (_, forkIndex) => forkIndex !== undefined,
    });
    this.#setup = setup;
    this.#shared = shared.value;
    this.#log = log;
    this.#index = new BatchIndex(log, indexKey);
    this.#unverified = new BatchIndex(log, indexKey);
    this.#ahead = new Map(shared.value.state.logs.map(({ replicaId }) => [replicaId, new Map()]));
    log.delivered.useStoredIndex(this.#index);
    this.#documents = new Documents(
      '0'.repeat(32) as ReplicaId,
      engine,
      { stamp: () => shared.value.state.stamp },
      (batch, section) => (generation > 0 ? carriedBy(batch, section, log) : []),
    );
  }

  /** Undefined unless it is a pack of this space. */
  outline(bytes: Uint8Array): PackOutline | undefined {
    const batches = this.#unpack(bytes);
    const key = batches[0]?.spaceId === this.#setup.spaceId ? batches[0].pack?.key : undefined;
    return key === undefined
      ? undefined
      : { key, proofs: proofsIn(batches).map(proof => proof.bytes.slice()) };
  }

  /** Goes on as far as it can with these packs and single batches. */
  replay(items: readonly Uint8Array[]): Verdict {
    const log = this.#log;
    const index = this.#index;
    const { order, state } = this.#shared;
    for (const item of items)
      for (const batch of this.#unpack(item))
        if (batch.sequence >= (log.clock.get(batch.replicaId) ?? 0))
          this.#ahead.get(batch.replicaId)?.set(batch.sequence, batch);
    log.delivered.letGo(index.size - packBatchesMax);
    while (index.size < order.length) {
      const { replicaId } = state.logs[Math.floor((order[index.size] as number) / sizeClasses)] as LogEnd;
      const sequence = log.clock.get(replicaId) ?? 0;
      const ahead = this.#ahead.get(replicaId);
      const batch = ahead?.get(sequence);
      if (batch === undefined)
        return { type: 'needs', next: { replicaId, sequence }, clock: new Map(log.clock), done: index.size };
      ahead?.delete(sequence);
      if (!this.#ingest(batch)) return { type: 'other-history' };
    }
    if (state.logs.some(({ replicaId, id }) => log.tailOf(replicaId)?.id !== id))
      return { type: 'other-history' };
    return this.#isAsClaimed()
      ? { type: 'true', fingerprints: this.#unverified.fingerprints(0, this.#unverified.size) }
      : { type: 'false' };
  }

  #ingest(batch: Batch): boolean {
    if (this.#log.admit(batch, ignore) !== 'delivered') return false;
    const held = this.#setup.held.get(batch.replicaId);
    this.#index.add(batch);
    if (batch.sequence >= (held?.count ?? 0)) this.#unverified.add(batch);
    if (isRecord(batch)) this.#records.push(batch.id);
    this.#documents.apply(batch, ignore, ignore);
    return held?.count !== batch.sequence + 1 || held.id === batch.id;
  }

  #isAsClaimed(): boolean {
    const { state, order, records } = this.#shared;
    const log = this.#log;
    const entries = this.#index.order;
    const logs = state.logs.map(end => ({ ...end, ...log.tailOf(end.replicaId) }));
    const replayed = {
      ...state,
      logs,
      frontier: [...log.frontier].sort(),
      documents: this.#documents.save(),
    };
    return (
      equalBytes(
        encodeSpaceState(replayed),
        encodeSpaceState({ ...state, frontier: state.frontier.toSorted() }),
      ) &&
      order.every((entry, logIndex) => entry === entries[logIndex]) &&
      records.map(({ id }) => id).join() === this.#records.join()
    );
  }

  #unpack(item: Uint8Array): readonly Batch[] {
    if (!isPack(item))
      return [decodeBatch(nobleCrypto, item)].flatMap(batch => (batch.ok ? batch.value : []));
    const hash = toHex(nobleCrypto.sha256(item));
    if (!this.#unpacked.has(hash)) {
      const batches = decodePack(nobleCrypto, item);
      this.#unpacked.set(hash, batches.ok ? batches.value : []);
      for (const oldest of this.#unpacked.keys())
        if (this.#unpacked.size > unpackedMax) this.#unpacked.delete(oldest);
    }
    return this.#unpacked.get(hash) ?? [];
  }
}
