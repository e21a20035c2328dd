/** A program's store in a vault: real folders, a real vault and real WebRTC. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../signaling-server/server.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { readersStorageBeside, type SpaceKeys } from '../src/base/space-keys.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { openBackup } from '../src/space/backup/encrypted-backup.ts';
import { openSpace } from '../src/space/node.ts';
import { committedStore } from '../src/space/services/restored-store.ts';
import { soon } from '../src/space/spaces.testing.ts';
import { bringUpToDate } from '../src/space/vault/keeper.ts';
import { innerFileOf } from '../src/sync/backup.ts';
import { AlwaysOn } from './always-on.ts';
import { importFrom } from './backup.ts';
import { readLink } from './options.ts';
import { Laptop, never } from './vault.testing.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-vault-store-'));
const newFolder = (): string => mkdtempSync(join(root, 'folder-'));
const opened: { close(): unknown }[] = [];
let server: SignalingServer;

beforeAll(async () => {
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
});
afterAll(async () => {
  for (const thing of opened) await thing.close();
  await server.close();
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});

/** A program with a store, which fills a vault as the app does. */
async function shop() {
  const space = await openSpace({ folder: newFolder(), store: true, appUrl: 'http://localhost/' });
  const laptop = await Laptop.open(`ws://127.0.0.1:${String(server.port)}/signal`);
  const dataDir = newFolder();
  opened.push(space, await laptop.startVault(dataDir), laptop);
  const { runtime } = space;
  const fill = (keys: SpaceKeys = runtime.keys) => {
    const { replica, driver } = runtime;
    const stored = { ...laptop.space, keys, replica, driver, store: () => committedStore(runtime) };
    return bringUpToDate(stored, laptop.network, never);
  };
  const files = () => readdirSync(join(dataDir, 'files')).map(name => join(dataDir, 'files', name));
  const contentsUnder = (key: Uint8Array) =>
    Promise.all(
      files().map(async path => {
        const file = await openBackup(nobleCrypto, key, innerFileOf(readFileSync(path)));
        return !file.ok ? file.reason : file.backup.extras ? 'store' : 'log';
      }),
    );
  await space.store.transact(tx => tx.put('order', 'paid'));
  return { space, fill, files, contentsUnder };
}

test(
  '[VAULT19] the last state of the store comes back from a vault, by a takeover',
  { tags: 'rest' },
  async () => {
    const { space, fill, files, contentsUnder } = await shop();
    space.page.set(Array.from({ length: 200 }, () => crypto.randomUUID()).join());
    await fill();
    await space.store.transact(tx => tx.put('order', 'sent'));
    await fill();
    space.page.insert(0, 'Only the log has changed.');
    await fill();
    expect(await contentsUnder(space.runtime.keys.storage)).toEqual(['store', 'store', 'log']);

    const dataDir = newFolder();
    const read = readLink(space.link);
    if (!read.ok) throw new Error(read.reason);
    const peer = await AlwaysOn.open({ ...read, dataDir, name: 'Copy', offline: true });
    for (const file of files()) expect(await importFrom(file, peer.runtime)).toMatchObject({ ok: true });
    await peer.close();
    const restored = await openSpace({ folder: dataDir, store: true, link: space.link });
    opened.push(restored);
    expect(await restored.store.takeOver()).toEqual({ ok: true });
    expect(await restored.store.get('order')).toBe('sent');
  },
);

test(
  '[VAULT19] [READER1] no key that a reader has opens a file with the store',
  { tags: 'rest' },
  async () => {
    const { space, fill, contentsUnder } = await shop();
    const { runtime } = space;
    // As under an access list of 1.5, this key comes from a secret that all members have.
    const shared = runtime.keys;
    expect(await space.locks.lock({ name: 'Shop', stay: [runtime.replica.deviceId] })).toMatchObject({
      ok: true,
    });
    await vi.waitFor(() => expect(runtime.keys).not.toBe(shared), soon);
    expect(await space.store.get('order')).toBe('paid');
    await fill(shared);
    expect(await contentsUnder(shared.storage)).toEqual(['log']);

    await fill();
    expect(await contentsUnder(runtime.keys.storage)).toEqual(['store']);
    expect(await contentsUnder(readersStorageBeside(nobleCrypto, runtime.keys.storage)!)).toEqual([
      'another-space',
    ]);
  },
);
