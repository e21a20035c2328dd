/**
 * The messages that the two ends of a link exchange before anything else: who they are (`hello`), and the
 * proof of that (`proof`). Bytes: docs/protocols/handshake.md.
 *
 * No first byte is one of a frame, so neither can be taken for the other. A hello keeps its form in all
 * protocol versions, so that any two ends can tell which of them is older.
 */
import { assert } from '../../base/assert.ts';
import { decode, Writer, type Decoded } from '../../base/codec.ts';
import { counterMax, handshakeBytesMax, linkVersionsMax, tabIndexMax } from '../../base/limits.ts';

export const nonceBytes = 32;
const keyBytes = 32;
const macBytes = 32;
export const signatureBytes = 64;

const formVersion = 1;
const HELLO = 0xa1;
const PROOF = 0xa2;

export interface Hello {
  /** Ascending. The last is the protocol version of this end, and we send no other. */
  readonly versions: readonly number[];
  /** What its invitation allows. 1 means to edit; other numbers are reserved. */
  readonly kind: number;
  /** Which secret of the space its proof uses. 0 is the first. */
  readonly keyEpoch: number;
  /** 32 random bytes, drawn for this link. */
  readonly nonce: Uint8Array;
  /** Ed25519: signs the proof. */
  readonly deviceKey: Uint8Array;
  /** X25519: later key epochs are encrypted to it. */
  readonly sealingKey: Uint8Array;
  /**
   * Together with the device key and the space it makes the replica's id, so nobody can claim
   * another device's replica.
   */
  readonly tabIndex: number;
  readonly incarnation: number;
}

export interface Proof {
  /** HMAC-SHA-256 over the transcript: this end knows the space's secret. */
  readonly mac: Uint8Array;
  /** Ed25519 over the transcript: this end is the device of its hello. */
  readonly signature: Uint8Array;
}

export function encodeHello(hello: Hello): Uint8Array<ArrayBuffer> {
  const { versions, kind, keyEpoch, nonce, deviceKey, sealingKey, tabIndex, incarnation } = hello;
  const writer = new Writer().byte(HELLO).byte(formVersion).byte(versions.length);
  for (const version of versions) writer.byte(version);
  writer.byte(kind).varUint(keyEpoch).bytes(nonce).bytes(deviceKey).bytes(sealingKey);
  const bytes = writer.varUint(tabIndex).varUint(incarnation).finish();
  assert(bytes.length <= handshakeBytesMax, 'a hello fits');
  return bytes;
}

export function decodeHello(bytes: Uint8Array): Decoded<Hello> {
  if (bytes.length > handshakeBytesMax) return { ok: false, reason: 'too long' };
  return decode(bytes, reader => {
    if (reader.byte() !== HELLO) reader.fail('not a hello');
    if (reader.byte() !== formVersion) reader.fail('unknown form');
    const count = reader.byte();
    if (count === 0 || count > linkVersionsMax) reader.fail('bad versions');
    const versions: number[] = [];
    for (let n = 0; n < count; n++) {
      const version = reader.byte();
      if (version <= (versions.at(-1) ?? 0)) reader.fail('bad versions');
      versions.push(version);
    }
    return {
      versions,
      kind: reader.byte(),
      keyEpoch: reader.varUint(counterMax),
      nonce: reader.bytes(nonceBytes).slice(),
      deviceKey: reader.bytes(keyBytes).slice(),
      sealingKey: reader.bytes(keyBytes).slice(),
      tabIndex: reader.varUint(tabIndexMax),
      incarnation: reader.varUint(counterMax),
    };
  });
}

export function encodeProof({ mac, signature }: Proof): Uint8Array<ArrayBuffer> {
  return new Writer().byte(PROOF).bytes(mac).bytes(signature).finish();
}

export const isProof = (bytes: Uint8Array): boolean => bytes[0] === PROOF;

export function decodeProof(bytes: Uint8Array): Decoded<Proof> {
  return decode(bytes, reader => {
    if (reader.byte() !== PROOF) reader.fail('not a proof');
    return { mac: reader.bytes(macBytes).slice(), signature: reader.bytes(signatureBytes).slice() };
  });
}
