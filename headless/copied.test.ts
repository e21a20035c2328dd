/** A data folder that was copied: who notices, and what the copy may promise. */
import { cpSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../signaling-server/server.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { foundingLog } from '../src/consensus/raft/driver.ts';
import { readMemberState, MemberStateWriter } from '../src/replica/raft-group/rows.ts';
import { LevelStore } from '../src/space/process/level-store.ts';
import { loadOwn } from '../src/space/process/original.ts';
import { Person } from './person.testing.ts';
import { Service } from './service.ts';
import { serveVitals } from './vitals.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-copied-'));
let server: SignalingServer;
beforeAll(async () => {
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
});
afterAll(async () => {
  await server.close();
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});
const poll = { timeout: 60_000, interval: 50 };

test(
  '[PEER6] two processes with copies of one folder both report it and fail the health check; when one stops, peers connect to the other',
  { tags: 'slow' },
  async () => {
    const secret = crypto.getRandomValues(new Uint8Array(32));
    const url = `ws://127.0.0.1:${String(server.port)}/signal`;
    const news: string[] = [];
    const opened = async (name: string) => {
      const options = { secret, signalingUrls: [url], dataDir: join(root, name), name };
      const service = await Service.open(options, ({ type }) => news.push(`${name}: ${type}`));
      const vitals = await serveVitals(service, 0);
      const health = async () => {
        const answer = await fetch(`http://127.0.0.1:${String(vitals.port)}/healthz`);
        return [answer.status, ((await answer.json()) as { reason?: string }).reason];
      };
      const close = async () => {
        await vitals.close();
        await service.close();
      };
      return { service, health, close };
    };
    const ana = await Person.open(secret, url, 31);
    const original = await opened('original');
    ana.append('Written before. ');
    await expect.poll(() => ana.holding, poll).toBe(2);
    cpSync(join(root, 'original'), join(root, 'copy'), { recursive: true });
    const copy = await opened('copy');
    expect(copy.service.peer.isCopy).toBe(true);
    const unwell = [503, 'another process is running with a copy of its data folder'];
    await expect.poll(original.health, poll).toEqual(unwell);
    await expect.poll(copy.health, poll).toEqual(unwell);
    expect(news.sort()).toEqual(['copy: copied', 'original: copied']);

    // People are connected with the replica that they discovered last, and that one goes.
    await copy.close();
    await expect.poll(original.health, poll).toEqual([200, undefined]);
    expect(news).toContain('original: alone-again');
    ana.append('And after.');
    await expect.poll(() => ana.holding, poll).toBe(2);

    // With a key of its own the copy is one more device, and keeps what it had.
    rmSync(join(root, 'copy', 'device.json'));
    const another = await opened('copy');
    await expect.poll(() => ana.holding, poll).toBe(3);
    expect([await original.health(), await another.health()]).toEqual([
      [200, undefined],
      [200, undefined],
    ]);
    ana.leave();
    await Promise.all([original.close(), another.close()]);
  },
);

test('[PEER6] a copied or restored folder is another member of the Raft group, with its log; one that is moved, or stays, is the same member', async () => {
  const folder = join(root, 'seat');
  const seat = {
    nonce: new Uint8Array(8).fill(1),
    epochRecord: {
      record: { epoch: 1, before: 0, signer: 'ab'.repeat(32), member: 7, lastTerm: 1, lastIndex: 1, term: 2 },
      signature: new Uint8Array(64),
    },
    log: { ...foundingLog([7]), hardState: { term: 5, votedFor: 7, commitIndex: 1 } },
    before: [],
    former: [],
  };
  const opened = async (at: string, moved = false) => {
    const store = await LevelStore.open(at);
    const { stored, isCopy, isOriginal } = await loadOwn(store, at, { tabIndex: 0, moved });
    const read = readMemberState(stored, 0);
    await store.closed();
    const { nonce, log } = read.type === 'kept' ? read.memberState : {};
    return { isCopy, isOriginal, isSame: nonce?.every(byte => byte === 1), log: log?.hardState };
  };
  const store = await LevelStore.open(folder);
  await store.commit(new MemberStateWriter(0, { agreement: [], damaged: [] }, undefined).begin(seat));
  await store.closed();
  const same = { isCopy: false, isSame: true, log: { term: 5, votedFor: 7, commitIndex: 1 } };
  // An older version left no note, so the folder may have been copied before.
  expect(await opened(folder)).toEqual({ ...same, isOriginal: false });
  expect(await opened(folder)).toEqual({ ...same, isOriginal: true });
  renameSync(folder, `${folder}-renamed`);
  expect(await opened(`${folder}-renamed`)).toEqual({ ...same, isOriginal: true });

  cpSync(`${folder}-renamed`, folder, { recursive: true, preserveTimestamps: true });
  const promisedNothing = { term: 5, votedFor: 0, commitIndex: 1 };
  expect(await opened(folder)).toEqual({
    isCopy: true,
    isOriginal: true,
    isSame: false,
    log: promisedNothing,
  });
  expect(await opened(folder)).toMatchObject({ isCopy: false, isOriginal: true, isSame: false });

  cpSync(`${folder}-renamed`, `${folder}-moved`, { recursive: true });
  expect(await opened(`${folder}-moved`, true)).toEqual({ ...same, isOriginal: false });
});
