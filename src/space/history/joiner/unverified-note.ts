/**
 * A stored marker that a disk has started from a shared checkpoint: a peer's signed state, without its
 * history. Verifying the checkpoint deletes it. If a replica finds the marker without the checkpoint, edits
 * may rest on a state that never was (`salvage.ts`).
 */
import { type Decoded, Writer, decode } from '../../../base/codec.ts';
import { type DeviceId, deviceIdOf, idBytes } from '../../../base/ids.ts';
import { type ReadonlyVectorClock, readClock, writeClock } from '../../../clocks/vector-clock.ts';
import type { ReplicaConfig } from '../../../replica/config.ts';
import { unverifiedKey } from '../../../replica/history/history.ts';
import {
  type SharedCheckpoint,
  clockOfShared,
  signerOf,
} from '../../../replica/history/shared-checkpoint.ts';

const version = 1;

export interface UnverifiedNote {
  readonly isFalse: boolean;
  readonly signer: DeviceId;
  readonly generation: number;
  readonly clock: ReadonlyVectorClock;
}

export function noteRecordOf({ crypto, gate }: ReplicaConfig, shared: SharedCheckpoint, isFalse: boolean) {
  const writer = new Writer()
    .byte(version)
    .byte(Number(isFalse))
    .id(deviceIdOf(crypto, signerOf(shared)))
    .varUint(gate?.generation ?? 0);
  writeClock(writer, clockOfShared(shared));
  return { key: unverifiedKey, bytes: writer.finish() };
}

export const decodeUnverifiedNote = (bytes: Uint8Array): Decoded<UnverifiedNote> =>
  decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    return {
      isFalse: reader.varUint(1) === 1,
      signer: reader.id(idBytes) as DeviceId,
      generation: reader.varUint(),
      clock: readClock(reader),
    };
  });
