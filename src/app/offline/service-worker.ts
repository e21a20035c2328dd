/**
 * The service worker: serves the app from the device, so that it loads without a server.
 *
 * A first installation caches only what a page needs, most of which the browser has just fetched.
 * The page asks for the rest when it is idle (`fill`). An update caches everything before it is
 * offered, so a device that had the whole app offline never has less.
 */
import { pickLanguage } from '../../ui/language.ts';
import { Precache, worker, type ExtendableEvent, type PrecachedFile } from '../../ui/precache.ts';
import { readWorkerLanguage } from './worker-language.ts';

interface AppFile extends PrecachedFile {
  /** Not needed to open a page and write on it. */
  readonly later?: true;
  /** The language of a catalogue. Only those of the device's language are cached ahead. */
  readonly language?: string;
}
/** scripts/build/precache.ts writes it in front of this script. */
declare const precachedFiles: readonly AppFile[];

const { scope } = worker.registration;
/** The name is that of earlier releases, so an update fetches only the files that changed. */
const precache = new Precache(`workbox-precache-v2-${scope}`, scope, precachedFiles);
const fontsMax = 40;
/** Paths that the page answers. It finds its scripts beside itself, so a deeper one is left to the server. */
const pagePaths = /^(?!(?:signal|healthz|readyz|metrics|lab|playground|device)$)(?:[^./]*|index\.html)$/;

/** The page as it is served from the device: with the preloads that vite.config.ts has commented out. */
async function withPreloads(page: Response): Promise<Response> {
  const headers = new Headers(page.headers);
  for (const name of ['content-length', 'content-encoding']) headers.delete(name);
  return new Response((await page.text()).replace(/<!--cached (.*?)-->/, '$1'), { headers });
}

async function deviceLanguage(): Promise<string> {
  const available = ['en', ...precachedFiles.flatMap(({ language }) => language ?? [])];
  return (await readWorkerLanguage())?.language ?? pickLanguage(navigator.languages, available);
}

async function cacheAll(files: readonly AppFile[]): Promise<void> {
  const language = await deviceLanguage();
  await precache.add(
    files.filter(file => (file.language ?? language) === language),
    ({ url }, answer) => (url === 'index.html' ? withPreloads(answer) : answer),
  );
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
  const files = precachedFiles.filter(({ later }) => isUpdate || later !== true);
  event.waitUntil(precache.install('index.html', () => cacheAll(files)));
});

worker.addEventListener('activate', event => {
  event.waitUntil(precache.dropOtherVersions().then(() => worker.clients.claim()));
});

/** Shared by the tabs that ask meanwhile. Resolves with whether the cache is complete. */
let filling: Promise<boolean> | undefined;

worker.addEventListener('message', event => {
  if (event.data?.type === 'SKIP_WAITING') void worker.skipWaiting();
  if (event.data?.type !== 'fill') return;
  filling ??= cacheAll(precachedFiles)
    .then(
      () => true,
      () => false,
    )
    .finally(() => (filling = undefined));
  event.waitUntil(filling.then(isComplete => event.ports[0]?.postMessage(isComplete)));
});

/** A tab of the notification's space navigates to its target. Without one, its document is opened. */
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

/**
 * New bells (prepared push messages) go into the spaces, which only a tab can open. Without a tab, the user
 * has to be notified.
 */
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
  const path = precache.pathOf(request);
  if (path === undefined) return;
  const { search } = new URL(request.url);
  const isPage = path === '' || (request.mode === 'navigate' && pagePaths.test(path));
  const file = precache.fileAt(isPage ? 'index.html' : path);
  // An unknown path may be a proxy's sign-in. The query is that of redirects.ts.
  const asksServer = isPage && (search === '?from-server' || !['', 's', 'index.html'].includes(path));
  if (file !== undefined && asksServer)
    event.respondWith(fetch(request).catch(() => precache.serve(file, event)));
  else if (file !== undefined) event.respondWith(precache.serve(file, event));
  else if (/^assets\/[^/]+\.woff2$/.test(path)) event.respondWith(serveFont(request, event));
});
