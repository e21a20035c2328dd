/**
 * Signs our own epoch records, and verifies those of peers. Such a record begins an epoch, one life of the
 * Raft group, and members join (**follow**) the highest. A received record counts only under the access lists
 * in force, from a device that may write, with the mandate that it claims (mandate.ts), and if it outranks
 * ours.
 */
import { fromHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Token } from '../effects.ts';
import { signedBytes, type SignedEpochRecord, type UnsignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupHost } from './config.ts';
import { authorityOf, compareEpochRecords, type Mandates } from './mandate.ts';
import { accessHashOf, mayWrite } from './writers.ts';

/**
 * Epoch records whose signatures are being checked. Honest use needs one; a record that is dropped is sent
 * again.
 */
const verifyingMax = 4;

/** What the signing needs of the member. */
interface Epochs {
  /** The record of our current epoch. */
  own(): SignedEpochRecord | undefined;
  /** Whether our epoch, which is from before the access lists in force, will be renewed above this authority. */
  holdsOut(authority: number): boolean;
  /** Called with a verified higher record. */
  follow(epochRecord: SignedEpochRecord): void;
}
interface Verification {
  readonly epochRecord: SignedEpochRecord;
  readonly from: ReplicaId;
  /** One for each signature that is still being checked. */
  readonly tokens: Set<Token>;
  holds: boolean;
}

export class EpochSigning {
  readonly #host: RaftGroupHost;
  readonly #mandates: Mandates;
  readonly #epochs: Epochs;
  #signing:
    | {
        readonly token: Token;
        readonly signed: (epochRecord: SignedEpochRecord) => void;
        readonly epochRecord: UnsignedEpochRecord;
      }
    | undefined;
  readonly #verifying = new Set<Verification>();

  constructor(host: RaftGroupHost, mandates: Mandates, epochs: Epochs) {
    this.#host = host;
    this.#mandates = mandates;
    this.#epochs = epochs;
  }

  get isSigning(): boolean {
    return this.#signing !== undefined;
  }
  /** `signed` is called unless that fails, or a higher epoch arrives first. */
  sign(unsigned: UnsignedEpochRecord, signed: (epochRecord: SignedEpochRecord) => void): void {
    const { crypto, spaceId } = this.#host;
    const token = this.#host.newToken();
    const epochRecord = { ...unsigned, accessHash: accessHashOf(this.#host) };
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
    if (!this.#isAbove(epochRecord) || this.#verifying.size >= verifyingMax) return;
    for (const { epochRecord: waiting } of this.#verifying)
      if (compareEpochRecords(epochRecord, waiting) <= 0) return;
    if (!this.#mandates.isAuthorized(epochRecord)) {
      this.#host.refuse('agreement: takeover by no admin', from);
      return;
    }
    const tokens = new Set<Token>();
    this.#verifying.add({ epochRecord, from, tokens, holds: true });
    for (const { key, message, signature } of this.#mandates.claimsOf(epochRecord)) {
      const token = this.#host.newToken();
      tokens.add(token);
      this.#host.emit({ type: 'verify', token, deviceKey: fromHex(key), signature, message });
    }
  }
  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    const waiting = [...this.#verifying].find(({ tokens }) => tokens.has(token));
    if (waiting === undefined) return false;
    waiting.tokens.delete(token);
    waiting.holds &&= holds;
    if (waiting.tokens.size > 0) return true;
    this.#verifying.delete(waiting);
    const { epochRecord, from } = waiting;
    if (!waiting.holds) this.#host.refuse('agreement: signature of an epoch', from);
    if (!waiting.holds || !this.#isAbove(epochRecord)) return true;
    // We follow this record, so the one that we were about to sign is abandoned.
    this.#signing = undefined;
    this.#epochs.follow(epochRecord);
    return true;
  }
  #isAbove(epochRecord: SignedEpochRecord): boolean {
    const { record, accessHash } = epochRecord;
    if (accessHash !== accessHashOf(this.#host) || !mayWrite(this.#host, record.signer)) return false;
    const own = this.#epochs.own();
    if (own === undefined) return true;
    // Ours is from before these access lists, so its epoch number no longer counts.
    if (own.accessHash !== accessHash) return !this.#epochs.holdsOut(authorityOf(epochRecord));
    return compareEpochRecords(epochRecord, own) > 0;
  }
}
