/**
 * The messages of the sync protocol, which two replicas exchange once a link is open; docs/protocols/sync.md
 * has the table and the bytes.
 *
 * Each replica pushes its own batches, which keeps latency at one hop. Everything else is **pulled**, by
 * clock, from one peer at a time, so a newcomer among seven peers receives the history once and not seven
 * times.
 */
import { assertNever } from '../base/assert.ts';
import { decode, readSome, Writer, type Decoded, type Reader } from '../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type ReplicaId } from '../base/ids.ts';
import {
  clockSentMax,
  counterMax,
  headsSentMax,
  merkleKeysMax,
  messageBytesMax,
  presenceBytesMax,
  recentBatchesMax,
} from '../base/limits.ts';
import { pushKind } from '../base/protocol-version.ts';
import { readClock, writeClock, type ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import { readNotice, writeNotice, type Notice } from './notice.ts';
import {
  readKeys,
  readMerkleItems,
  writeKeys,
  writeMerkleItems,
  type MerkleItem,
  type Short,
} from './merkle-messages.ts';

/** Bytes of a root in a clock. */
export const rootBytes = 16;

export const helloProofBytes = 16;

export type SyncMessage =
  /**
   * The first message on every link. `heard`: whether the other side's hello has arrived, so that each side
   * knows that its own has arrived.
   */
  | {
      readonly type: 'hello';
      readonly replicaId: ReplicaId;
      readonly heard: boolean;
      /** The sender's greeting follows: its records, its clock and its presence. */
      readonly greets?: true;
      /** The other side's greeting was lost, and should come again. */
      readonly missed?: true;
      /** Shows that the sender has the writers' secret, where readers have another (READER2). */
      readonly proof?: Uint8Array | undefined;
    }
  /**
   * What the sender's disk holds, which acknowledges every batch that it covers. `partial`: it has
   * only the entries that changed. `asks`: please answer with yours. `root`, with a whole clock:
   * the first bytes of the Merkle root over the batches that it covers.
   */
  | {
      readonly type: 'clock';
      readonly partial: boolean;
      readonly asks: boolean;
      readonly clock: ReadonlyVectorClock;
      readonly root: Uint8Array | undefined;
    }
  /**
   * Replaces a whole clock that would have more than `clockSentMax` entries. The sender's disk holds `count`
   * batches, among them `yours` of the receiver's own log. Their root begins with `root`. They are everything
   * below `heads`, which is empty if there are too many heads.
   */
  | {
      readonly type: 'heads';
      readonly asks: boolean;
      readonly count: number;
      readonly yours: number;
      readonly root: Uint8Array;
      readonly heads: readonly BatchId[];
    }
  /**
   * Send what you have of these logs, from these numbers on. `goesOn`: continue after what you sent
   * last.
   */
  | { readonly type: 'lacking'; readonly goesOn: boolean; readonly from: ReadonlyVectorClock }
  /**
   * Send what this clock lacks, in an order that meets dependencies. `goesOn`: continue after what
   * you sent last.
   */
  | { readonly type: 'request'; readonly goesOn: boolean; readonly clock: ReadonlyVectorClock }
  | { readonly type: 'batches'; readonly batches: readonly Uint8Array[] }
  /**
   * In a restricted space, before anything else: the batches that decide who may write, ahead of their logs.
   */
  | { readonly type: 'records'; readonly batches: readonly Uint8Array[] }
  /** A batch that nobody asked for: the author sends it, or a peer passes it on. */
  | { readonly type: 'push'; readonly batch: Uint8Array }
  /**
   * The sender got these lately, and did not push them here. The keys are the beginnings of their
   * ids, ascending.
   */
  | { readonly type: 'have'; readonly keys: readonly Short[] }
  /** Push these to me, and everything that follows from their authors. */
  | { readonly type: 'graft'; readonly keys: readonly Short[] }
  /** Others push me this author's batches: from now on only name them. */
  | { readonly type: 'prune'; readonly author: ReplicaId }
  /** Ends the answer to one request. `more`: the budget is used up, so ask again. */
  | { readonly type: 'end'; readonly more: boolean }
  /** A y-protocols awareness update that names only the sender. */
  | { readonly type: 'presence'; readonly update: Uint8Array }
  /**
   * One step of a walk over the ids of what the sender's disk holds. If it is empty, the walk is
   * over.
   */
  | { readonly type: 'merkle'; readonly items: readonly MerkleItem[] }
  /** Send these batches. The keys are the beginnings of their ids, ascending. */
  | { readonly type: 'want'; readonly keys: readonly Short[] }
  /** Members' signed notices in a large space; anyone passes it on. There is at least one. */
  | { readonly type: 'notices'; readonly notices: readonly Notice[] };

const codes = {
  hello: 1,
  clock: 3,
  request: 4,
  batches: 5,
  end: 6,
  presence: 7,
  merkle: 8,
  want: 9,
  push: pushKind,
  have: 11,
  graft: 12,
  prune: 13,
  notices: 15,
  heads: 18,
  lacking: 19,
  records: 20,
} as const;

/** By a message's first byte. */
export const carriesBatches = (kind: number): boolean => kind === codes.batches || kind === codes.push;

export function encodeSyncMessage(message: SyncMessage): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(codes[message.type]);
  switch (message.type) {
    case 'hello':
      writer.id(message.replicaId);
      writer.byte(
        Number(message.heard) + (message.proof ? 2 : 0) + (message.greets ? 4 : 0) + (message.missed ? 8 : 0),
      );
      if (message.proof) writer.bytes(message.proof);
      break;
    case 'clock':
      writer.byte(Number(message.partial) + 2 * Number(message.asks));
      writeClock(writer, message.clock);
      if (!message.partial) writer.bytes(message.root ?? new Uint8Array(rootBytes));
      break;
    case 'heads':
      writer.byte(Number(message.asks)).varUint(message.count).varUint(message.yours).bytes(message.root);
      writer.varUint(message.heads.length);
      for (const id of message.heads) writer.id(id);
      break;
    case 'lacking':
      writer.byte(Number(message.goesOn)).varUint(message.from.size);
      for (const [name, from] of message.from) writer.id(name).varUint(from);
      break;
    case 'request':
      writer.byte(Number(message.goesOn));
      writeClock(writer, message.clock);
      break;
    case 'batches':
    case 'records':
      // An empty one ends them, so this begins like the push of its first batch, and can resume that (NET180).
      for (const batch of message.batches) if (batch.length > 0) writer.varBytes(batch);
      writer.byte(0);
      break;
    case 'end':
      writer.byte(Number(message.more));
      break;
    case 'presence':
      writer.varBytes(message.update);
      break;
    case 'merkle':
      writeMerkleItems(writer, message.items);
      break;
    case 'want':
    case 'have':
    case 'graft':
      writeKeys(writer, message.keys);
      break;
    case 'push':
      writer.varBytes(message.batch);
      break;
    case 'prune':
      writer.id(message.author);
      break;
    case 'notices':
      for (const notice of message.notices) writeNotice(writer, notice);
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

export function decodeSyncMessage(bytes: Uint8Array): Decoded<SyncMessage> {
  return decode(bytes, readMessage);
}

function readBatches(reader: Reader): Uint8Array[] {
  const batches: Uint8Array[] = [];
  for (;;) {
    const batch = reader.varBytes(messageBytesMax);
    if (batch.length === 0) return batches;
    batches.push(batch);
  }
}

function readFlags(reader: Reader, highest: number): number {
  const flags = reader.byte();
  return flags > highest ? reader.fail('unknown flags') : flags;
}

function readMessage(reader: Reader): SyncMessage {
  switch (reader.byte()) {
    case codes.hello: {
      const replicaId = reader.id(idBytes) as ReplicaId;
      const flags = readFlags(reader, 15);
      const greets = (flags & 4) !== 0 && { greets: true as const };
      const missed = (flags & 8) !== 0 && { missed: true as const };
      const proof = (flags & 2) !== 0 && { proof: reader.bytes(helloProofBytes) };
      return { type: 'hello', replicaId, heard: (flags & 1) !== 0, ...greets, ...missed, ...proof };
    }
    case codes.clock: {
      const flags = readFlags(reader, 3);
      const [partial, clock] = [(flags & 1) !== 0, readClock(reader)];
      const root = partial ? undefined : reader.bytes(rootBytes);
      return { type: 'clock', partial, asks: (flags & 2) !== 0, clock, root };
    }
    case codes.heads: {
      const asks = readFlags(reader, 1) === 1;
      const [count, yours, root] = [reader.varUint(), reader.varUint(counterMax), reader.bytes(rootBytes)];
      const heads = readSome(reader, headsSentMax, () => reader.id(batchIdBytes) as BatchId);
      return { type: 'heads', asks, count, yours, root, heads };
    }
    case codes.lacking: {
      const goesOn = readFlags(reader, 1) === 1;
      const from = readSome(reader, clockSentMax, (): [ReplicaId, number] => [
        reader.id(idBytes) as ReplicaId,
        reader.varUint(counterMax),
      ]);
      return { type: 'lacking', goesOn, from: new Map(from) };
    }
    case codes.request:
      return { type: 'request', goesOn: readFlags(reader, 1) === 1, clock: readClock(reader) };
    case codes.batches:
      return { type: 'batches', batches: readBatches(reader) };
    case codes.records:
      return { type: 'records', batches: readBatches(reader) };
    case codes.end:
      return { type: 'end', more: readFlags(reader, 1) === 1 };
    case codes.presence:
      return { type: 'presence', update: reader.varBytes(presenceBytesMax) };
    case codes.merkle:
      return { type: 'merkle', items: readMerkleItems(reader) };
    case codes.want:
      return { type: 'want', keys: readKeys(reader, merkleKeysMax) };
    case codes.push:
      return { type: 'push', batch: reader.varBytes(messageBytesMax) };
    case codes.have:
      return { type: 'have', keys: readKeys(reader, recentBatchesMax) };
    case codes.graft:
      return { type: 'graft', keys: readKeys(reader, recentBatchesMax) };
    case codes.prune:
      return { type: 'prune', author: reader.id(idBytes) as ReplicaId };
    case codes.notices: {
      const notices = [readNotice(reader)];
      while (reader.left > 0) notices.push(readNotice(reader));
      return { type: 'notices', notices };
    }
    default:
      return reader.fail('unknown message');
  }
}
