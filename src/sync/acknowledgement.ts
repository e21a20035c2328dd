/**
 * A device's signed statement of what its disk holds (ACK1 to ACK3). Unlike the clocks on a link, it can be
 * stored and passed on. It names the last batch of each log by id: a count would be ambiguous once a log has
 * forked or history was erased. Bytes: docs/protocols/acknowledgements.md.
 */
import { concatBytes, fromHex, utf8 } from '../base/bytes.ts';
import { decode, readSome, Writer, type Decoded } from '../base/codec.ts';
import {
  batchIdBytes,
  deviceIdOf,
  idBytes,
  type BatchId,
  type DeviceId,
  type ReplicaId,
  type SpaceId,
} from '../base/ids.ts';
import { acknowledgedLogsMax, counterMax } from '../base/limits.ts';
import type { Crypto } from '../base/ports.ts';
import type { ReadonlyVectorClock, VectorClock } from '../clocks/vector-clock.ts';
import type { BatchLog } from './batch-log.ts';
import { signatureBytes } from './batch.ts';

const tag = 0x41;
const version = 1;
const deviceKeyBytes = 32;
/** Leaves room to add 1 for ever. */
export const acknowledgementNumberMax = 2 ** 50;

/** The last stored batch of a log, or of a branch. */
export interface Tail {
  readonly replicaId: ReplicaId;
  readonly sequence: number;
  readonly id: BatchId;
}

export interface Stored {
  /** The log that the signer writes. It sends no batch before it has stored it, so later ones count too. */
  readonly writer: ReplicaId;
  readonly tails: readonly Tail[];
}

export interface AcknowledgementFields extends Stored {
  readonly deviceKey: Uint8Array;
  /** Of a device's acknowledgements, the one with the highest number is current. */
  readonly number: number;
  /** When it was signed, by the signer's clock. */
  readonly wallMs: number;
}

export interface Acknowledgement extends AcknowledgementFields {
  readonly deviceId: DeviceId;
  /** As it travels and is stored. The last 64 are the signature. */
  readonly bytes: Uint8Array;
}

export const isAcknowledgement = (bytes: Uint8Array): boolean => bytes[0] === tag;

/** Without the signature, which follows. */
export function encodeAcknowledgement(fields: AcknowledgementFields): Uint8Array {
  const writer = new Writer().byte(tag).byte(version).bytes(fields.deviceKey);
  writer.varUint(fields.number).varUint(fields.wallMs).id(fields.writer).varUint(fields.tails.length);
  for (const { replicaId, sequence, id } of fields.tails) writer.id(replicaId).varUint(sequence).id(id);
  return writer.finish();
}

/** It does not check the signature. */
export function decodeAcknowledgement(crypto: Crypto, bytes: Uint8Array): Decoded<Acknowledgement> {
  return decode(bytes, reader => {
    if (reader.byte() !== tag || reader.byte() !== version)
      reader.fail('not an acknowledgement of this version');
    const deviceKey = reader.bytes(deviceKeyBytes).slice();
    const number = reader.varUint(acknowledgementNumberMax);
    const wallMs = reader.varUint(acknowledgementNumberMax);
    const writer = reader.id(idBytes) as ReplicaId;
    const tails = readSome(reader, acknowledgedLogsMax, () => ({
      replicaId: reader.id(idBytes) as ReplicaId,
      sequence: reader.varUint(counterMax),
      id: reader.id(batchIdBytes) as BatchId,
    }));
    reader.skip(signatureBytes);
    const deviceId = deviceIdOf(crypto, deviceKey);
    return { deviceKey, deviceId, number, wallMs, writer, tails, bytes: bytes.slice() };
  });
}

/** What the device key signs. `encoded`: from `encodeAcknowledgement`. */
export const signedAcknowledgement = (spaceId: SpaceId, encoded: Uint8Array): Uint8Array =>
  concatBytes(utf8('peerloom/acknowledgement/v1'), fromHex(spaceId), encoded);

/** The last batch of each log that `durable` counts. Of too many logs, those that were written last. */
export function tailsOf(log: BatchLog, durable: ReadonlyVectorClock): Tail[] {
  return [...durable]
    .filter(([name, count]) => count > (log.branchNamed(name)?.base ?? 0))
    .map(([name, count]) => ({ name, count, logIndex: log.logIndexIn(name, count - 1) }))
    .sort((a, b) => b.logIndex - a.logIndex)
    .slice(0, acknowledgedLogsMax)
    .flatMap(({ name, count }) => {
      // A batch that is not stored yet is in memory.
      const id =
        count === log.clock.get(name)
          ? log.tailOf(name)?.id
          : log.delivered.at(log.logIndexIn(name, count))?.previous;
      return id === undefined ? [] : { replicaId: log.authorOf(name), sequence: count - 1, id };
    });
}

/**
 * The batches of `log` that the signer has stored. A tail that the log lacks proves nothing, since it may be
 * on another branch. `unknown` counts those.
 */
export function readStored(
  log: BatchLog,
  { writer, tails }: Stored,
): { readonly clock: VectorClock; readonly unknown: number } {
  const clock: VectorClock = new Map();
  const raise = (name: ReplicaId, count = log.clock.get(name) ?? 0): void =>
    void clock.set(name, Math.max(count, clock.get(name) ?? 0));
  const known = tails.filter(tail => log.has(tail.id, tail));
  for (const tail of known) {
    const name = log.nameOf(tail);
    raise(name, tail.sequence + 1);
    for (const forebear of log.forebearsOf(name)) raise(forebear);
  }
  if (clock.has(writer) && !log.forked.has(writer)) raise(writer);
  return { clock, unknown: tails.length - known.length };
}
