/** The mesh as programs see it: who is in it, and switches with which to test partitions. */
import { checkType } from '../base/arguments.ts';
import type { DeviceId, ReplicaId } from '../base/ids.ts';
import type { ReplicaDriver } from '../replica/replica-driver.ts';
import type { PeerState } from '../replica/status.ts';
import type { SpaceRuntime } from './runtime/space-runtime.ts';

/** Another tab or process that has the space, as it is known at this moment. */
export interface SpaceMember {
  /** The same as in presence. */
  readonly id: ReplicaId;
  /** Unknown until its certificate has arrived. */
  readonly deviceId: DeviceId | undefined;
  /** From its presence. */
  readonly name: string | undefined;
  readonly state: PeerState;
  /** The failure detector's suspicion of it. Undefined unless its link is watched. */
  readonly phi: number | undefined;
  /** Undefined without a link. */
  readonly roundTripMs: number | undefined;
}

/** @internal */
export function membersOf({ replica }: ReplicaDriver): SpaceMember[] {
  return replica.status().peers.map(({ replicaId: id, deviceId, state, phi, roundTripMs }) => {
    return { id, deviceId, name: replica.presenceOf(id)?.name, state, phi, roundTripMs };
  });
}

/** Switches last until the space is closed. Nothing is lost: what waits is exchanged when they are on again. */
export class Network {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Network';
  readonly #runtime: SpaceRuntime;
  readonly #cut = new Set<ReplicaId>();
  #isOnline = true;

  /** @internal */
  constructor(runtime: SpaceRuntime) {
    this.#runtime = runtime;
    runtime.platform.network.mesh.conditions.switchesOf = peer => ({ cut: this.#cut.has(peer) });
  }

  /** The state of the switch, whether or not anybody is reachable. */
  get isOnline(): boolean {
    return this.#isOnline;
  }
  /** Cuts this tab or process off from all peers and servers, or connects it again. */
  setOnline(online: boolean): void {
    checkType('online', online, 'boolean');
    if (online === this.#isOnline) return;
    this.#isOnline = online;
    this.#runtime.setOnline(online);
  }

  /** The state of the switch for the link to the member `id`. */
  isLinkOn(id: ReplicaId): boolean {
    return !this.#cut.has(id);
  }
  /** Cuts the link to the member `id`, or restores it. Changes still reach it through other members. */
  setLink(id: ReplicaId, on: boolean): void {
    checkType('on', on, 'boolean');
    if (on) this.#cut.delete(id);
    else this.#cut.add(id);
    this.#runtime.platform.network.mesh.conditions.changed();
  }
}
