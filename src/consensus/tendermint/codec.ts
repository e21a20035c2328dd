/**
 * Messages of Tendermint as bytes (docs/protocols/tendermint.md).
 *
 *     version, type, then the fields of the type in the order of messages.ts
 */
import { assertNever } from '../../base/assert.ts';
import { decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import {
  counterMax,
  messageBytesMax,
  raftEntriesMax,
  raftMembersMax,
  snapshotBytesMax,
  voteSignatureBytesMax,
} from '../../base/limits.ts';
import { readMember, writeMembers } from '../member-codec.ts';
import type { Decision, Signatures, Snapshot } from './chain.ts';
import type { Message, SignedVote } from './messages.ts';
import { readVoters } from './value.ts';
import type { ValueId } from './votes.ts';

const version = 1;
const nothingBefore = new Uint8Array(0);
/** A value's hash. */
const idBytes = 32;
/** Of all members, in both stages of some rounds. */
const votesMax = 8 * raftMembersMax;

/** The number of a type is its place here: new ones come at the end. */
const types = [
  'pending',
  'proposal',
  'votes',
  'status',
  'ask',
  'decisions',
  'vouch',
  'fetch',
  'snapshot',
] as const satisfies readonly Message['type'][];

/** `before` stands before it, for a caller that puts messages into frames. */
export function encodeMessage(message: Message, before: Uint8Array = nothingBefore): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(types.indexOf(message.type));
  switch (message.type) {
    case 'pending':
      writer.varUint(message.height).varUint(message.items.length);
      for (const item of message.items) writer.varBytes(item);
      break;
    case 'proposal':
      writer.varUint(message.height).varUint(message.round).varBytes(message.value);
      writeSignatures(writer.varUint(message.validRound + 1), message.proof);
      break;
    case 'votes':
      writer.varUint(message.height).varUint(message.votes.length);
      for (const vote of message.votes) writeVote(writer, vote);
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
  return writer.finish();
}

/** `bytesMax`: a snapshot that came in pieces may be longer than what comes in one. */
export function decodeMessage(bytes: Uint8Array, bytesMax: number = messageBytesMax): Decoded<Message> {
  if (bytes.length > bytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a Tendermint message');
    return readMessage(reader, types[reader.byte()] ?? reader.fail('unknown type of a Tendermint message'));
  });
}

function readMessage(reader: Reader, type: Message['type']): Message {
  switch (type) {
    case 'pending': {
      const height = readCounter(reader);
      return {
        type,
        height,
        items: readMany(reader, raftEntriesMax, () => reader.varBytes(messageBytesMax)),
      };
    }
    case 'proposal': {
      const [height, round] = [readCounter(reader), readCounter(reader)];
      const value = reader.varBytes(messageBytesMax);
      const validRound = reader.varUint(round) - 1;
      const proof = readSignatures(reader);
      if (validRound < 0 && proof.length > 0) reader.fail('a proof of nothing');
      return { type, height, round, value, validRound, proof };
    }
    case 'votes': {
      const height = readCounter(reader);
      return { type, height, votes: readMany(reader, votesMax, () => readVote(reader)) };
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

const readCounter = (reader: Reader): number => reader.varUint(counterMax);
const readId = (reader: Reader): ValueId => reader.id(idBytes);
/** Nothing is kept of what is only looked at. */
function readMany<T>(reader: Reader, countMax: number, read: () => T): readonly T[] {
  const all: T[] = [];
  for (let left = reader.varUint(countMax); left > 0; left--) {
    const one = read();
    if (!reader.looks) all.push(one);
  }
  return all;
}

/** 0: a prevote for nothing. 1: for a value. 2, 3: so with precommits. */
function writeVote(writer: Writer, { type, round, value, by, signature }: SignedVote): void {
  writer.byte((type === 'prevote' ? 0 : 2) + (value === undefined ? 0 : 1));
  if (value !== undefined) writer.id(value);
  writer.varUint(round).varUint(by).varBytes(signature);
}
function readVote(reader: Reader): SignedVote {
  const kind = reader.byte();
  if (kind > 3) reader.fail('unknown kind of vote');
  const value = kind % 2 === 0 ? undefined : readId(reader);
  const round = readCounter(reader);
  const by = readMember(reader);
  const signature = reader.varBytes(voteSignatureBytesMax);
  return { type: kind < 2 ? 'prevote' : 'precommit', round, value, by, signature };
}

/** Members as rises over the one before, so that none signs twice. */
function writeSignatures(writer: Writer, signatures: Signatures): void {
  writer.varUint(signatures.length);
  let before = 0;
  for (const { by, signature } of signatures) {
    writer.varUint(by - before).varBytes(signature);
    before = by;
  }
}
function readSignatures(reader: Reader): Signatures {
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
