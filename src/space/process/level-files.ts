/** Opens LevelDB's files, repairs them or puts them aside, and tells its errors apart. */
import { access, readdir, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { prefixes, rowsOf, type Database, type Kind } from './level-rows.ts';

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
  if (!isDamage(cause)) throw cause;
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
    if (!isDamage(error)) throw error;
    await rename(folder, `${folder}.damaged-${String((await countAside(folder)) + 1)}`);
    return openDatabase(folder);
  }
}

/** What LevelDB's own checks find, and what the system reports for a missing or empty file. */
function isDamage(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (codeOf(error) === 'LEVEL_CORRUPTION') return true;
  return (
    codeOf(error) === 'LEVEL_IO_ERROR' && /Invalid argument|No such file or directory/.test(error.message)
  );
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

/** LevelDB only passes on the system's message, as text. */
export function isFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return /No space left on device|Disk quota exceeded|ENOSPC|EDQUOT/.test(
    `${codeOf(error)} ${error.message}`,
  );
}
