/** A `RecordStore` in IndexedDB, owned through a Web Lock. */
import type { RecordStore } from '../record-store.ts';
import { Connection } from './connection.ts';

/** A tab that reloads may find its predecessor's lock still held. */
const lockWaitMs = 3000;

/** Undefined if another tab has it open. */
export async function openRecordStore(name: string): Promise<RecordStore | undefined> {
  const release = await new Promise<(() => void) | undefined>(resolve => {
    navigator.locks
      .request(
        name,
        { signal: AbortSignal.timeout(lockWaitMs) },
        () => new Promise<void>(done => resolve(done)),
      )
      .catch(() => resolve(undefined));
  });
  if (release === undefined) return undefined;
  const connection = new Connection<{ records: { key: string; value: unknown } }>(name, 1);
  const close = (): Promise<void> => {
    connection.close();
    release();
    return Promise.resolve();
  };
  try {
    await connection.open({ upgrade: database => database.createObjectStore('records') });
    const [keys, values] = await connection.use(database =>
      Promise.all([database.getAllKeys('records'), database.getAll('records')]),
    );
    return {
      initial: new Map(keys.map((key, at) => [key, values[at]])),
      write: (key, value, deleted = []) =>
        connection.use(async database => {
          const { store, done } = database.transaction('records', 'readwrite', { durability: 'strict' });
          await Promise.all([store.put(value, key), ...deleted.map(old => store.delete(old)), done]);
        }),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
