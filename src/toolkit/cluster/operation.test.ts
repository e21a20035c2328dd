/** What an operator does with a running cluster: load it, list it, change its timeout, replace a member. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Space } from '../../space/space.ts';
import { TestNetwork } from '../../space/testing.ts';
import { callsMax } from './call-queue.ts';
import { patient } from './costs.testing.ts';
import { joinCluster, protocolNames, type ClusterOptions, type ProtocolName } from './node.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

const upTo = (count: number) => Array.from({ length: count }, (_, n) => n);
const devices = (count: number) => Promise.all(upTo(count).map(n => network.open(`${n + 1}`)));
const joinAll = (spaces: Space[], protocol: ProtocolName, options?: Partial<ClusterOptions>) =>
  Promise.all(
    spaces.map((space, at) =>
      joinCluster(space, { name: 'test', protocol, size: spaces.length, member: at + 1, ...options }),
    ),
  );

describe.each(protocolNames)('%s', protocol => {
  const size = protocol === 'pbft' || protocol === 'tendermint' ? 4 : 3;
  const tags = protocol === 'raft' ? 'rest' : 'slow';

  test('thousands of puts at once succeed, also on one key, and are listed', { tags }, async () => {
    const onEvent = vi.fn();
    const [ana, bo] = await joinAll(await devices(size), protocol, { onEvent });
    const keys = upTo(2100).map(n => `row ${n}`);
    await Promise.all([...keys.map(key => ana!.put(key, 0)), ...upTo(100).map(n => ana!.put('hot', n))]);
    await ana!.put('hot', 'last');
    await expect.poll(() => bo!.get('hot'), { timeout: 30_000 }).toBe('last');
    expect(await bo!.get('row that nobody wrote')).toBeUndefined();
    expect(await bo!.keys({ prefix: 'row ' })).toEqual(keys.sort());
    expect(onEvent).not.toHaveBeenCalledWith(expect.objectContaining({ type: 'refused' }));
  });

  test('timeoutMs changes on one member, and the manual’s recipe replaces another', { tags }, async () => {
    const spaces = await devices(size);
    const members = await joinAll(spaces, protocol, { timeoutMs: 1000 });
    await members[0]!.close();
    const old = await joinCluster(spaces[0]!, { name: 'test', protocol, size, member: 1, timeoutMs: 1500 });
    await expect.poll(() => old.reachable().length, { timeout: 30_000 }).toBe(size);
    await old.put('balance', '1750 EUR', patient);

    await spaces.pop()!.close();
    const next = await joinAll([...spaces, await network.open('new')], protocol, { name: 'next' });
    const hasLostMaster = ['async', 'primary-backup', 'chain', 'craq'].includes(protocol);
    if (hasLostMaster) for (const [key, value] of old.localCopy()) await next[0]!.put(key, value);
    else for (const key of await old.keys()) await next[0]!.put(key, (await old.get(key))!);
    await expect.poll(() => next.at(-1)!.get('balance'), { timeout: 30_000 }).toBe('1750 EUR');
  });
});

test('members know their roles, store interfaces, and list keys', async () => {
  interface Seat {
    who: string;
  }
  const seat: Seat = { who: 'Ana' };
  const members = await joinAll(await devices(3), 'chain');
  await members[0]!.put('seat', seat);
  expect(await members[1]!.keys()).toEqual(['seat']);
  expect(members[1]!.localCopy()).toEqual(new Map([['seat', seat]]));
  await expect.poll(() => members.map(member => member.role())).toEqual(['head', 'middle', 'tail']);
  await expect(members[0]!.keys('s' as never)).rejects.toThrow('{ prefix, signal }');
});

test(
  'a full queue says so, and waiting calls end by signal, timeout or closing',
  { tags: 'rest' },
  async () => {
    const [ana, bo] = await joinAll(await devices(2), 'raft', { timeoutMs: 100 });
    await bo!.close();
    const reasonOf = (call: Promise<unknown>) =>
      call.catch((error: unknown) => (error as { reason: string }).reason);
    const first = upTo(callsMax - 2).map(n => reasonOf(ana!.put('key', n, patient)));
    const stop = new AbortController();
    const aborted = ana!.put('key', 0, stop);
    const expired = reasonOf(ana!.put('key', 0));
    expect(await reasonOf(ana!.put('key', 0))).toBe('queue-full');
    stop.abort();
    await expect(aborted).rejects.toThrow('aborted while it waited');
    expect(await expired).toBe('unavailable');
    await ana!.close();
    expect(new Set(await Promise.all(first))).toEqual(new Set(['in-doubt', 'closed']));
  },
);

test.each([
  { protocol: 'caspaxos', fitting: 4096, value: 0 },
  { protocol: 'raft', fitting: 1113, value: new Uint8Array(15_000) },
] as const)(
  '$protocol says that it is full, and still reads',
  { tags: 'slow' },
  async ({ protocol, fitting, value }) => {
    const [ana] = await joinAll(await devices(2), protocol);
    await Promise.all(upTo(fitting).map(n => ana!.put(`${n}`, value)));
    await expect(ana!.put('one more', value)).rejects.toMatchObject({ reason: 'full' });
    expect(await ana!.get('one more')).toBeUndefined();
    expect(await ana!.get('0')).toEqual(value);
  },
);

test.each(['pbft', 'tendermint'] as const)(
  'after a restart of all, %s brings back a member that missed snapshots',
  { tags: 'slow' },
  async protocol => {
    const spaces = await devices(4);
    const before = await joinAll(spaces, protocol);
    await before[3]!.close();
    await Promise.all(
      upTo(2300).map(n => before[0]!.put(`${n}`, new Uint8Array(n < 200 ? 10_000 : 1), patient)),
    );
    await Promise.all(before.map(member => member.close()));
    const after = await joinAll(spaces, protocol);
    expect(await after[3]!.keys(patient)).toHaveLength(2300);
  },
);
