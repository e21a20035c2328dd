/** Opens a runtime in Node, with a folder as its disk: for the library and for always-on copies. */
import { join } from 'node:path';
import type { RestrictedLink } from '../../base/space-keys.ts';
import { nodeFetch } from '../../net/node-webrtc/node-fetch.ts';
import { relayPlatform } from '../../net/node-webrtc/relay-platform.ts';
import { Running } from '../files/running.ts';
import { spaceIdOf } from '../access/opening.ts';
import { newSecret } from '../new-secret.ts';
import type { Disk, LazyAdapters } from '../runtime/platform.ts';
import { SpaceRuntime, type RuntimeOptions } from '../runtime/space-runtime.ts';
import { storeDisk } from '../runtime/store-disk.ts';
import { webDevice } from '../web/device.ts';
import { webMailbox } from '../web/mailbox.ts';
import { webNetwork, type NetworkConfig } from '../web/network.ts';
import * as locks from '../web/space-access.ts';
import { markClosedCleanly, wasClosedCleanly } from './clean-shutdown.ts';
import { incarnationAfterDeletion } from './delete-in-folder.ts';
import { openDevice } from './device.ts';
import { FolderFileStore } from './folder-file-store.ts';
import { FolderMark } from './folder-mark.ts';
import { KeyringFile } from './keyring-file.ts';
import { LevelStore } from './level-store.ts';
import { mailboxNotesIn } from './mailbox-notes.ts';
import { loadOwn, originOf, renewOrigin } from './original.ts';
import { makePrivate } from './private-folder.ts';
import { processPlatform } from './process-platform.ts';
import { loadWebRtc } from './webrtc.ts';
import { dropStrayLogs } from './stray-logs.ts';

export interface FolderOptions extends Pick<NetworkConfig, 'signalingUrls' | 'connect'> {
  /** From the space's link; without one a new space begins. A stored keyring overrides it. */
  readonly secret: Uint8Array | undefined;
  /** Set for a link to a restricted space: one with an access list. */
  readonly locked?: RestrictedLink | undefined;
  readonly dataDir: string;
  /** Connects to nobody: for working only with the local copy. */
  readonly offline?: boolean;
  /** The folder was moved here, and its original never runs again. So it keeps its vote in the Raft group. */
  readonly moved?: boolean | undefined;
}

export interface OpenedFolder {
  readonly runtime: SpaceRuntime;
  readonly store: LevelStore;
  /** The folder was copied or restored since it last ran. */
  readonly isCopy: boolean;
}

/**
 * The runtime has not started yet. Rejects with `StoreBusy` if another process has the space open in
 * this folder, and with the system's error if the folder cannot be used.
 */
export async function openFolder(
  { secret: given, locked, signalingUrls, dataDir, offline = false, moved = false, connect }: FolderOptions,
  options: RuntimeOptions,
): Promise<OpenedFolder> {
  const webRtc = (await loadWebRtc())?.nodePlatform ?? relayPlatform;
  const device = webDevice(await openDevice(dataDir));
  await makePrivate(dataDir);
  const secret = given ?? (await newSecret(device.deviceKey));
  const spaceId = spaceIdOf({ secret, locked });
  const folder = join(dataDir, 'spaces', spaceId);
  if (!moved && (await originOf(folder)) === 'copy') await dropStrayLogs(folder);
  const store = await LevelStore.open(folder);
  try {
    const keyring = await KeyringFile.open(dataDir, spaceId);
    if (locked) await keyring.persist(held => locks.keyringWith({ spaceId, keyring: held }, secret, locked));
    // An offline Raft member sends nothing, so it need not have a member state of its own.
    const { stored, isCopy, isOriginal } = offline
      ? { stored: await store.resume(), isCopy: false, isOriginal: false }
      : await loadOwn(store, folder, { tabIndex: 0, moved });
    const founder = new FolderMark(folder, 'MAY-FOUND');
    const restoreMark = new FolderMark(folder, 'RESTORED');
    if (isCopy) {
      founder.clear();
      await restoreMark.set();
    }
    if (given === undefined) await founder.set();
    const initial = {
      credentials: { spaceId, secret: locked ? undefined : secret, keyring: keyring.keyring },
      stored,
      // A backup has the marker of the run before it, whatever was written since.
      wasClosedCleanly: (await wasClosedCleanly(folder, stored.heads)) && !isCopy && !moved,
      incarnationMin: store.putAside + (await incarnationAfterDeletion(dataDir, spaceId)),
      isFounder: founder.isSet,
      isOriginal,
    };
    const disk: Disk = {
      ...storeDisk(store, device),
      dataDir,
      readKeyring: () => Promise.resolve(keyring.keyring),
      updateKeyring: change => keyring.persist(change),
      restoreMark,
      markFounded: () => founder.clear(),
      close: async cleanEnd => {
        await keyring.closed();
        if (cleanEnd !== undefined) await markClosedCleanly(folder, cleanEnd);
        // A copy of the folder that was made during this run is out of date now.
        await renewOrigin(folder).finally(() => store.closed());
      },
    };
    const platform = {
      ...processPlatform(options.replica.role === 'always-on'),
      device,
      disk,
      network: webNetwork({ webRtc, signalingUrls: offline ? [] : signalingUrls, connect }),
      load: adaptersIn(dataDir),
    };
    const runtime = await SpaceRuntime.open({ platform, initial }, { ...options, trustsLinks: true });
    runtime.setProtected(true);
    runtime.setOnline(!offline);
    return { runtime, store, isCopy };
  } catch (error) {
    await store.closed();
    throw error;
  }
}

const adaptersIn = (dataDir: string): LazyAdapters => ({
  access: () => Promise.resolve(locks),
  mailbox: spaceId => Promise.resolve(webMailbox(mailboxNotesIn(dataDir, spaceId), nodeFetch)),
  files: spaceId =>
    Promise.resolve({
      Running,
      openStore: () => FolderFileStore.open(join(dataDir, 'attachments', spaceId)),
    }),
});
