/**
 * Makes this tab's links: the mesh, and simple-peer under it. A chunk that loads beside the editor.
 */
import { verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { Mesh, type MeshConfig } from '../../net/webrtc/mesh.ts';
import { browserPlatform } from '../../net/webrtc/platform.ts';
import { EncryptedSignals } from '../../net/webrtc/encrypted-signals.ts';
import type { Room } from '../../space/runtime/platform.ts';
import type { EarlySockets } from './early-sockets.ts';
import { followServers, type OpenedSpace } from './space-servers.ts';

export type LinksConfig = Omit<MeshConfig, 'platform' | 'signals' | 'self' | 'identity' | 'note'> & {
  /** No link comes up, and signals wait, until the space is open. */
  readonly room: Promise<Room>;
  readonly self: string;
  /** The key that encrypts signals. */
  readonly signaling: Uint8Array;
  readonly sockets: EarlySockets;
  readonly space: Promise<OpenedSpace>;
};

export async function makeMesh({ signaling, sockets, space, room, ...config }: LinksConfig): Promise<Mesh> {
  const signals = await EncryptedSignals.create(signaling, config.topic);
  const platform = {
    ...browserPlatform,
    openSocket: (url: string, first: string) => sockets.take(url, first),
  };
  const mesh = new Mesh({
    hasLocalLinks: true,
    ...config,
    platform,
    signals,
    identity: room.then(({ identity }) => ({ ...identity, verify: verifyEd25519 })),
    note: (from, text) => void room.then(({ onNote }) => onNote(from, text)),
  });
  // If the space is open already, this comes before the first socket.
  void space.then(opened => {
    followServers(mesh, config.topic, opened);
    // Early sockets that the mesh has not taken by then would stay in their rooms and answer nobody.
    setTimeout(() => sockets.close());
  });
  return mesh;
}
