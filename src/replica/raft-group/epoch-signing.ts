/**
 * Signs our own epoch records, and verifies those of peers. Such a record begins an epoch, one life of the
 * Raft group, and members join (**follow**) the highest. A received record counts only under the access lists
 * in force, from a device that may write, and if it outranks ours.
 */
import { fromHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { compareEpochs, type EpochRecord } from '../../consensus/voters/epoch.ts';
import type { Token } from '../effects.ts';
import { signedBytes, type SignedEpochRecord, type UnsignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupHost } from './config.ts';
import { accessHashOf, mayWrite } from './writers.ts';

/**
 * Epoch records whose signatures are being checked. Honest use needs one; a record that is dropped is sent
 * again.
 */
const verifyingMax = 4;

export class EpochSigning {
  readonly #host: RaftGroupHost;
  readonly #own: () => SignedEpochRecord | undefined;
  readonly #follow: (epochRecord: SignedEpochRecord) => void;
  #signing:
    | {
        readonly token: Token;
        readonly signed: (epochRecord: SignedEpochRecord) => void;
        readonly epochRecord: UnsignedEpochRecord;
      }
    | undefined;
  readonly #verifying = new Map<
    Token,
    { readonly epochRecord: SignedEpochRecord; readonly from: ReplicaId }
  >();

  /** `own`: the record of our current epoch. `follow`: called with a verified higher one. */
  constructor(
    host: RaftGroupHost,
    own: () => SignedEpochRecord | undefined,
    follow: (epochRecord: SignedEpochRecord) => void,
  ) {
    this.#host = host;
    this.#own = own;
    this.#follow = follow;
  }

  get isSigning(): boolean {
    return this.#signing !== undefined;
  }
  /** `signed` is called unless that fails, or a higher epoch arrives first. */
  sign(record: EpochRecord, signed: (epochRecord: SignedEpochRecord) => void): void {
    const { crypto, spaceId } = this.#host;
    const token = this.#host.newToken();
    const epochRecord = { record, accessHash: accessHashOf(this.#host) };
    this.#signing = { token, epochRecord, signed };
    this.#host.emit({ type: 'sign', token, message: signedBytes(crypto, spaceId, epochRecord) });
  }
  /** False if the token is not ours. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    if (this.#signing?.token !== token) return false;
    const { epochRecord, signed } = this.#signing;
    this.#signing = undefined;
    if (signature !== undefined) signed({ ...epochRecord, signature });
    return true;
  }

  received(epochRecord: SignedEpochRecord, from: ReplicaId): void {
    const { record, signature } = epochRecord;
    if (!this.#isAbove(epochRecord) || this.#verifying.size >= verifyingMax) return;
    for (const { epochRecord: waiting } of this.#verifying.values())
      if (compareEpochs(record, waiting.record) <= 0) return;
    const { crypto, spaceId } = this.#host;
    const token = this.#host.newToken();
    this.#verifying.set(token, { epochRecord, from });
    const message = signedBytes(crypto, spaceId, epochRecord);
    this.#host.emit({ type: 'verify', token, deviceKey: fromHex(record.signer), signature, message });
  }
  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    const waiting = this.#verifying.get(token);
    if (waiting === undefined) return false;
    this.#verifying.delete(token);
    const { epochRecord, from } = waiting;
    if (!holds) this.#host.refuse('agreement: signature of an epoch', from);
    if (!holds || !this.#isAbove(epochRecord)) return true;
    // We follow this record, so the one that we were about to sign is abandoned.
    this.#signing = undefined;
    this.#follow(epochRecord);
    return true;
  }
  #isAbove({ record, accessHash }: SignedEpochRecord): boolean {
    if (accessHash !== accessHashOf(this.#host) || !mayWrite(this.#host, record.signer)) return false;
    const own = this.#own();
    // Ours is from before these access lists, so its epoch number no longer counts.
    if (own === undefined || own.accessHash !== accessHash) return true;
    return compareEpochs(record, own.record) > 0;
  }
}
