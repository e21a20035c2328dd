/**
 * Finds out whose clock is wrong. Its owner cannot see it, since one's own clock looks right. Timestamps do
 * not show it either: they follow the stamps of others, and stay ahead after a fast clock has been set. So
 * each replica sends with its presence what its clock shows *now*, and its peers take the difference to their
 * own. Time zones play no part in this.
 *
 *     offsets, ours among them:
 *
 *     −2 h    0    0    the middle is right: the first is warned, and nobody else
 *     −2 h    0         two middles: nobody knows who is wrong, so both are warned that they differ
 *
 * A message travels for less time than what counts as a difference.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { clockDriftMaxMs } from '../../base/limits.ts';
import type { Link } from './peers.ts';

/** How often we send our wall-clock time. */
export const sendClockEveryMs = 30_000;
/** A peer's time counts for this long: a connected peer sends it again before then. */
export const validForMs = 3 * sendClockEveryMs;

export interface ClockOffset {
  /** Their clock minus ours. */
  readonly byMs: number;
  readonly atMs: number;
}

export interface ClockNote {
  /** Our clock minus the one that it is compared with. */
  readonly aheadMs: number;
  /**
   * Ours is wrong, as most others agree. False if as many clocks agree with ours as with the other.
   */
  readonly isOurs: boolean;
}

/**
 * What the owner of this device should know about its clock; undefined if there is nothing to do.
 */
export function clockNoteOf(
  links: Iterable<Pick<Link, 'peer' | 'clockOffset'>>,
  deviceOf: (peer: ReplicaId) => DeviceId | undefined,
  own: DeviceId,
  nowMs: number,
): ClockNote | undefined {
  const offsets = new Map<DeviceId, number>([[own, 0]]);
  for (const { peer, clockOffset } of links) {
    const device = peer === undefined ? undefined : deviceOf(peer);
    if (device === undefined || device === own || clockOffset === undefined) continue;
    if (nowMs - clockOffset.atMs < validForMs) offsets.set(device, clockOffset.byMs);
  }
  const sorted = [...offsets.values()].sort((a, b) => a - b);
  const low = sorted[(sorted.length - 1) >> 1] ?? 0;
  const high = sorted[sorted.length >> 1] ?? 0;
  const isOurs = high - low <= clockDriftMaxMs;
  const other = Math.abs(low) > Math.abs(high) ? low : high;
  return Math.abs(other) > clockDriftMaxMs ? { aheadMs: -other, isOurs } : undefined;
}
