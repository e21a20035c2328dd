/** The sweeps of ERASE20 and ERASE21 put a word such as `zebraNOTE` into each place, and then search for all of them. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

export const markedIn = (text: string): string[] =>
  [...new Set(text.replaceAll('\0', '').match(/zebra[A-Z]{4}/g))].sort();

/** In the raw bytes of every file below `folder`. */
export async function markedInFolder(folder: string): Promise<string[]> {
  const names = await readdir(folder, { recursive: true });
  // Some are folders, and a database may delete a file meanwhile.
  const files = await Promise.all(names.map(name => readFile(join(folder, name), 'latin1').catch(() => '')));
  return markedIn(files.join());
}
