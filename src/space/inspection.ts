/** The data of `space.inspect()`. `inspection-text.ts` puts it into words. */
import type { DeviceId, ReplicaId } from '../base/ids.ts';
import type { PeerState } from '../replica/status.ts';
import type { ReplicaDriver } from '../replica/replica-driver.ts';
import type { LinkId } from '../net/transport.ts';
import { waitsOf } from './waits.ts';

/** A tab or process, or an earlier one that has written to the space. */
export interface InspectedPeer {
  readonly id: ReplicaId;
  /** Unknown until its certificate has arrived. */
  readonly deviceId: DeviceId | undefined;
  readonly name: string | undefined;
}

/** How this copy stands to another member. */
export interface InspectedLink {
  readonly peer: InspectedPeer;
  readonly state: PeerState;
  /**
   * `relayed`: through the server. `slowed`: the same, and held up by its limits. `local`: to a tab of this
   * browser. Undefined without a link.
   */
  readonly route: 'direct' | 'relayed' | 'slowed' | 'local' | undefined;
}

/** `who` lacks this many changes that `from` wrote. A change is a signed batch of edits. */
export interface InspectedLack {
  readonly who: InspectedPeer;
  readonly from: InspectedPeer;
  readonly changes: number;
}

/** Why a space is not in sync, as far as this copy knows. `String(inspection)` says it in words. */
export interface Inspection {
  readonly self: InspectedPeer;
  /** False while the network switch is off, or the browser is offline. */
  readonly online: boolean;
  /** Changes that this device's disk does not have yet. Until then nobody is sent them. */
  readonly unstored: number;
  /** Every other member, including those that have gone. */
  readonly links: readonly InspectedLink[];
  /** By what each member last acknowledged. Nobody here knows what was written behind a partition. */
  readonly lacks: readonly InspectedLack[];
  /** A sentence for each call that is waiting, such as `whenDelivered()` or a transaction of the store. */
  readonly waits: readonly string[];
  toString(): string;
}

/** @internal */
export function inspectionOf(
  driver: ReplicaDriver,
  mesh: { routeOf(linkId: LinkId): InspectedLink['route'] },
  signedNameOf?: (id: ReplicaId) => string | undefined,
): Inspection {
  const { replica } = driver;
  const { online, keeping, peers } = replica.status();
  const peerOf = (id: ReplicaId): InspectedPeer => ({
    id,
    deviceId: replica.deviceOf(id),
    name: signedNameOf?.(id) ?? replica.presenceOf(id)?.name,
  });
  const clocks = [[replica.replicaId, replica.clock] as const, ...replica.peerClocks()];
  const most = new Map<ReplicaId, number>();
  for (const [, clock] of clocks)
    for (const [log, count] of clock) most.set(log, Math.max(count, most.get(log) ?? 0));
  return {
    self: peerOf(replica.replicaId),
    online,
    unstored: keeping.type === 'kept' ? 0 : keeping.changes,
    links: peers.map(({ replicaId, state }) => {
      const linkId = replica.linkOf(replicaId);
      const route =
        linkId !== undefined && (state === 'connected' || state === 'silent')
          ? mesh.routeOf(linkId)
          : undefined;
      return { peer: peerOf(replicaId), state, route };
    }),
    lacks: clocks.flatMap(([who, clock]) =>
      [...most].flatMap(([log, count]) => {
        const changes = count - (clock.get(log) ?? 0);
        // A peer has its own changes, whether or not it has acknowledged them to us.
        return changes > 0 && log !== who ? { who: peerOf(who), from: peerOf(log), changes } : [];
      }),
    ),
    waits: waitsOf(driver),
  };
}
