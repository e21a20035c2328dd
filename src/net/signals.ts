/**
 * The signals that peers exchange to make a link, before they have one: descriptions, candidates, the request
 * to be dialled, and the keys of a relayed link. They are encrypted (webrtc/encrypted-signals.ts), since a
 * server or another peer carries them. This file has the plain and the encrypted form, and the filter in
 * front of a connection. Bytes: docs/protocols/link.md.
 *
 * A member can encrypt anything, so the plain form is as untrusted as the envelope. It is read field by
 * field, and a link accepts only a limited number of signals.
 */
import { equalBytes, fromBase64Url, toBase64Url, toHex, utf8 } from '../base/bytes.ts';
import { decode, Writer, type Decoded } from '../base/codec.ts';
import { counterMax, dialSignalsMax, iceCandidateLengthMax, signalBytesMax } from '../base/limits.ts';
import { fingerprintOf } from './handshake/fingerprint.ts';

export interface Candidate {
  readonly candidate: string;
  readonly sdpMid: string | null;
  readonly sdpMLineIndex: number | null;
}

/** Asks the other side, which dials by the rule, to do so now. */
export const askToDial = 'dial-me';

export type SignalData =
  | { readonly type: 'offer' | 'answer'; readonly sdp: string }
  | { readonly type: 'candidate'; readonly candidate: Candidate }
  | typeof askToDial;

/** Carries access lists, where no link may be made (src/sync/access/notes.ts). `text`: base64url. */
export interface NoteSignal {
  readonly type: 'note';
  readonly text: string;
}

/** Pinned: sent by field name. */
export interface Signal {
  /**
   * Names one attempt to connect, in 16 hex digits; signals of another attempt are stale. Empty in the
   * request to be dialled, and in a note.
   */
  readonly dial: string;
  readonly data: SignalData | NoteSignal;
}

// ── Inside the seal ─────────────────────────────────────────────────────────────────────────────────────────────

export function encodeSignal({ dial, data }: Signal): Uint8Array<ArrayBuffer> {
  return utf8(JSON.stringify({ dial, data }));
}

const dialForm = /^(?:[0-9a-f]{16})?$/;

/** Accepts only what simple-peer produces or understands; otherwise undefined. */
export function readSignalData(data: unknown): SignalData | undefined {
  if (data === askToDial) return data;
  if (typeof data !== 'object' || data === null) return undefined;
  const { type, sdp, candidate } = data as Readonly<Record<string, unknown>>;
  if ((type === 'offer' || type === 'answer') && typeof sdp === 'string') return { type, sdp };
  if (type !== 'candidate' || typeof candidate !== 'object' || candidate === null) return undefined;
  const { candidate: line, sdpMid = null, sdpMLineIndex = null } = candidate as Record<string, unknown>;
  if (typeof line !== 'string' || line.length > iceCandidateLengthMax) return undefined;
  if (sdpMid !== null && (typeof sdpMid !== 'string' || sdpMid.length > 16)) return undefined;
  const isIndex = (value: unknown): value is number =>
    Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 0xffff;
  if (sdpMLineIndex !== null && !isIndex(sdpMLineIndex)) return undefined;
  // A browser throws at a candidate that names no section.
  if (sdpMid === null && sdpMLineIndex === null) return undefined;
  return { type, candidate: { candidate: line, sdpMid, sdpMLineIndex } };
}

export function isNote(data: unknown): data is NoteSignal {
  const { type, text } = (data ?? {}) as Readonly<Record<string, unknown>>;
  return type === 'note' && typeof text === 'string';
}

export function decodeSignal(text: string): Signal | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  const { dial, data } = value as Readonly<Record<string, unknown>>;
  if (typeof dial !== 'string' || !dialForm.test(dial)) return undefined;
  if (isNote(data)) return dial === '' ? { dial, data: { type: data.type, text: data.text } } : undefined;
  const known = readSignalData(data);
  return known === undefined || (known === askToDial) !== (dial === '') ? undefined : { dial, data: known };
}

// ── Outside of it ───────────────────────────────────────────────────────────────────────────────────────────────

export const encryptionVersion = 2;
/** SHA-256 over a label and the key, cut short. It names the key, so we never have to try one. */
export const keyIdBytes = 16;
export const ivBytes = 12;
const tagBytes = 16;

export interface Envelope {
  readonly keyId: Uint8Array;
  /** Rises with every signal of a sender, to any receiver. */
  readonly sequence: number;
  readonly iv: Uint8Array<ArrayBuffer>;
  /** Ciphertext and tag. */
  readonly encrypted: Uint8Array<ArrayBuffer>;
}

/** In base64url, as the server relays it. */
export function encodeEnvelope({ keyId, sequence, iv, encrypted }: Envelope): string {
  const writer = new Writer().byte(encryptionVersion).bytes(keyId).varUint(sequence).bytes(iv);
  return toBase64Url(writer.bytes(encrypted).finish());
}

export function decodeEnvelope(body: string): Decoded<Envelope> {
  const bytes = body.length > signalBytesMax ? undefined : fromBase64Url(body);
  if (bytes === undefined) return { ok: false, reason: 'malformed' };
  return decode(bytes, reader => {
    if (reader.byte() !== encryptionVersion) reader.fail('version');
    const keyId = reader.bytes(keyIdBytes).slice();
    const sequence = reader.varUint(counterMax);
    const iv = reader.bytes(ivBytes).slice();
    if (reader.left <= tagBytes) reader.fail('short');
    return { keyId, sequence, iv, encrypted: reader.bytes(reader.left).slice() };
  });
}

/** The additional authenticated data: all unencrypted fields, as JSON in this order. */
export function encryptedWith(
  clear: Pick<Envelope, 'keyId' | 'sequence'> & {
    readonly topic: string;
    readonly from: string;
    readonly to: string;
  },
): Uint8Array<ArrayBuffer> {
  const { keyId, topic, from, to, sequence } = clear;
  return utf8(JSON.stringify({ v: encryptionVersion, key: toHex(keyId), topic, from, to, sequence }));
}

// ── Before a connection ─────────────────────────────────────────────────────────────────────────────────────────

export type GateRefusal =
  | 'too-many'
  | 'no-fingerprint'
  | 'several-fingerprints'
  | 'bad-fingerprint'
  /** A later description names another certificate. */
  | 'changed-fingerprint';

/** Stands before one connection. What it lets through is bounded, and all for one certificate. */
export class SignalGate {
  #accepted = 0;
  #pinned: Uint8Array | undefined;

  /** Undefined if the signal may pass. */
  refuses(data: SignalData): GateRefusal | undefined {
    if (++this.#accepted > dialSignalsMax) return 'too-many';
    if (data === askToDial || data.type === 'candidate') return undefined;
    const read = fingerprintOf(data.sdp);
    if (!read.ok) return read.reason;
    if (this.#pinned !== undefined && !equalBytes(this.#pinned, read.fingerprint))
      return 'changed-fingerprint';
    this.#pinned = read.fingerprint;
    return undefined;
  }
}
