/**
 * The messages with which linked peers help their other peers to connect: whom they know, and signals to pass
 * on. These are messages on the data lane, like those of replicas; the first byte tells them apart. Bytes:
 * docs/protocols/introductions.md.
 *
 * A signal has two forms. A peer that gets `relay` hands the signal on as `relayed`, and nobody relays that
 * again. So the form limits the signal to one hop, not a count that a liar could set.
 */
import { assertNever } from '../base/assert.ts';
import { decode, Writer, type Decoded } from '../base/codec.ts';
import { idBytes } from '../base/ids.ts';
import { linksMax, signalBytesMax } from '../base/limits.ts';
import type { LinkId } from './transport.ts';

export type IntroductionMessage =
  /** The sessions that the sender now has links with, except the receiver's. */
  | { readonly type: 'peers'; readonly peers: readonly LinkId[] }
  /** Pass `body`, an encrypted signal, on to one of your peers. */
  | { readonly type: 'relay'; readonly to: LinkId; readonly body: string }
  /** `from` asked me to give you this. */
  | { readonly type: 'relayed'; readonly from: LinkId; readonly body: string };

const codes = { peers: 0xb1, relay: 0xb2, relayed: 0xb3 } as const;

/** Whether a message is for the mesh itself and not for the replica above it. */
export function isIntroductionMessage(bytes: Uint8Array): boolean {
  return ((bytes[0] ?? 0) & 0xf0) === 0xb0;
}

export function encodeIntroductionMessage(message: IntroductionMessage): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(codes[message.type]);
  switch (message.type) {
    case 'peers':
      writer.byte(message.peers.length);
      for (const peer of message.peers) writer.id(peer);
      break;
    case 'relay':
      writer.id(message.to).varString(message.body);
      break;
    case 'relayed':
      writer.id(message.from).varString(message.body);
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

export function decodeIntroductionMessage(bytes: Uint8Array): Decoded<IntroductionMessage> {
  return decode(bytes, reader => {
    const code = reader.byte();
    if (code === codes.peers) {
      const count = reader.byte();
      if (count > linksMax) reader.fail('too many peers');
      const peers = Array.from({ length: count }, () => reader.id(idBytes));
      return { type: 'peers', peers };
    }
    if (code === codes.relay)
      return { type: 'relay', to: reader.id(idBytes), body: reader.varString(signalBytesMax) };
    if (code === codes.relayed)
      return { type: 'relayed', from: reader.id(idBytes), body: reader.varString(signalBytesMax) };
    return reader.fail('unknown word');
  });
}
