/** Registers the service worker that caches the Lab, so that it opens without a network. */
import { scriptUrl } from '../../ui/trusted.ts';

/** Caching waits this long, so that it does not delay the first picture. */
const firstTimeAfterMs = 3_000;

export function cacheForOffline(): void {
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) return;
  const { serviceWorker } = navigator;
  // Beside the app the scope is this page alone; in a folder of its own, the whole folder.
  const scope = /\/lab(?:\.html)?$/.test(location.pathname) ? 'lab' : './';
  setTimeout(() => {
    // If the browser caches nothing, the Lab still works.
    serviceWorker.register(scriptUrl('lab-sw.js'), { scope }).catch(() => undefined);
  }, firstTimeAfterMs);
}
