import { afterEach, expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import type { WriteTo } from '../session/storage-session.ts';
import { saveFile } from './save-file.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const twoPieces: WriteTo = async write => {
  for (const piece of [Uint8Array.of(1, 2), Uint8Array.of(3)]) await write(piece);
};

/** The picker's answer is a real file, in the origin's private file system. */
async function withPicker(isJustPressed = true) {
  const folder = await navigator.storage.getDirectory();
  const name = `${crypto.randomUUID()}.peerloom`;
  vi.stubGlobal('showSaveFilePicker', () => folder.getFileHandle(name, { create: true }));
  vi.spyOn(navigator.userActivation, 'isActive', 'get').mockReturnValue(isJustPressed);
  const read = async () => [...(await (await (await folder.getFileHandle(name)).getFile()).bytes())];
  return { name, read };
}

test('a file is called written once the disk has all of it, under the name that was picked', async () => {
  const { name, read } = await withPicker();
  expect(await saveFile('backup', twoPieces)).toEqual({ type: 'written', name, bytes: 3 });
  expect(await read()).toEqual([1, 2, 3]);
});

test('after a long preparation, a further press opens the picker', async () => {
  const { read } = await withPicker(false);
  const saving = saveFile('backup', twoPieces);
  await page.getByRole('button', { name: 'Save…' }).click();
  await saving;
  expect(await read()).toEqual([1, 2, 3]);
});

test('a failure halfway leaves no file, and a cancelled picker is no failure', async () => {
  const { read } = await withPicker();
  const failing: WriteTo = async write => {
    await twoPieces(write);
    throw new Error('unreadable');
  };
  await expect(saveFile('backup', failing)).rejects.toThrow('unreadable');
  await expect(read()).rejects.toMatchObject({ name: 'NotFoundError' });
  vi.stubGlobal('showSaveFilePicker', () => Promise.reject(new DOMException('', 'AbortError')));
  expect(await saveFile('backup', twoPieces)).toBeUndefined();
});

test('without a picker, a download starts only if its bytes can be read back', async () => {
  vi.stubGlobal('showSaveFilePicker', undefined);
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  expect(await saveFile('backup', twoPieces)).toEqual({ type: 'downloading', name: 'backup', bytes: 3 });
  vi.spyOn(Blob.prototype, 'arrayBuffer').mockRejectedValue(new DOMException('', 'NotReadableError'));
  await expect(saveFile('backup', twoPieces)).rejects.toMatchObject({ isTooLargeToHold: true });
  expect(click).toHaveBeenCalledOnce();
});
