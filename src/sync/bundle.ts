/**
 * Several messages for one link as one message, since a message costs a browser far more than its bytes do.
 * Sent only to peers whose presence announces `bundles`; docs/protocols/sync.md has the format.
 */
import { decode, Writer, type Decoded } from '../base/codec.ts';

const code = 0xa0;
/** A bundle fits into one packet, so losing a packet loses no more than before. */
export const bundleBytesMax = 1100;

export const isBundle = (bytes: Uint8Array): boolean => bytes[0] === code;

export function encodeBundle(messages: readonly Uint8Array[]): Uint8Array {
  const writer = new Writer().byte(code);
  for (const message of messages) writer.varUint(message.length).bytes(message);
  return writer.finish();
}

/** The messages are views into `bytes`. */
export function decodeBundle(bytes: Uint8Array): Decoded<readonly Uint8Array[]> {
  return decode(bytes, reader => {
    if (reader.byte() !== code) reader.fail('not a bundle');
    if (bytes.length > bundleBytesMax) reader.fail('too long');
    const messages: Uint8Array[] = [];
    while (reader.left > 0) {
      const message = reader.bytes(reader.varUint(bundleBytesMax));
      if (message.length === 0 || isBundle(message)) reader.fail('an empty message, or a bundle in a bundle');
      messages.push(message);
    }
    return messages;
  });
}

/** For those who watch a link: the messages in `bytes`, which may be a bundle. */
export function unbundled(bytes: Uint8Array): readonly Uint8Array[] {
  const decoded = isBundle(bytes) ? decodeBundle(bytes) : undefined;
  return decoded?.ok === true ? decoded.value : [bytes];
}
