/** Maelstrom's protocol (jepsen-io/maelstrom, doc/protocol.md): one JSON message on each line. */
import { shorten } from '../../base/shorten.ts';

export type Body = Readonly<Record<string, unknown>>;
export type Request = Body & { readonly type: string };

export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

export const errorCodes = { notSupported: 10, keyDoesNotExist: 20, preconditionFailed: 22 } as const;
const definiteCodes = new Set<unknown>([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/** The request certainly had no effect. After any other error, or none, it may have had one. */
export const isDefiniteError = (reply: Body | undefined): boolean =>
  reply?.type === 'error' && definiteCodes.has(reply.code);

export const clip = (text: string, most = 160): string => shorten(text, most);
export const show = (value: unknown): string => (value === undefined ? 'nothing' : clip(stringify(value)));

export const isObject = (value: unknown): value is Body =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * JSON.parse rounds integers beyond 2^53, and would make distinct 64-bit ids equal. So they are held as
 * strings with this prefix, a Unicode noncharacter, which `stringify` turns back into numbers.
 */
const bigPrefix = '\uFDD0';
const quoteBigIntegers = (json: string): string =>
  /\d{16}/.test(json)
    ? json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[\d.eE+-]+/g, token =>
        /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${bigPrefix}${token}"` : token,
      )
    : json;
export const stringify = (value: unknown): string => JSON.stringify(value).replace(/"\uFDD0(-?\d+)"/g, '$1');

export function decodeEnvelope(
  line: string,
): { readonly ok: true; readonly envelope: Envelope } | { readonly ok: false; readonly reason: string } {
  let value: unknown;
  try {
    value = JSON.parse(quoteBigIntegers(line));
  } catch {
    return { ok: false, reason: 'it is not JSON' };
  }
  if (!isObject(value) || !isObject(value.body)) return { ok: false, reason: 'it has no "body" object' };
  const { src, dest, body } = value;
  if (typeof src !== 'string') return { ok: false, reason: 'it has no "src" string' };
  if (typeof dest !== 'string') return { ok: false, reason: 'it has no "dest" string' };
  return { ok: true, envelope: { src, dest, body } };
}
