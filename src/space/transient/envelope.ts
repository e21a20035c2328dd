/** The bytes of a forwarded packet (docs/protocols/transient.md). */
import { concatBytes, utf8 } from '../../base/bytes.ts';
import { decode, Writer, type Decoded } from '../../base/codec.ts';
import { idBytes, type ReplicaId } from '../../base/ids.ts';
import { envelopeKind, tag, transientBytesMax, type Envelope } from './wire.ts';

const signatureBytes = 64;
const recipientsMax = 1024;
/** What encrypting adds to a packet: its own head, a nonce and a tag. */
const encryptionBytes = 2 + 12 + 16;

export const signedPartOf = (envelope: Uint8Array): Uint8Array =>
  concatBytes(utf8('peerloom/transient'), envelope.subarray(0, -signatureBytes));

/** Ends with room for the signature. */
export function encodeEnvelope(
  { from, session, sequence, to }: Omit<Envelope, 'packet' | 'signature'>,
  packet: Uint8Array,
): Uint8Array {
  const writer = new Writer()
    .byte(tag)
    .byte(envelopeKind)
    .id(from)
    .id(session)
    .varUint(sequence)
    .varUint(to.length);
  for (const recipient of to) writer.id(recipient);
  return writer.varBytes(packet).bytes(new Uint8Array(signatureBytes)).finish();
}

export const decodeEnvelope = (bytes: Uint8Array): Decoded<Envelope> =>
  decode(bytes, reader => {
    if (reader.byte() !== tag || reader.byte() !== envelopeKind) reader.fail('not an envelope');
    return {
      from: reader.id(idBytes) as ReplicaId,
      session: reader.id(idBytes),
      sequence: reader.varUint(),
      to: Array.from({ length: reader.varUint(recipientsMax) }, () => reader.id(idBytes)),
      packet: reader.varBytes(transientBytesMax + encryptionBytes),
      signature: reader.bytes(signatureBytes),
    };
  });
