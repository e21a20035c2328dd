/**
 * The Lab's service worker: caches the whole Lab when it is installed, and serves it from the device.
 * An update takes over once every tab of the Lab is closed, so a tab never mixes two versions, or at
 * once if the cached page is broken.
 */
import { Precache, worker, type PrecachedFile } from '../../ui/precache.ts';

/** scripts/build/precache.ts writes it in front of this script. */
declare const precachedFiles: readonly PrecachedFile[];

const { scope } = worker.registration;
// Beside the app the scope is only the page (offline.ts), so files are relative to this script.
const precache = new Precache(`peerloom-lab-${scope}`, new URL('./', location.href).href, precachedFiles);
/** The Lab's cache up to 1.3.0. The app's differs from it only in the scope, and has to stay. */
const formerCacheName = `workbox-precache-v2-${scope}`;

worker.addEventListener('install', event => {
  const page = precache.fileAt('lab.html') ? 'lab.html' : 'index.html';
  event.waitUntil(precache.install(page, () => precache.add(precachedFiles)));
});

worker.addEventListener('activate', event => {
  event.waitUntil(Promise.all([precache.dropOtherVersions(), caches.delete(formerCacheName)]));
});

worker.addEventListener('fetch', event => {
  const path = precache.pathOf(event.request);
  if (path === undefined) return;
  // The page is also at `lab` beside the app, and at the root of a folder of its own.
  const file = precache.fileAt(path) ?? precache.fileAt(`${path === '' ? 'index' : path}.html`);
  if (file !== undefined) event.respondWith(precache.serve(file, event));
});
