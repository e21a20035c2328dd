/** All that a cluster takes from an open space. */
import type { ReplicaId } from '../../base/ids.ts';
import type { System } from '../../space/runtime/platform.ts';
import type { Space } from '../../space/space.ts';

export interface Environment extends Omit<System, 'reportError'> {
  readonly spaceId: string;
  readonly deviceKey: Uint8Array;
  readonly isReader: boolean;
  /** In Node. */
  readonly dataDir: string | undefined;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  /** To one linked peer, or to all. May be lost. */
  send(bytes: Uint8Array, to?: ReplicaId): void;
  /** Gets the rest of each message that begins with `header`. The link's handshake has proven `deviceKey`. */
  listen(
    header: Uint8Array,
    notify: (bytes: Uint8Array, from: ReplicaId, deviceKey: Uint8Array) => void,
  ): () => void;
  /** Returns a function that unregisters `close`. */
  onClose(close: () => Promise<void>): () => void;
}

export function environmentOf(space: Space): Environment {
  const runtime = (space as Partial<Space> | undefined)?.runtime;
  if (runtime === undefined) throw new TypeError('joinCluster() takes the result of `await openSpace()`');
  const { clock, random, randomBytes, after, device, disk, network } = runtime.platform;
  return {
    ...{ clock, random, randomBytes, after },
    spaceId: runtime.spaceId,
    deviceKey: device.deviceKey,
    isReader: runtime.replica.isReader,
    dataDir: disk.dataDir,
    sign: device.sign,
    send(bytes, to) {
      for (const { linkId, peer } of runtime.replica.links)
        if (peer !== undefined && (to ?? peer) === peer) network.mesh.send(linkId, 'data', bytes);
    },
    listen: (header, notify) =>
      network.mesh.subscribe(event => {
        if (event.type !== 'message' || header.some((byte, at) => byte !== event.bytes[at])) return;
        const peer = [...runtime.replica.links].find(({ linkId }) => linkId === event.linkId)?.proven;
        const deviceKey = peer && runtime.replica.keyOf(peer);
        if (peer && deviceKey) notify(event.bytes.subarray(header.length), peer, deviceKey);
      }),
    onClose(close) {
      const service = runtime.use({ close });
      return () => runtime.remove(service);
    },
  };
}
