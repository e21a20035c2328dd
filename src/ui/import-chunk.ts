/**
 * `import()` for the chunks of the app and the Lab; the build routes every such call here
 * (scripts/build/chunk-retry.ts).
 *
 * Safari and Firefox ESR remember a failed import for the life of the page, so a second `import()`
 * of the same URL fails without a request. A URL with a query is another module to them. That does
 * not help if one of the chunk's own imports has failed: then only a reload does.
 */
import { isImportFailure } from '../base/errors.ts';

/** On the window: a chunk is there, but this page cannot load it. */
export const chunkStuckEvent = 'peerloom:chunk-stuck';

/** By URL. All callers must get the same module, or its state and its elements would exist twice. */
const retries = new Map<string, Promise<unknown>>();
let attempts = 0;

const importUrl = (url: string): Promise<unknown> => import(/* @vite-ignore */ url);

export function importChunk(path: string): Promise<unknown> {
  const url = new URL(path, import.meta.url).href;
  return importUrl(url).catch((error: unknown) => {
    // The chunk has thrown. Its caller may show that as a failed download, which would hide the bug.
    if (!isImportFailure(error)) reportError(error);
    if (!retries.has(url)) retries.set(url, retry(url, error));
    return retries.get(url);
  });
}

async function retry(url: string, error: unknown): Promise<unknown> {
  const isThere = await fetch(url).then(
    answer => answer.ok,
    () => false,
  );
  try {
    if (!isThere) throw error;
    // A browser that forgets failures must keep the plain URL, which other chunks import.
    return await importUrl(url).catch(() => importUrl(`${url}?retry=${String(++attempts)}`));
  } catch {
    retries.delete(url);
    if (isThere) dispatchEvent(new Event(chunkStuckEvent));
    throw error;
  }
}
