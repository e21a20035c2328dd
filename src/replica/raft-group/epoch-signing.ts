/**
 * Signing what begins an epoch, and checking what others say has begun one. What is heard counts
 * only under the locks in force, from a device that may write, and above what we go by.
 */
import { fromHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { compareEpochs, type EpochRecord } from '../../consensus/voters/epoch.ts';
import type { Token } from '../effects.ts';
import { signedBytes, type Charter, type UnsignedCharter } from './epoch-record.ts';
import type { GroupHost } from './config.ts';
import { locksHashOf, mayWrite } from './writers.ts';

/**
 * Charters whose signatures are being checked. There is one in honest use; what is not heard now is
 * said again.
 */
const verifyingMax = 4;

export class CharterSigning {
  readonly #host: GroupHost;
  readonly #own: () => Charter | undefined;
  readonly #follow: (charter: Charter) => void;
  #signing:
    | {
        readonly token: Token;
        readonly signed: (charter: Charter) => void;
        readonly charter: UnsignedCharter;
      }
    | undefined;
  readonly #verifying = new Map<Token, { readonly charter: Charter; readonly from: ReplicaId }>();

  /** `own`: of the epoch that we go by; `follow`: there is a higher one, and it is signed. */
  constructor(host: GroupHost, own: () => Charter | undefined, follow: (charter: Charter) => void) {
    this.#host = host;
    this.#own = own;
    this.#follow = follow;
  }

  get isSigning(): boolean {
    return this.#signing !== undefined;
  }
  /** `signed` is called unless that fails, or a higher epoch is heard of before. */
  sign(record: EpochRecord, signed: (charter: Charter) => void): void {
    const { crypto, spaceId } = this.#host;
    const token = this.#host.newToken();
    const charter = { record, locksHash: locksHashOf(this.#host) };
    this.#signing = { token, charter, signed };
    this.#host.emit({ type: 'sign', token, message: signedBytes(crypto, spaceId, charter) });
  }
  /** False: this was not ours to answer. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    if (this.#signing?.token !== token) return false;
    const { charter, signed } = this.#signing;
    this.#signing = undefined;
    if (signature !== undefined) signed({ ...charter, signature });
    return true;
  }

  heard(charter: Charter, from: ReplicaId): void {
    const { record, signature } = charter;
    if (!this.#isAbove(charter) || this.#verifying.size >= verifyingMax) return;
    for (const { charter: waiting } of this.#verifying.values())
      if (compareEpochs(record, waiting.record) <= 0) return;
    const { crypto, spaceId } = this.#host;
    const token = this.#host.newToken();
    this.#verifying.set(token, { charter, from });
    const message = signedBytes(crypto, spaceId, charter);
    this.#host.emit({ type: 'verify', token, deviceKey: fromHex(record.signer), signature, message });
  }
  /** False: this was not ours to answer. */
  verified(token: Token, holds: boolean): boolean {
    const waiting = this.#verifying.get(token);
    if (waiting === undefined) return false;
    this.#verifying.delete(token);
    const { charter, from } = waiting;
    if (!holds) this.#host.refuse('agreement: signature of an epoch', from);
    if (!holds || !this.#isAbove(charter)) return true;
    // Whatever we were about to sign is of a lower one, unless it is higher: then it is heard of by
    // all the same.
    this.#signing = undefined;
    this.#follow(charter);
    return true;
  }
  #isAbove({ record, locksHash }: Charter): boolean {
    if (locksHash !== locksHashOf(this.#host) || !mayWrite(this.#host, record.signer)) return false;
    const own = this.#own();
    // Ours is from before these locks, and its number says nothing any more.
    if (own === undefined || own.locksHash !== locksHash) return true;
    return compareEpochs(record, own.record) > 0;
  }
}
