/**
 * Maps between the identities in a world: a device has a name, an id, and a new replica session at each
 * start. A lying device has a second node, which everybody takes for the same device.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import type { Node } from '../../sim/node.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';

export class Cast implements SyncChecker {
  readonly invariant = 'the cast of an experiment';
  readonly names: readonly string[];
  /** By session: the number of its node. */
  readonly #sessions = new Map<LinkId, number>();
  /** By the number of a second node: its device. */
  readonly #twins = new Map<number, DeviceIndex>();
  readonly #replicas = new Map<ReplicaId, DeviceIndex>();
  readonly #devices = new Map<DeviceId, DeviceIndex>();

  constructor(names: readonly string[]) {
    this.names = names;
  }

  opened({ node, session, replica }: ReplicaProcess): void {
    this.#sessions.set(session.id, node.index);
    this.#replicas.set(replica.replicaId, this.deviceOf(node));
    this.#devices.set(replica.deviceId, this.deviceOf(node));
  }
  hasTwin(device: DeviceIndex, twin: Node): void {
    this.#twins.set(twin.index, device);
  }

  nameOf(device: DeviceIndex): string {
    return this.names[device] ?? '';
  }
  deviceOf({ index }: Pick<Node, 'index'>): DeviceIndex {
    return this.#twins.get(index) ?? index;
  }
  /** The device at the other end of a link. */
  atEnd(linkId: LinkId): DeviceIndex | undefined {
    const index = this.#sessions.get(linkId);
    return index === undefined ? undefined : this.deviceOf({ index });
  }
  ofReplica(replicaId: ReplicaId): DeviceIndex | undefined {
    return this.#replicas.get(replicaId);
  }
  ofDevice(deviceId: DeviceId): DeviceIndex | undefined {
    return this.#devices.get(deviceId);
  }
  /** Every replica that a device ever was. */
  replicas(): Iterable<readonly [ReplicaId, DeviceIndex]> {
    return this.#replicas;
  }
}
