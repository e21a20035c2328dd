/** Attached files in a vault, on a real server and real WebRTC. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { createSignalingServer } from '../signaling-server/server.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { attachmentsIn } from '../src/space/backup/attachments.ts';
import type { FileEntry } from '../src/space/files/file-list.ts';
import { eachPiece, hashFile } from '../src/space/files/hashing.ts';
import { FolderFileStore } from '../src/space/process/folder-file-store.ts';
import { fetchAttached } from '../src/space/vault/attachments.ts';
import { asVisitor } from '../src/space/vault/fetch.ts';
import { Visit } from '../src/space/vault/visit.ts';
import { Laptop, never } from './vault.testing.ts';

const root = mkdtempSync(join(tmpdir(), 'peerloom-vault-files-'));
const newFolder = (): string => mkdtempSync(join(root, 'folder-'));
const server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
const opened: { close(): unknown }[] = [];
afterAll(async () => {
  for (const thing of opened) await thing.close();
  await server.close();
  await endNodeWebRtc();
  rmSync(root, { recursive: true, force: true });
});

/** Ana has a vault, and files of these sizes, which are their names too. */
async function withFiles(bytesMax: number, ...sizes: number[]) {
  const ana = await Laptop.open(`ws://127.0.0.1:${String(server.port)}/signal`);
  const dataDir = newFolder();
  const vault = await ana.startVault(dataDir, bytesMax);
  opened.push(ana, vault);
  const own = await attachmentsIn(await FolderFileStore.open(newFolder()));
  const contents = sizes.map(size => randomBytes(size));
  const files: FileEntry[] = [];
  for (const content of contents) {
    const blob = new Blob([content]);
    const { id, manifest } = await hashFile(blob);
    const { size } = blob;
    const store = (index: number, bytes: Uint8Array) =>
      new Promise<void>(done => own.copies.store(id, index, bytes, () => done()));
    own.copies.begin(id, size, { isPinned: true });
    await store(0, manifest);
    await eachPiece(blob, store);
    files.push({
      id,
      size,
      name: String(size),
      type: '',
      addedBy: undefined,
      addedMs: 0,
      deletedMs: undefined,
      claims: new Map(),
    });
  }
  ana.attached = { ...own, spaceId: ana.keys.spaceId, files };
  await ana.write('One. ');
  const fetch = async () => {
    const store = await FolderFileStore.open(newFolder());
    const empty = { ...(await attachmentsIn(store)), spaceId: ana.keys.spaceId, files };
    const result = await asVisitor(ana.network, { key: ana.firstKey }, never, visit =>
      fetchAttached(visit, empty),
    );
    return {
      ...result,
      contentOf: async (at: number) => Buffer.from(await (await store.blob(files[at]!.id)).arrayBuffer()),
    };
  };
  return { ana, vault, folder: join(dataDir, 'attachments'), files, contents, fetch };
}
const nothing = { waiting: [], 'no-room': [], outdated: [] };

test(
  '[VAULT16] attached files go into a vault encrypted, once, and come back',
  { tags: 'slow' },
  async () => {
    const { ana, vault, folder, contents, fetch } = await withFiles(1e9, 0, 300_000, 17e6);
    expect((await ana.bringUpToDate())?.attached?.lacks).toEqual(nothing);
    expect(vault.segments).toHaveLength(4);
    for (const name of readdirSync(folder))
      expect(readFileSync(join(folder, name)).includes(contents[1]!.subarray(0, 32))).toBe(false);
    const put = vi.spyOn(Visit.prototype, 'put');
    await ana.bringUpToDate();
    expect(put).not.toHaveBeenCalled();
    put.mockRestore();
    const fetched = await fetch();
    expect(fetched).toMatchObject({ added: 3, failed: [] });
    for (const [at, content] of contents.entries())
      expect((await fetched.contentOf(at)).equals(content)).toBe(true);
  },
);

test('[VAULT17] what does not fit is named, and files make way for documents', { tags: 'rest' }, async () => {
  const { ana, vault, files } = await withFiles(500_000, 1000, 400_000, 600_000);
  expect((await ana.bringUpToDate())?.attached?.lacks).toEqual({ ...nothing, 'no-room': ['600000'] });
  await ana.write(randomBytes(90_000).toString('base64'));
  const { files: chain, attached } = (await ana.bringUpToDate())!;
  expect(chain).toHaveLength(2);
  expect(attached?.lacks['no-room']).toEqual(['400000', '600000']);
  expect(vault.trouble).toBeUndefined();
  ana.attached = { ...ana.attached!, files: files.slice(1) };
  await ana.bringUpToDate();
  expect(vault.segments).toEqual([]);
});

test(
  '[VAULT18] a damaged segment is refused, and replaced once the vault has noticed',
  { tags: 'rest' },
  async () => {
    const { ana, vault, folder, fetch } = await withFiles(1e9, 5000);
    await ana.bringUpToDate();
    const path = join(folder, readdirSync(folder)[0]!);
    writeFileSync(path, readFileSync(path).fill(0, 100, 200));
    expect(await fetch()).toMatchObject({ added: 0, failed: ['5000'] });
    await vault.close();
    opened.push(await ana.startVault(join(folder, '..')));
    await ana.bringUpToDate();
    expect(await fetch()).toMatchObject({ added: 1, failed: [] });
  },
);
