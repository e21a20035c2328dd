/**
 * The service worker: serves the app from the device, so that it loads without a server.
 *
 * A first installation caches only what a page needs, most of which the browser has just fetched.
 * The page asks for the rest when it is idle (`fill`). An update caches everything before it is
 * offered, so a device that had the whole app offline never has less.
 */
import { pickLanguage } from '../../ui/language.ts';
import { readWorkerLanguage } from './worker-language.ts';

interface AppFile {
  /** Relative to the scope. */
  readonly url: string;
  /** A hash of the content; null if the name contains one. */
  readonly revision: string | null;
  /** Not needed to open a page and write on it. */
  readonly later?: true;
  /** Of a catalogue. Only those of the device's language are cached ahead. */
  readonly language?: string;
}
/** scripts/build/service-worker.ts writes it in front of this script. */
declare const appFiles: readonly AppFile[];

/** The DOM's types, under which the app is checked, lack a service worker's. */
interface ExtendableEvent {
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
const worker = globalThis as unknown as {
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

const { scope } = worker.registration;
/** Name and keys are those of earlier releases, so an update fetches only the files that changed. */
const cacheName = `workbox-precache-v2-${scope}`;
const keyOf = ({ url, revision }: AppFile): string =>
  scope + url + (revision === null ? '' : `?__WB_REVISION__=${revision}`);
const fontsMax = 40;
/** Paths that the page answers. It finds its scripts beside itself, so a deeper one is left to the server. */
const pagePaths = /^(?!(?:signal|healthz|readyz|metrics|lab)$)(?:[^./]*|index\.html)$/;

const byPath = new Map(appFiles.map(file => [file.url, file]));

async function download(file: AppFile, priority: RequestPriority): Promise<Response> {
  const answer = await fetch(scope + file.url, {
    priority,
    cache: file.revision === null ? 'default' : 'reload',
  });
  // Such as a proxy's sign-in, which must not take the app's place in the cache.
  if (answer.redirected && !isSameFile(file, new URL(answer.url))) return Response.error();
  // Browsers refuse a redirected response for a navigation, and some hosts redirect index.html.
  return answer.redirected ? new Response(answer.body, answer) : answer;
}

/** Hosts drop `.html` or `index.html`, or have moved the app to another path. */
function isSameFile({ url }: AppFile, { origin, pathname }: URL): boolean {
  const short = scope + url.replace(/(?:index)?\.html$/, '');
  return (
    scope.startsWith(`${origin}/`) &&
    (pathname.endsWith(`/${url}`) || [short, `${short}/`].includes(origin + pathname))
  );
}

/** Some hosts answer with the page for a file that they do not have. */
const isFile = ({ url }: AppFile, { ok, headers }: Response): boolean =>
  ok && (url.endsWith('.html') || headers.get('content-type')?.includes('text/html') !== true);

/** The page as it is served from the device: with the preloads that vite.config.ts has commented out. */
async function withPreloads(page: Response): Promise<Response> {
  const headers = new Headers(page.headers);
  for (const name of ['content-length', 'content-encoding']) headers.delete(name);
  return new Response((await page.text()).replace(/<!--cached (.*?)-->/, '$1'), { headers });
}

async function deviceLanguage(): Promise<string> {
  const available = ['en', ...appFiles.flatMap(({ language }) => language ?? [])];
  return (await readWorkerLanguage())?.language ?? pickLanguage(navigator.languages, available);
}

/** One file at a time, so that the page's own requests never queue behind them. */
async function cacheAll(files: readonly AppFile[]): Promise<void> {
  const cache = await caches.open(cacheName);
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  const language = await deviceLanguage();
  for (const file of files) {
    if (cached.has(keyOf(file)) || (file.language ?? language) !== language) continue;
    const answer = await download(file, 'low');
    if (!isFile(file, answer)) throw new Error(`${file.url} could not be fetched: ${String(answer.status)}`);
    await cache.put(keyOf(file), file.url === 'index.html' ? await withPreloads(answer) : answer);
  }
}

async function dropOtherVersions(): Promise<void> {
  const cache = await caches.open(cacheName);
  const current = new Set(appFiles.map(keyOf));
  for (const request of await cache.keys()) if (!current.has(request.url)) await cache.delete(request);
}

async function serveFile(file: AppFile, event: ExtendableEvent): Promise<Response> {
  const cached = await caches.match(keyOf(file), { cacheName }).catch(() => undefined);
  if (cached !== undefined) return cached;
  const answer = await download(file, 'auto');
  // Under a name without a hash the server may have another version by now.
  if (file.revision === null && isFile(file, answer)) {
    const copy = answer.clone();
    event.waitUntil(caches.open(cacheName).then(cache => cache.put(keyOf(file), copy)));
  }
  return answer;
}

async function serveFont(request: Request, event: ExtendableEvent): Promise<Response> {
  const cache = await caches.open('fonts');
  const cached = await cache.match(request);
  if (cached !== undefined) return cached;
  const answer = await fetch(request);
  const keep = async (copy: Response): Promise<void> => {
    await cache.put(request, copy);
    for (const oldest of (await cache.keys()).slice(0, -fontsMax)) await cache.delete(oldest);
  };
  if (answer.ok) event.waitUntil(keep(answer.clone()));
  return answer;
}

worker.addEventListener('install', event => {
  const isUpdate = worker.registration.active !== null;
  event.waitUntil(cacheAll(appFiles.filter(({ later }) => isUpdate || later !== true)));
});

worker.addEventListener('activate', event => {
  event.waitUntil(dropOtherVersions().then(() => worker.clients.claim()));
});

/** Shared by the tabs that ask meanwhile. Resolves with whether the cache is complete. */
let filling: Promise<boolean> | undefined;

worker.addEventListener('message', event => {
  if (event.data?.type === 'SKIP_WAITING') void worker.skipWaiting();
  if (event.data?.type !== 'fill') return;
  filling ??= cacheAll(appFiles)
    .then(
      () => true,
      () => false,
    )
    .finally(() => (filling = undefined));
  event.waitUntil(filling.then(isComplete => event.ports[0]?.postMessage(isComplete)));
});

/** A tab of the notification's space goes to its place. Without one, its document is opened. */
async function showNotified({ tag, data }: Notification): Promise<void> {
  const route = typeof data === 'string' ? data : '';
  const space = route.slice(0, route.lastIndexOf('/') + 1);
  const tab = (await worker.clients.matchAll()).find(({ url }) => url.includes(space));
  tab?.postMessage({ notified: tag });
  await (tab?.focus() ?? worker.clients.openWindow(scope + route));
}

/** This browser wrote the message itself (src/app/push/own-bells.ts), in the form of Declarative Web Push. */
worker.addEventListener('push', event => {
  if (event.data === null) return;
  const { title, navigate } = (event.data.json() as { notification: { title: string; navigate: string } })
    .notification;
  event.waitUntil(worker.registration.showNotification(title, { data: new URL(navigate).hash }));
});

/** New bells go into the spaces, which only a tab can open. Without one, the person has to know. */
async function renewPush(): Promise<void> {
  const tabs = (await worker.clients.matchAll()).filter(({ url }) =>
    pagePaths.test(url.slice(scope.length).replace(/[?#].*/, '')),
  );
  for (const tab of tabs) tab.postMessage({ type: 'push-changed' });
  if (tabs.length > 0 || Notification.permission !== 'granted') return;
  const title = (await readWorkerLanguage())?.renewPush ?? 'Open Peerloom to keep getting notifications';
  await worker.registration.showNotification(title, { tag: 'push-changed' });
}

worker.addEventListener('pushsubscriptionchange', event => event.waitUntil(renewPush()));

worker.addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(showNotified(event.notification));
});

worker.addEventListener('fetch', event => {
  const { request } = event;
  const { origin, pathname, search } = new URL(request.url);
  if (request.method !== 'GET' || !(origin + pathname).startsWith(scope)) return;
  const path = (origin + pathname).slice(scope.length);
  const isPage = path === '' || (request.mode === 'navigate' && pagePaths.test(path));
  const file = byPath.get(isPage ? 'index.html' : path);
  // An unknown path may be a proxy's sign-in. The query is that of redirects.ts.
  const asksServer = isPage && (search === '?from-server' || !['', 's', 'index.html'].includes(path));
  if (file !== undefined && asksServer) event.respondWith(fetch(request).catch(() => serveFile(file, event)));
  else if (file !== undefined) event.respondWith(serveFile(file, event));
  else if (/^assets\/[^/]+\.woff2$/.test(path)) event.respondWith(serveFont(request, event));
});
