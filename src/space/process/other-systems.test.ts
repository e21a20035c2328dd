/** What differs on macOS and Windows, with those systems played. */
import childProcess from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { isFull, openDatabase, rescued } from './level-files.ts';
import { LevelStore } from './level-store.ts';
import { noteOrigin, originOf, renewOrigin } from './original.ts';
import { makePrivate } from './private-folder.ts';
import { onStopSignals } from './stop-signals.ts';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});
/** For a spy on one of Node's modules, so that named imports get it too. */
function synced<Spy>(spy: Spy): Spy {
  syncBuiltinESMExports();
  return spy;
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-systems-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}
const playSystem = (platform: NodeJS.Platform) =>
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
const translated = Object.assign(new Error('IO error: Das hat nicht geklappt.'), { code: 'LEVEL_IO_ERROR' });
const fillDisk = () =>
  synced(vi.spyOn(files, 'writeFile')).mockRejectedValue(Object.assign(new Error(), { code: 'ENOSPC' }));

test('a full disk is found by a write, in any language', async () => {
  const folder = newFolder();
  expect([await isFull(translated, folder), readdirSync(folder)]).toEqual([false, []]);
  fillDisk();
  expect(await isFull(translated, folder)).toBe(true);
});

test('a database is repaired if a file is missing and there is room, and not for any other error', async () => {
  const folder = join(newFolder(), 'space');
  await (await openDatabase(folder)).close();
  await expect(rescued(folder, translated)).rejects.toBe(translated);
  for (const name of readdirSync(folder)) if (name.startsWith('MANIFEST')) rmSync(join(folder, name));
  const full = fillDisk();
  await expect(rescued(folder, translated)).rejects.toBe(translated);
  full.mockReset();
  await (await rescued(folder, translated)).close();
});

test('on macOS a strict commit also flushes the drive', async () => {
  const folder = join(newFolder(), 'space');
  const store = await LevelStore.open(folder);
  playSystem('darwin');
  const sync = vi.fn();
  synced(vi.spyOn(files, 'open')).mockResolvedValue({ sync, close: vi.fn() } as never);
  const agreement = [{ key: Uint8Array.of(1), value: Uint8Array.of(2) }];
  await store.commit({ agreement, durability: 'relaxed' });
  expect(sync).not.toHaveBeenCalled();
  await store.commit({ agreement, durability: 'strict' });
  expect(sync).toHaveBeenCalledOnce();
  await store.closed();
});

test('on Windows only the user may enter the folders', async () => {
  const folder = newFolder();
  playSystem('win32');
  const execFile = synced(vi.spyOn(childProcess, 'execFile')).mockImplementation(((...args: unknown[]) =>
    (args[3] as (error: null) => void)(null)) as never);
  await makePrivate(folder);
  const grant = expect.stringMatching(/:\(OI\)\(CI\)F$/) as string;
  expect(execFile.mock.calls.map(call => call.slice(0, 2))).toContainEqual([
    'icacls',
    [join(folder, 'spaces'), '/grant:r', grant, '/inheritance:r'],
  ]);
});

test('a backup that is written over the same files counts as a copy', async ({ skip }) => {
  const [folder, backup] = [newFolder(), newFolder()];
  await noteOrigin(folder);
  skip((await originOf(folder)) === 'unknown', 'this file system has no creation times');
  cpSync(folder, backup, { recursive: true });
  const marker = () => readFileSync(join(folder, 'MADE-HERE'), 'utf8');
  const before = marker();
  // Creation times are coarse.
  while (marker() === before) await renewOrigin(folder);
  expect(await originOf(folder)).toBe('original');
  writeFileSync(join(folder, 'MADE-HERE'), readFileSync(join(backup, 'MADE-HERE')));
  expect(await originOf(folder)).toBe('copy');
});

test('a signal that npm passes on is the same Ctrl+C, and a later one ends the process', () => {
  const listeners = new Map<string | symbol, () => void>();
  vi.spyOn(process, 'on').mockImplementation(((name: string, listener: () => void) =>
    listeners.set(name, listener)) as never);
  const exit = vi.spyOn(process, 'exit').mockImplementation((() => undefined) as never);
  const stop = vi.fn();
  onStopSignals(stop);
  const pressAt = (ms: number): void => {
    vi.spyOn(performance, 'now').mockReturnValue(ms);
    listeners.get('SIGINT')!();
  };
  pressAt(5000);
  pressAt(5020);
  expect([stop.mock.calls.length > 0, exit.mock.calls]).toEqual([true, []]);
  pressAt(7000);
  expect(exit).toHaveBeenCalledExactlyOnceWith(130);
});
