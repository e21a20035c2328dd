/** PBFT's messages, what is signed of them, and their bytes (docs/protocols/pbft.md). */
import { decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { messageBytesMax, raftMembersMax, voteSignatureBytesMax } from '../../base/limits.ts';
import type { Signatures } from '../bft/decisions.ts';
import {
  readCounter,
  readId,
  readLogMessage,
  readMany,
  readSignatures,
  writeLogMessage,
  writeSignatures,
  type LogMessage,
} from '../bft/messages.ts';
import type { ValueId } from '../bft/value.ts';
import type { MemberId } from '../member.ts';
import { readMember } from '../member-codec.ts';

/** In this view, this sequence number gets the batch with this digest. */
export interface Assignment {
  readonly view: number;
  readonly sequence: number;
  readonly digest: ValueId;
}
/** A signed prepare or commit. */
export interface PbftVote extends Assignment {
  readonly type: 'prepare' | 'commit';
  readonly signature: Uint8Array;
}
/** The signature is that of the primary's own prepare. */
export interface PrePrepare {
  readonly type: 'pre-prepare';
  readonly view: number;
  readonly sequence: number;
  readonly value: Uint8Array;
  readonly signature: Uint8Array;
}
/** A prepared certificate: the prepares of a quorum. */
export interface Prepared extends Assignment {
  readonly signatures: Signatures;
}
export interface Checkpoint {
  readonly sequence: number;
  /** The digest of the snapshot after that sequence number. */
  readonly digest: ValueId;
}
/** Signed by a quorum. The one at 0 needs no signatures. */
export interface StableCheckpoint extends Checkpoint {
  readonly signatures: Signatures;
}
export interface ViewChange {
  readonly view: number;
  readonly by: MemberId;
  readonly stable: StableCheckpoint;
  /** For each later sequence number that `by` has prepared, its latest certificate. Ascending. */
  readonly prepared: readonly Prepared[];
  readonly signature: Uint8Array;
}
export interface NewView {
  readonly view: number;
  /** The view changes of a quorum. Everybody derives from them what the primary must propose again. */
  readonly changes: readonly ViewChange[];
}

export type PbftMessage =
  | LogMessage
  | PrePrepare
  | PbftVote
  | ({ readonly type: 'checkpoint'; readonly signature: Uint8Array } & Checkpoint)
  /** Answers a checkpoint that is stable already. */
  | ({ readonly type: 'stable' } & StableCheckpoint)
  | ({ readonly type: 'view-change' } & ViewChange)
  | ({ readonly type: 'new-view' } & NewView)
  /** A new primary knows only the digest of a batch that it must propose again. */
  | ({ readonly type: 'fetch-batch' } & Checkpoint)
  | { readonly type: 'batch'; readonly sequence: number; readonly value: Uint8Array };

const version = 1;
/** A type's number is its index here, so new ones go at the end. */
const types = [
  'pending',
  'pre-prepare',
  'prepare',
  'commit',
  'checkpoint',
  'stable',
  'view-change',
  'new-view',
  'fetch-batch',
  'batch',
  'status',
  'ask',
  'decisions',
  'vouch',
  'fetch',
  'snapshot',
] as const satisfies readonly PbftMessage['type'][];
/** The widest window between the watermarks. */
export const windowMax = 256;

// ── What is signed ────────────────────────────────────────────────────────────────────────────────────────────

/** Tendermint's signed bytes begin with 1, so no signature counts in both protocols. */
const signed = (type: PbftMessage['type']): Writer => new Writer().byte(2).byte(types.indexOf(type));

export const voteBytes = (type: PbftVote['type'], assignment: Assignment): Uint8Array =>
  writeAssignment(signed(type), assignment).finish();
export const checkpointBytes = (checkpoint: Checkpoint): Uint8Array =>
  writeCheckpoint(signed('checkpoint'), checkpoint).finish();
export const viewChangeBytes = (change: Omit<ViewChange, 'signature'>): Uint8Array =>
  writeViewChange(signed('view-change'), change).finish();

// ── Writing ───────────────────────────────────────────────────────────────────────────────────────────────────

/** `before`: a prefix for the bytes, for a caller that puts messages into frames. */
export function encodePbftMessage(
  message: PbftMessage,
  before: Uint8Array = new Uint8Array(0),
): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(types.indexOf(message.type));
  switch (message.type) {
    case 'pre-prepare':
      writer
        .varUint(message.view)
        .varUint(message.sequence)
        .varBytes(message.value)
        .varBytes(message.signature);
      break;
    case 'prepare':
    case 'commit':
      writeAssignment(writer, message).varBytes(message.signature);
      break;
    case 'checkpoint':
      writeCheckpoint(writer, message).varBytes(message.signature);
      break;
    case 'stable':
      writeSignatures(writeCheckpoint(writer, message), message.signatures);
      break;
    case 'view-change':
      writeViewChange(writer, message).varBytes(message.signature);
      break;
    case 'new-view':
      writer.varUint(message.view).varUint(message.changes.length);
      for (const change of message.changes) writeViewChange(writer, change).varBytes(change.signature);
      break;
    case 'fetch-batch':
      writeCheckpoint(writer, message);
      break;
    case 'batch':
      writer.varUint(message.sequence).varBytes(message.value);
      break;
    default:
      writeLogMessage(writer, message);
  }
  return writer.finish();
}

