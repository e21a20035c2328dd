/** Spaces for the tests of one file: real folders, real links, and the real signaling server. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, vi } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../../signaling-server/server.ts';
import { openSpace, type OpenOptions, type Space } from './node.ts';

export const soon = { timeout: 60_000 };

/** Resolves once `member` knows it. */
export async function makeAdmin(admin: Space, member: Space): Promise<void> {
  const { deviceId } = member.runtime.replica;
  await vi.waitFor(async () => expect(await admin.locks.addAdmin(deviceId)).toBe(true), soon);
  await member.locks.candidates();
  await vi.waitFor(() => expect(member.locks.state.admins).toContain(deviceId), soon);
}

export function useSpaces() {
  let server: SignalingServer;
  let folder: string;
  const spaces: Space[] = [];
  const signaling = (): string[] => [`ws://127.0.0.1:${String(server.port)}/signal`];
  beforeAll(async () => {
    server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
  });
  afterAll(() => server.close());
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'peerloom-space-'));
  });
  afterEach(async () => {
    await Promise.all(spaces.splice(0).map(space => space.close()));
    await rm(folder, { recursive: true, force: true });
  });
  return {
    signaling,
    folderOf: (device: string): string => join(folder, device),
    /** With a store, unless `options` say otherwise. */
    open: async (device: string, options: Partial<OpenOptions> = {}): Promise<Space> => {
      const space = await openSpace({
        folder: join(folder, device),
        signaling: signaling(),
        store: true,
        ...options,
      });
      spaces.push(space);
      return space;
    },
  };
}
