/**
 * Resumes a long message whose link has broken (NET180). Sync asks for a lost message again, and the answer has
 * the same bytes. On a line that breaks more often than such a message takes, it would never arrive.
 *
 * So the receiver keeps the prefix that it has, and offers its length and digest on each link. A sender whose
 * message begins with that prefix sends only the rest. It hashes its own bytes, so any peer can continue what
 * another began, and no peer can put bytes in front of another's message. A link that never breaks hashes nothing.
 *
 *     offer        = a0 digest length
 *     continuation = a1 kind digest rest
 *
 * A prefix leaves out the message's first byte, its `kind`: a batch that was pushed is sent again as an answer.
 *
 * It is pure: the caller passes the time in.
 */
import { concatBytes, equalBytes } from '../base/bytes.ts';
import { decode, Writer } from '../base/codec.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { messageBytesMax } from '../base/limits.ts';

const offerTag = 0xa0;
const continuationTag = 0xa1;
const digestBytes = 16;
const continuationHeaderBytes = 2 + digestBytes;
/** One for each of the last links that broke, or of the messages that broke on one. */
const prefixesMax = 4;
const prefixKeptMs = 10 * 60_000;
/** The broken message is among the first that are asked for again. Each comparison hashes the offered length. */
const comparisonsMax = 16;

interface Prefix {
  readonly bytes: Uint8Array;
  readonly digest: Uint8Array;
  readonly brokenMs: number;
}

interface Offer {
  readonly digest: Uint8Array;
  readonly length: number;
  comparisonsLeft: number;
}

const digestOf = (prefix: Uint8Array): Uint8Array => nobleCrypto.sha256(prefix).subarray(0, digestBytes);

/** The first byte of the message that these bytes begin or continue. */
export const kindOf = (bytes: Uint8Array): number => bytes[bytes[0] === continuationTag ? 1 : 0] ?? 0;

/** What has arrived of broken messages, from all links. */
export class Prefixes {
  /** The oldest first. */
  #all: readonly Prefix[] = [];

  get all(): readonly Prefix[] {
    return this.#all;
  }

  /** `arrived`: the beginning of a message, or of a continuation. */
  add(arrived: Uint8Array, nowMs: number): void {
    const bytes = this.complete(arrived)?.subarray(1);
    if (bytes !== undefined)
      this.#all = [...this.#all, { bytes, digest: digestOf(bytes), brokenMs: nowMs }].slice(-prefixesMax);
  }

  /** Puts its prefix in front of a continuation, and forgets it. Undefined if that prefix is gone. */
  complete(message: Uint8Array): Uint8Array | undefined {
    if (message[0] !== continuationTag) return message;
    const named = message.subarray(2, continuationHeaderBytes);
    const prefix = this.#all.find(({ digest }) => equalBytes(digest, named));
    const rest = message.subarray(continuationHeaderBytes);
    if (prefix === undefined || 1 + prefix.bytes.length + rest.length > messageBytesMax) return undefined;
    this.#all = this.#all.filter(other => other !== prefix);
    return concatBytes(message.subarray(1, 2), prefix.bytes, rest);
  }

  expire(nowMs: number): void {
    if (nowMs - (this.#all[0]?.brokenMs ?? nowMs) >= prefixKeptMs) this.#all = this.#all.slice(1);
  }
}

/** One link's offers, in both directions. */
export class Offers {
  readonly #sent = new WeakSet<Prefix>();
  #received: Offer[] = [];

  /** The offers that this link has not carried yet. They must go ahead of the next request. */
  due({ all }: Prefixes): Uint8Array[] {
    return all.flatMap(prefix => {
      if (this.#sent.has(prefix)) return [];
      this.#sent.add(prefix);
      return [new Writer().byte(offerTag).bytes(prefix.digest).varUint(prefix.bytes.length).finish()];
    });
  }

  /** False if the message is no offer. */
  receive(message: Uint8Array): boolean {
    if (message[0] !== offerTag) return false;
    const offer = decode(message.slice(1), reader => ({
      digest: reader.bytes(digestBytes),
      length: reader.varUint(messageBytesMax),
      comparisonsLeft: comparisonsMax,
    }));
    const isUseful = offer.ok && offer.value.length > continuationHeaderBytes;
    if (isUseful) this.#received = [...this.#received, offer.value].slice(-prefixesMax);
    return offer.ok;
  }

  /** What to send in place of `message`. An offer is used once, so a continuation that fails is sent whole next time. */
  shorten(message: Uint8Array): Uint8Array {
    for (const offer of this.#received.toReversed()) {
      const { digest, length } = offer;
      if (offer.comparisonsLeft === 0 || message.length <= 1 + length) continue;
      offer.comparisonsLeft--;
      if (!equalBytes(digestOf(message.subarray(1, 1 + length)), digest)) continue;
      offer.comparisonsLeft = 0;
      return concatBytes(
        Uint8Array.of(continuationTag, kindOf(message)),
        digest,
        message.subarray(1 + length),
      );
    }
    return message;
  }
}
