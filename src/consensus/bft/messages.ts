/** The messages that Tendermint and PBFT have in common, requests and catching up, and their bytes. */
import { assertNever } from '../../base/assert.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import {
  counterMax,
  messageBytesMax,
  raftEntriesMax,
  raftMembersMax,
  snapshotBytesMax,
  voteSignatureBytesMax,
} from '../../base/limits.ts';
import { readMember, writeMembers } from '../member-codec.ts';
import type { Decision, Signatures, Snapshot } from './decisions.ts';
import { readVoters, type ValueId } from './value.ts';

export type LogMessage =
  /**
   * Requests that wait to be decided (`encodeItem`). The sender will still see the decisions from `height`
   * on.
   */
  | { readonly type: 'pending'; readonly height: number; readonly items: readonly Uint8Array[] }
  /** The height that the sender is to decide next, and its round. */
  | { readonly type: 'status'; readonly height: number; readonly round: number }
  /** Asks for the decisions from this height on. */
  | { readonly type: 'ask'; readonly height: number }
  /** Decisions of consecutive heights. */
  | { readonly type: 'decisions'; readonly decisions: readonly Decision[] }
  /** Those decisions are compacted: the sender has only a snapshot, with this hash. */
  | { readonly type: 'vouch'; readonly height: number; readonly hash: ValueId }
  /** Asks for the snapshot with this hash. */
  | { readonly type: 'fetch'; readonly hash: ValueId }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot };

/** A value's hash. */
const idBytes = 32;

/** The fields that follow the engine's version and type. */
export function writeLogMessage(writer: Writer, message: LogMessage): void {
  switch (message.type) {
    case 'pending':
      writer.varUint(message.height).varUint(message.items.length);
      for (const item of message.items) writer.varBytes(item);
      break;
    case 'status':
      writer.varUint(message.height).varUint(message.round);
      break;
    case 'ask':
      writer.varUint(message.height);
      break;
    case 'decisions':
      writer.varUint(message.decisions.length);
      for (const { height, round, value, signatures } of message.decisions)
        writeSignatures(writer.varUint(height).varUint(round).varBytes(value), signatures);
      break;
    case 'vouch':
      writer.varUint(message.height).id(message.hash);
      break;
    case 'fetch':
      writer.id(message.hash);
      break;
    case 'snapshot': {
      const { height, index, voters, data } = message.snapshot;
      writeMembers(writer.varUint(height).varUint(index), voters);
      writer.varBytes(data);
      break;
    }
    default:
      assertNever(message);
  }
}

export function readLogMessage(reader: Reader, type: LogMessage['type']): LogMessage {
  switch (type) {
    case 'pending': {
      const height = readCounter(reader);
      return {
        type,
        height,
        items: readMany(reader, raftEntriesMax, () => reader.varBytes(messageBytesMax)),
      };
    }
    case 'status': {
      const height = readCounter(reader);
      return { type, height, round: readCounter(reader) };
    }
    case 'ask':
      return { type, height: readCounter(reader) };
    case 'decisions': {
      const decisions = readMany(reader, raftEntriesMax, () => readDecision(reader));
      const first = decisions[0]?.height ?? 0;
      if (decisions.some(({ height }, at) => height !== first + at)) reader.fail('a height is missing');
      return { type, decisions };
    }
    case 'vouch': {
      const height = readCounter(reader);
      return { type, height, hash: readId(reader) };
    }
    case 'fetch':
      return { type, hash: readId(reader) };
    case 'snapshot':
      return { type, snapshot: readSnapshot(reader) };
    default:
      return assertNever(type);
  }
}

export const readCounter = (reader: Reader): number => reader.varUint(counterMax);
export const readId = (reader: Reader): ValueId => reader.id(idBytes);
/** The validation pass keeps no items, so that invalid input cannot fill the memory. */
export function readMany<T>(reader: Reader, countMax: number, read: () => T): readonly T[] {
  const all: T[] = [];
  for (let left = reader.varUint(countMax); left > 0; left--) {
    const one = read();
    if (!reader.looks) all.push(one);
  }
  return all;
}

/** Members are written as ascending differences, so none can sign twice. */
export function writeSignatures(writer: Writer, signatures: Signatures): void {
  writer.varUint(signatures.length);
  let before = 0;
  for (const { by, signature } of signatures) {
    writer.varUint(by - before).varBytes(signature);
    before = by;
  }
}
export function readSignatures(reader: Reader): Signatures {
  let by = 0;
  return readMany(reader, raftMembersMax, () => {
    by += readMember(reader);
    if (by > counterMax) reader.fail('number too large');
    return { by, signature: reader.varBytes(voteSignatureBytesMax) };
  });
}
function readDecision(reader: Reader): Decision {
  const height = readCounter(reader) || reader.fail('no height');
  const round = readCounter(reader);
  const value = reader.varBytes(messageBytesMax);
  return { height, round, value, signatures: readSignatures(reader) };
}
function readSnapshot(reader: Reader): Snapshot {
  const height = readCounter(reader);
  const index = readCounter(reader) || reader.fail('a snapshot of nothing');
  const voters = readVoters(reader);
  return { height, index, voters, data: reader.varBytes(snapshotBytesMax) };
}
