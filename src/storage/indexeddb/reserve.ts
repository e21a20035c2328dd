/**
 * Room for typing. Browsers make their quota up, so a full disk shows only in a write that fails. Before files are
 * stored, these bytes are written, and the first failure frees them for the log.
 */
import { deleteDB, openDB, type IDBPDatabase } from 'idb';

const name = 'peerloom-reserve';
/** Some hundred thousand keystrokes. */
const reserveBytes = 16 * 1024 * 1024;
/** The most that `getRandomValues` gives. They are random because browsers compress. */
const randomBytesMax = 65_536;

let holding: Promise<void> | undefined;

/** Rejects if the disk has no room for it. */
export function holdReserve(): Promise<void> {
  return (holding ??= write().catch((error: unknown) => {
    holding = undefined;
    throw error;
  }));
}

async function write(): Promise<void> {
  const database: IDBPDatabase = await openDB(name, 1, {
    upgrade: made => void made.createObjectStore('reserve'),
    // The connection stays open to learn that it is freed, also by another tab.
    blocking: () => {
      holding = undefined;
      database.close();
    },
    terminated: () => (holding = undefined),
  });
  try {
    if ((await database.count('reserve')) > 0) return;
    const bytes = new Uint8Array(reserveBytes);
    for (let at = 0; at < reserveBytes; at += randomBytesMax)
      crypto.getRandomValues(bytes.subarray(at, at + randomBytesMax));
    await database.put('reserve', bytes, 0);
  } catch (error) {
    database.close();
    throw error;
  }
}

/** If it cannot be deleted, the disk is as full as the caller is about to report. */
export const freeReserve = (): Promise<unknown> => Promise.allSettled([deleteDB(name)]);
