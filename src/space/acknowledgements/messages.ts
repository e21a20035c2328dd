/** The messages with which linked writers exchange acknowledgements. Bytes: docs/protocols/acknowledgements.md. */
import { assertNever } from '../../base/assert.ts';
import { decode, readSome, Writer, type Decoded } from '../../base/codec.ts';
import { idBytes, type DeviceId } from '../../base/ids.ts';
import { acknowledgingDevicesMax } from '../../base/limits.ts';
import { acknowledgementNumberMax } from '../../sync/acknowledgement.ts';

/** In the range that the drivers keep from the replica, and that the file protocol ignores. */
const tag = 0xee;
/** The position of each is its code. */
const types = ['greet', 'have', 'want', 'give'] as const;

export type AcknowledgementMessage =
  /** The sender has these. `greet` lists all, and asks for the receiver's. */
  | {
      readonly type: 'greet' | 'have';
      readonly held: readonly { readonly deviceId: DeviceId; readonly number: number }[];
    }
  | { readonly type: 'want'; readonly deviceIds: readonly DeviceId[] }
  | { readonly type: 'give'; readonly bytes: Uint8Array };

export const isAcknowledgementMessage = (bytes: Uint8Array): boolean => bytes[0] === tag;

export function encodeMessage(message: AcknowledgementMessage): Uint8Array {
  const writer = new Writer().byte(tag).byte(types.indexOf(message.type));
  switch (message.type) {
    case 'greet':
    case 'have':
      writer.varUint(message.held.length);
      for (const { deviceId, number } of message.held) writer.id(deviceId).varUint(number);
      return writer.finish();
    case 'want':
      writer.varUint(message.deviceIds.length);
      for (const deviceId of message.deviceIds) writer.id(deviceId);
      return writer.finish();
    case 'give':
      return writer.bytes(message.bytes).finish();
    default:
      return assertNever(message);
  }
}

export function decodeMessage(bytes: Uint8Array): Decoded<AcknowledgementMessage> {
  return decode(bytes, (reader): AcknowledgementMessage => {
    if (reader.byte() !== tag) reader.fail('not about acknowledgements');
    const type = types[reader.byte()] ?? reader.fail('unknown message');
    const readId = () => reader.id(idBytes) as DeviceId;
    const readHeld = () => ({ deviceId: readId(), number: reader.varUint(acknowledgementNumberMax) });
    // The table has room for this device beyond its limit.
    const countMax = acknowledgingDevicesMax + 1;
    if (type === 'give') return { type, bytes: reader.bytes(reader.left).slice() };
    if (type === 'want') return { type, deviceIds: readSome(reader, countMax, readId) };
    return { type, held: readSome(reader, countMax, readHeld) };
  });
}
