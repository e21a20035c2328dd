/**
 * A space's member in a Node process: the same replica as in a tab, with a folder as its disk.
 * Always-on replicas use it, and so do programs that open a space (`peerloom/space`).
 */
import { join } from 'node:path';
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId, SpaceId } from '../../base/ids.ts';
import type { LockedLink, SpaceKeys } from '../../base/space-keys.ts';
import { FileNode } from '../../blobs/file-node.ts';
import { countAhead } from '../../clocks/vector-clock.ts';
import { nodePlatform } from '../../net/node-webrtc/node-platform.ts';
import { signEd25519, verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { Mesh } from '../../net/webrtc/mesh.ts';
import { relayInThread } from '../../net/webrtc/relay/in-thread.ts';
import { SealedSignals } from '../../net/webrtc/sealed-signals.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { ReplicaConfig } from '../../replica/config.ts';
import { openReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { FileHost } from '../files/file-driver.ts';
import { linkOf } from '../link.ts';
import { gateOf, keyringWith, keysOf, spaceIdOf } from '../locks/opening.ts';
import { SpaceLocks } from '../locks/space-locks.ts';
import { newSecret } from '../new-secret.ts';
import { openDevice } from './device.ts';
import { FolderFileStore } from './folder-file-store.ts';
import { KeyringFile } from './keyring-file.ts';
import { LevelStore } from './level-store.ts';
import { NodeDriver } from './node-driver.ts';
import { loadOwn } from './original.ts';

/** What a member needs of its mesh. */
export type MemberMesh = Pick<
  Mesh,
  | 'send'
  | 'drop'
  | 'dial'
  | 'tick'
  | 'subscribe'
  | 'routeOf'
  | 'sendNote'
  | 'setOnline'
  | 'setLink'
  | 'refusals'
  | 'close'
>;

export interface NodePlace {
  /** Replaces WebRTC, for `peerloom/testing`. */
  readonly connect?: (self: { topic: string; session: string; replicaId: ReplicaId }) => MemberMesh;
  /** From the space's link; without one a new space begins. Once it has a keyring, that says more. */
  readonly secret: Uint8Array | undefined;
  readonly locked?: LockedLink | undefined;
  readonly signalingUrls: readonly string[];
  readonly dataDir: string;
  /** Meets nobody: for working only with the local copy. */
  readonly offline?: boolean;
  /**
   * The folder was moved here, and the place it came from never runs again. So it keeps its vote in
   * the group.
   */
  readonly moved?: boolean;
}

/** The process has its folder to itself, so this device has one replica in the space. */
export const onlySlot = 0;
/**
 * How long closing waits for batches that were delivered and are not kept yet; others have them,
 * too.
 */
const closeWithinMs = 5000;

export const nodeRandom = {
  below: (below: number) => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % below,
};

export interface NodeParts {
  readonly keys: SpaceKeys;
  readonly replica: Replica;
  readonly mesh: MemberMesh;
  readonly store: LevelStore;
  readonly driver: NodeDriver;
  readonly locks: SpaceLocks;
  readonly keyring: KeyringFile;
  readonly files: Pick<FileHost, 'mesh' | 'load' | 'isProtected'>;
  readonly signer: { readonly deviceKey: Uint8Array; sign(message: Uint8Array): Promise<Uint8Array> };
  /** What the folder had. */
  readonly stored: StoredSpace;
  /** The folder was copied or restored since it last ran. */
  readonly isCopy: boolean;
  /** If this folder is copied, the copy will notice it. */
  readonly isOriginal: boolean;
}

/**
 * The member has met nobody yet. Rejects with `StoreBusy` if another process has the folder, and
 * with the system's error if the folder cannot be used.
 */
export async function openNodeParts(
  { secret: given, locked, signalingUrls, dataDir, offline = false, moved = false, connect }: NodePlace,
  config: Pick<ReplicaConfig, 'role' | 'snapshots'>,
  events: {
    shown(effect: Shown): void;
    /** It has followed a lock, and everything is kept. */
    reopen(): void;
    /** As in `LocksHost`. */
    catchUp?(): Promise<void> | undefined;
  },
): Promise<NodeParts> {
  const { deviceKey, sealingKey, signingKey, unsealingKey } = await openDevice(dataDir);
  const secret = given ?? (await newSecret(deviceKey));
  const spaceId = spaceIdOf({ secret, locked });
  const folder = join(dataDir, 'spaces', spaceId);
  const store = await LevelStore.open(folder);
  const keyring = await openKeyring(dataDir, spaceId, secret, locked).catch(async (error: unknown) => {
    await store.closed();
    throw error;
  });
  const held = { spaceId, secret: locked ? undefined : secret, keyring: keyring.keyring };
  const keys = keysOf(held);
  // Nobody hears a member that is offline, so it need not have a seat of its own.
  const { stored, isCopy, isOriginal } = offline
    ? { stored: await store.load(), isCopy: false, isOriginal: false }
    : await loadOwn(store, folder, { seat: onlySlot, moved });
  const session = toHex(crypto.getRandomValues(new Uint8Array(16)));
  const replica = openReplica(
    {
      ...config,
      keys,
      gate: gateOf(held, deviceKey),
      slot: onlySlot,
      device: { deviceKey, sealingKey },
      crypto: nobleCrypto,
      documents: documentEngine,
      clock: { monotonicMs: () => performance.now(), wallMs: () => Date.now() },
      random: nodeRandom,
      session,
      coalesces: true,
    },
    stored,
    store.putAside,
  );
  const mesh: MemberMesh =
    connect?.({ topic: keys.topic, session, replicaId: replica.replicaId }) ??
    new Mesh({
      platform: nodePlatform,
      relay: { load: () => Promise.resolve(relayInThread(nodePlatform)) },
      signalingUrls,
      topic: keys.topic,
      signals: await SealedSignals.create(keys.signaling, keys.topic),
      identity: {
        crypto: nobleCrypto,
        spaceId: keys.spaceId,
        topic: keys.topic,
        authentication: keys.authentication,
        deviceKey,
        sealingKey,
        slot: onlySlot,
        incarnation: replica.incarnation,
        sign: message => locks.settled().then(() => signEd25519(signingKey, message)),
        verify: verifyEd25519,
      },
      random: nodeRandom,
      seed: nodeRandom.below(2 ** 32),
      outbox: { adopt: () => undefined, recall: () => undefined },
      self: session,
      note: (from, text) => locks.noteCame(from, text),
    });
  const shown = (effect: Shown): void => {
    locks.shown(effect);
    events.shown(effect);
  };
  const driver = new NodeDriver(replica, { links: mesh, store, signingKey, shown });
  const locks: SpaceLocks = new SpaceLocks({
    driver,
    held,
    device: { deviceKey, sealingKey },
    unsealingKey,
    keep: change => keyring.keep(change),
    read: () => Promise.resolve(keyring.keyring),
    servers: { urls: signalingUrls, random: nodeRandom, openSocket: nodePlatform.openSocket },
    mesh,
    linkOf: fragment => linkOf(fragment, signalingUrls),
    reopen: () => events.reopen(),
    catchUp: () => events.catchUp?.(),
    trustsLinks: true,
  });
  const openStore = () => FolderFileStore.open(join(dataDir, 'attachments', spaceId));
  const files = { mesh, load: () => Promise.resolve({ FileNode, openStore }), isProtected: () => true };
  const signer = { deviceKey, sign: (message: Uint8Array) => signEd25519(signingKey, message) };
  return { signer, keys, replica, mesh, store, driver, locks, keyring, files, stored, isCopy, isOriginal };
}

async function openKeyring(
  dataDir: string,
  spaceId: SpaceId,
  secret: Uint8Array,
  locked: LockedLink | undefined,
): Promise<KeyringFile> {
  const file = await KeyringFile.open(dataDir, spaceId);
  if (locked !== undefined) await file.keep(keyring => keyringWith({ spaceId, keyring }, secret, locked));
  return file;
}

export class NodeMember {
  readonly replica: Replica;
  readonly mesh: MemberMesh;
  readonly store: LevelStore;
  readonly keys: SpaceKeys;
  readonly driver: NodeDriver;
  readonly locks: SpaceLocks;
  readonly isCopy: boolean;
  readonly #keyring: KeyringFile;

  constructor({ keys, replica, mesh, store, driver, locks, keyring, isCopy }: NodeParts) {
    this.locks = locks;
    this.#keyring = keyring;
    this.keys = keys;
    this.replica = replica;
    this.mesh = mesh;
    this.store = store;
    this.driver = driver;
    this.isCopy = isCopy;
  }

  /** Batches that were delivered and are not on the disk yet. */
  get unkept(): number {
    return countAhead(this.replica.clock, this.replica.durableClock);
  }

  setOnline(online: boolean): void {
    this.mesh.setOnline(online);
    this.locks.setOnline(online);
    this.driver.step({ type: 'online', online });
  }

  /** Says goodbye, keeps what it has been told, and releases the folder. */
  async close(): Promise<void> {
    // After this nothing new comes in, and the others see at once that it is away.
    this.driver.leave();
    this.mesh.close();
    this.locks.close();
    const untilMs = performance.now() + closeWithinMs;
    while (this.unkept > 0 && performance.now() < untilMs)
      await new Promise(resolve => setTimeout(resolve, 20));
    this.driver.close();
    await this.#keyring.closed();
    await this.store.closed();
  }
}
