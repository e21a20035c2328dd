/** Opens a space of this device that no screen shows. */
import type { Network } from '../../space/runtime/platform.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { CommitWorkerClient } from '../../space/tab/commit-worker-client.ts';
import workerUrl from '../../space/tab/commit.worker.ts?worker&url';
import { openTabPlatform, type TabStorage } from '../../space/tab/tab-platform.ts';
import { publicKeysOf } from '../../storage/indexeddb/device-keys.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import { adapters, load } from '../chunks.ts';
import { firstProfile } from '../people/first-profile.ts';

/** The runtime has not started yet. */
export async function openUnseen(
  storage: Omit<TabStorage, 'keys' | 'device'>,
  networkOf: (commitWorker: CommitWorkerClient) => Network,
): Promise<SpaceRuntime> {
  const { profiles } = storage;
  const [{ documentEngine }, keys, profile = firstProfile()] = await Promise.all([
    load.documentEngine(),
    profiles.deviceKeys(),
    profiles.profile(),
  ]);
  const device = await publicKeysOf(keys);
  const commitWorker = new CommitWorkerClient(() => new Worker(scriptUrl(workerUrl), { type: 'module' }));
  commitWorker.begin();
  return SpaceRuntime.open(
    await openTabPlatform(
      { ...storage, keys, device },
      { commitWorker, network: networkOf(commitWorker), load: adapters },
    ),
    { profile, replica: { documents: documentEngine }, reopensInPlace: reason => reason === 'key-changed' },
  );
}
