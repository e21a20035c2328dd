/**
 * Makes Chromium begin a new log after a crash. Chromium writes all databases of a site to one log, and after
 * a crash it continues the same file. If the crash has cut the last record in half, nothing after it can be
 * read back, and the next opening throws every database of the site away, keys and content (google/leveldb,
 * issue 1287). Chromium begins a new file every 4 MiB. So after a crash we fill up the old file, and delete
 * the filling again.
 */
import { deleteDB, openDB } from 'idb';

const name = 'peerloom-new-log';
/** A value of 64 KiB would go to a separate file. */
const valueBytes = 60_000;
/** Chromium checks the length before each write, so 6 MB in four writes are enough. */
const writes = 4;
const valuesInEach = 25;

/**
 * Resolves when the log with the half record is gone; rejects if there is no room. Does nothing in
 * other browsers, which have no such log.
 */
export async function beginNewLog(): Promise<void> {
  if (!('userAgentData' in navigator)) return;
  const database = await openDB(name, 1, { upgrade: db => void db.createObjectStore('filling') });
  try {
    for (let write = 0; write < writes; write++) {
      const transaction = database.transaction('filling', 'readwrite');
      for (let key = 0; key < valuesInEach; key++)
        transaction.store.put(new Uint8Array(valueBytes), write * valuesInEach + key).catch(() => undefined);
      await transaction.done;
    }
  } finally {
    database.close();
    await deleteDB(name);
  }
}
