/** What a pipe carries for a tunnel, and what is inside once it is decrypted. Bytes: docs/protocols/relay.md. */
import { fromBase64Url, toBase64Url, toHex } from '../../../base/bytes.ts';
import { decode, Writer, type Decoded } from '../../../base/codec.ts';
import { counterMax, frameBytesMax } from '../../../base/limits.ts';

const keyBytes = 32;
const dialBytes = 8;

/** `key`: the public half of an X25519 key that is drawn for this tunnel. */
export interface Offer {
  readonly type: 'offer';
  readonly key: Uint8Array;
  /** The hello of the handshake, encrypted. */
  readonly hello: Uint8Array;
}

export type TunnelMessage =
  | Offer
  | { readonly type: 'answer'; readonly dial: string; readonly key: Uint8Array }
  | { readonly type: 'records'; readonly dial: string; readonly encrypted: Uint8Array };

/** A tunnel is named after the key in its offer. */
export const dialOf = (offeredKey: Uint8Array): string => toHex(offeredKey.subarray(0, dialBytes));

const codes = { offer: 1, answer: 2, records: 3 } as const;

export function encodeTunnelMessage(message: TunnelMessage): string {
  const writer = new Writer().byte(codes[message.type]);
  if (message.type === 'offer') writer.bytes(message.key).bytes(message.hello);
  else writer.id(message.dial).bytes(message.type === 'answer' ? message.key : message.encrypted);
  return toBase64Url(writer.finish());
}

export function decodeTunnelMessage(body: string): Decoded<TunnelMessage> {
  return decode(fromBase64Url(body) ?? new Uint8Array(), reader => {
    switch (reader.byte()) {
      case codes.offer:
        return { type: 'offer', key: reader.bytes(keyBytes), hello: reader.bytes(reader.left) };
      case codes.answer:
        return { type: 'answer', dial: reader.id(dialBytes), key: reader.bytes(keyBytes) };
      case codes.records:
        return { type: 'records', dial: reader.id(dialBytes), encrypted: reader.bytes(reader.left) };
      default:
        return reader.fail('unknown message');
    }
  });
}

/** By their first byte. `broken`: what the other end sent did not decrypt. */
const kinds = ['control', 'data', 'handshake', 'goodbye', 'broken'] as const;

export interface LinkRecord {
  readonly kind: (typeof kinds)[number];
  readonly bytes: Uint8Array;
}

export function encodeRecords(records: readonly LinkRecord[]): Uint8Array {
  const writer = new Writer();
  for (const { kind, bytes } of records) writer.byte(kinds.indexOf(kind)).varBytes(bytes);
  return writer.finish();
}

export function decodeRecords(plain: Uint8Array): Decoded<LinkRecord[]> {
  return decode(plain, reader => {
    const records: LinkRecord[] = [];
    while (reader.left > 0) {
      const kind = kinds[reader.byte()] ?? reader.fail('unknown record');
      records.push({ kind, bytes: reader.varBytes(frameBytesMax) });
    }
    return records;
  });
}

/** A data frame of a tunnel that had no receipt yet, sent again on the direct link that takes over (NET164). */
export interface Resent {
  /** Among the tunnel's data frames, from 0. */
  readonly number: number;
  readonly frame: Uint8Array;
}

/** Unlike the first byte of a frame, a receipt or a message of the handshake. */
const resentHeader = 0x30;

export const encodeResent = ({ number, frame }: Resent): Uint8Array =>
  new Writer().byte(resentHeader).varUint(number).bytes(frame).finish();

/** Undefined for any other frame. */
export function decodeResent(bytes: Uint8Array): Resent | undefined {
  if (bytes[0] !== resentHeader) return undefined;
  const decoded = decode(bytes.subarray(1), reader => ({
    number: reader.varUint(counterMax),
    frame: reader.bytes(reader.left),
  }));
  return decoded.ok ? decoded.value : undefined;
}
