/**
 * A member's state during a lecture (network/lecture/lecture.ts): that it is the lecturer, or in which row it
 * sits and which lecturer may partition it. The state is part of its presence. So it is as authentic as its
 * name, everybody receives it, and it ends with its tab. Versions that do not know it ignore it.
 */
import { isId, type ReplicaId } from '../../base/ids.ts';

/**
 * A partition: for its duration, devices in row `fromRow` or further back receive only from each other. It is
 * sent as `parting`.
 */
export interface Partition {
  /** Counts up, so that the same one is not begun twice. */
  readonly number: number;
  readonly fromRow: number;
  readonly forS: number;
}

export type LectureState =
  | { readonly type: 'lectures'; readonly parting?: Partition }
  /** `lecturer`: who may partition it from others. */
  | { readonly type: 'sits'; readonly row: number; readonly lecturer: ReplicaId };

export const rowsMax = 60;
/** No partition lasts longer, whatever a lecturer announces: it must end by itself. */
export const partitionSMax = 600;

export const readLectureStates = (
  fields: ReadonlyMap<ReplicaId, unknown>,
): ReadonlyMap<ReplicaId, LectureState | undefined> =>
  new Map([...fields].map(([peer, value]) => [peer, readLectureState(value)]));

/** Undefined for a malformed value. */
export function readLectureState(value: unknown): LectureState | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const { type, row, lecturer, parting } = value as Record<string, unknown>;
  if (type === 'sits')
    return isWhole(row, rowsMax) && typeof lecturer === 'string' && isId(lecturer)
      ? { type, row, lecturer: lecturer as ReplicaId }
      : undefined;
  if (type !== 'lectures') return undefined;
  const read = readPartition(parting);
  return read === undefined ? { type } : { type, parting: read };
}

function readPartition(value: unknown): Partition | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const { number, fromRow, forS } = value as Record<string, unknown>;
  const isRead = isWhole(number, 2 ** 31) && isWhole(fromRow, rowsMax) && isWhole(forS, partitionSMax);
  return isRead ? { number, fromRow, forS } : undefined;
}

const isWhole = (value: unknown, most: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= most;
