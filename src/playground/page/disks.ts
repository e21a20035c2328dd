/** The databases and caches of playgrounds. Each playground holds a lock under its prefix while it runs. */
import { playgroundPrefix } from '../seal.ts';

const requested = <Result>(request: IDBRequest<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('IndexedDB refused a request.'));
  });

const databaseNames = async (): Promise<string[]> =>
  (await indexedDB.databases()).flatMap(({ name }) => name ?? []);

/** Resolves with the playground's prefix, once nobody would take its data for abandoned. */
export function claimPrefix(released: AbortSignal): Promise<string> {
  const prefix = `${playgroundPrefix}${crypto.randomUUID()}/`;
  return new Promise((resolve, reject) => {
    const hold = (): Promise<unknown> => {
      resolve(prefix);
      return new Promise(release =>
        released.aborted ? release(undefined) : released.addEventListener('abort', release),
      );
    };
    navigator.locks.request(prefix, hold).catch(reject);
  });
}

/** Deletes what no running playground has stored, and all under `ended`. */
export async function deleteAbandoned(ended?: string): Promise<void> {
  // Names first: a playground has its lock before it stores anything.
  const [databases, cacheNames] = await Promise.all([databaseNames(), caches.keys()]);
  const { held = [] } = await navigator.locks.query();
  const running = held.flatMap(({ name = '' }) =>
    name !== ended && name.split('/').length === 3 ? name : [],
  );
  const isAbandoned = (name: string): boolean =>
    name.startsWith(playgroundPrefix) && !running.some(prefix => name.startsWith(prefix));
  await Promise.all([
    ...databases.filter(isAbandoned).map(name => requested(indexedDB.deleteDatabase(name))),
    ...cacheNames.filter(isAbandoned).map(name => caches.delete(name)),
  ]);
}

/** Each database is read in one transaction, so the copy is what a crash could have left. */
export async function copyDisk(from: string, to: string): Promise<void> {
  const names = (await databaseNames()).filter(name => name.startsWith(from));
  await Promise.all(names.map(name => copyDatabase(name, to + name.slice(from.length))));
}

async function readStore(store: IDBObjectStore) {
  const { name, keyPath, autoIncrement } = store;
  const indexes = Array.from(store.indexNames, index => store.index(index));
  const [keys, values] = await Promise.all([
    requested(store.getAllKeys()),
    requested<unknown[]>(store.getAll()),
  ]);
  return { name, keyPath, autoIncrement, indexes, keys, values };
}

async function copyDatabase(from: string, to: string): Promise<void> {
  const source = await requested(indexedDB.open(from));
  const names = Array.from(source.objectStoreNames);
  const transaction = names.length === 0 ? undefined : source.transaction(names);
  source.close();
  if (transaction === undefined) return;
  const stores = await Promise.all(names.map(name => readStore(transaction.objectStore(name))));
  const opening = indexedDB.open(to, source.version);
  opening.onupgradeneeded = () => {
    for (const { name, keyPath, autoIncrement, indexes, keys, values } of stores) {
      const store = opening.result.createObjectStore(name, { keyPath, autoIncrement });
      for (const index of indexes)
        store.createIndex(index.name, index.keyPath, { unique: index.unique, multiEntry: index.multiEntry });
      values.forEach((value, at) => store.put(value, keyPath === null ? keys[at] : undefined));
    }
  };
  (await requested(opening)).close();
}
