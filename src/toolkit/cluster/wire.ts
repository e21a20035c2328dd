/** A cluster's packets on the links of a space. See docs/protocols/cluster.md. */
import { decode, Writer, type Decoded } from '../../base/codec.ts';

/**
 * The first byte. It lies in the range that is not passed to the replica, and that the file protocol ignores.
 */
const tag = 0xed;
const version = 1;
const hashBytes = 32;
export const nonceBytes = 16;
export const sizeMax = 8;

/**
 * A member may run several cores (protocol state machines). The core of role `r` at member `m` has the
 * address `100r + m`.
 */
export const addressOf = (member: number, role: number): number => 100 * role + member;
export const memberAt = (address: number): number => address % 100;

export interface Hello {
  readonly type: 'hello';
  readonly from: number;
  /** Names the sender's disk. */
  readonly nonce: string;
  /** Hash of the settings. */
  readonly settings: string;
  /** The cluster's id, once the sender has stored a complete roster. */
  readonly id: string | undefined;
}
export interface Data {
  readonly type: 'data';
  readonly from: number;
  readonly to: number;
  readonly id: string;
  readonly bytes: Uint8Array;
}

/** Begins every packet of the cluster with this name. */
export const headerOf = (name: string): Uint8Array =>
  new Writer().byte(tag).byte(version).varString(name).finish();

export function encodePacket(header: Uint8Array, packet: Hello | Data): Uint8Array {
  const writer = new Writer().bytes(header).varUint(packet.from);
  if (packet.type === 'data') writer.varUint(packet.to).id(packet.id).bytes(packet.bytes);
  else
    writer
      .varUint(0)
      .id(packet.nonce)
      .id(packet.settings)
      .id(packet.id ?? '');
  return writer.finish();
}

/** `bytes`: what follows the header. */
export function decodePacket(bytes: Uint8Array): Decoded<Hello | Data> {
  return decode(bytes, reader => {
    const [from, to] = [reader.varUint(), reader.varUint()];
    if (to > 0)
      return {
        type: 'data',
        from,
        to,
        id: reader.id(hashBytes),
        bytes: new Uint8Array(reader.bytes(reader.left)),
      };
    const [nonce, settings] = [reader.id(nonceBytes), reader.id(hashBytes)];
    return { type: 'hello', from, nonce, settings, id: reader.left > 0 ? reader.id(hashBytes) : undefined };
  });
}
