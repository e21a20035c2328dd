/**
 * What the service workers of the app and the Lab share: a cache of the files that the build lists
 * (scripts/build/precache.ts). Versions use one cache, with a file's revision in its key. So an update
 * fetches only what has changed, and the active version stays whole until the new one takes over.
 *
 * During an upgrade a cache or another process can answer with a file of another build. Stored under this
 * build's key, it would stay until the next upgrade, so every file is checked.
 */

export interface PrecachedFile {
  /** Relative to the build's root. */
  readonly url: string;
  /** The start of the content's SHA-256, which a page also has in `data-revision`. Null if the name has a hash. */
  readonly revision: string | null;
}

/** The DOM's types, under which pages are checked, lack a service worker's. */
export interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface WorkerEvents {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  notificationclick: ExtendableEvent & { readonly notification: Notification };
  pushsubscriptionchange: ExtendableEvent;
  push: ExtendableEvent & { readonly data: { json(): unknown } | null };
  message: ExtendableEvent & MessageEvent<{ readonly type?: string } | null>;
  fetch: ExtendableEvent & { readonly request: Request; respondWith(response: Promise<Response>): void };
}
export const worker = globalThis as unknown as {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    claim(): Promise<void>;
    matchAll(): Promise<{ url: string; focus(): Promise<unknown>; postMessage(message: unknown): void }[]>;
    openWindow(url: string): Promise<unknown>;
  };
  skipWaiting(): Promise<void>;
  addEventListener<Type extends keyof WorkerEvents>(
    type: Type,
    listener: (event: WorkerEvents[Type]) => void,
  ): void;
};

/** A download is given up after this long without a byte, which doubles with each attempt that gets no further. */
const silenceMs = 8000;
const attemptsMax = 4;
const retryMs = 500;

/** Some hosts answer with the page for a file that they do not have. */
const isFile = ({ url }: PrecachedFile, { ok, headers }: Response): boolean =>
  ok && (url.endsWith('.html') || headers.get('content-type')?.includes('text/html') !== true);

const revisionIn = (page: string): string | undefined => /\bdata-revision=["']?(\w+)/.exec(page)?.[1];
const revisionParameter = '?__WB_REVISION__=';

/** Leaves the body of `answer` unread. */
async function belongsToBuild(file: PrecachedFile, answer: Response): Promise<boolean> {
  if (!isFile(file, answer)) return false;
  if (file.revision === null) return true;
  if (file.url.endsWith('.html')) return revisionIn(await answer.clone().text()) === file.revision;
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await answer.clone().arrayBuffer()));
  return Array.from(hash, byte => byte.toString(16).padStart(2, '0'))
    .join('')
    .startsWith(file.revision);
}

export class Precache {
  readonly #cacheName: string;
  readonly #root: string;
  readonly #files: ReadonlyMap<string, PrecachedFile>;

  /** `root`: the URL of the build's folder, with its final `/`. `files`: all of this version. */
  constructor(cacheName: string, root: string, files: readonly PrecachedFile[]) {
    this.#cacheName = cacheName;
    this.#root = root;
    this.#files = new Map(files.map(file => [file.url, file]));
  }

