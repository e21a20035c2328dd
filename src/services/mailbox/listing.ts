/**
 * A listing is a part (mailbox upload) that describes what other parts hold, so that a device need not fetch
 * them to find out (MAIL17). The host's list has only ids, owners and sizes, so a listing is padded to a size
 * that marks it. Bytes: docs/protocols/mailbox.md.
 */
import { type Decoded, type Reader, Writer, decode, readSome } from '../../base/codec.ts';
import { type BatchId, type ReplicaId, batchIdBytes, idBytes } from '../../base/ids.ts';
import { counterMax, mailboxPartBytesMax } from '../../base/limits.ts';
import type { Run } from './coverage.ts';
import type { Part } from './messages.ts';

const tag = 0x49;
const version = 1;
const partIdBytes = 16;
const deviceKeyBytes = 32;
export const listingSizeUnit = 4096;

/** The position of each is its code. */
const kinds = ['singles', 'packs', 'checkpoint', 'listing', 'acknowledgements'] as const;
export type PartKind = (typeof kinds)[number];

/** What a part holds, and the device that vouches for it. */
export interface Summary {
  readonly device: string;
  readonly runs: readonly Run[];
  /** The notes of version 1.0 do not have it. */
  readonly kind?: PartKind;
  /** For a part with acknowledgements: the device and the number of each that was current when it was read. */
  readonly acknowledged?: readonly (readonly [deviceId: string, number: number])[];
}

export interface Listing {
  /** The mailbox has been full, so a checkpoint is not renewed for its own sake. */
  readonly isTight: boolean;
  /** By part id. */
  readonly summaries: ReadonlyMap<string, Summary>;
}

export const mayBeListing = ({ size }: Part): boolean => size % listingSizeUnit === 0;

/** It leaves out the last summaries if they do not fit into a part. */
export function encodeListing({ isTight, summaries }: Listing): Uint8Array {
  const writer = new Writer().byte(tag).byte(version).byte(Number(isTight));
  for (const [id, { device, runs, kind = 'singles' }] of summaries) {
    if (writer.length + 64 * runs.length > mailboxPartBytesMax - 4 * listingSizeUnit) break;
    writer.id(id).id(device).byte(kinds.indexOf(kind)).varUint(runs.length);
    for (const { replicaId, from, to, last } of runs)
      writer
        .id(replicaId)
        .varUint(from)
        .varUint(to - from - 1)
        .id(last);
  }
  return writer.finish();
}

export function decodeListing(bytes: Uint8Array): Decoded<Listing> {
  return decode(bytes, (reader: Reader) => {
    if (reader.byte() !== tag || reader.byte() !== version) reader.fail('not a listing of this version');
    const isTight = reader.varUint(1) === 1;
    const readRun = (): Run => {
      const replicaId = reader.id(idBytes) as ReplicaId;
      const from = reader.varUint(counterMax);
      return {
        replicaId,
        from,
        to: from + 1 + reader.varUint(counterMax),
        last: reader.id(batchIdBytes) as BatchId,
      };
    };
    const summaries = new Map<string, Summary>();
    while (reader.left > 0)
      summaries.set(reader.id(partIdBytes), {
        device: reader.id(deviceKeyBytes),
        kind: kinds[reader.byte()] ?? reader.fail('unknown kind of part'),
        runs: readSome(reader, reader.left, readRun),
      });
    return { isTight, summaries };
  });
}
