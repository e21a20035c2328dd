/** The report of a test's timeout. A test sees all copies, so it also knows what was written behind a partition. */
import type { ReplicaId } from '../base/ids.ts';
import { describeInspection, describeLacks, type NameOf } from './inspection-text.ts';
import type { InspectedPeer, Inspection } from './inspection.ts';

export interface InspectedCopy {
  readonly inspection: Inspection;
  readonly clock: ReadonlyMap<ReplicaId, number>;
}

/** Who lacks what from whom, and then each copy's own view. They are copies of one space. */
export function describeCopies(copies: readonly InspectedCopy[], nameOf: NameOf): string[] {
  const known = new Map<ReplicaId, InspectedPeer>();
  const most = new Map<ReplicaId, number>();
  for (const { inspection, clock } of copies) {
    const { self, links, lacks } = inspection;
    for (const peer of [self, ...links.map(({ peer }) => peer), ...lacks.map(({ from }) => from)])
      if (peer.deviceId !== undefined) known.set(peer.id, peer);
    for (const [log, count] of clock) most.set(log, Math.max(count, most.get(log) ?? 0));
  }
  const lacks = copies.flatMap(({ inspection: { self: who }, clock }) =>
    [...most].flatMap(([id, count]) => {
      const changes = count - (clock.get(id) ?? 0);
      const from = known.get(id) ?? { id, deviceId: undefined, name: undefined };
      return changes > 0 ? { who, from, changes } : [];
    }),
  );
  return [
    ...describeLacks(lacks, nameOf),
    ...copies.map(({ inspection }) => describeInspection({ ...inspection, lacks: [] }, nameOf)),
  ];
}
