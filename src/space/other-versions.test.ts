/** A program beside a peer of another protocol version, on real links. */
import { cp } from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { releasedFragment, releasedPath } from '../../e2e/released/unpack.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { deviceIdOf } from '../base/ids.ts';
import { protocolVersion } from '../base/protocol-version.ts';
import { nodePlatform } from '../net/node-webrtc/node-platform.ts';
import { openEnd } from '../net/webrtc/mesh-end.testing.ts';
import { newIdentity } from '../net/webrtc/space.testing.ts';
import type { Space } from './space.ts';
import { soon, useSpaces } from './spaces.testing.ts';

const { open, folderOf, signaling } = useSpaces();

/** It is in the room of `space`, and claims the device key of `as`. */
async function joinAs(version: number, { runtime }: Space, as?: Uint8Array) {
  const identity = await newIdentity(runtime.keys, { version, ...(as && { deviceKey: as }) });
  const { transport } = await openEnd(
    { platform: nodePlatform, signalingUrls: signaling() },
    runtime.keys,
    1,
    identity,
  );
  const ticking = setInterval(() => transport.tick(), 50);
  const leave = (): void => {
    clearInterval(ticking);
    transport.close();
  };
  onTestFinished(leave);
  transport.setOnline(true);
  return leave;
}

function warnings(): unknown[][] {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  return warn.mock.calls;
}

test('[NET104] a program that meets a higher version says that it must update, and goes on with its equals', async () => {
  const warned = warnings();
  const ana = await open('ana', { store: false });
  const leave = await joinAs(protocolVersion + 1, ana);
  await expect.poll(() => ana.status, soon).toMatchObject({ mustUpdate: true, outdated: [], alone: true });
  await expect.poll(() => warned, soon).toEqual([[expect.stringContaining('Update this one')]]);
  ana.page.insert(0, 'Saved.');
  const bo = await open('bo', { link: ana.link, store: false });
  await expect.poll(() => bo.page.toString(), soon).toBe('Saved.');
  leave();
  await expect.poll(() => ana.status.mustUpdate, soon).toBe(false);
});

test('[NET104] a program that meets a lower version names the device', { tags: 'rest' }, async () => {
  const warned = warnings();
  const ana = await open('ana', { store: false });
  const bo = await open('bo', { link: ana.link, store: false });
  bo.presence.set({ name: 'Bo' });
  await bo.whenSynced();
  const { deviceKey } = bo.runtime.platform.device;
  await bo.close();
  await joinAs(protocolVersion - 1, ana, deviceKey);
  const outdated = [{ deviceId: deviceIdOf(nobleCrypto, deviceKey), name: 'Bo' }];
  await expect.poll(() => ana.status, soon).toMatchObject({ mustUpdate: false, outdated });
  await expect.poll(() => warned, soon).toEqual([[expect.stringContaining('"Bo" has an older version')]]);
});

test('what a folder of 1.5.0 could not send arrives after its upgrade', { tags: 'rest' }, async () => {
  const link = releasedFragment('92b35a42', 'library');
  const upgraded = async (name: string): Promise<Space> => {
    await cp(releasedPath('92b35a42', name), folderOf(name), { recursive: true });
    return open(name, { link, store: false });
  };
  const ana = await upgraded('library');
  const unsent = () => ana.document('unsent').toJSON();
  expect(unsent()).not.toHaveProperty('items.revived');
  await upgraded('library-bo');
  await expect.poll(unsent, soon).toHaveProperty('items.revived', { x: 40 });
});
