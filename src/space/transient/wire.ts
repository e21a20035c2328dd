/** Transient messages and shared states on a link's data lane. See docs/protocols/transient.md. */
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { immutable, readValue, writeValue, type Value } from '../../crdt/value.ts';

/** In the range that the drivers keep from the replica, and that the file protocol ignores. */
export const tag = 0xef;
const kinds = ['message', 'states', 'ask'] as const;

/** The limit on an encoded message, and on all states of one peer together. It fits into one frame. */
export const transientBytesMax = 16_000;
export const topicBytesMax = 256;

export type Packet =
  | { readonly type: 'message'; readonly topic: string; readonly value: Value }
  /** All states of the sender, encoded, by topic. `ask` also requests those of the receiver. */
  | { readonly type: 'states' | 'ask'; readonly states: ReadonlyMap<string, Uint8Array> };

export const isTransient = (bytes: Uint8Array): boolean => bytes[0] === tag;

export function encodeValue(value: Value): Uint8Array {
  const writer = new Writer();
  writeValue(writer, value);
  return writer.finish();
}
export const decodeValue = (bytes: Uint8Array): Decoded<Value> =>
  decode(bytes, reader => immutable(readValue(reader)));

export function encodePacket(packet: Packet): Uint8Array {
  const writer = new Writer().byte(tag).byte(kinds.indexOf(packet.type));
  if (packet.type === 'message') writeValue(writer.varString(packet.topic), packet.value);
  else for (const [topic, state] of packet.states) writer.varString(topic).varBytes(state);
  return writer.finish();
}

function read(reader: Reader): Packet {
  if (reader.left > transientBytesMax) reader.fail('too large');
  if (reader.byte() !== tag) reader.fail('not transient');
  const type = kinds[reader.byte()] ?? reader.fail('unknown kind');
  if (type === 'message')
    return { type, topic: reader.varString(topicBytesMax), value: immutable(readValue(reader)) };
  const states = new Map<string, Uint8Array>();
  while (reader.left > 0) states.set(reader.varString(topicBytesMax), reader.varBytes(reader.left).slice());
  return { type, states };
}

export const decodePacket = (bytes: Uint8Array): Decoded<Packet> => decode(bytes, read);

/** A packet that others pass on, signed by its sender's device. */
export interface Envelope {
  readonly from: ReplicaId;
  /** As in the sender's membership record. `sequence` rises within it. */
  readonly session: string;
  readonly sequence: number;
  /** The sessions for which a message is meant. States are for everybody. */
  readonly to: readonly string[];
  readonly packet: Uint8Array;
  readonly signature: Uint8Array;
}

export const envelopeKind = 3;

export const isEnvelope = (bytes: Uint8Array): boolean => bytes[1] === envelopeKind;
