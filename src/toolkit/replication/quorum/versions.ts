/**
 * The versions of one key, ordered by dotted version vectors (Preguiça et al. 2010).
 *
 * A context that names a coordinator's fifth write also covers its fourth, which may be concurrent.
 * That is sound only if whoever sees the fifth also sees the fourth or a successor. So a coordinator
 * stores what it writes, and siblings always travel together (SPEC.md, QS3).
 */
import type { ReplicaId } from '../../../base/ids.ts';
import { descends, type Dot, type DottedVersionVector } from '../../../clocks/dotted-version-vector.ts';
import { mergeInto, type ReadonlyVectorClock, type VectorClock } from '../../../clocks/vector-clock.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { newest } from './read-repair.ts';

/** One of a key's concurrent values, or a tombstone. */
export interface Version extends DottedVersionVector {
  /** Undefined for a tombstone. */
  readonly value: Uint8Array | undefined;
}

/** A coordinator refuses a write that would leave it with more siblings of one key. */
export const siblingsMax = 32;

/** A member's name in dots and contexts. */
export const actorOf = (member: MemberId): ReplicaId => member.toString(16) as ReplicaId;
export const memberOf = (actor: ReplicaId): MemberId => Number.parseInt(actor, 16);
export const nameOf = ({ replicaId, counter }: Dot): string => `${replicaId}:${counter}`;

/** The siblings of both. Returns `ours` itself if `theirs` adds nothing. */
export function mergeVersions(ours: readonly Version[], theirs: readonly Version[]): readonly Version[] {
  if (theirs.every(their => ours.some(our => descends(our, their)))) return ours;
  return newest([...ours, ...theirs], descends);
}

/** The context of a write that replaces all of `versions`. */
export function contextOf(versions: readonly Version[]): VectorClock {
  const clock: VectorClock = new Map();
  for (const { dot, context } of versions) {
    mergeInto(clock, context);
    clock.set(dot.replicaId, Math.max(clock.get(dot.replicaId) ?? 0, dot.counter + 1));
  }
  return clock;
}

/** A new version by `member`, which has stored `siblings`, on top of what the client had read. */
export function nextVersion(
  member: MemberId,
  siblings: readonly Version[],
  context: ReadonlyVectorClock,
  value: Uint8Array | undefined,
): Version {
  const replicaId = actorOf(member);
  const counter = Math.max(contextOf(siblings).get(replicaId) ?? 0, context.get(replicaId) ?? 0);
  return { dot: { replicaId, counter }, context, value };
}
