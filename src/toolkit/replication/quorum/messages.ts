/**
 * The messages of a quorum store. A key's homes are the N members that store it.
 * docs/protocols/replication.md has the bytes.
 */
import { assertNever } from '../../../base/assert.ts';
import { decode, readSome, Writer, type Decoded, type Reader } from '../../../base/codec.ts';
import { counterMax, merkleKeysMax } from '../../../base/limits.ts';
import { contains, type Dot } from '../../../clocks/dotted-version-vector.ts';
import { readMember } from '../../../consensus/member-codec.ts';
import type { MemberId } from '../../../consensus/member.ts';
import {
  readKeys,
  readMerkleItems,
  writeKeys,
  writeMerkleItems,
  type MerkleItem,
  type Short,
} from '../../../sync/merkle-messages.ts';
import { formatVersion, membersMax, readHeader, readKey, readValue, writeList, writeValue } from '../wire.ts';
import { actorOf, memberOf, siblingsMax, type Version } from './versions.ts';

interface KeyVersions {
  readonly key: string;
  readonly versions: readonly Version[];
}

export type QuorumMessage =
  | { readonly type: 'get'; readonly operation: number; readonly key: string }
  | { readonly type: 'got'; readonly operation: number; readonly versions: readonly Version[] }
  /** A receiver other than `home` stands in for it, and stores the write as a hint to hand over later. */
  | ({ readonly type: 'put'; readonly operation: number; readonly home: MemberId } & KeyVersions)
  | { readonly type: 'stored'; readonly operation: number }
  /** Read repair and anti-entropy. It has no reply. */
  | ({ readonly type: 'repair' } & KeyVersions)
  | ({ readonly type: 'handoff' } & KeyVersions)
  | { readonly type: 'handed'; readonly key: string; readonly dots: readonly Dot[] }
  | { readonly type: 'walk'; readonly items: readonly MerkleItem[] }
  /** Leaves of the receiver's tree that the sender lacks, ascending. */
  | { readonly type: 'want'; readonly leaves: readonly Short[] };

const types = ['get', 'got', 'put', 'stored', 'repair', 'handoff', 'handed', 'walk', 'want'] as const;
/** Each coordinator may add its own siblings. */
const versionsMax = siblingsMax * membersMax;

export function encodeQuorumMessage(message: QuorumMessage): Uint8Array {
  const writer = new Writer().byte(formatVersion).byte(types.indexOf(message.type) + 1);
  switch (message.type) {
    case 'get':
      writer.varUint(message.operation).varString(message.key);
      break;
    case 'got':
      writeVersions(writer.varUint(message.operation), message.versions);
      break;
    case 'put':
      writeVersions(
        writer.varUint(message.operation).varUint(message.home).varString(message.key),
        message.versions,
      );
      break;
    case 'stored':
      writer.varUint(message.operation);
      break;
    case 'repair':
    case 'handoff':
      writeVersions(writer.varString(message.key), message.versions);
      break;
    case 'handed':
      writeList(writer.varString(message.key), message.dots, dot => writeDot(writer, dot));
      break;
    case 'walk':
      writeMerkleItems(writer, message.items);
      break;
    case 'want':
      writeKeys(writer, message.leaves);
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

export function decodeQuorumMessage(bytes: Uint8Array): Decoded<QuorumMessage> {
  return decode(bytes, (reader): QuorumMessage => {
    const code = readHeader(reader);
    const type = types[code - 1] ?? reader.fail(`unknown message type ${code}`);
    switch (type) {
      case 'get':
        return { type, operation: reader.varUint(), key: readKey(reader) };
      case 'got':
        return { type, operation: reader.varUint(), versions: readVersions(reader) };
      case 'put':
        return { type, operation: reader.varUint(), home: readMember(reader), ...readKeyVersions(reader) };
      case 'stored':
        return { type, operation: reader.varUint() };
      case 'repair':
      case 'handoff':
        return { type, ...readKeyVersions(reader) };
      case 'handed':
        return { type, key: readKey(reader), dots: readSome(reader, versionsMax, () => readDot(reader)) };
      case 'walk':
        return { type, items: readMerkleItems(reader) };
      case 'want':
        return { type, leaves: readKeys(reader, merkleKeysMax) };
      default:
        return assertNever(type);
    }
  });
}

const writeDot = (writer: Writer, { replicaId, counter }: Dot): Writer =>
  writer.varUint(memberOf(replicaId)).varUint(counter);
const readDot = (reader: Reader): Dot => ({
  replicaId: actorOf(readMember(reader)),
  counter: reader.varUint(counterMax),
});

function writeVersions(writer: Writer, versions: readonly Version[]): void {
  writeList(writer, versions, ({ dot, context, value }) => {
    writeDot(writer, dot);
    writeList(writer, [...context], ([replicaId, counter]) => writeDot(writer, { replicaId, counter }));
    writeValue(writer, value);
  });
}
function readVersions(reader: Reader): Version[] {
  return readSome(reader, versionsMax, () => {
    const dot = readDot(reader);
    const entries = readSome(reader, membersMax, () => readDot(reader));
    const context = new Map(entries.map(({ replicaId, counter }) => [replicaId, counter]));
    if (contains(context, dot)) reader.fail('a version is in its own context');
    return { dot, context, value: readValue(reader) };
  });
}
function readKeyVersions(reader: Reader): KeyVersions {
  const key = readKey(reader);
  const versions = readVersions(reader);
  return versions.length > 0 ? { key, versions } : reader.fail('no versions');
}