  /** The path below the root, without the query. Undefined unless it is a GET of something there. */
  pathOf({ method, url }: Request): string | undefined {
    const { origin, pathname } = new URL(url);
    const address = origin + pathname;
    return method === 'GET' && address.startsWith(this.#root) ? address.slice(this.#root.length) : undefined;
  }

  fileAt(path: string): PrecachedFile | undefined {
    return this.#files.get(path);
  }

  /**
   * A worker's installation. `addFiles` calls `add`. The new worker takes over unasked only if the active
   * one's copy of `page` is wrong, since a broken page cannot ask.
   */
  async install(page: string, addFiles: () => Promise<void>): Promise<void> {
    const cache = await caches.open(this.#cacheName);
    const keys = (await cache.keys()).map(({ url }) => url);
    const mustTakeOver =
      worker.registration.active !== null && (await this.#isActiveWrong(cache, keys, page));
    for (const file of this.#files.values()) {
      const key = this.#keyOf(file);
      const reused = keys.includes(key) ? await cache.match(key) : undefined;
      if (reused !== undefined && !(await belongsToBuild(file, reused))) await cache.delete(key);
    }
    await addFiles();
    // It resolves only once this installation has ended.
    if (mustTakeOver) void worker.skipWaiting();
  }

  /**
   * Workers up to 1.4.0 stored whatever came. Another build's page names another revision or, if it is too old
   * for that, a script that is not cached.
   */
  async #isActiveWrong(cache: Cache, keys: readonly string[], page: string): Promise<boolean> {
    // Keys are listed oldest first, and an activation drops all other versions. So this is the active one's.
    const key = keys.find(one => one.startsWith(this.#root + page + revisionParameter));
    const text = key && (await (await cache.match(key))?.text());
    if (key === undefined || text === undefined) return false;
    const revision = revisionIn(text);
    if (revision !== undefined && !key.endsWith(revisionParameter + revision)) return true;
    const script = /<script[^>]* src=["']?[^"' ]*?(assets\/[^"' >]+)/.exec(text)?.[1];
    return script === undefined || !keys.includes(this.#root + script);
  }

  /**
   * Caches those of `files` that are missing, one at a time, so that the page's own requests never
   * queue behind them. Rejects at the first that cannot be fetched in several attempts, and at a page of another build.
   * `rewrite` gives what is stored.
   */
  async add(
    files: readonly PrecachedFile[],
    rewrite?: (file: PrecachedFile, answer: Response) => Response | Promise<Response>,
  ): Promise<void> {
    const cache = await caches.open(this.#cacheName);
    const cached = new Set((await cache.keys()).map(({ url }) => url));
    for (const file of files) {
      if (cached.has(this.#keyOf(file))) continue;
      const answer = await this.#downloadWhole(file);
      if (!isFile(file, answer))
        throw new Error(`${file.url} could not be fetched: ${String(answer.status)}`);
      if (await belongsToBuild(file, answer))
        await cache.put(this.#keyOf(file), (await rewrite?.(file, answer)) ?? answer);
      // An icon that a proxy has recompressed never matches. The app works without it, so it is only left out.
      else if (file.url.endsWith('.html')) throw new Error(`${file.url} is of another build.`);
    }
  }

  async dropOtherVersions(): Promise<void> {
    const cache = await caches.open(this.#cacheName);
    const current = new Set(Array.from(this.#files.values(), file => this.#keyOf(file)));
    for (const request of await cache.keys()) if (!current.has(request.url)) await cache.delete(request);
  }

  /** From the cache, or else from the server. */
  async serve(file: PrecachedFile, event: ExtendableEvent): Promise<Response> {
    const [key, cacheName] = [this.#keyOf(file), this.#cacheName];
    const cached = await caches.match(key, { cacheName }).catch(() => undefined);
    if (cached !== undefined) return cached;
    const answer = await this.#download(file, 'auto');
    // Under a name without a hash the server may have another version by now.
    if (file.revision === null && isFile(file, answer)) {
      const copy = answer.clone();
      event.waitUntil(caches.open(cacheName).then(cache => cache.put(key, copy)));
    }
    return answer;
  }

  /** Spelled as in earlier releases of the app, whose cached files an update reuses. */
  #keyOf({ url, revision }: PrecachedFile): string {
    return this.#root + url + (revision === null ? '' : revisionParameter + revision);
  }

  /** The browser's own cache keeps what has arrived of a broken download, and asks the server for the rest. */
  async #downloadWhole(file: PrecachedFile): Promise<Response> {
    for (let mostBytes = 0, failures = 0; ;) {
      const silence = new AbortController();
      let [bytes, timer] = [0, setTimeout(() => silence.abort(), silenceMs * 2 ** failures)];
      try {
        const answer = await this.#download(file, 'low', silence.signal);
        const reader = answer.clone().body?.getReader();
        for (let read = await reader?.read(); read?.done === false; read = await reader?.read()) {
          bytes += read.value.length;
          clearTimeout(timer);
          timer = setTimeout(() => silence.abort(), silenceMs * 2 ** failures);
        }
        return answer;
      } catch (error) {
        failures = bytes > mostBytes ? 0 : failures + 1;
        mostBytes = Math.max(mostBytes, bytes);
        if (failures === attemptsMax) throw error;
        await new Promise(resolve => setTimeout(resolve, retryMs * failures));
      } finally {
        clearTimeout(timer);
      }
    }
  }

  async #download(file: PrecachedFile, priority: RequestPriority, signal?: AbortSignal): Promise<Response> {
    const answer = await fetch(this.#root + file.url, {
      priority,
      signal: signal ?? null,
      cache: file.revision === null ? 'default' : 'reload',
    });
    // Such as a proxy's sign-in, which must not take the file's place in the cache.
    if (answer.redirected && !this.#isSameFile(file, new URL(answer.url))) return Response.error();
    // Browsers refuse a redirected response for a navigation, and some hosts redirect index.html.
    return answer.redirected ? new Response(answer.body, answer) : answer;
  }

  /** Hosts drop `.html` or `index.html`, or have moved the build to another path. */
  #isSameFile({ url }: PrecachedFile, { origin, pathname }: URL): boolean {
    const short = this.#root + url.replace(/(?:index)?\.html$/, '');
    return (
      this.#root.startsWith(`${origin}/`) &&
      (pathname.endsWith(`/${url}`) || [short, `${short}/`].includes(origin + pathname))
    );
  }
}
