/**
 * The records of one relayed link, encrypted with AES-256-GCM. A record's nonce is its number in its
 * direction, and is not sent, as in TLS 1.3 (RFC 8446, section 5.3). So if the server drops, repeats,
 * reorders or changes one, the next one that comes does not open.
 *
 *     body   = dial, base64url(AES-GCM(kind, bytes))      dial: the link's name, 16 hex digits
 *
 * WebCrypto's answers may overtake each other, so both directions hand on their results in order.
 */
import { concatBytes, fromBase64Url, toBase64Url } from '../../../base/bytes.ts';
import { frameBytesMax } from '../../../base/limits.ts';
import type { TunnelKeys } from './key-exchange.ts';

/** By their first byte. `outbox` is data that passes the queue, and is not receipted. */
const kinds = ['control', 'data', 'outbox', 'goodbye', 'broken'] as const;
export type RecordKind = (typeof kinds)[number];

export interface LinkRecord {
  readonly kind: RecordKind;
  readonly bytes: Uint8Array;
}

const tagBytes = 16;
/** The characters of a body after its dial. */
export const encryptedLengthOf = (frameBytes: number): number =>
  Math.ceil(((1 + frameBytes + tagBytes) * 4) / 3);
const encryptedLengthMax = encryptedLengthOf(frameBytesMax);

function numbered(count: number): AesGcmParams {
  const iv = new Uint8Array(12);
  new DataView(iv.buffer).setBigUint64(4, BigInt(count));
  return { name: 'AES-GCM', iv };
}

export class Records {
  readonly #dial: string;
  readonly #keys: TunnelKeys;
  #encrypted = 0;
  #opened = 0;
  #encrypting: Promise<unknown> = Promise.resolve();
  #opening: Promise<unknown> = Promise.resolve();

  constructor(dial: string, keys: TunnelKeys) {
    this.#dial = dial;
    this.#keys = keys;
  }

  /** False for what an earlier link to the same peer has left on the way. */
  owns(body: string): boolean {
    return body.startsWith(this.#dial);
  }

  /** The body for the server. Promises resolve in the order of the calls. */
  encrypt({ kind, bytes }: LinkRecord): Promise<string> {
    const plain = concatBytes(Uint8Array.of(kinds.indexOf(kind)), bytes);
    const encrypting = crypto.subtle.encrypt(numbered(this.#encrypted++), this.#keys.sending, plain);
    const body = this.#encrypting.then(
      async () => this.#dial + toBase64Url(new Uint8Array(await encrypting)),
    );
    this.#encrypting = body;
    return body;
  }

  /** Undefined if it is not the next record. Promises resolve in the order of the calls. */
  open(body: string): Promise<LinkRecord | undefined> {
    const opening = this.#decrypt(body.slice(this.#dial.length), this.#opened++).catch(() => undefined);
    const record = this.#opening.then(() => opening);
    this.#opening = record;
    return record;
  }

  async #decrypt(text: string, count: number): Promise<LinkRecord | undefined> {
    const encrypted = text.length > encryptedLengthMax ? undefined : fromBase64Url(text);
    if (encrypted === undefined) return undefined;
    const plain = new Uint8Array(
      await crypto.subtle.decrypt(numbered(count), this.#keys.receiving, encrypted),
    );
    const kind = kinds[plain[0] ?? kinds.length];
    return kind === undefined ? undefined : { kind, bytes: plain.subarray(1) };
  }
}
