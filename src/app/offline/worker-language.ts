/** Tells the service worker the device's language. It cannot read local storage, so this is in a cache. */

/** Pinned: stored by field name. */
export interface WorkerLanguage {
  /** Whose catalogues to keep offline. */
  readonly language: string;
  /** The worker's only message, in that language. */
  readonly renewPush: string;
}

const cacheName = 'peerloom-language';
/** Relative, so that the page and its worker mean the same entry. */
const key = 'language.json';

export async function storeWorkerLanguage(setting: WorkerLanguage): Promise<void> {
  const cache = await caches.open(cacheName);
  await cache.put(key, Response.json(setting));
}

/** Undefined until a page of 1.3 or later has run. */
export async function readWorkerLanguage(): Promise<WorkerLanguage | undefined> {
  const stored = await caches.match(key, { cacheName });
  return (await stored?.json()) as WorkerLanguage | undefined;
}
