/**
 * Validates the batches that peers send: format, space, certificate and Ed25519 signature, before a batch is
 * held, let alone applied. The bytes that wait for verification are bounded, since their sender is untrusted
 * until then. Dropping a batch for lack of room loses nothing: sync requests it again.
 *
 * Batches of one message are passed on together, once the last signature is checked. So sixty batches of a
 * history change a shown text once, and not sixty times.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { decodeBatch, isPack, signedMessage, type Batch } from '../../sync/batch.ts';
import { certificateHolds } from '../../sync/certificate.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Effect, Token } from '../effects.ts';
import { packsQueuedMax } from '../../base/limits.ts';
import { checkpointMessage } from '../history/history.ts';

/** Bytes whose signatures may be under way before further batches are dropped. */
export const verifyingBytesMax = 8 * 1024 * 1024;
/**
 * Bytes that may wait for their log's certificate. They count apart, since the certificate may
 * never come.
 */
export const uncertifiedBytesMax = 2 * 1024 * 1024;

/** For flow control, a pack counts as this much more than its bytes. */
const packWeightBytes = 96 * 1024;

/** A certificate follows its pack closely, or never comes. */
const deferredPacksMax = 16;

/** A pack, or a piece of a checkpoint. */
export const isPacked = (item: Uint8Array): boolean => isPack(item) || item[0] === checkpointMessage;

export interface InboxContext {
  readonly config: ReplicaConfig;
  readonly log: BatchLog;
  /** The key of a log whose certificate was delivered. */
  readonly deviceKeyOf: (replicaId: ReplicaId) => Uint8Array | undefined;
  readonly newToken: () => Token;
  readonly emit: (effect: Effect) => void;
  readonly refuse: (reason: string, from: ReplicaId) => void;
  /** The log knows it, but neither disk nor memory has it any more. */
  readonly isLost: (batch: Batch) => boolean;
  /** Its signature does not hold. */
  readonly forged: (received: Received) => void;
}

/** Batches of others on their way into the log. */
export interface InboxUsage {
  /** Their signatures are being checked; at most `verifyingBytesMax`. */
  readonly verifyingBytes: number;
  /** The certificate of their log is missing; at most `uncertifiedBytesMax`. */
  readonly uncertifiedBytes: number;
  /**
   * They wait for what they build on; at most `waitingBatchesMax` and `waitingBytesMax`, plus what
   * the disk brought.
   */
  readonly waitingBatches: number;
  readonly waitingBytes: number;
}

export interface Received {
  readonly batch: Batch;
  readonly from: ReplicaId;
}

/** Batches that came together and are handed on together. */
interface MessageBatches {
  /** Signatures that are still being checked. */
  left: number;
  readonly sound: Received[];
}

export interface ReceivedPack {
  readonly bytes: Uint8Array;
  readonly from: ReplicaId;
}

export class Inbox {
  /** The replica's `History` takes them from here, the oldest first. Pieces of a checkpoint queue here too. */
  readonly packs: ReceivedPack[] = [];
  readonly #context: InboxContext;
  readonly #verifying = new Map<Token, { readonly received: Received; readonly group: MessageBatches }>();
  #verifyingBytes = 0;
  /** Batches that came before their log's certificate. */
  readonly #uncertified = new Map<ReplicaId, Map<BatchId, Received>>();
  #uncertifiedBytes = 0;
  /** Packs with runs of logs whose certificates are missing, the oldest first. */
  readonly #deferredPacks = new Map<ReceivedPack, ReadonlySet<ReplicaId>>();

  constructor(context: InboxContext) {
    this.#context = context;
  }

