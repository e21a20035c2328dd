/**
 * Carries transient packets to members with whom the sender has no link.
 *
 * The sender signs an envelope, since whoever passes it on could otherwise speak for anyone, and it
 * floods the overlay. A route would be cheaper, but could lead through a member that does not
 * forward, such as a tab of the app. Each member passes envelopes on in the order of their arrival,
 * so one high-water mark for each sender stops duplicates and keeps the order.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { TokenBucket } from '../../base/token-buckets.ts';
import type { Overlay } from './overlay.ts';
import { receivedRate } from './rates.ts';
import { decodeEnvelope, encodeEnvelope, signedPartOf } from './envelope.ts';
import type { Envelope } from './wire.ts';

/** Limits the envelopes of one neighbour that wait to be verified. */
const verifyingBytesMax = 4 * 1024 * 1024;
/** A sender's messages, and its states. */
const envelopeRate = { ...receivedRate, perSecond: receivedRate.perSecond + 10 };

/** @internal */
export interface ForwardingHost {
  readonly overlay: Overlay;
  sendToNeighbours(bytes: Uint8Array, except: ReadonlySet<ReplicaId>): void;
  deliver(envelope: Envelope): void;
}

interface Sender {
  readonly session: string;
  /** The sequence number of its last accepted envelope. */
  sequence: number;
  readonly allowance: TokenBucket;
  /** By sequence, with those who are known to have it. */
  readonly verifying: Map<number, { readonly bytes: Uint8Array; readonly holders: Set<ReplicaId> }>;
}

/** @internal */
export class Forwarding {
  readonly #host: ForwardingHost;
  readonly #senders = new Map<ReplicaId, Sender>();
  readonly #verifyingBytes = new Map<ReplicaId, number>();
  #sequence = 0;
  /** Signatures are made and checked side by side, and used in order. */
  #queue: Promise<void> = Promise.resolve();

  constructor(host: ForwardingHost) {
    this.#host = host;
  }

  /** `to`: the sessions of a message's recipients. */
  send(packet: Uint8Array, to: readonly string[]): void {
    const { overlay } = this.#host;
    const bytes = encodeEnvelope({ ...overlay.self(), sequence: ++this.#sequence, to }, packet);
    this.#inOrder(overlay.sign(signedPartOf(bytes)), signature => {
      if (signature === undefined) return;
      bytes.set(signature, bytes.length - signature.length);
      this.#host.sendToNeighbours(bytes, new Set());
    });
  }

  receive(neighbour: ReplicaId, bytes: Uint8Array): void {
    const decoded = decodeEnvelope(bytes);
    if (!decoded.ok) return;
    const { overlay } = this.#host;
    const { from, session, sequence, signature } = decoded.value;
    const member = overlay.memberOf(from);
    if (member?.session !== session || from === overlay.self().from) return;
    const sender = this.#senderOf(from, session);
    if (sequence <= sender.sequence) return;
    const copy = sender.verifying.get(sequence);
    if (copy !== undefined && equalBytes(copy.bytes, bytes)) {
      copy.holders.add(neighbour);
      return;
    }
    if (!this.#reserve(neighbour, bytes.length)) return;
    const holders = new Set([from, neighbour]);
    sender.verifying.set(sequence, { bytes, holders });
    this.#inOrder(overlay.verify(member.deviceKey, signedPartOf(bytes), signature), isValid => {
      this.#reserve(neighbour, -bytes.length);
      sender.verifying.delete(sequence);
      if (!isValid || sequence <= sender.sequence) return;
      sender.sequence = sequence;
      if (sender.allowance.take(envelopeRate, 1, performance.now()) > 0) return;
      this.#host.sendToNeighbours(bytes, holders);
      this.#host.deliver(decoded.value);
    });
  }

  #senderOf(from: ReplicaId, session: string): Sender {
    let sender = this.#senders.get(from);
    if (sender?.session !== session) {
      const allowance = new TokenBucket();
      this.#senders.set(from, (sender = { session, sequence: 0, allowance, verifying: new Map() }));
    }
    return sender;
  }
  #reserve(neighbour: ReplicaId, bytes: number): boolean {
    const total = (this.#verifyingBytes.get(neighbour) ?? 0) + bytes;
    if (total <= verifyingBytesMax) this.#verifyingBytes.set(neighbour, total);
    return total <= verifyingBytesMax;
  }
  #inOrder<T>(work: Promise<T>, use: (result: T) => void): void {
    this.#queue = this.#queue.then(async () => use(await work));
  }
}
