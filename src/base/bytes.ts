/** Small helpers for byte arrays that the platform lacks in a program without a DOM. */
import { checkBytes } from './arguments.ts';

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Returns the bytes in lowercase hexadecimal. */
export function toHex(bytes: Uint8Array): string {
  checkBytes('what toHex() takes', bytes);
  let hex = '';
  for (const byte of bytes) hex += HEX[byte] ?? '';
  return hex;
}

/** Ids come in all of V8's string representations, so looking the method up on each is megamorphic, and slow. */
const { charCodeAt } = String.prototype as { charCodeAt: (this: string, index: number) => number };

/** The n-th byte of lower-case hex. */
export function hexByte(hex: string, n: number): number {
  return (hexDigit(charCodeAt.call(hex, 2 * n)) << 4) | hexDigit(charCodeAt.call(hex, 2 * n + 1));
}
/** `0`–`9` are 0x30 and up, `a`–`f` 0x61 and up. A branch would be mispredicted on hashes. */
function hexDigit(code: number): number {
  return (code & 15) + 9 * (code >> 6);
}

const digitCode = (digit: number): number => digit + 0x30 + 39 * ((digit + 6) >> 4);

/** `hex` must have an even number of lower-case digits; callers check input from outside first. */
export function fromHex(hex: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(hex.length / 2);
  for (let i = 0; i < bytes.length; i++) bytes[i] = hexByte(hex, i);
  return bytes;
}

const codesByLength: (number[] | undefined)[] = [];
const seenHex = new Array<string>(4096).fill('');
/** The bytes of those ids, 32 for each. Comparing these is several times faster than reading a string. */
const seenBytes = new Uint8Array(32 * seenHex.length);

/**
 * `length` bytes from `at` on, as `toHex` gives them. This is for ids, which occur again and again.
 * An id that was seen lately is the very same string. So nothing is built, and a map that knows it
 * need not hash it again.
 */
export function idAt(bytes: Uint8Array, at: number, length: number): string {
  if (length > 32) return toHex(bytes.subarray(at, at + length));
  const tabIndex = (((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0)) & (seenHex.length - 1);
  const seen = seenHex[tabIndex] ?? '';
  if (seen.length === 2 * length) {
    let n = 0;
    while (n < length && seenBytes[32 * tabIndex + n] === bytes[at + n]) n++;
    if (n === length) return seen;
  }
  // In one piece: a string that was joined from 32 is slow to read and to hash.
  const codes = (codesByLength[length] ??= []);
  for (let n = 0; n < length; n++) {
    const byte = (seenBytes[32 * tabIndex + n] = bytes[at + n] ?? 0);
    codes[2 * n] = digitCode(byte >> 4);
    codes[2 * n + 1] = digitCode(byte & 15);
  }
  return (seenHex[tabIndex] = String.fromCharCode(...codes));
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/**
 * Like `equalBytes`, but the time that it takes does not reveal where they differ. For what an
 * attacker could guess byte by byte.
 */
export function sameSecretBytes(a: Uint8Array, b: Uint8Array): boolean {
  let difference = a.length ^ b.length;
  for (let i = 0; i < a.length; i++) difference |= (a[i] as number) ^ (b[i] ?? 0);
  return difference === 0;
}

/**
 * Negative, 0 or positive, as `a` comes before, equals or comes after `b`, byte by byte. If one is
 * the beginning of the other, the shorter comes first.
 */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

const encoder = new TextEncoder();
export function utf8(text: string): Uint8Array<ArrayBuffer> {
  return encoder.encode(text);
}

/**
 * The beginning of a text that certainly takes no more than `bytesMax` bytes in UTF-8, where a code
 * unit takes at most three. It never splits a character.
 */
export function textUpTo(text: string, bytesMax: number): string {
  const units = Math.floor(bytesMax / 3);
  if (text.length <= units) return text;
  const splitsPair = /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.slice(units - 1, units + 1));
  return text.slice(0, splitsPair ? units - 1 : units);
}

const BASE64URL = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** RFC 4648 section 5, without padding: all its characters are allowed in a link's fragment. */
export function toBase64Url(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const group = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const digits = Math.min(bytes.length - i, 3) + 1;
    for (let d = 0; d < digits; d++) text += BASE64URL[(group >> (18 - 6 * d)) & 63] ?? '';
  }
  return text;
}

/** The bytes; undefined if `text` is not canonical base64url. */
export function fromBase64Url(text: string): Uint8Array<ArrayBuffer> | undefined {
  if (text.length % 4 === 1) return undefined;
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let group = 0;
  let bits = 0;
  let at = 0;
  for (const digit of text) {
    const value = BASE64URL.indexOf(digit);
    if (value < 0) return undefined;
    group = ((group << 6) | value) & 0xffffff;
    bits += 6;
    if (bits >= 8) {
      bits -= 8;
      bytes[at++] = (group >> bits) & 255;
    }
  }
  return (group & ((1 << bits) - 1)) === 0 ? bytes : undefined;
}
