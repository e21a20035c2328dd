/**
 * Decides which peers get the **past**: the batches below the floor, where the logs ended when the reading link
 * was made (READER2). A writer shows in its hello that it has the writers' secret. Its entry in the access
 * list would not do, since a joiner needs the past first.
 */
import { concatBytes, equalBytes, fromHex, utf8 } from '../../base/bytes.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { covers } from '../../clocks/vector-clock.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { decodeBatch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import { helloProofBytes } from '../../sync/messages.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Link } from './peers.ts';

/** A causally closed set of batches is identified by its heads. */
export const headsRootOf = (crypto: Crypto, heads: Iterable<BatchId>): Uint8Array =>
  crypto.hashParts('peerloom/heads', [...heads].sort().map(fromHex));

export class Past {
  /** For our hello. Undefined on a reader, and where all members have one secret. */
  readonly proof: Uint8Array | undefined;
  readonly #config: ReplicaConfig;
  readonly #log: BatchLog;

  constructor(config: ReplicaConfig, log: BatchLog) {
    this.#config = config;
    this.#log = log;
    const { gate, replicaId } = config;
    this.proof = gate?.hidesPast === true && !gate.isAboveFloor ? this.#proofOf(replicaId) : undefined;
  }

  get floor(): Floor | undefined {
    return this.#config.gate?.floor;
  }

  /** The handshake has proven the replica id, so nobody else can use its proof. */
  #proofOf(replicaId: ReplicaId): Uint8Array {
    const { crypto, keys } = this.#config;
    const message = concatBytes(utf8('peerloom/writer/v1'), fromHex(replicaId));
    return crypto.hmacSha256(keys.storage, message).subarray(0, helloProofBytes);
  }

  /** A reader cannot check a proof, and has no past to give away. */
  isProved(peer: ReplicaId, proof: Uint8Array | undefined): boolean {
    if (this.#config.gate?.hidesPast !== true) return true;
    return proof !== undefined && (this.proof === undefined || equalBytes(proof, this.#proofOf(peer)));
  }

  /** Whether both ends have whole logs. */
  isSharedWith(link: Link): boolean {
    return link.hasPast && this.#config.gate?.isAboveFloor !== true;
  }

  mayGive(link: Link, batch: Numbered): boolean {
    return link.hasPast || this.#config.gate?.isWithheld(batch, this.#log) !== true;
  }
  mayPush(link: Link, bytes: Uint8Array): boolean {
    if (link.hasPast) return true;
    const batch = decodeBatch(this.#config.crypto, bytes);
    return batch.ok && this.mayGive(link, batch.value);
  }
  /** No batch before this log index may go to that peer. */
  firstFor(link: Link): number {
    if (link.hasPast) return 0;
    return this.floor ? this.#log.firstBeyond(this.floor.clock) : this.#log.delivered.length;
  }

  /** A reader's clock counts the past, which it cannot give, and on which all that it has builds. */
  canServe({ hasPast }: Pick<Link, 'hasPast'>): boolean {
    if (hasPast) return this.#config.gate?.isAboveFloor !== true || this.floor !== undefined;
    return this.floor !== undefined && covers(this.#log.clock, this.floor.clock);
  }
  /** Whether a peer can serve us, be it a reader or a writer. */
  get canAnyoneServe(): boolean {
    return this.#config.gate?.hidesPast !== true || this.canServe({ hasPast: false });
  }
}
