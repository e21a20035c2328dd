/** The network of a program, in a page or in Node. The app has its own, which connects before the disk is read. */
import { verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { Mesh, type OutboxCarrier } from '../../net/webrtc/mesh.ts';
import type { Platform as WebRtc } from '../../net/webrtc/platform.ts';
import { EncryptedSignals } from '../../net/webrtc/encrypted-signals.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { linkOf } from '../link.ts';
import type { Network, Room } from '../runtime/platform.ts';
import { RenewableMesh, type RoomMesh } from '../runtime/renewable-mesh.ts';
import { webSystem } from './system.ts';

export interface NetworkConfig {
  readonly webRtc: WebRtc;
  readonly signalingUrls: readonly string[];
  readonly outbox?: OutboxCarrier;
  /** In a page. */
  readonly hasLocalLinks?: boolean;
  /** Replaces WebRTC, for tests. */
  readonly connect?: ((room: Room) => RoomMesh) | undefined;
}

const { random } = webSystem;

export function webNetwork(config: NetworkConfig, mesh = new RenewableMesh(webSystem)): Network {
  const { webRtc, signalingUrls, connect, hasLocalLinks = false } = config;
  return {
    mesh,
    hasLocalLinks,
    canConnect: signalingUrls.length > 0 || connect !== undefined,
    servers: { urls: signalingUrls, random, openSocket: webRtc.openSocket },
    linkOf: fragment => linkOf(fragment, signalingUrls),
    enter: room => {
      room.onNetworkReady(PeerNetwork);
      mesh.renew(async () => connect?.(room) ?? webRtcMesh(config, room));
    },
  };
}

async function webRtcMesh(
  {
    webRtc,
    signalingUrls,
    hasLocalLinks = false,
    outbox = { adopt: () => undefined, recall: () => undefined },
  }: NetworkConfig,
  { keys: { topic, signaling }, identity, session, onNote }: Room,
): Promise<Mesh> {
  return new Mesh({
    ...{ signalingUrls, topic, random, outbox, hasLocalLinks },
    platform: webRtc,
    signals: await EncryptedSignals.create(signaling, topic),
    identity: { ...identity, verify: verifyEd25519 },
    seed: random.below(2 ** 32),
    self: session,
    note: onNote,
  });
}
