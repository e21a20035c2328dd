/** The status of a space's store, derived from its Raft group. */
import type { Replica } from '../../replica/replica.ts';

/** Whether the store can decide now, and which devices that takes. */
export interface StoreStatus {
  /**
   * `ready`: a commit can be decided now. `waiting`: the decider, or a majority of the voters, is not
   * reachable. `joining`: this copy has no state yet. `none`: no Raft group is known.
   */
  readonly state: 'ready' | 'waiting' | 'joining' | 'none';
  /** The Raft group's leader, or its only voter. Undefined during an election. */
  readonly decider: Decider | undefined;
  /** The devices that vote. A majority of them must be reachable. */
  readonly voters: { readonly reachable: number; readonly total: number };
  /** Names the present epoch. It changes with a takeover and with a new key rotation. */
  readonly epoch: string | undefined;
  /** How many committed writes takeovers have undone. `store.conflicts()` lists them. */
  readonly conflicts: number;
}

/** The device that orders the store's writes. */
export interface Decider {
  readonly deviceId: string | undefined;
  /** The name in its presence, if it has been seen since this space was opened. */
  readonly name: string | undefined;
  readonly isThisDevice: boolean;
  readonly isReachable: boolean;
}

/**
 * `names` remembers the names of deciders, for when they are away.
 * @internal
 */
export function storeStatusOf(
  replica: Replica,
  names: Map<string, string>,
  hasEnded: boolean,
): Omit<StoreStatus, 'conflicts'> {
  const view = replica.group?.view();
  if (view === undefined || view.state === 'none')
    return { state: 'none', decider: undefined, voters: { reachable: 0, total: 0 }, epoch: undefined };
  const member = view.leader ?? (view.voters.length === 1 ? view.voters[0] : undefined);
  const { deviceId, replicaId } = member ?? {};
  const name = replicaId && replica.presenceOf(replicaId)?.name;
  if (deviceId !== undefined && name !== undefined) names.set(deviceId, name);
  return {
    state: view.decides && !hasEnded ? 'ready' : view.applied === 0 ? 'joining' : 'waiting',
    decider: member && {
      deviceId,
      name: deviceId && names.get(deviceId),
      isThisDevice: deviceId === replica.deviceId,
      isReachable: member.isReachable,
    },
    voters: { reachable: view.reachable, total: view.voters.length },
    epoch: replica.group?.epochId,
  };
}
