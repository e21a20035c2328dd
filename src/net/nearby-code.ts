/**
 * An offer or an answer that people carry from one device to the other, as a QR code or as text. So two peers can
 * connect with no server at all. It is encrypted like a signal that a server relays, and its receiver is part of
 * what the encryption covers. Anyone who has the space's secret can use an offer, so that goes to `anyone`.
 * Bytes: docs/protocols/introductions.md.
 */
import { fromBase64Url, toBase64Url } from '../base/bytes.ts';
import { decode, Writer, type Decoded } from '../base/codec.ts';
import { idBytes } from '../base/ids.ts';
import { signalBytesMax } from '../base/limits.ts';
import type { LinkId } from './transport.ts';

const version = 2;
/** The position of each is its code. A note answers an offer under an earlier key with the access lists since. */
const kinds = ['offer', 'answer', 'note'] as const;

export interface NearbyCode {
  readonly kind: (typeof kinds)[number];
  readonly from: LinkId;
  /** An encrypted envelope, in base64url. */
  readonly body: string;
}

export function encodeCode({ kind, from, body }: NearbyCode): string {
  const writer = new Writer().byte(version).byte(kinds.indexOf(kind)).id(from);
  return toBase64Url(writer.bytes(fromBase64Url(body) ?? new Uint8Array()).finish());
}

/** Ignores spaces and line ends, which mails and chats put into long texts. */
export function decodeCode(text: string): Decoded<NearbyCode> {
  if (text.length > 2 * signalBytesMax) return { ok: false, reason: 'too long' };
  // Version 1 had a full stop after its head.
  const [head = ''] = text.replaceAll(/\s+/g, '').split('.');
  const bytes = fromBase64Url(head);
  if (bytes === undefined) return { ok: false, reason: 'malformed' };
  return decode(bytes, reader => {
    const first = reader.byte();
    // Any text may happen to be base64url, but a low first byte is no accident.
    if (first !== version) reader.fail(first < 16 ? 'version' : 'malformed');
    const kind = kinds[reader.byte()] ?? reader.fail('unknown kind');
    return { kind, from: reader.id(idBytes), body: toBase64Url(reader.bytes(reader.left)) };
  });
}
