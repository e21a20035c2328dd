/**
 * The key under which a store holds a pack (many batches compressed together). It lists the pack's contents,
 * so the keys alone are a directory, and the key of a damaged pack says what was lost.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { decode, readSome, Writer } from '../../base/codec.ts';
import { idBytes, type ReplicaId } from '../../base/ids.ts';
import { counterMax, packBatchesMax, packRunsMax } from '../../base/limits.ts';

/** The batches of one log with `from <= sequence < from + count`. */
export interface Range {
  readonly replicaId: ReplicaId;
  readonly from: number;
  readonly count: number;
}

const hashBytes = 16;

export function packKeyOf(hash: Uint8Array, ranges: readonly Range[]): string {
  const writer = new Writer().byte(0).bytes(hash.subarray(0, hashBytes)).varUint(ranges.length);
  for (const { replicaId, from, count } of ranges) writer.id(replicaId).varUint(from).varUint(count);
  return toHex(writer.finish());
}

/** Names a pack in a checkpoint. Versions up to 2.0 stored the pack's inner signatures under it. */
export const shortKeyOf = (packKey: string): string => `01${packKey.slice(2, 2 + 2 * hashBytes)}`;
/** Whether it is that of inner signatures, or of a block of fingerprints. Versions up to 2.0 stored both. */
export const isObsoleteKey = (key: string): boolean => key.startsWith('01') || key.startsWith('02');

/** Empty unless it is the key of a pack. */
export function rangesOf(key: string): readonly Range[] {
  const ranges = decode(fromHex(key), reader => {
    if (reader.bytes(1 + hashBytes)[0] !== 0) reader.fail('not a pack');
    return readSome(reader, packRunsMax, () => ({
      replicaId: reader.id(idBytes) as ReplicaId,
      from: reader.varUint(counterMax),
      count: reader.varUint(packBatchesMax),
    }));
  });
  return ranges.ok ? ranges.value : [];
}

export const isInRange = ({ from, count }: Range, sequence: number): boolean =>
  from <= sequence && sequence < from + count;
