/**
 * Messages of Tendermint as bytes (docs/protocols/tendermint.md).
 *
 *     version, type, then the fields of the type in the order of messages.ts
 */
import { decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { messageBytesMax, raftMembersMax, voteSignatureBytesMax } from '../../base/limits.ts';
import {
  readCounter,
  readId,
  readLogMessage,
  readMany,
  readSignatures,
  writeLogMessage,
  writeSignatures,
} from '../bft/messages.ts';
import { readMember } from '../member-codec.ts';
import type { Message, SignedVote } from './messages.ts';

const version = 1;
const nothingBefore = new Uint8Array(0);
/** Enough for the votes of all members, in both stages of four rounds. */
const votesMax = 8 * raftMembersMax;

/** The number of a type is its index here: new ones come at the end. */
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

/** `before`: a prefix for the bytes, for a caller that puts messages into frames. */
export function encodeMessage(message: Message, before: Uint8Array = nothingBefore): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(types.indexOf(message.type));
  switch (message.type) {
    case 'proposal':
      writer.varUint(message.height).varUint(message.round).varBytes(message.value);
      writeSignatures(writer.varUint(message.validRound + 1), message.proof);
      break;
    case 'votes':
      writer.varUint(message.height).varUint(message.votes.length);
      for (const vote of message.votes) writeVote(writer, vote);
      break;
    default:
      writeLogMessage(writer, message);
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
    default:
      return readLogMessage(reader, type);
  }
}

/** 0: a prevote for nil. 1: a prevote for a value. 2, 3: the same for precommits. */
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
