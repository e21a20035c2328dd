/** What forwarding needs of a replica: who is in the space, and signatures. */
import type { ReplicaId } from '../../base/ids.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';

/** @internal */
export interface Overlay {
  self(): { readonly from: ReplicaId; readonly session: string };
  /** The other members that are present, with a link or without. */
  presentIds(): Iterable<ReplicaId>;
  /** Undefined unless it is present. */
  memberOf(id: ReplicaId): { readonly session: string; readonly deviceKey: Uint8Array } | undefined;
  sign(message: Uint8Array): Promise<Uint8Array | undefined>;
  verify(deviceKey: Uint8Array, message: Uint8Array, signature: Uint8Array): Promise<boolean>;
}

/** @internal */
export function overlayOf(driver: ReplicaDriver): Overlay {
  const members = () => driver.replica.membership;
  return {
    self: () => ({ from: driver.replica.replicaId, session: driver.replica.session }),
    presentIds: () => members()?.presentIds() ?? [],
    memberOf: id => members()?.memberOf(id),
    sign: message => new Promise(resolve => driver.signatures.sign(message, resolve)),
    verify: (deviceKey, message, signature) =>
      new Promise(resolve =>
        driver.signatures.verify({ type: 'verify', token: 0, deviceKey, message, signature }, resolve),
      ),
  };
}
