/** Clusters that released versions stored start again with their data (e2e/released/README.md). */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { cp } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { releasedFragment, releasedPath } from '../../../e2e/released/unpack.ts';
import { soon, useSpaces } from '../../space/spaces.testing.ts';
import { joinCluster } from './node.ts';

const { open, folderOf } = useSpaces();
const protocols = [
  'raft',
  'multi-paxos',
  'zab',
  'caspaxos',
  'quorum',
  'async',
  'primary-backup',
  'chain',
  'craq',
  '2pc',
  '3pc',
  'tendermint',
  'pbft',
] as const;

async function readAndWriteOn(
  commit: string,
  killedBefore: readonly string[],
  options: { timeoutMs?: number },
): Promise<void> {
  await cp(releasedPath(commit, 'cluster'), folderOf('.'), { recursive: true });
  for (const [at, step] of killedBefore.entries()) {
    const child = fork(new URL('disk/migration.testing.ts', import.meta.url), [folderOf(`${at + 1}`), step], {
      execArgv: [],
    });
    expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);
  }
  const link = releasedFragment(commit, 'cluster');
  const spaces = await Promise.all(
    ['1', '2', '3', '4'].map(device => open(device, { link, store: false, moved: true })),
  );
  for (const space of spaces) await expect.poll(() => space.status.peers, soon).toBe(3);

  for (const protocol of protocols) {
    const size = protocol === 'tendermint' || protocol === 'pbft' ? 4 : 3;
    const members = [];
    // One after another: a member that had lost its founding record would wait for the others.
    for (const [at, space] of spaces.slice(0, size).entries())
      members.push(await joinCluster(space, { name: protocol, protocol, size, member: at + 1, ...options }));
    for (const member of members) {
      const values = await Promise.all(['seat 12', 'left', 'seat 13'].map(key => member.get(key)));
      expect({ protocol, values }).toMatchObject({
        protocol,
        values: [{ who: 'Ana', bytes: Uint8Array.of(0, 255) }, 0, 'Bo, 東京'],
      });
    }
    const [writer, reader] = members;
    await writer!.put('seat 13', 'Cy');
    await expect.poll(() => reader!.get('seat 13'), soon).toBe('Cy');
    await Promise.all(members.map(member => member.close()));
  }
}

test.each(['c55d35de', 'a7ae960a'])(
  '%s: the members of every protocol read what they stored, and write on',
  { tags: 'rest' },
  commit => readAndWriteOn(commit, [], {}),
);

test(
  'members read what they stored after a kill at each step of the migration, and with another timeoutMs',
  { tags: 'rest' },
  () => readAndWriteOn('c55d35de', ['commit', 'witness', 'clear'], { timeoutMs: 2500 }),
);
