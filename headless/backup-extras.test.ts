/** Attached files and the store in a backup: from a program's folder, through the command's code, into another. */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { toHex } from '../src/base/bytes.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { decodeExtras, encodeExtras } from '../src/space/backup/whole-backup.ts';
import { openSpace } from '../src/space/node.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { encodeOuterHeader } from '../src/sync/backup.ts';
import { AlwaysOn } from './always-on.ts';
import { exportTo, importFrom } from './backup.ts';
import { readLink } from './options.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-extras-'));
const newFolder = (): string => mkdtempSync(join(root, 'folder-'));
afterAll(async () => {
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});

async function offline<T>(
  dataDir: string,
  link: string,
  work: (runtime: SpaceRuntime) => Promise<T>,
): Promise<T> {
  const read = readLink(link);
  if (!read.ok) throw new Error(read.reason);
  const peer = await AlwaysOn.open({ ...read, dataDir, name: 'Copy', offline: true });
  return work(peer.runtime).finally(() => peer.close());
}
const open = (folder: string, store: boolean, link?: string) =>
  openSpace({
    folder,
    store,
    ...(link === undefined ? { appUrl: 'http://localhost/' } : { link }),
  });

/** A space with two files, and its backup. */
async function backedUp(store: boolean) {
  const folder = newFolder();
  const file = join(newFolder(), 'backup');
  const space = await open(folder, store);
  const content = randomBytes(600_000);
  const { id } = await space.files.add(new Blob([content]), { name: 'film' });
  await space.files.add(new Blob([]), { name: 'empty' });
  if (store) await space.store.transact(tx => tx.put('order', 'paid'));
  const { link } = space;
  await space.close();
  await offline(folder, link, runtime => exportTo(file, runtime));
  return { folder, file, link, id, content };
}

test('[SYNC42] golden bytes of the extras and of the outer header', () => {
  const extras = {
    secret: new Uint8Array(32).fill(7),
    files: [{ id: 'ab'.repeat(32), size: 5 }],
    store: Uint8Array.of(9),
  };
  const bytes = encodeExtras(extras);
  expect(toHex(bytes)).toBe(`01${'07'.repeat(32)}01${'ab'.repeat(32)}050109`);
  expect(decodeExtras(bytes)).toEqual(extras);
  for (let length = 0; length < bytes.length; length++)
    expect(decodeExtras(bytes.subarray(0, length))).toBeUndefined();
  expect(toHex(encodeOuterHeader(258))).toBe('706565726c6f6f6d2d6261636b75700a030000000000000102');
});

test(
  '[PEER4] [AGREE32] files and store come back, and the store only by a takeover',
  { tags: 'slow' },
  async () => {
    const { file, link, id, content } = await backedUp(true);
    const [restored, again, second] = [newFolder(), newFolder(), join(newFolder(), 'backup')];
    // A backup of a restored copy has everything too.
    await offline(restored, link, runtime => importFrom(file, runtime));
    await offline(restored, link, runtime => exportTo(second, runtime));
    expect(await offline(again, link, runtime => importFrom(second, runtime))).toMatchObject({
      ok: true,
      files: { added: 2, failed: [] },
      hasStore: true,
    });
    const space = await open(again, true, link);
    expect(Buffer.from(await (await space.files.get(id)!.blob()).arrayBuffer()).equals(content)).toBe(true);
    expect(await space.store.takeOver()).toEqual({ ok: true });
    expect(await space.store.get('order')).toBe('paid');
    await space.store.transact(tx => tx.put('order', 'sent'));
    await space.close();

    expect(await offline(again, link, runtime => importFrom(file, runtime))).toEqual({
      ok: true,
      added: 0,
      files: { added: 0, failed: [] },
    });
    const live = await open(again, true, link);
    expect(await live.store.get('order')).toBe('sent');
    await live.close();
  },
);

test(
  '[PEER4] a copy names the files that it lacks, and does not replace a backup that has them',
  { tags: 'rest' },
  async () => {
    const { folder, file, link, id } = await backedUp(false);
    const whole = readFileSync(file);
    await offline(folder, link, async runtime => {
      const data = join(folder, 'attachments', runtime.spaceId, id, 'data');
      writeFileSync(data, readFileSync(data).fill(0, 300_000, 300_100));
      const said: unknown[] = [];
      const lacks = (names: readonly string[]) => void said.push(names, existsSync(`${file}.incomplete`));
      await expect(exportTo(file, runtime, { lacks })).rejects.toThrow('lacks attached files');
      expect(said).toEqual([['film'], false]);
      expect(readFileSync(file).equals(whole)).toBe(true);
      expect(await importFrom(file, runtime)).toMatchObject({ files: { added: 1, failed: [] } });
      await exportTo(file, runtime);
    });
  },
);

test(
  '[PEER4] of a file that was cut, the log and the whole attachments come back',
  { tags: 'rest' },
  async () => {
    const { file, link } = await backedUp(false);
    const cut = join(newFolder(), 'cut');
    writeFileSync(cut, readFileSync(file).subarray(0, -1000));
    await offline(newFolder(), link, async runtime => {
      const imported = await importFrom(cut, runtime);
      expect(imported.ok).toBe(true);
      expect(imported.files?.failed).toContain('film');
      expect((await importFrom(file, runtime)).files?.failed).toEqual([]);
    });
  },
);

test('the export of a folder that has never joined the Raft group says that it lacks the store', async () => {
  for (const store of [false, true]) {
    const folder = newFolder();
    const space = await open(folder, store);
    if (store) await space.store.transact(tx => tx.put('order', 'paid'));
    const { link } = space;
    await space.close();
    const lacksStore = vi.fn();
    await offline(folder, link, runtime => exportTo(join(newFolder(), 'backup'), runtime, { lacksStore }));
    expect(lacksStore).toHaveBeenCalledTimes(store ? 0 : 1);
  }
});
