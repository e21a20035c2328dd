/** A member that is restored from a copy has forgotten its votes, so it must not start. */
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { OpenOptions } from '../../space/node.ts';
import { useSpaces } from '../../space/spaces.testing.ts';
import { joinCluster } from './node.ts';

const { open, folderOf } = useSpaces();
const openIn = (device: string, options: Partial<OpenOptions> = {}) =>
  open(device, { name: 'club', signaling: [], store: false, ...options });

/** Resolves with the balance before. */
async function deposit(device: string): Promise<unknown> {
  const space = await openIn(device);
  try {
    const bank = await joinCluster(space, { name: 'bank', protocol: 'raft', size: 1, member: 1 });
    const before = await bank.get('balance');
    await bank.put('balance', Number(before ?? 0) + 1);
    return before;
  } finally {
    await space.close();
  }
}
async function markerOf(device: string): Promise<string> {
  const clusters = join(folderOf(device), 'clusters');
  return join(clusters, String((await readdir(clusters))[0]), 'MADE-HERE');
}
const refusal = { reason: 'disk', message: expect.stringContaining('is a copy') as string };

test.for([true, false])(
  'a copied folder is refused at every start until it is opened as moved (marker: %s)',
  { tags: 'rest' },
  async hasMarker => {
    await deposit('ana');
    await cp(folderOf('ana'), folderOf('copy'), { recursive: true });
    // Versions up to 1.5 marked only the space.
    if (!hasMarker) for (const device of ['ana', 'copy']) await rm(await markerOf(device));
    for (let start = 0; start < 2; start++) await expect(deposit('copy')).rejects.toMatchObject(refusal);
    expect(await deposit('ana')).toBe(1);
    await (await openIn('copy', { moved: true })).close();
    expect(await deposit('copy')).toBe(1);
  },
);

test('a backup that is written over the member’s own files is refused', { tags: 'rest' }, async () => {
  await deposit('ana');
  const marker = await markerOf('ana');
  const backup = await readFile(marker);
  await deposit('ana');
  await writeFile(marker, backup);
  await expect(deposit('ana')).rejects.toMatchObject(refusal);
});
