/** Opens the runtime of the library in a page. */
import { firstPageIdOf } from '../../base/ids.ts';
import { spaceKeysOf, type SpaceLink } from '../../base/space-keys.ts';
import { browserPlatform } from '../../net/webrtc/platform.ts';
import { publicKeysOf } from '../../storage/indexeddb/device-keys.ts';
import { MissingInBrowser } from '../../storage/indexeddb/missing-in-browser.ts';
import { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import { removedKeyOf } from '../../storage/indexeddb/spaces-aside.ts';
import { EvictionGuard } from '../../storage/indexeddb/storage-manager.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { newSecret } from '../new-secret.ts';
import { OpenFailure } from '../open-failure.ts';
import type { LazyAdapters } from '../runtime/platform.ts';
import { SpaceRuntime, type RuntimeOptions } from '../runtime/space-runtime.ts';
import { refillWhenCleared } from '../services/refill.ts';
import { until } from '../until.ts';
import { webNetwork } from '../web/network.ts';
import { CommitWorkerClient } from './commit-worker-client.ts';
import CourierWorker from './commit.worker.ts?worker&inline';
import { claimTabIndex, type TabClaim } from '../runtime/tab-locks.ts';
import { openTabPlatform, readSpace, type TabStorage } from './tab-platform.ts';
import { webLocks } from './web-locks.ts';

const load: LazyAdapters = {
  access: () => import('../web/space-access.ts'),
  files: async spaceId => (await import('./tab-files.ts')).tabFileEngine(spaceId),
  mailbox: async spaceId => (await import('./tab-mailbox.ts')).tabMailbox(spaceId),
};

export function checkSecureContext(): void {
  if ('isSecureContext' in globalThis && !isSecureContext)
    throw new OpenFailure(
      'unsupported',
      new MissingInBrowser('a secure context'),
      'serve this page over https, or from localhost. Over plain http, browsers withhold WebCrypto and Web Locks',
    );
}

/** Without an invitation, a new space begins. */
export async function openInPage(
  invitation: SpaceLink | undefined,
  signalingUrls: readonly string[],
  options: RuntimeOptions,
): Promise<SpaceRuntime> {
  const storage = await openStorage(invitation);
  const { profiles, record, tabClaim } = storage;
  const commitWorker = new CommitWorkerClient(() => new CourierWorker());
  try {
    commitWorker.begin();
    const network = webNetwork({
      webRtc: browserPlatform,
      signalingUrls,
      outbox: commitWorker,
      hasLocalLinks: true,
    });
    const runtime = await SpaceRuntime.open(
      await openTabPlatform(storage, { commitWorker, network, load, isRestorable: true }),
      options,
    );
    await guardData(runtime);
    runtime.stopped.addEventListener('abort', () => profiles.close());
    if (record.place === undefined) markShown(runtime, profiles).catch(() => undefined);
    return runtime;
  } catch (error) {
    commitWorker.close();
    tabClaim.release();
    throw error;
  }
}

/**
 * As the app does: asks for persistent storage, stores the space again if that is cleared, and asks before the
 * page closes with edits that the disk refuses.
 */
function guardData(runtime: SpaceRuntime): Promise<void> {
  const guard = new EvictionGuard(() => runtime.driver.isClosed || runtime.setProtected(guard.isProtected));
  runtime.documents.subscribe((_, { local }) => local && guard.edited());
  runtime.use({ onEffect: ({ type }) => type === 'group' && guard.edited() });
  refillWhenCleared(runtime);
  const ask = (event: Event): void => {
    if (runtime.replica.status().keeping.type === 'not-kept') event.preventDefault();
  };
  addEventListener('beforeunload', ask, { signal: runtime.stopped });
  return guard.refresh();
}

/** Records that the disk has something of the space. If a later opening finds nothing, it was lost. */
async function markShown({ driver, spaceId }: SpaceRuntime, profiles: ProfileStore): Promise<void> {
  const position = { lastDocument: firstPageIdOf(nobleCrypto, spaceId), name: '', documents: 0 };
  if (await until(driver, () => driver.replica.durableClock.size > 0))
    await profiles.storePosition(spaceId, position);
}

async function openStorage(invitation: SpaceLink | undefined): Promise<TabStorage> {
  const locks = invitation?.locked && (await load.access());
  let tabClaim: TabClaim | undefined;
  try {
    const profiles = await ProfileStore.open();
    const keys = await profiles.deviceKeys();
    const device = await publicKeysOf(keys);
    const { secret, locked } = invitation ?? { secret: await newSecret(device.deviceKey) };
    const spaceId = locked?.spaceId ?? spaceKeysOf(nobleCrypto, secret).spaceId;
    tabClaim = await claimTabIndex(webLocks, spaceId);
    if (tabClaim === undefined) throw new OpenFailure('busy');
    if (locked && locks)
      await profiles.storeKeyring(spaceId, held => locks.keyringWith(held, secret, locked));
    const space = { spaceId, ...(locked === undefined && { secret }), openedMs: Date.now() };
    const held = await profiles.storeSpace(invitation === undefined ? { ...space, founds: true } : space);
    // After `deleteSpace`, the log must not begin anew under its old name. A Worker has no local storage.
    const deleted = 'localStorage' in globalThis ? localStorage.getItem(removedKeyOf(spaceId)) : null;
    const record = { losses: Number(deleted), ...held };
    return { profiles, keys, device, record, tabClaim, stored: await readSpace(spaceId, 'resume') };
  } catch (cause) {
    tabClaim?.release();
    if (cause instanceof OpenFailure) throw cause;
    throw new OpenFailure(cause instanceof MissingInBrowser ? 'unsupported' : 'disk', cause);
  }
}
