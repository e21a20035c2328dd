/** Has the browser keep the Lab, so that it opens where there is no network. */
import { scriptUrl } from '../../ui/trusted.ts';

/** Until then the visitor wants to look at something, and the rest can wait. */
const firstTimeAfterMs = 3_000;

export function keepOffline(): void {
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) return;
  const { serviceWorker } = navigator;
  // Beside the app it has this page alone, and in a folder of its own all of that.
  const scope = /\/lab(?:\.html)?$/.test(location.pathname) ? 'lab' : './';
  setTimeout(() => {
    // Where a browser keeps nothing, the Lab works all the same.
    serviceWorker.register(scriptUrl('lab-sw.js'), { scope }).catch(() => undefined);
  }, firstTimeAfterMs);
}
