/**
 * Receipts tell the sender, on the control lane, how much of the data lane has come (flow-window.ts
 * says why).
 *
 *     receipt = header total
 *     header  = 0x20: frame version 2 without flags
 *     total   = varint: bytes of frames and handshake since the channel opened
 *
 * They are totals, so the next one makes up for a lost one, and a late one says nothing. An end
 * with frame version 1 refuses receipts as frames of an unknown version, and sends none itself; the
 * link goes on.
 */
import { decode, Writer, type Decoded } from '../base/codec.ts';
import { channelBufferedBytesMin, counterMax } from '../base/limits.ts';

const receiptHeader = 0x20;
/** While data comes in, a receipt goes at most this often … */
export const receiptEveryMs = 25;
/**
 * … or after this many bytes, which is the least window. So if less than that is not receipted, the
 * sender always has room for more.
 */
export const receiptEveryBytes = channelBufferedBytesMin;

/**
 * Fewer bytes than this are receipted only at rest. A receipt for each small message would be a third of all
 * messages, and each costs both ends and a relay as much as the message did.
 */
export const receiptBytesMin = 4096;

export function isReceipt(frame: Uint8Array): boolean {
  return frame[0] === receiptHeader;
}

export function encodeReceipt(totalBytes: number): Uint8Array<ArrayBuffer> {
  const total = new Writer().varUint(totalBytes).finish();
  const frame = new Uint8Array(1 + total.length);
  frame[0] = receiptHeader;
  frame.set(total, 1);
  return frame;
}

/** Reads the total from a frame that `isReceipt`. */
export function decodeReceipt(frame: Uint8Array): Decoded<number> {
  return decode(frame.subarray(1), reader => reader.varUint(counterMax));
}

/** What the receiving end has counted, and when to report it. */
export class Receipts {
  #totalBytes = 0;
  #reportedBytes = 0;
  #reportedMs = -Infinity;
  readonly #restingEveryMs: number;

  /** At rest, a receipt goes at most every `restingEveryMs`. */
  constructor(restingEveryMs = 0) {
    this.#restingEveryMs = restingEveryMs;
  }

  /** `bytes` came. */
  came(bytes: number): void {
    this.#totalBytes += bytes;
  }

  /** The total, if it should be sent now. `resting`: nothing more may come, so anything unreported is due. */
  due(nowMs: number, resting = false): number | undefined {
    const untold = this.#totalBytes - this.#reportedBytes;
    const sinceMs = nowMs - this.#reportedMs;
    if (untold < receiptBytesMin && (untold === 0 || !resting || sinceMs < this.#restingEveryMs))
      return undefined;
    if (!resting && untold < receiptEveryBytes && sinceMs < receiptEveryMs) return undefined;
    this.#reportedBytes = this.#totalBytes;
    this.#reportedMs = nowMs;
    return this.#totalBytes;
  }
}
