/** The messages of two-phase and three-phase commit, and their bytes (docs/protocols/commit.md). */
import { assertNever } from '../../base/assert.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { commandBytesMax, counterMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import { readMember, readMembers, writeMembers } from '../member-codec.ts';

/** `coordinator.sequence`. A coordinator never uses a sequence number twice, even after a restart. */
export type TransactionId = `${MemberId}.${number}`;
export const coordinatorOf = (id: TransactionId): MemberId => Number(id.slice(0, id.indexOf('.')));
export const sequenceOf = (id: TransactionId): number => Number(id.slice(id.indexOf('.') + 1));

/** The decision on a distributed transaction. */
export type CommitOutcome = 'commit' | 'abort';

/** What a participant is asked to prepare. */
export interface Work {
  readonly phases: 2 | 3;
  /** Ascending. In three-phase commit this is also the order in which they replace the coordinator. */
  readonly participants: readonly MemberId[];
  /** This participant's part of the transaction; only the application reads it. */
  readonly payload: Uint8Array;
}

export type CommitMessage = { readonly id: TransactionId } & (
  | ({
      readonly type: 'prepare';
      /** The coordinator has finished with all its transactions below this sequence number. */
      readonly horizon: number;
    } & Work)
  | { readonly type: 'vote'; readonly yes: boolean }
  /** Three phases only: everybody has voted yes. */
  | { readonly type: 'precommit'; readonly timestampMs: number | undefined }
  /** Three phases only: a backup coordinator is about to abort, so forget any precommit. */
  | { readonly type: 'preabort' }
  /** Answers `precommit` and `preabort`. */
  | { readonly type: 'pre-ack' }
  | { readonly type: 'decision'; readonly outcome: CommitOutcome; readonly timestampMs: number | undefined }
  /** The decision to commit is on the sender's disk. */
  | { readonly type: 'ack' }
  /** Asks for the decision. */
  | { readonly type: 'query' }
  /** Answers `query`. `recovered`: the sender has restarted since it voted, and may have missed messages. */
  | { readonly type: 'undecided'; readonly recovered: boolean }
);

const version = 1;
/** A type's number is its index here, so new ones go at the end. */
const types = [
  'prepare',
  'vote',
  'precommit',
  'preabort',
  'pre-ack',
  'decision',
  'ack',
  'query',
  'undecided',
] as const satisfies readonly CommitMessage['type'][];

export function encodeCommitMessage(message: CommitMessage): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version).byte(types.indexOf(message.type));
  writer.varUint(coordinatorOf(message.id)).varUint(sequenceOf(message.id));
  switch (message.type) {
    case 'prepare':
      writeMembers(writer.varUint(message.horizon).byte(message.phases), message.participants);
      return writer.varBytes(message.payload).finish();
    case 'vote':
      return writer.byte(Number(message.yes)).finish();
    case 'undecided':
      return writer.byte(Number(message.recovered)).finish();
    case 'precommit':
      return writeTimestamp(writer, message.timestampMs).finish();
    case 'decision':
      return writeTimestamp(writer.byte(Number(message.outcome === 'commit')), message.timestampMs).finish();
    case 'preabort':
    case 'pre-ack':
    case 'ack':
    case 'query':
      return writer.finish();
    default:
      return assertNever(message);
  }
}

export function decodeCommitMessage(bytes: Uint8Array): Decoded<CommitMessage> {
  return decode(bytes, (reader): CommitMessage => {
    if (reader.byte() !== version) reader.fail('unknown version of a commit message');
    const type = types[reader.byte()] ?? reader.fail('unknown type of a commit message');
    const id: TransactionId = `${readMember(reader)}.${reader.varUint(counterMax)}`;
    switch (type) {
      case 'prepare': {
        const horizon = reader.varUint(sequenceOf(id));
        const phases = reader.byte();
        if (phases !== 2 && phases !== 3) return reader.fail('a commit has two or three phases');
        const participants = readMembers(reader);
        return { type, id, horizon, phases, participants, payload: reader.varBytes(commandBytesMax).slice() };
      }
      case 'vote':
        return { type, id, yes: readFlag(reader) };
      case 'undecided':
        return { type, id, recovered: readFlag(reader) };
      case 'precommit':
        return { type, id, timestampMs: readTimestamp(reader) };
      case 'decision': {
        const outcome = readFlag(reader) ? 'commit' : 'abort';
        return { type, id, outcome, timestampMs: readTimestamp(reader) };
      }
      case 'preabort':
      case 'pre-ack':
      case 'ack':
      case 'query':
        return { type, id };
      default:
        return assertNever(type);
    }
  });
}

const readFlag = (reader: Reader): boolean => reader.varUint(1) === 1;
const writeTimestamp = (writer: Writer, ms: number | undefined): Writer => writer.varUint((ms ?? -1) + 1);
function readTimestamp(reader: Reader): number | undefined {
  const value = reader.varUint();
  return value === 0 ? undefined : value - 1;
}
