import { readFile } from 'node:fs/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TestNetwork } from '../../space/testing.ts';
import type { MemberStorage } from '../../storage/member-storage.ts';
import { MemoryStore } from '../../storage/memory-store.ts';
import { MemberDisk } from './disk/member-disk.ts';
import { environmentOf } from './environment.ts';
import { Host } from './host.ts';
import { join } from './join.ts';
import { joinCluster, protocolNames, type ClusterEvent, type ClusterOptions } from './node.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

const alone = { name: 'test', protocol: 'raft', size: 1, member: 1, timeoutMs: 200 } as const;
const patient = { signal: new AbortController().signal };

function memoryStore(store = new MemoryStore()): MemberStorage {
  const done = () => Promise.resolve();
  return { location: 'memory', store, legacy: { read: () => Promise.resolve([]), clear: done }, close: done };
}
const memoryDisk = () => MemberDisk.open(memoryStore());

test.each(protocolNames)(
  '%s restarts from a checkpoint and the records after it',
  { tags: 'rest' },
  async protocol => {
    const environment = environmentOf(await network.open('ana'));
    const rows = new MemoryStore();
    const padding = 'x'.repeat(200);
    const timeoutMs = ['raft', 'multi-paxos', 'zab'].includes(protocol) ? 200 : 5000;
    const open = () =>
      join(environment, { ...alone, protocol, timeoutMs }, () => Promise.resolve(memoryStore(rows)));
    const first = await open();
    for (let n = 0; n < 270; n++) await first.put(`key ${n}`, { n, padding }, patient);
    await first.close();
    expect((await rows.load()).agreement.some(({ value }) => Buffer.from(value).includes('saved'))).toBe(
      true,
    );
    await expect(first.get('key 0')).rejects.toMatchObject({ reason: 'closed' });
    const second = await open();
    for (const n of [0, 269]) expect(await second.get(`key ${n}`, patient)).toEqual({ n, padding });
  },
);

test.each(['zab', 'caspaxos'] as const)(
  'of three members that claim a key by %s, one wins',
  async protocol => {
    const claims = [1, 2, 3].map(async member => {
      const cluster = await joinCluster(await network.open(`${member}`), {
        name: 'test',
        protocol,
        size: 3,
        member,
      });
      return cluster.compareAndSet('seat', undefined, member, patient);
    });
    expect((await Promise.all(claims)).sort()).toEqual([false, false, true]);
  },
);

test('a member number cannot pass to another device, or to an empty disk', { tags: 'rest' }, async () => {
  const events: ClusterEvent[] = [];
  const [ana, bo, eve] = await Promise.all([network.open('ana'), network.open('bo'), network.open('eve')]);
  const second = { ...alone, size: 2, member: 2 };
  const [, original] = await Promise.all([
    joinCluster(ana, { ...second, member: 1, onEvent: event => events.push(event) }),
    joinCluster(bo, second),
  ]);
  await original.put('seat', 'Bo', patient);
  await expect(joinCluster(bo, second)).rejects.toMatchObject({ reason: 'busy' });
  await original.close();
  for (const attempt of [
    () => joinCluster(eve, second),
    () => join(environmentOf(bo), second, () => Promise.resolve(memoryStore())),
    () => joinCluster(bo, { ...second, protocol: 'zab' }),
  ])
    await expect(attempt()).rejects.toMatchObject({ reason: 'mismatch' });
  expect(events).toEqual([{ type: 'mismatch', member: 2 }]);
  expect(await (await joinCluster(bo, second)).get('seat', patient)).toBe('Bo');
});

test('a signature counts only in its space, cluster and protocol', async () => {
  const environment = {
    ...environmentOf(await network.open('ana')),
    randomBytes: (n: number) => new Uint8Array(n),
  };
  const own = new Host(environment, alone, await memoryDisk());
  const hosts = [
    own,
    new Host({ ...environment, spaceId: 'other' }, alone, await memoryDisk()),
    new Host(environment, { ...alone, name: 'other' }, await memoryDisk()),
    new Host(environment, { ...alone, protocol: 'pbft' }, await memoryDisk()),
  ];
  for (const host of hosts) await host.join().finally(() => host.close());
  const bytes = Uint8Array.of(1);
  const claims = [{ by: 1, bytes, signature: await own.sign(bytes) }];
  expect(await Promise.all(hosts.map(host => host.verify(claims)))).toEqual([true, false, false, false]);
});

test('a member whose disk fails acknowledges nothing, and stops', async () => {
  const store = memoryStore();
  const onEvent = vi.fn();
  const cluster = await join(environmentOf(await network.open('ana')), { ...alone, onEvent }, () =>
    Promise.resolve(store),
  );
  await cluster.put('seat', 1, patient);
  vi.spyOn(store.store, 'commit').mockResolvedValue({ ok: false, reason: 'full' });
  await expect(cluster.put('seat', 2)).rejects.toMatchObject({ reason: 'in-doubt' });
  await expect(cluster.get('seat')).rejects.toMatchObject({ reason: 'disk' });
  await expect(cluster.get('seat')).rejects.toThrow('the disk is full');
  expect(onEvent.mock.calls).toMatchObject([[{ type: 'stopped', failure: { reason: 'disk' } }]]);
});

test(
  'a read at a timestamp finds the version of that time, or says that it is gone',
  { tags: 'rest' },
  async () => {
    const cluster = await joinCluster(await network.open('ana'), {
      ...alone,
      protocol: '2pc',
      timeoutMs: 10_000,
      clockErrorMs: 0,
    });
    const first = (await cluster.putAll({ a: 0 })) ?? NaN;
    expect(cluster.now()[0]).toBeGreaterThan(first);
    await cluster.put('a', 1);
    const times = [first - 1, first, cluster.now()[1]];
    expect(await Promise.all(times.map(at => cluster.getAt('a', at)))).toEqual([undefined, 0, 1]);
    for (let n = 0; n < 64; n++) await cluster.put('a', n);
    await expect(cluster.getAt('a', first)).rejects.toMatchObject({ reason: 'compacted' });
  },
);

test('bad options, keys and values are refused by name, and a signal ends the wait for others', async () => {
  const space = await network.open('ana');
  for (const wrong of [
    { name: '../x' },
    { protocol: 'paxos' },
    { size: 9 },
    { member: 2 },
    { clockErrorMs: 5 },
  ])
    await expect(joinCluster(space, { ...alone, ...wrong } as ClusterOptions)).rejects.toThrow(
      Object.keys(wrong)[0],
    );
  await expect(joinCluster(space, { ...alone, size: 2, signal: AbortSignal.abort() })).rejects.toMatchObject({
    reason: 'unavailable',
  });
  const cluster = await joinCluster(space, alone);
  await expect(cluster.put('', 1)).rejects.toThrow('1 to 256 bytes');
  await expect(cluster.put('a', new Uint8Array(70_000))).rejects.toThrow('at most 16000 bytes');
  await cluster.put('a', 1, patient);
});

// scripts/package.test.ts runs them.
test.each(['cluster.ts', 'true-time.ts', 'lost-disk.ts'])(
  'the manual shows examples/%s as it is',
  async name => {
    expect(await readFile('docs/cluster.md', 'utf8')).toContain(await readFile(`examples/${name}`, 'utf8'));
  },
);
