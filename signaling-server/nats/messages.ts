/**
 * What processes send each other on a room's subject (docs/nats.md): the sender, the receiver, and a message
 * as browsers get it, so that one decoder checks both.
 */
import type { Decoded } from '../../src/base/codec.ts';
import { isId } from '../../src/base/ids.ts';
import { decodeServerMessage, encodeServerMessage } from '../../src/net/signaling.ts';
import type { Directed } from '../rooms.ts';

export type RoomMessage =
  /** All peers of the room that have a socket on this process. None: it has left the room. */
  | { readonly type: 'roster'; readonly process: string; readonly peers: readonly string[] }
  | { readonly type: 'directed'; readonly process: string; readonly to: string; readonly message: Directed };

const everybody = '*';

export function encodeRoomMessage(message: RoomMessage): string {
  return message.type === 'roster'
    ? `${message.process} ${everybody} ${encodeServerMessage({ type: 'welcome', peers: message.peers })}`
    : `${message.process} ${message.to} ${encodeServerMessage(message.message)}`;
}

export function decodeRoomMessage(text: string): Decoded<RoomMessage> {
  const [process = '', to = ''] = text.split(' ', 2);
  if (!isId(process)) return { ok: false, reason: 'bad process' };
  const decoded = decodeServerMessage(text.slice(process.length + to.length + 2));
  if (!decoded.ok) return decoded;
  const { value: message } = decoded;
  if (message.type === 'welcome' && to === everybody)
    return { ok: true, value: { type: 'roster', process, peers: message.peers } };
  if ((message.type === 'signal' || message.type === 'frame') && isId(to))
    return { ok: true, value: { type: 'directed', process, to, message } };
  return { ok: false, reason: 'unknown type' };
}
