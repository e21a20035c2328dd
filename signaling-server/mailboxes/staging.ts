/**
 * The first pieces of parts that are being uploaded (MAIL33). They are in memory and unsigned, so they are bounded by
 * address and in all, and expire. Losing them costs their uploader only time.
 */
import { mailboxPartBytesMax } from '../../src/base/limits.ts';

/** Longer than a tunnel or a lift. */
const keptMs = 10 * 60_000;
/** What an upload counts as at least, so that their number is bounded too. */
const chargeBytesMin = 16 * 1024;
/** An address may have this share. */
const addressShare = 1 / 4;

interface Upload {
  readonly bytes: Buffer;
  /** That of its last piece: a phone's may change. */
  readonly address: string;
  readonly atMs: number;
}

const chargeOf = ({ bytes }: Upload): number => Math.max(chargeBytesMin, bytes.length);

export class Staging {
  /** By mailbox and part, the one that has waited longest first. */
  readonly #uploads = new Map<string, Upload>();
  readonly #bytesMax: number;
  readonly #nowMs: () => number;

  constructor(bytesMax: number, nowMs: () => number) {
    this.#bytesMax = bytesMax;
    this.#nowMs = nowMs;
  }

  /** Empty if there is nothing. */
  get(key: string): Uint8Array {
    return this.#uploads.get(key)?.bytes ?? new Uint8Array();
  }
  delete(key: string): void {
    this.#uploads.delete(key);
  }

  /** A piece that leaves a gap, or makes the part too long, changes nothing. Returns how much is there now. */
  add(key: string, offset: number, piece: Uint8Array, address: string): number {
    const before = this.get(key);
    if (offset > before.length || offset + piece.length > mailboxPartBytesMax) return before.length;
    const bytes = Buffer.concat([before.subarray(0, offset), piece]);
    this.#uploads.delete(key);
    this.#uploads.set(key, { bytes, address, atMs: this.#nowMs() });
    this.#trim(this.#bytesMax * addressShare, upload => upload.address === address);
    this.#trim(this.#bytesMax, () => true);
    return this.get(key).length;
  }

  expire(): void {
    for (const [key, { atMs }] of this.#uploads) if (this.#nowMs() - atMs > keptMs) this.#uploads.delete(key);
  }

  /** Keeps the latest of the uploads that count, up to `bytesMax`. */
  #trim(bytesMax: number, counts: (upload: Upload) => boolean): void {
    let left = bytesMax;
    for (const [key, upload] of [...this.#uploads].reverse())
      if (counts(upload) && (left -= chargeOf(upload)) < 0) this.#uploads.delete(key);
  }
}
