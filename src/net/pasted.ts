/**
 * An offer or an answer as a text that people carry themselves, in whatever way they like. So two peers can
 * connect with no server at all. The text contains an encrypted signal, like one that a server relays, but
 * its description already has all its candidates.
 *
 *     text = base64url(version, from, to) "." body        of 1 to 2 kB
 *
 * Anyone who gets an offer and has the space's secret can use it, so its receiver is `anyone`.
 */
import { fromBase64Url, toBase64Url } from '../base/bytes.ts';
import { decode, Writer, type Decoded } from '../base/codec.ts';
import { idBytes } from '../base/ids.ts';
import { signalBytesMax } from '../base/limits.ts';
import type { LinkId } from './transport.ts';

const pastedVersion = 1;

export interface Pasted {
  readonly from: LinkId;
  readonly to: LinkId;
  /** An encrypted signal. */
  readonly body: string;
}

export function encodePasted({ from, to, body }: Pasted): string {
  return `${toBase64Url(new Writer().byte(pastedVersion).id(from).id(to).finish())}.${body}`;
}

/** Ignores spaces and line ends, which mails and chats put into long texts. */
export function decodePasted(text: string): Decoded<Pasted> {
  if (text.length > 2 * signalBytesMax) return { ok: false, reason: 'too long' };
  const [head = '', body = '', ...more] = text.replaceAll(/\s+/g, '').split('.');
  const bytes = head.length > 64 ? undefined : fromBase64Url(head);
  if (bytes === undefined || body === '' || more.length > 0) return { ok: false, reason: 'malformed' };
  return decode(bytes, reader => {
    if (reader.byte() !== pastedVersion) reader.fail('version');
    return { from: reader.id(idBytes), to: reader.id(idBytes), body };
  });
}

export type PastedRefusal =
  /** Not one of our texts, or only a piece of one. */
  | 'malformed'
  /** From a later version of the app. */
  | 'version'
  /** For another space or another person, or changed on the way. */
  | 'other-space'
  /** Used before. */
  | 'used'
  /** An answer instead of an offer, or the reverse; or an answer to an offer that is over. */
  | 'wrong-text'
  | 'ourselves'
  /** There is a link with it already. */
  | 'linked';

export type PastedText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly reason: PastedRefusal };
export type PastedDone = { readonly ok: true } | { readonly ok: false; readonly reason: PastedRefusal };
