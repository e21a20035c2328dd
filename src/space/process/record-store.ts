/** A `RecordStore` in LevelDB. Values have V8's format for structured clones, which later versions of Node read. */
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { RecordStore } from '../../storage/record-store.ts';
import { syncFolder } from './durable-files.ts';

/** Undefined if it is open elsewhere. */
export async function openRecordStore(dataDir: string, name: string): Promise<RecordStore | undefined> {
  const { ClassicLevel } = await import('classic-level');
  const folder = join(dataDir, 'clusters', name);
  const database = new ClassicLevel<string, Buffer>(folder, { valueEncoding: 'buffer' });
  try {
    await database.open();
    for (const parent of [dirname(folder), dataDir]) await syncFolder(parent);
    const rows = await database.iterator().all();
    return {
      initial: new Map(rows.map(([key, bytes]) => [key, deserialize(bytes)])),
      write: (key, value, deleted = []) =>
        database.batch(
          [
            { type: 'put', key, value: serialize(value) },
            ...deleted.map(old => ({ type: 'del' as const, key: old })),
          ],
          { sync: true },
        ),
      close: () => database.close(),
    };
  } catch (error) {
    await database.close();
    if ((error as { cause?: { code?: string } }).cause?.code === 'LEVEL_LOCKED') return undefined;
    throw error;
  }
}
