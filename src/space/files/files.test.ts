/** `space.files` as a program uses it: real folders, real links, and the real signaling server. */
import { randomBytes } from 'node:crypto';
import { open as openFile, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { AlwaysOn } from '../../../headless/always-on.ts';
import { readOptions } from '../../../headless/options.ts';
import { root, runExample } from '../examples.testing.ts';
import { FileFailure, SpaceClosed, type Space, type SpaceFile } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';
import { cleanFileName } from './file-list.ts';

const { open, folderOf, signaling } = useSpaces();
const opened = (name: string, link?: string) =>
  open(name, { store: false, ...(link !== undefined && { link }) });
const bytesOf = async (file: SpaceFile): Promise<Buffer> =>
  Buffer.from(await (await file.blob()).arrayBuffer());
const listed = (space: Space, id: string): Promise<SpaceFile> =>
  vi.waitUntil(() => space.files.get(id), soon);
async function folderOfFiles(device: string): Promise<string> {
  const folder = join(folderOf(device), 'attachments');
  return join(folder, (await readdir(folder))[0] ?? '');
}

test('the manual shows the example as it is, and it runs', { tags: 'slow' }, async () => {
  const example = await readFile(join(root, 'examples/files.ts'), 'utf8');
  expect(await readFile(join(root, 'docs/library-files.md'), 'utf8')).toContain(example);
  expect(await runExample('files.ts', ...signaling())).toBe('The boat is ours in May.\n');
});

test(
  'files of every length come back whole after reopening, under an id that follows their content',
  { tags: 'rest' },
  async () => {
    const first = await opened('ana');
    const piece = 256 * 1024;
    const contents = [0, 1, piece - 1, piece, piece + 1].map(size => randomBytes(size));
    const ids: string[] = [];
    for (const content of contents) ids.push((await first.files.add(new File([content], 'a.bin'))).id);
    const hello = await first.files.add(new Blob(['hello']), { name: '../he\u202ello\n.txt' });
    // SHA-256 of eight bytes of size and the SHA-256 of "hello".
    expect([hello.id, hello.name]).toEqual([
      '513f57e7393ac0fcd9207e18f0cfd13c13be4c73de8ec9da35f3756d53de8457',
      '.._hello.txt',
    ]);
    hello.delete();
    expect(first.files.list({ deleted: true })).toEqual([hello]);
    expect(await first.files.add(new Blob(['hello']), { name: 'again' })).toBe(hello);
    expect(hello.isDeleted).toBe(false);
    await first.close();
    await expect(hello.blob()).rejects.toThrow(SpaceClosed);

    const { files } = await opened('ana', first.link);
    for (const [at, id] of ids.entries())
      expect((await bytesOf(files.get(id) ?? expect.unreachable())).equals(contents[at] ?? Buffer.of())).toBe(
        true,
      );
  },
);

test('bad input is refused with its cause, and leaves nothing behind', async () => {
  const { files } = await opened('ana');
  await expect(files.add('text' as never)).rejects.toThrow('takes a Blob or a File');
  expect(() => files.setPolicy({ copies: 1 as never })).toThrow("copies is 2, 3 or 'all'; got 1");
  const huge = Object.defineProperty(new Blob([]), 'size', { value: 65e9 });
  await expect(files.add(huge)).rejects.toMatchObject({ reason: 'too-large', neededBytes: 65e9 });
  const stop = new AbortController();
  const onProgress = (share: number): void => {
    if (share > 0.5) stop.abort();
  };
  await expect(
    files.add(new Blob([randomBytes(4e6)]), { signal: stop.signal, onProgress }),
  ).rejects.toMatchObject({ name: 'AbortError' });
  const changing = Object.assign(new Blob(['one']), { slice: () => new Blob([randomBytes(3)]) });
  await expect(files.add(changing)).rejects.toEqual(new FileFailure('unreadable'));
  expect([files.list(), await readdir(await folderOfFiles('ana'))]).toEqual([[], []]);
  expect(cleanFileName(`${'a'.repeat(5000)}.pdf`)).toMatch(/^a{179}…a{16}\.pdf$/);
});

test(
  'an always-on copy keeps files up to --files-max, and repairs a damaged copy',
  { tags: 'rest' },
  async () => {
    const ana = await opened('ana');
    const options = readOptions(
      ['--link', ana.link, '--data', folderOf('copy'), '--files-max', '1MB', '--signaling', ...signaling()],
      {},
    );
    if (options.ok !== true) expect.unreachable();
    const copy = await AlwaysOn.open(options.value);
    try {
      const content = randomBytes(600_000);
      const small = await ana.files.add(new Blob([content]));
      await small.kept();
      const large = await ana.files.add(new Blob([randomBytes(700_000)]));
      await vi.waitUntil(() => copy.files?.get(large.id)?.status.local === 'no-room', soon);
      expect(large.status).toMatchObject({ isSafe: false, holders: [{ isSelf: true }] });
      await expect(copy.files?.get(large.id)?.blob()).rejects.toThrow(
        'it has 700000 bytes, and there is room for 400000',
      );
      expect(await small.freeUpSpace()).toEqual({ ok: false, reason: 'too-few', confirmed: 1, needed: 2 });

      const data = await openFile(join(await folderOfFiles('ana'), small.id, 'data'), 'r+');
      await data.write('rot', 300_000);
      await data.close();
      expect((await bytesOf(small)).equals(content)).toBe(true);
    } finally {
      await copy.close();
    }
    expect(readOptions(['--files-max', 'lots'], {})).toEqual({
      ok: false,
      reason: '--files-max needs a size such as 500MB or 2GB, or 0.',
    });
  },
);

test(
  'among 14 devices, which are not all linked, files reach their designated holders and can be opened and freed',
  { tags: ['slow'] },
  async () => {
    const ana = await opened('ana');
    const others: Space[] = [];
    for (let n = 1; n < 14; n++) others.push(await opened(`device ${String(n)}`, ana.link));
    const long = { timeout: 240_000 };
    await vi.waitUntil(() => [ana, ...others].every(({ status }) => status.copies.known === 14), long);
    const first = await ana.files.add(new Blob(['first']));
    await first.kept(3);
    const contents = Array.from({ length: 6 }, () => randomBytes(600_000));
    const files = await Promise.all(contents.map(content => ana.files.add(new Blob([content]))));
    await Promise.all(files.map(file => file.kept(3)));
    for (const file of files) await vi.waitUntil(async () => (await file.freeUpSpace()).ok, long);
    for (const [at, space] of others.entries()) {
      const file = await listed(space, files[at % 6]?.id ?? '');
      expect((await bytesOf(file)).equals(contents[at % 6] ?? Buffer.of())).toBe(true);
    }
  },
);