  get verifyingBytes(): number {
    return this.packs.reduce((sum, { bytes }) => sum + bytes.length + packWeightBytes, this.#verifyingBytes);
  }
  /** No single batch is being checked. */
  get isIdle(): boolean {
    return this.#verifyingBytes === 0;
  }
  get uncertifiedBytes(): number {
    return this.#uncertifiedBytes;
  }

  /**
   * Receives the batches of one message. Returns each one decoded but unverified; undefined for a pack or a
   * malformed one.
   */
  receive(batches: readonly Uint8Array[], from: ReplicaId): readonly (Batch | undefined)[] {
    const group: MessageBatches = { left: 0, sound: [] };
    return batches.map(bytes => {
      if (isPacked(bytes)) {
        const { length } = this.packs;
        if (length < packsQueuedMax && this.verifyingBytes - length * packWeightBytes < verifyingBytesMax)
          this.packs.push({ bytes: bytes.slice(), from });
        else this.#context.refuse('batch: overflow', from);
        return undefined;
      }
      // The channel owns the frame's buffer, so we keep a copy of this batch alone.
      const decoded = decodeBatch(this.#context.config.crypto, bytes.slice());
      if (decoded.ok) this.#examine(decoded.value, from, group);
      else this.#context.refuse(`batch: ${decoded.reason}`, from);
      return decoded.ok ? decoded.value : undefined;
    });
  }

  /**
   * One signature has been checked. If it was the last of its message, returns the batches of that
   * message whose signatures hold.
   */
  verified(token: Token, holds: boolean): readonly Received[] {
    const asked = this.#verifying.get(token);
    if (asked === undefined) return [];
    this.#verifying.delete(token);
    const { received, group } = asked;
    this.#verifyingBytes -= received.batch.bytes.length;
    group.left--;
    if (holds) group.sound.push(received);
    else {
      this.#context.refuse('batch: signature', received.from);
      this.#context.forged(received);
    }
    return group.left === 0 ? group.sound : [];
  }

  /** Queues the pack again once one of these logs is certified. */
  deferPack(pack: ReceivedPack, logs: ReadonlySet<ReplicaId>): void {
    this.#deferredPacks.set(pack, logs);
    for (const oldest of this.#deferredPacks.keys())
      if (this.#deferredPacks.size > deferredPacksMax) this.#deferredPacks.delete(oldest);
  }

  /** This log's certificate is here: what came before it can be verified. */
  certified(replicaId: ReplicaId): void {
    const due = [...this.#deferredPacks].flatMap(([pack, logs]) => (logs.has(replicaId) ? pack : []));
    for (const pack of due) this.#deferredPacks.delete(pack);
    // The first pack is being unpacked, and the others may build on these.
    this.packs.splice(1, 0, ...due);
    const held = this.#uncertified.get(replicaId);
    this.#uncertified.delete(replicaId);
    const group: MessageBatches = { left: 0, sound: [] };
    for (const received of held?.values() ?? []) {
      this.#uncertifiedBytes -= received.batch.bytes.length;
      this.#verify(received, group);
    }
  }

  #examine(batch: Batch, from: ReplicaId, group: MessageBatches): void {
    const { config, log, refuse, isLost } = this.#context;
    if (batch.spaceId !== config.keys.spaceId) refuse('batch: another space', from);
    else if ((log.has(batch.id, batch) && !isLost(batch)) || log.isWaiting(batch.id)) return;
    else if (config.gate?.isAside(batch.id) === true && !isLost(batch)) return;
    else if (this.#verifyingBytes + batch.bytes.length > verifyingBytesMax) refuse('batch: overflow', from);
    else if (
      batch.body.type === 'certificate' &&
      !certificateHolds(config.crypto, config.keys, batch, config.gate !== undefined)
    ) {
      refuse('batch: certificate', from);
    } else this.#verify({ batch, from }, group);
  }

  #verify(received: Received, group: MessageBatches): void {
    const { deviceKeyOf, newToken, emit } = this.#context;
    const { id, replicaId, body, signature, bytes } = received.batch;
    // The replica id is a hash of the device key, so we can trust the key of a valid certificate at
    // once.
    const deviceKey = body.type === 'certificate' ? body.deviceKey : deviceKeyOf(replicaId);
    if (deviceKey === undefined) {
      this.#awaitCertificate(received);
      return;
    }
    this.#verifyingBytes += bytes.length;
    group.left++;
    const token = newToken();
    this.#verifying.set(token, { received, group });
    emit({ type: 'verify', token, deviceKey, signature, message: signedMessage(id) });
  }

  #awaitCertificate(received: Received): void {
    const { batch, from } = received;
    const held = this.#uncertified.get(batch.replicaId) ?? new Map<BatchId, Received>();
    if (held.has(batch.id)) return;
    if (this.#uncertifiedBytes + batch.bytes.length > uncertifiedBytesMax) {
      this.#context.refuse('batch: overflow', from);
      return;
    }
    this.#uncertifiedBytes += batch.bytes.length;
    this.#uncertified.set(batch.replicaId, held.set(batch.id, received));
  }
}