const writeCheckpoint = (writer: Writer, { sequence, digest }: Checkpoint): Writer =>
  writer.varUint(sequence).id(digest);
const writeAssignment = (writer: Writer, assignment: Assignment): Writer =>
  writeCheckpoint(writer.varUint(assignment.view), assignment);
function writeViewChange(
  writer: Writer,
  { view, by, stable, prepared }: Omit<ViewChange, 'signature'>,
): Writer {
  writeSignatures(writeCheckpoint(writer.varUint(view).varUint(by), stable), stable.signatures);
  writer.varUint(prepared.length);
  for (const certificate of prepared)
    writeSignatures(writeAssignment(writer, certificate), certificate.signatures);
  return writer;
}

// ── Reading ───────────────────────────────────────────────────────────────────────────────────────────────────

/** `bytesMax`: a snapshot that came in pieces may be longer than a message. */
export function decodePbftMessage(
  bytes: Uint8Array,
  bytesMax: number = messageBytesMax,
): Decoded<PbftMessage> {
  if (bytes.length > bytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, (reader): PbftMessage => {
    if (reader.byte() !== version) reader.fail('unknown version of a PBFT message');
    const type = types[reader.byte()] ?? reader.fail('unknown type of a PBFT message');
    switch (type) {
      case 'pre-prepare': {
        const [view, sequence] = [readCounter(reader), readCounter(reader)];
        return {
          type,
          view,
          sequence,
          value: reader.varBytes(messageBytesMax),
          signature: readSignature(reader),
        };
      }
      case 'prepare':
      case 'commit':
        return { type, ...readAssignment(reader), signature: readSignature(reader) };
      case 'checkpoint':
        return { type, ...readCheckpoint(reader), signature: readSignature(reader) };
      case 'stable':
        return { type, ...readStable(reader) };
      case 'view-change':
        return { type, ...readViewChange(reader) };
      case 'new-view':
        return {
          type,
          view: readCounter(reader),
          changes: readMany(reader, raftMembersMax, () => readViewChange(reader)),
        };
      case 'fetch-batch':
        return { type, ...readCheckpoint(reader) };
      case 'batch':
        return { type, sequence: readCounter(reader), value: reader.varBytes(messageBytesMax) };
      default:
        return readLogMessage(reader, type);
    }
  });
}

const readSignature = (reader: Reader): Uint8Array => reader.varBytes(voteSignatureBytesMax);
const readCheckpoint = (reader: Reader): Checkpoint => ({
  sequence: readCounter(reader),
  digest: readId(reader),
});
const readAssignment = (reader: Reader): Assignment => ({
  view: readCounter(reader),
  ...readCheckpoint(reader),
});
const readStable = (reader: Reader): StableCheckpoint => ({
  ...readCheckpoint(reader),
  signatures: readSignatures(reader),
});
function readViewChange(reader: Reader): ViewChange {
  const [view, by, stable] = [readCounter(reader), readMember(reader), readStable(reader)];
  const prepared = readMany(reader, windowMax, () => ({
    ...readAssignment(reader),
    signatures: readSignatures(reader),
  }));
  return { view, by, stable, prepared, signature: readSignature(reader) };
}
