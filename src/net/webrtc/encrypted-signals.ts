/**
 * Signals encrypted with a key from the space's secret (AES-256-GCM). The signaling server relays them
 * without reading them. An SDP carries the DTLS fingerprint, so a server that wanted to put itself between
 * two peers would have to forge a ciphertext. The tag also covers version, key, topic, sender, receiver and
 * sequence, as additional data. The sequence must rise, so a replayed signal is dropped.
 *
 * AES-GCM does not commit to its key: one ciphertext can open under two keys. So a signal names its key by
 * the key's hash, and we try no other key.
 */
import { concatBytes, equalBytes, utf8 } from '../../base/bytes.ts';
import { encryptingPeersMax } from '../../base/limits.ts';
import {
  decodeEnvelope,
  decodeSignal,
  encodeEnvelope,
  encodeSignal,
  ivBytes,
  keyIdBytes,
  encryptedWith,
  type Envelope,
  type Signal,
} from '../signals.ts';

export type DecryptRefusal =
  | 'malformed'
  | 'version'
  /** Encrypted with a key that we do not have. */
  | 'key'
  /** The signal was changed, or its sender or receiver was, or it belongs to another topic. */
  | 'seal'
  /** We have seen this signal or a later one. */
  | 'replayed'
  /** A member encrypted it, but it is not a signal. */
  | 'form';

interface Refused {
  readonly ok: false;
  readonly reason: DecryptRefusal;
}
export type Opened = { readonly ok: true; readonly signal: Signal } | Refused;

const keyIdLabel = utf8('peerloom/signaling-key');

export class EncryptedSignals {
  readonly #key: CryptoKey;
  readonly #keyId: Uint8Array;
  readonly #topic: string;
  #sequence = 0;
  /**
   * The last sequence number of each sender. If there are too many senders, the least recent one is
   * forgotten.
   */
  readonly #lastFrom = new Map<string, number>();

  private constructor(key: CryptoKey, keyId: Uint8Array, topic: string) {
    this.#key = key;
    this.#keyId = keyId;
    this.#topic = topic;
  }

  static async create(key: Uint8Array, topic: string): Promise<EncryptedSignals> {
    const hash = await crypto.subtle.digest('SHA-256', concatBytes(keyIdLabel, key));
    const sealing = await crypto.subtle.importKey('raw', key.slice(), 'AES-GCM', false, [
      'encrypt',
      'decrypt',
    ]);
    return new EncryptedSignals(sealing, new Uint8Array(hash, 0, keyIdBytes), topic);
  }

  /** How many senders' sequences are kept. */
  get senders(): number {
    return this.#lastFrom.size;
  }

  encrypt(from: string, to: string, signal: Signal): Promise<string> {
    return this.encryptBytes(from, to, encodeSignal(signal));
  }
  async encryptBytes(from: string, to: string, bytes: Uint8Array): Promise<string> {
    const iv = crypto.getRandomValues(new Uint8Array(ivBytes));
    const clear = { keyId: this.#keyId, sequence: ++this.#sequence, iv };
    const parameters = this.#parameters(clear, from, to);
    const encrypted = await crypto.subtle.encrypt(parameters, this.#key, bytes.slice());
    return encodeEnvelope({ ...clear, encrypted: new Uint8Array(encrypted) });
  }

  /** One at a time: otherwise, of two signals at once, the later sequence would win. */
  async open(from: string, to: string, body: string): Promise<Opened> {
    const opened = await this.openBytes(from, to, body);
    if (!opened.ok) return opened;
    const signal = decodeSignal(new TextDecoder().decode(opened.bytes));
    return signal === undefined ? refuse('form') : { ok: true, signal };
  }
  async openBytes(
    from: string,
    to: string,
    body: string,
  ): Promise<{ readonly ok: true; readonly bytes: Uint8Array } | Refused> {
    const decoded = decodeEnvelope(body);
    if (!decoded.ok) return refuse(decoded.reason === 'version' ? 'version' : 'malformed');
    const envelope = decoded.value;
    if (!equalBytes(envelope.keyId, this.#keyId)) return refuse('key');
    if (envelope.sequence <= (this.#lastFrom.get(from) ?? 0)) return refuse('replayed');
    let opened: ArrayBuffer;
    try {
      opened = await crypto.subtle.decrypt(
        this.#parameters(envelope, from, to),
        this.#key,
        envelope.encrypted,
      );
    } catch {
      return refuse('seal');
    }
    this.#note(from, envelope.sequence);
    return { ok: true, bytes: new Uint8Array(opened) };
  }

  #note(from: string, sequence: number): void {
    this.#lastFrom.delete(from);
    this.#lastFrom.set(from, sequence);
    const [oldest] = this.#lastFrom.keys();
    if (this.#lastFrom.size > encryptingPeersMax && oldest !== undefined) this.#lastFrom.delete(oldest);
  }

  #parameters(
    { keyId, sequence, iv }: Pick<Envelope, 'keyId' | 'sequence' | 'iv'>,
    from: string,
    to: string,
  ): AesGcmParams {
    const additionalData = encryptedWith({ keyId, sequence, topic: this.#topic, from, to });
    return { name: 'AES-GCM', iv, additionalData };
  }
}

function refuse(reason: DecryptRefusal): Refused {
  return { ok: false, reason };
}
