/**
 * The messages that replicas exchange about their Raft group; docs/protocols/agreement.md has the bytes. The
 * first byte distinguishes them from those of sync, membership and introductions.
 */
import { toHex } from '../../base/bytes.ts';
import { decode, Writer, type Decoded } from '../../base/codec.ts';
import { idBytes, type ReplicaId } from '../../base/ids.ts';
import { counterMax, messageBytesMax, relayHopsMax } from '../../base/limits.ts';
import {
  epochIdBytes,
  nonceBytes,
  readEpochRecord,
  signatureBytes,
  writeEpochRecord,
  type SignedEpochRecord,
} from './epoch-record.ts';

const codes = { status: 0xd1, frame: 0xd2, epochRecord: 0xd3, relayed: 0xd4 } as const;

export const roles = ['none', 'follower', 'candidate', 'leader'] as const;
export type MemberRole = (typeof roles)[number];

/** What the leader needs to know of a member to choose voters, as that member reports it. */
export interface Traits {
  readonly isAlwaysOn: boolean;
  readonly isVisible: boolean;
  readonly isPersisted: boolean;
  readonly isInstalled: boolean;
  readonly isMobile: boolean;
}
const traitNames = ['isAlwaysOn', 'isVisible', 'isPersisted', 'isInstalled', 'isMobile'] as const;

export interface MemberStatus {
  readonly nonce: Uint8Array;
  readonly traits: Traits;
  /** Which group it is of, in hex; undefined: of none yet. */
  readonly epochId: string | undefined;
  readonly role: MemberRole;
  readonly term: number;
  /** The member that leads, as far as it knows; 0: nobody. */
  readonly leaderId: number;
  readonly commitIndex: number;
  /** All up to here is on its disk and in its state. */
  readonly applied: number;
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/** A status or a frame for a member that has no link with its sender: relay.ts. */
export interface Relayed {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  /** How often it may be passed on yet. */
  readonly hopsLeft: number;
  /** By the device of `from`. */
  readonly signature: Uint8Array;
  readonly bytes: Uint8Array;
}

export type RaftGroupMessage =
  | { readonly type: 'standing'; readonly status: MemberStatus }
  /** Of the driver: docs/protocols/agreement.md, "Frames between members". */
  | { readonly type: 'frame'; readonly bytes: Uint8Array }
  | { readonly type: 'charter'; readonly epochRecord: SignedEpochRecord }
  | { readonly type: 'relayed'; readonly relayed: Relayed };

const noEpochId = '00'.repeat(epochIdBytes);

export function encodeMemberStatus(status: MemberStatus): Uint8Array<ArrayBuffer> {
  const { nonce, traits, epochId = noEpochId, role, term, leaderId } = status;
  const flags = traitNames.reduce((sum, name, bit) => sum + (traits[name] ? 1 << bit : 0), 0);
  const writer = new Writer().byte(codes.status).bytes(nonce).byte(flags).id(epochId);
  writer.byte(roles.indexOf(role)).varUint(term).varUint(leaderId);
  writer.varUint(status.commitIndex).varUint(status.applied);
  return writer.varUint(status.lastTerm).varUint(status.lastIndex).finish();
}
export function encodeFrame(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return new Writer().byte(codes.frame).bytes(bytes).finish();
}
export function encodeEpochRecordMessage(epochRecord: SignedEpochRecord): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(codes.epochRecord);
  writeEpochRecord(writer, epochRecord);
  return writer.finish();
}
export function encodeRelayed({ from, to, hopsLeft, signature, bytes }: Relayed): Uint8Array<ArrayBuffer> {
  return new Writer()
    .byte(codes.relayed)
    .id(from)
    .id(to)
    .byte(hopsLeft)
    .bytes(signature)
    .bytes(bytes)
    .finish();
}

/** Copies its bytes: a log retains them, and the channel reuses its buffer. */
export function decodeRaftGroupMessage(bytes: Uint8Array): Decoded<RaftGroupMessage> {
  return decode(bytes, (reader): RaftGroupMessage => {
    switch (reader.byte()) {
      case codes.status: {
        const nonce = reader.bytes(nonceBytes).slice();
        const flags = reader.byte();
        if (flags >= 1 << traitNames.length) reader.fail('unknown flags');
        const traits = Object.fromEntries(
          traitNames.map((name, bit) => [name, (flags & (1 << bit)) !== 0]),
        ) as unknown as Traits;
        const id = toHex(reader.bytes(epochIdBytes));
        const role = roles[reader.byte()] ?? reader.fail('unknown role');
        const number = () => reader.varUint(counterMax);
        const [term, leaderId, commitIndex, applied] = [number(), number(), number(), number()];
        const [lastTerm, lastIndex] = [number(), number()];
        const epochId = id === noEpochId ? undefined : id;
        const rest = { term, leaderId, commitIndex, applied, lastTerm, lastIndex };
        return { type: 'standing', status: { nonce, traits, epochId, role, ...rest } };
      }
      case codes.frame:
        return { type: 'frame', bytes: reader.bytes(Math.min(reader.left, messageBytesMax)).slice() };
      case codes.epochRecord:
        return { type: 'charter', epochRecord: readEpochRecord(reader) };
      case codes.relayed: {
        const [from, to] = [reader.id(idBytes) as ReplicaId, reader.id(idBytes) as ReplicaId];
        const hopsLeft = reader.byte();
        if (hopsLeft > relayHopsMax) reader.fail('too many hops');
        const signature = reader.bytes(signatureBytes).slice();
        const bytes = reader.bytes(Math.min(reader.left, messageBytesMax)).slice();
        const [code] = bytes;
        if (code !== codes.status && code !== codes.frame) reader.fail('not to be relayed');
        return { type: 'relayed', relayed: { from, to, hopsLeft, signature, bytes } };
      }
      default:
        return reader.fail('unknown message');
    }
  });
}
