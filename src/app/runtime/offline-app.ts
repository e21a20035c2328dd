/**
 * Registers the service worker, with which the app itself loads without a server. A new version waits until
 * the person agrees.
 */
import { packBatchesMax } from '../../base/limits.ts';
import { fillCacheWhenIdle } from '../offline/fill-cache.ts';
import { offlineCopy } from '../session/offline-copy.ts';
import { appRoot } from '../session/app-root.ts';
import { askForNewerVersions } from './newer-version.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import { wantedLanguage } from '../../ui/language.ts';
import { strings } from '../offline/strings.ts';
import { storeWorkerLanguage } from '../offline/worker-language.ts';

/**
 * In Chromium a worker that asked to take over while another tab was loading can wait for ever; the
 * next navigation activates it. So if the person has agreed and nothing happens for this long, the
 * page reloads, and reloads once more after that.
 */
const stuckMs = 2_000;
/** The reload's own requests can hold the new worker up again. After this many, the person is asked anew. */
const stuckReloadsMax = 4;
/**
 * On the first visit the worker copies what a page needs. That must wait while the page is being opened and
 * its first text is arriving.
 */
const firstTimeAfterMs = 3_000;
/** In the tab's session storage: how often the page was reloaded since the person agreed. */
const agreedKey = 'peerloom:new-version';

/** Calls `ready` with a function that applies the waiting version and reloads the page. */
export async function registerServiceWorker(
  ready: (apply: () => void) => void,
  logLength: () => number,
): Promise<void> {
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) {
    offlineCopy.resolve(false);
    return;
  }
  await register(ready, logLength).catch((error: unknown) => {
    offlineCopy.resolve(false);
    throw error;
  });
}

async function register(ready: (apply: () => void) => void, logLength: () => number): Promise<void> {
  const { serviceWorker } = navigator;
  // The first installation would slow a joiner whose history is still arriving.
  for (let before = -Infinity; serviceWorker.controller === null && logLength() - before >= packBatchesMax;) {
    before = logLength();
    await new Promise(resolve => setTimeout(resolve, firstTimeAfterMs));
  }
  // On a full disk this fails, and updates must still be offered.
  const storing = storeWorkerLanguage({ language: wantedLanguage(), renewPush: strings.renewPush }).catch(
    console.warn,
  );
  // The first installation reads it at once.
  if (serviceWorker.controller === null) await storing;
  const registration = await serviceWorker.register(scriptUrl(`${appRoot}sw.js`));
  const agreed = sessionStorage.getItem(agreedKey);
  sessionStorage.removeItem(agreedKey);
  const reloads = Number(agreed);
  let applying = agreed !== null;
  let stuckTimer: number | undefined;
  // This may race with the reload for a stuck worker, whose count would make the new page reload again.
  const reloadIntoNewVersion = (): void => {
    window.clearTimeout(stuckTimer);
    sessionStorage.removeItem(agreedKey);
    location.reload();
  };
  const apply = (): void => {
    applying = true;
    const { waiting } = registration;
    // The new version is active, and only this page is still the old one.
    if (waiting === null) {
      reloadIntoNewVersion();
      return;
    }
    waiting.postMessage({ type: 'SKIP_WAITING' });
    window.clearTimeout(stuckTimer);
    stuckTimer = window.setTimeout(() => {
      sessionStorage.setItem(agreedKey, String(reloads + 1));
      location.reload();
    }, stuckMs);
  };
  const offer = (): void => ready(apply);
  let isControlled = serviceWorker.controller !== null;
  serviceWorker.addEventListener('controllerchange', () => {
    if (applying) reloadIntoNewVersion();
    // Somebody agreed in another tab. The parts that this page has not loaded yet went with the old
    // version, so the page offers the new version again, even if it was put off here.
    else if (isControlled) offer();
    isControlled = true;
  });
  // The old worker has answered the reload, even if that reload then activated the new one.
  const mustReload = applying && (registration.waiting === null || reloads < stuckReloadsMax);
  if (mustReload) apply();
  // Without an active worker this is the first installation, which replaces nothing.
  const installed = () => {
    if (registration.waiting !== null && registration.active !== null) offer();
  };
  const follow = () => registration.installing?.addEventListener('statechange', installed);
  installed();
  follow();
  registration.addEventListener('updatefound', follow);
  askForNewerVersions(registration);
  // Work for the old worker would hold the new one up.
  if (!mustReload) await fillCacheWhenIdle();
}
