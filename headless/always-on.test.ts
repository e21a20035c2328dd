/**
 * The command itself, in a process of its own, with people who are never there at the same time.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../signaling-server/server.ts';
import { encodeLinkFragment } from '../src/base/space-keys.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { raftGroupTuningDefault } from '../src/replica/raft-group/config.ts';
import { AlwaysOn } from './always-on.ts';
import { startLeashedPeer } from './leashed.testing.ts';
import { Person } from './person.testing.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-peer-'));
const secret = crypto.getRandomValues(new Uint8Array(32));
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
const joins = (seed: number) => Person.open(secret, `ws://127.0.0.1:${String(server.port)}/signal`, seed);

const startPeer = (dataDir: string) =>
  startLeashedPeer(`http://127.0.0.1:${String(server.port)}/s#${encodeLinkFragment(secret)}`, dataDir);

test(
  '[PEER1] two people never meet: what one wrote reaches the other through the always-on replica, which is killed and restarted in between',
  { tags: 'slow' },
  async () => {
    const dataDir = join(root, 'one');
    let peer = await startPeer(dataDir);
    const ana = await joins(1);
    ana.append('Hello from Ana. ');
    await expect.poll(() => ana.holding, poll).toBe(2);
    for (let n = 0; n < 20; n++) ana.append(`Line ${String(n)}. `);
    await expect.poll(() => ana.holding, poll).toBe(2);
    // What it has acknowledged is stored, so the process gets no warning.
    await peer.end('SIGKILL');
    ana.leave();
    const wrote = ana.text;

    peer = await startPeer(dataDir);
    const bo = await joins(2);
    await expect.poll(() => bo.text, poll).toBe(wrote);
    bo.append('And from Bo.');
    await expect.poll(() => bo.holding, poll).toBe(2);
    bo.leave();
    expect(await peer.end('SIGTERM')).toBe(0);

    peer = await startPeer(dataDir);
    const eve = await joins(3);
    await expect.poll(() => eve.text, poll).toBe(`${wrote}And from Bo.`);
    eve.leave();
    expect(await peer.end('SIGTERM')).toBe(0);
  },
);

test(
  '[PEER2] the always-on replica reports its state on localhost only, shows its key only to its user, and admits no second process',
  { tags: 'slow' },
  async () => {
    const dataDir = join(root, 'two');
    const peer = await startPeer(dataDir);
    const health = await fetch(`${peer.base}/healthz`);
    expect(health.status).toBe(200);
    expect(await health.json()).toMatchObject({ ok: true, connected: 0 });
    const metrics = await (await fetch(`${peer.base}/metrics`)).text();
    expect(metrics).toMatch(/^peerloom_peer_well 1$/m);
    await expect
      .poll(async () => (await fetch(`${peer.base}/metrics`)).text(), poll)
      .toMatch(/^peerloom_peer_batches_kept 1$/m);
    expect((await fetch(`${peer.base}/`)).status).toBe(404);
    expect((await fetch(`${peer.base}/healthz`, { method: 'POST' })).status).toBe(405);
    if (process.platform !== 'win32') expect(statSync(join(dataDir, 'device.json')).mode & 0o777).toBe(0o600);

    const link = `http://127.0.0.1:${String(server.port)}/s#${encodeLinkFragment(secret)}`;
    const second = spawn(
      process.execPath,
      ['headless/peerloom-peer.mjs', '--link', link, '--data', dataDir],
      {
        stdio: ['ignore', 'ignore', 'pipe'],
      },
    );
    let complaint = '';
    second.stderr.on('data', (chunk: Buffer) => (complaint += chunk.toString()));
    const [code] = (await once(second, 'exit')) as [number | null];
    expect(code).toBe(1);
    expect(complaint).toMatch(/Another process has this space open/);
    expect(await peer.end('SIGTERM')).toBe(0);
  },
);

test(
  '[PEER5] the always-on replica becomes the sole Raft voter once it is stable, stays so over a restart, and continues without the founder',
  { tags: 'rest' },
  async () => {
    const bounds = { ...raftGroupTuningDefault.bounds, stableMs: 500, goneMs: 2000 };
    const tuning = { ...raftGroupTuningDefault, bounds };
    const space = crypto.getRandomValues(new Uint8Array(32));
    const url = `ws://127.0.0.1:${String(server.port)}/signal`;
    const dataDir = join(root, 'voting');
    const options = { secret: space, signalingUrls: [url], dataDir, name: 'Always on', tuning };
    const ana = await Person.open(space, url, 11);
    ana.joinGroup(true, tuning);
    let peer = await AlwaysOn.open(options);
    const bo = await Person.open(space, url, 12);
    bo.joinGroup(false, tuning);
    const viewOf = ({ replica }: Person | AlwaysOn) => replica.group?.view();
    const memberOf = (voter: AlwaysOn) => viewOf(voter)?.voters.find(({ isSelf }) => isSelf)?.member;
    // Waits until the founder has handed on the group: half way through, both of them are needed.
    const isAlone = (): boolean => {
      const view = viewOf(bo);
      const isKnown = view?.decides === true && !view.isChanging && view.protection?.type === 'alone';
      return isKnown && view.leader?.member === memberOf(peer);
    };
    await expect.poll(isAlone, poll).toBe(true);
    const before = memberOf(peer);
    await peer.close();
    peer = await AlwaysOn.open(options);
    await expect.poll(() => memberOf(peer), poll).toBe(before);
    await expect.poll(isAlone, poll).toBe(true);
    ana.leave();
    bo.book('bo');
    await expect.poll(() => peer.replica.group?.machine?.wish('bo')?.type, poll).toBe('confirmed');
    bo.leave();
    await peer.close();
  },
);

test('[PEER1] a test that is killed takes its process with it', { tags: 'slow' }, async () => {
  const dataDir = join(root, 'three');
  // The process that holds the leash is killed, as if a test runner had crashed.
  const holder = spawn(
    process.execPath,
    [
      '-e',
      `const leash = require('node:child_process').spawn(process.execPath, ['scripts/leash.mjs', ...${JSON.stringify(
        [process.execPath, 'headless/peerloom-peer.mjs', '--data', dataDir, '--vitals', '0'],
      )}], { stdio: ['pipe', 'inherit', 'inherit'] });`,
    ],
    {
      env: {
        ...process.env,
        PEERLOOM_LINK: `http://127.0.0.1:${String(server.port)}/s#${encodeLinkFragment(secret)}`,
      },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let said = '';
  holder.stdout.on('data', (chunk: Buffer) => (said += chunk.toString()));
  await expect.poll(() => said, poll).toMatch(/healthz/);
  holder.kill('SIGKILL');
  const base = /http:\/\/127\.0\.0\.1:\d+/.exec(said)![0];
  await expect
    .poll(async () => (await fetch(`${base}/healthz`).catch(() => undefined))?.status, poll)
    .toBe(undefined);
  // The folder is free again.
  const peer = await startPeer(dataDir);
  expect(await peer.end('SIGTERM')).toBe(0);
});

test.each([
  ['headless/peerloom-peer.mjs', '--vitals', '0', '--link'],
  ['signaling-server/peerloom.mjs', '--port', '0', '--no-stun', '--keep'],
])('%s leaves no link in the process list', { tags: 'rest' }, async (...args) => {
  const fragment = encodeLinkFragment(secret);
  const link = `http://127.0.0.1:${String(server.port)}/s#${fragment}`;
  const child = spawn(process.execPath, [...args, link, '--data', mkdtempSync(join(root, 'listed-'))]);
  const listed = () =>
    execFileSync('ps', ['-ww', '-o', 'args=', '-p', String(child.pid)], { encoding: 'utf8' });
  try {
    await expect.poll(listed, { timeout: 120_000 }).toMatch(/^peerloom(-peer)?\s*$/);
  } finally {
    child.kill();
    await once(child, 'exit');
  }
});
