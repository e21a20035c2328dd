/** A school behind one address, on loopback and with the default limits. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { encodeWatch } from '../../src/services/mailbox/announcements.ts';
import { encodeClientMessage } from '../../src/net/signaling.ts';
import { Admission } from '../admission.ts';
import { alice, ask, bob, Harness } from '../harness.ts';
import { defaultLimits, limitsWith } from './limits.mjs';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { Uploader } from '../mailboxes/uploader.testing.ts';
import type { SignalingServer } from '../server.ts';

const warn = vi.fn();
const harness = new Harness({ withoutStun: true, warn });
afterEach(async () => {
  await harness.stop();
  warn.mockClear();
});

const tabs = 1000;
const classSize = 30;
/** What a first visit costs. Each link takes a description and some candidates. */
const tab = { sockets: 3, connections: 6, requests: 350, links: 8, signalsPerLink: 8, fetches: 6 };
const newId = (bytes: number): string => randomBytes(bytes).toString('hex');
const times = <T>(length: number, make: (at: number) => T): T[] =>
  Array.from({ length }, (_, at) => make(at));

test('a thousand first visits of one address are admitted at one instant, and that address cannot take all sockets', () => {
  const admission = new Admission({ limits: defaultLimits, origins: [], trustedHops: 0 });
  const refusals = new Set<unknown>();
  for (let count = 0; count < tabs * tab.requests; count++) refusals.add(admission.request('school', 0));
  for (let count = 0; count < tabs * tab.connections; count++) {
    refusals.add(admission.connections.refusal('school'));
    admission.connections.add('school');
  }
  while (admission.upgrade('school', {}, 0) === undefined) admission.sockets.add('school');
  expect([...refusals]).toEqual([undefined]);
  expect(admission.sockets.all).toBeGreaterThanOrEqual(tabs * tab.sockets);
  expect(admission.upgrade('school', {}, 1e9)?.reason).toBe('full for this address');
  expect(admission.upgrade('home', {}, 0)).toBeUndefined();
});

test('a lower total lowers an address’s share, unless that is given too', () => {
  expect(limitsWith({ sockets: 2000, httpConnections: 2000 })).toMatchObject({
    socketsPerAddress: 1000,
    httpConnectionsPerAddress: 1500,
  });
  expect(limitsWith({ sockets: 2000, socketsPerAddress: 1900 }).socketsPerAddress).toBe(1900);
  expect(limitsWith({})).toEqual(defaultLimits);
});

test.each(['sockets', 'socketsPerAddress', 'upgradesBurst', 'rooms'])(
  'a refusal by %s is logged once with that name, and a page that asks is told',
  async name => {
    const server = await harness.started({ limits: { [name]: 1, upgradesPerSecond: 1e-3 } });
    await harness.joined(server, alice);
    for (let tries = 0; tries < 2; tries++)
      await expect(harness.joined(server, bob, newId(32))).rejects.toThrow();
    expect(warn.mock.calls).toEqual([[expect.stringContaining(` ${name}=1`)]]);
    expect(String((await ask(server, '/signal')).body)).toBe('peerloom: full\n');
  },
);

test('behind a proxy, idle connections outlast Caddy’s two minutes', async () => {
  const server = await harness.started({ trustedHops: 1 });
  const { headers } = await ask(server, '/readyz', { headers: { connection: 'keep-alive' } });
  expect(headers['keep-alive']).toBe('timeout=130');
});

/** Resolves with how many pupils have had all signals of their neighbours. */
async function classArrives(server: SignalingServer, size: number, requests: number): Promise<number> {
  const room = newId(32);
  const relayRoom = newId(32);
  const token = randomBytes(32);
  const ids = times(size, () => newId(16));
  const arrive = async (id: string) => {
    const agent = new Agent({ keepAlive: true, maxSockets: tab.connections });
    const files = await Promise.all(times(requests, () => ask(server, '/app.js', { agent })));
    // Both ends of every connection are in this process, and count against its open files.
    agent.destroy();
    expect(files.filter(({ status }) => status !== 200)).toEqual([]);
    const { socket: watch } = await harness.connected(server);
    watch.removeAllListeners('message').send(encodeWatch(room));
    await once(watch, 'message');
    const mailbox = new Uploader(server.port, token);
    for (let count = 0; count < tab.fetches; count++) await mailbox.ids();
    expect(await mailbox.put(randomBytes(500))).toBe('stored');
    await harness.joined(server, id, relayRoom);
    return harness.joined(server, id, room);
  };
  const pupils = await Promise.all(ids.map(arrive));
  const signals = tab.links * tab.signalsPerLink;
  for (const [at, { socket }] of pupils.entries())
    for (let count = 0; count < signals; count++) {
      const to = ids[(at + 1 + (count % tab.links)) % size]!;
      socket.send(encodeClientMessage({ type: 'signal', to, body: 'x'.repeat(600) }));
    }
  // After the first round of pongs the server has passed everything on, and after the second it has arrived.
  const early = await Promise.all(pupils.map(pupil => pupil.drain()));
  const all = await Promise.all(pupils.map(async (pupil, at) => [...early[at]!, ...(await pupil.drain())]));
  return all.filter(heard => heard.filter(({ type }) => type === 'signal').length === signals).length;
}

test('a thousand tabs of one address all meet', { tags: 'slow' }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-school-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'app.js'), '');
  // No bucket refills, so however slow this machine is, the limits see everyone arrive at once.
  const rates = Object.keys(defaultLimits).filter(name => name.endsWith('PerSecond'));
  const server = await harness.started({
    distDir: folder,
    limits: Object.fromEntries(rates.map(name => [name, 1])),
    openMailboxes: parts => Mailboxes.open(join(folder, 'mailboxes'), parts),
  });
  let met = 0;
  for (let left = tabs; left > 0; left -= classSize)
    met += await classArrives(server, Math.min(left, classSize), tab.requests);
  expect(met).toBe(tabs);
  expect(JSON.parse(String((await ask(server, '/healthz')).body))).toMatchObject({
    sockets: tabs * tab.sockets,
  });
  expect(warn.mock.calls).toEqual([]);
});
