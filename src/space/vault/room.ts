/** A vault's room: the mesh of a space, under keys that come from the vault key. */
import { toHex } from '../../base/bytes.ts';
import type { LinkId } from '../../net/transport.ts';
import { signEd25519, verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { Mesh } from '../../net/webrtc/mesh.ts';
import type { Platform } from '../../net/webrtc/platform.ts';
import { EncryptedSignals } from '../../net/webrtc/encrypted-signals.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { noSpace, roomKeysOf } from '../../services/vault/link.ts';

const tickEveryMs = 250;
/**
 * How a vault's session id begins. The greater id dials, so devices dial the vault, and they see at
 * once if none is there. It proves nothing.
 */
const vaultPrefix = '00000000';

export const mayBeVault = (session: LinkId): boolean => session.startsWith(vaultPrefix);

/** How to get to a room. */
export interface Network {
  readonly platform: Platform;
  readonly signalingUrls: readonly string[];
}

export interface Signer {
  readonly deviceKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
}

export interface Room {
  /** It is offline until the caller has subscribed and switched it on. */
  readonly mesh: Mesh;
  close(): void;
}

const random = { below: (below: number) => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % below };
const publicHalf = async ({ publicKey }: CryptoKeyPair) =>
  new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));

/** A key for one visit. A device that only lists or fetches need not identify itself to the vault. */
export async function nobody(): Promise<Signer> {
  const pair = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  return { deviceKey: await publicHalf(pair), sign: message => signEd25519(pair.privateKey, message) };
}

export async function openRoom(
  { platform, signalingUrls }: Network,
  key: Uint8Array,
  { deviceKey, sign }: Signer,
  role: 'vault' | 'device',
): Promise<Room> {
  const { topic, signaling, authentication } = roomKeysOf(nobleCrypto, key);
  // A hello must name an encryption key. Nothing is ever encrypted to it.
  const encryption = await crypto.subtle.generateKey('X25519', false, ['deriveBits']);
  const randomHex = toHex(crypto.getRandomValues(new Uint8Array(12)));
  const mesh = new Mesh({
    ...{ platform, signalingUrls, topic, random },
    signals: await EncryptedSignals.create(signaling, topic),
    identity: {
      ...{ crypto: nobleCrypto, spaceId: noSpace, topic, authentication, tabIndex: 0, incarnation: 0 },
      ...{ deviceKey, sealingKey: await publicHalf(encryption), sign, verify: verifyEd25519 },
    },
    seed: random.below(2 ** 32),
    outbox: { adopt: () => undefined, recall: () => undefined },
    self: (role === 'vault' ? vaultPrefix : 'ffffffff') + randomHex,
  });
  const ticking = setInterval(() => {
    mesh.tick();
  }, tickEveryMs);
  return {
    mesh,
    close: () => {
      clearInterval(ticking);
      mesh.close();
    },
  };
}
