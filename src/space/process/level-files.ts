/** Opens LevelDB's files, repairs them or puts them aside, and tells its errors apart. */
import { randomBytes } from 'node:crypto';
import { access, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { isOutOfRoom, unlessMissing } from './durable-files.ts';
import { tableMagic } from './level-checksums.ts';
import { prefixes, rowsOf, type Database, type Kind } from './level-rows.ts';

/** Twice LevelDB's write buffer, which is the most that it writes at once. */
const probeBytes = 8 * 1024 * 1024;

export async function openDatabase(folder: string): Promise<Database> {
  const database: Database = new ClassicLevel(folder, {
    keyEncoding: 'view',
    valueEncoding: 'view',
    compression: false,
  });
  try {
    await database.open();
  } catch (error) {
    await database.close().catch(() => undefined);
    throw error instanceof Error && error.cause !== undefined ? error.cause : error;
  }
  return database;
}

/**
 * LevelDB cannot read its own files. First it repairs what it can. If it still cannot read them,
 * they are put aside.
 */
export async function rescued(folder: string, cause: unknown): Promise<Database> {
  if (!(await isDamage(cause, folder))) throw cause;
  try {
    await ClassicLevel.repair(folder);
    const repaired = await openDatabase(folder);
    // Even after the repair, the files may not be readable.
    try {
      for (const kind of Object.keys(prefixes) as Kind[]) await rowsOf(repaired, kind, Infinity);
      return repaired;
    } catch (error) {
      await repaired.close();
      throw error;
    }
  } catch (error) {
    if (!(await isDamage(error, folder))) throw error;
    await rename(folder, `${folder}.damaged-${String((await countAside(folder)) + 1)}`);
    return openDatabase(folder);
  }
}

/**
 * What LevelDB's own checks find, or a missing or cut file. For those it only passes on the system's words, which are
 * translated on Windows, so we look ourselves. A repair needs room, and must not be tried without.
 */
async function isDamage(error: unknown, folder: string): Promise<boolean> {
  if (codeOf(error) === 'LEVEL_CORRUPTION') return true;
  return (
    codeOf(error) === 'LEVEL_IO_ERROR' && (await hasBrokenFile(folder)) && !(await isFull(error, folder))
  );
}

async function hasBrokenFile(folder: string): Promise<boolean> {
  const names = (await readdir(folder).catch(unlessMissing)) ?? [];
  if (!names.includes('CURRENT')) return false;
  const manifest = (await readFile(join(folder, 'CURRENT'), 'utf8')).trimEnd();
  if (!names.includes(manifest) || (await stat(join(folder, manifest))).size === 0) return true;
  for (const name of names.filter(one => one.endsWith('.ldb')))
    if ((await readFile(join(folder, name))).subarray(-8).toString('hex') !== tableMagic) return true;
  return false;
}

export async function countAside(folder: string): Promise<number> {
  const parent = dirname(folder);
  const exists = await access(parent).then(
    () => true,
    () => false,
  );
  const names = exists ? await readdir(parent) : [];
  return names.filter(name => join(parent, name).startsWith(`${folder}.damaged-`)).length;
}

export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/** LevelDB's errors have no system code, so after one of those a write of our own asks the system. */
export async function isFull(error: unknown, folder: string): Promise<boolean> {
  return isOutOfRoom(codeOf(error) === 'LEVEL_IO_ERROR' ? await failureOfWriting(folder) : error);
}

async function failureOfWriting(folder: string): Promise<unknown> {
  try {
    const file = join(folder, 'PROBE');
    // Random bytes, since a file system may compress.
    await writeFile(file, randomBytes(probeBytes), { flush: true }).finally(() => rm(file, { force: true }));
    return undefined;
  } catch (error) {
    return error;
  }
}
