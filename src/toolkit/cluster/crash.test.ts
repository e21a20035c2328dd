/**
 * Four processes with real disks and WebRTC run all protocols side by side, under SIGKILL and
 * partitions. Each history is then checked against its protocol's guarantee.
 *
 * @module-tag rest
 */
import { fork, type ChildProcess } from 'node:child_process';
import { once, setMaxListeners } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { commitSeed } from '../../../scripts/commit.mjs';
import { createSignalingServer } from '../../../signaling-server/server.ts';
import { SeededRandom } from '../../base/random.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import { check } from '../consistency/linearizability/check.ts';
import { registerModel } from '../consistency/linearizability/models/register.ts';
import type { Command, Reply } from './member.testing.ts';
import { protocolNames, type ProtocolName } from './node.ts';

interface Call extends Omit<Reply, 'id'> {
  readonly protocol: ProtocolName;
  readonly member: number;
  readonly key: string;
  readonly value?: number;
  readonly invokedAt: number;
  readonly returnedAt: number;
}

const members = [1, 2, 3, 4];
const commits: readonly ProtocolName[] = ['2pc', '3pc'];
const tolerant = protocolNames.filter(protocol => !commits.includes(protocol));
const folder = await mkdtemp(join(tmpdir(), 'peerloom-cluster-'));
const server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
const link = `#${encodeLinkFragment(crypto.getRandomValues(new Uint8Array(32)))}`;
const children = new Map<number, ChildProcess>();
const running = new Map<number, (command: Command) => Promise<Omit<Reply, 'id'>>>();
const calls: Call[] = [];
const exitCodes: number[] = [];
/** Orders all events, and makes written values unique. */
let counter = 0;

async function start(member: number): Promise<void> {
  const args = [join(folder, `${member}`), link, `ws://127.0.0.1:${server.port}/signal`, `${member}`];
  const child = fork(join(import.meta.dirname, 'member.testing.ts'), args, { execArgv: [] });
  const open = new Map<number, (reply: Omit<Reply, 'id'>) => void>();
  children.set(member, child);
  child.on('message', (reply: Reply) => open.get(reply.id)?.(reply));
  child.on('exit', code => {
    if (code !== null) exitCodes.push(code);
    children.delete(member);
    running.delete(member);
    for (const answer of open.values()) answer({ failure: 'in-doubt' });
  });
  expect(await new Promise(resolve => open.set(0, resolve))).toEqual({ id: 0 });
  running.set(
    member,
    command =>
      new Promise(resolve => {
        open.set(++counter, resolve);
        child.send({ id: counter, command }, () => undefined);
      }),
  );
}
async function kill(member: number): Promise<void> {
  const child = children.get(member);
  if (child?.kill('SIGKILL')) await once(child, 'exit');
}

/** Resolves with whether it succeeded. */
async function call(
  protocol: ProtocolName,
  member: number,
  key: string,
  isWrite: boolean,
  waitMs = 15_000,
): Promise<boolean> {
  const invokedAt = ++counter;
  const command = { protocol, key, waitMs, ...(isWrite && { value: invokedAt }) };
  const reply = await running.get(member)?.(command);
  if (reply) calls.push({ ...command, ...reply, member, invokedAt, returnedAt: ++counter });
  return reply?.values !== undefined;
}
async function succeed(protocols: readonly ProtocolName[], member: number, key: string, isWrite: boolean) {
  const attempt = async (protocol: ProtocolName) =>
    expect(await call(protocol, member, key, isWrite), `${protocol}: ${key} at ${member}`).toBe(true);
  await Promise.all(
    protocols.map(protocol => vi.waitFor(() => attempt(protocol), { timeout: 120_000, interval: 200 })),
  );
}
/** While `faults` runs, two clients for each protocol read and write one key at random members. */
async function underLoad(protocols: readonly ProtocolName[], faults: () => Promise<void>): Promise<void> {
  const ended = new AbortController();
  setMaxListeners(0, ended.signal);
  const clients = protocols.flatMap(protocol =>
    [true, false].map(async isWrite => {
      const random = new SeededRandom(commitSeed()).split(`${protocol} ${String(isWrite)}`);
      for (let tookMs = 0; !ended.signal.aborted;) {
        // Slow answers slow the clients down, so that a busy machine is not overwhelmed.
        await sleep(random.fraction() * (1000 + 4 * tookMs), undefined, { signal: ended.signal }).catch(
          () => undefined,
        );
        const beganMs = performance.now();
        await call(protocol, 1 + random.below(4), 'hot', isWrite, 2000);
        tookMs = performance.now() - beganMs;
      }
    }),
  );
  await faults().finally(() => ended.abort());
  await Promise.all(clients);
}

