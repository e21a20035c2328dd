/** The messages of a primary-backup group. docs/protocols/replication.md has the bytes. */
import { assertNever } from '../../../base/assert.ts';
import { decode, readSome, Writer, type Decoded, type Reader } from '../../../base/codec.ts';
import { readMember } from '../../../consensus/member-codec.ts';
import {
  formatVersion,
  keyBytesMax,
  membersMax,
  readFlag,
  readHeader,
  readKey,
  readValue,
  writeList,
  writeValue,
} from '../wire.ts';
import type { Entry } from './storage.ts';
import { replicaStates, type ChainMember } from './view.ts';

/** Entries or keys in one message. */
export const batchMax = 256;
/** A message is closed once its values reach this size. */
export const batchBytesMax = 64 * 1024;

/** Every message carries the sender's view number. */
export type ReplicaMessage = { readonly view: number } & (
  | {
      readonly type: 'heartbeat';
      readonly incarnation: number;
      readonly beat: number;
      readonly isCaughtUp: boolean;
    }
  /** Renews the lease, from the time at which the replica sent heartbeat `beat`. */
  | {
      readonly type: 'view';
      readonly incarnation: number;
      readonly beat: number;
      readonly chain: readonly ChainMember[];
    }
  /** `committed` and `last` are the sender's. */
  | {
      readonly type: 'append';
      readonly committed: number;
      readonly last: number;
      readonly entries: readonly Entry[];
    }
  /** Entries up to `stored` are on the disks of the sender and of all replicas after it. */
  | { readonly type: 'ack'; readonly stored: number; readonly committed: number }
  /** The sender's records with keys above `after`, ascending and without values; `isLast` if it has no more. */
  | {
      readonly type: 'digest';
      readonly after: string;
      readonly isLast: boolean;
      readonly entries: readonly Entry[];
    }
  /** What differs above `after` and up to `until`, which is empty for "to the end". */
  | {
      readonly type: 'patch';
      readonly after: string;
      readonly until: string;
      readonly committed: number;
      readonly last: number;
      readonly entries: readonly Entry[];
    }
  /** `view` is that of the first attempt. The sender's operations below `floor` have ended. */
  | {
      readonly type: 'write';
      readonly operation: number;
      readonly floor: number;
      readonly key: string;
      readonly value: Uint8Array | undefined;
    }
  /** `query` is CRAQ's version query, which `version` answers. */
  | { readonly type: 'read' | 'query'; readonly operation: number; readonly key: string }
  | { readonly type: 'version'; readonly operation: number; readonly committed: number }
  | { readonly type: 'reply'; readonly operation: number; readonly value: Uint8Array | undefined }
  /** To the master, with each heartbeat: this replica does not answer the sender. */
  | { readonly type: 'stalled'; readonly member: number }
  /** Tests a stalled link. */
  | { readonly type: 'ping' }
  | { readonly type: 'pong' }
);
export type MessageOf<Type extends ReplicaMessage['type']> = ReplicaMessage & { readonly type: Type };

const types = [
  'heartbeat',
  'view',
  'append',
  'ack',
  'digest',
  'patch',
  'write',
  'read',
  'query',
  'version',
  'reply',
  'stalled',
  'ping',
  'pong',
] as const;
/** Apart from those of the quorum store, so that each refuses the other's messages. */
const firstCode = 32;

export function encodeReplicaMessage(message: ReplicaMessage): Uint8Array {
  const writer = new Writer().byte(formatVersion).byte(firstCode + types.indexOf(message.type));
  writer.varUint(message.view);
  switch (message.type) {
    case 'heartbeat':
      writer.varUint(message.incarnation).varUint(message.beat).byte(Number(message.isCaughtUp));
      break;
    case 'view':
      writer.varUint(message.incarnation).varUint(message.beat);
      writeList(writer, message.chain, ({ id, state }) =>
        writer.varUint(id).byte(replicaStates.indexOf(state)),
      );
      break;
    case 'append':
      writeEntries(writer.varUint(message.committed).varUint(message.last), message.entries);
      break;
    case 'ack':
      writer.varUint(message.stored).varUint(message.committed);
      break;
    case 'digest':
      writeEntries(writer.varString(message.after).byte(Number(message.isLast)), message.entries);
      break;
    case 'patch':
      writer.varString(message.after).varString(message.until);
      writeEntries(writer.varUint(message.committed).varUint(message.last), message.entries);
      break;
    case 'write':
      writeValue(
        writer.varUint(message.operation).varUint(message.floor).varString(message.key),
        message.value,
      );
      break;
    case 'read':
    case 'query':
      writer.varUint(message.operation).varString(message.key);
      break;
    case 'version':
      writer.varUint(message.operation).varUint(message.committed);
      break;
    case 'reply':
      writeValue(writer.varUint(message.operation), message.value);
      break;
    case 'stalled':
      writer.varUint(message.member);
      break;
    case 'ping':
    case 'pong':
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

export function decodeReplicaMessage(bytes: Uint8Array): Decoded<ReplicaMessage> {
  return decode(bytes, (reader): ReplicaMessage => {
    const code = readHeader(reader);
    const type = types[code - firstCode] ?? reader.fail(`unknown message type ${code}`);
    const number = (): number => reader.varUint();
    const bound = (): string => reader.varString(keyBytesMax);
    const view = number();
    switch (type) {
      case 'heartbeat':
        return { type, view, incarnation: number(), beat: number(), isCaughtUp: readFlag(reader) };
      case 'view':
        return { type, view, incarnation: number(), beat: number(), chain: readChain(reader) };
      case 'append':
        return { type, view, ...readLog(reader) };
      case 'ack':
        return { type, view, stored: number(), committed: number() };
      case 'digest':
        return { type, view, after: bound(), isLast: readFlag(reader), entries: readEntries(reader) };
      case 'patch':
        return { type, view, after: bound(), until: bound(), ...readLog(reader) };
      case 'write':
        return {
          type,
          view,
          operation: number(),
          floor: number(),
          key: readKey(reader),
          value: readValue(reader),
        };
      case 'read':
      case 'query':
        return { type, view, operation: number(), key: readKey(reader) };
      case 'version':
        return { type, view, operation: number(), committed: number() };
      case 'reply':
        return { type, view, operation: number(), value: readValue(reader) };
      case 'stalled':
        return { type, view, member: readMember(reader) };
      case 'ping':
      case 'pong':
        return { type, view };
      default:
        return assertNever(type);
    }
  });
}

function writeEntries(writer: Writer, entries: readonly Entry[]): void {
  writeList(writer, entries, ({ sequence, view, key, value }) =>
    writeValue(writer.varUint(sequence).varUint(view).varString(key), value),
  );
}
function readEntries(reader: Reader): Entry[] {
  return readSome(reader, batchMax, () => ({
    sequence: reader.varUint(),
    view: reader.varUint(),
    key: readKey(reader),
    value: readValue(reader),
  }));
}
function readLog(reader: Reader): Pick<MessageOf<'append'>, 'committed' | 'last' | 'entries'> {
  const [committed, last, entries] = [reader.varUint(), reader.varUint(), readEntries(reader)];
  if (committed > last || entries.some(({ sequence }) => sequence > last))
    reader.fail("a sequence beyond the sender's last");
  return { committed, last, entries };
}
function readChain(reader: Reader): ChainMember[] {
  return readSome(reader, membersMax, () => ({
    id: readMember(reader),
    state: replicaStates[reader.byte()] ?? reader.fail('unknown replica state'),
  }));
}