beforeAll(async () => {
  await Promise.all(members.map(start));
  await succeed(protocolNames, 1, 'first', true);
  await succeed(protocolNames, 2, 'first', false);
  // A partition in the middle of a three-phase commit may split it, so here that starts afterwards.
  await Promise.all(members.map(member => succeed(commits, member, 'first', false)));
  await underLoad([...tolerant, '2pc'], async () => {
    await succeed(tolerant, 3, 'cut', true);
    await succeed(tolerant, 1, 'cut', false);
    await running.get(1)?.({ online: false });
    const refused = Promise.all(commits.map(protocol => call(protocol, 2, 'cut', true, 2000)));
    await succeed(tolerant, 2, 'cut', true);
    await Promise.all(protocolNames.map(protocol => call(protocol, 1, 'cut', false, 1500)));
    expect(await refused).toEqual([false, false]);
    await running.get(1)?.({ online: true });
    await succeed(protocolNames, 1, 'healed', true);
  });
  await underLoad(protocolNames, async () => {
    await succeed(protocolNames, 2, 'killed', true);
    await kill(2);
    await succeed(tolerant, 3, 'killed', true);
    await Promise.all(members.map(kill));
  });
  await Promise.all(members.map(start));
  await succeed(protocolNames, 2, 'last', true);
  for (const key of new Set(calls.map(one => one.key)))
    await Promise.all(members.map(member => succeed(protocolNames, member, key, false)));
  expect(exitCodes).toEqual([]);
}, 900_000);
afterAll(async () => {
  await Promise.all(members.map(kill));
  await server.close();
  await rm(folder, { recursive: true, force: true });
});

/** Without the calls that certainly had no effect. */
const historyOf = (protocol: ProtocolName): Call[] =>
  calls.filter(one => one.protocol === protocol && (one.values ?? (one.value && one.failure === 'in-doubt')));

function verdictOf(protocol: ProtocolName): string {
  const history = historyOf(protocol).map(({ member, key, value, values, invokedAt, returnedAt }) => ({
    process: member,
    input: value ? ({ type: 'write', key, value } as const) : ({ type: 'read', key } as const),
    output:
      values &&
      (value ? ({ type: 'written' } as const) : ({ type: 'value', value: values[0] ?? null } as const)),
    invokedAt,
    returnedAt: values && returnedAt,
  }));
  return check(registerModel, history).type;
}

test.each(protocolNames.filter(name => name !== 'quorum' && name !== 'async'))(
  '%s is linearizable',
  protocol => {
    expect(verdictOf(protocol)).toBe('linearizable');
  },
);

test('the checker rejects asynchronous replication', () => {
  expect(verdictOf('async')).toBe('not-linearizable');
});

test('a quorum read sees every acknowledged write, or one that may have replaced it', () => {
  const history = historyOf('quorum');
  for (const read of history.filter(({ value }) => value === undefined)) {
    const writes = history.filter(({ key, value }) => key === read.key && value !== undefined);
    const seen = writes.filter(({ value = 0 }) => read.values?.includes(value));
    expect(seen.length).toBe(read.values?.length);
    for (const write of writes.filter(({ values, returnedAt }) => values && returnedAt < read.invokedAt)) {
      expect(seen).not.toEqual([]);
      expect(seen.filter(({ values, returnedAt }) => values && returnedAt < write.invokedAt)).toEqual([]);
    }
  }
});
