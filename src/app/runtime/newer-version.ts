/**
 * Finds out whether there is a newer version of the app. A browser asks for one when a page is opened, so a
 * tab that stays open for weeks would never learn of it. This code asks now and then while the tab is
 * visible, and when it becomes visible again, since a tab that was frozen or slept has missed its timers. A
 * hidden tab asks nothing, and has no timer.
 */
import { mustUpdateEvent } from '../session/must-update.ts';

/** While the tab is visible. */
export const askEveryMs = 60 * 60_000;
/** When somebody comes back to the tab, or the network comes back. */
export const askAgainAfterMs = 5 * 60_000;
/** A timer that sleeps along with the device fires that much later; the wall clock does not. */
const pollClockEveryMs = 10 * 60_000;

/** The browser reports the result through `updatefound`. */
export function askForNewerVersions(
  registration: Pick<ServiceWorkerRegistration, 'update'>,
  { signal }: { readonly signal?: AbortSignal } = {},
): void {
  // The browser has just asked, for this page.
  let askedMs = Date.now();
  let timer: number | undefined;
  const ask = (afterMs: number): void => {
    // A clock that was set back must not stop the tab from asking.
    if (document.hidden || !navigator.onLine || Math.abs(Date.now() - askedMs) < afterMs) return;
    askedMs = Date.now();
    // Without an answer nothing has changed, and there is nothing to report.
    registration.update().catch(() => undefined);
  };
  const seen = (): void => {
    window.clearInterval(timer);
    if (document.hidden || signal?.aborted === true) return;
    timer = window.setInterval(() => ask(askEveryMs), pollClockEveryMs);
    ask(askAgainAfterMs);
  };
  const options = signal === undefined ? {} : { signal };
  document.addEventListener('visibilitychange', seen, options);
  for (const event of ['focus', 'online', 'pageshow']) addEventListener(event, seen, options);
  addEventListener(mustUpdateEvent, () => ask(0), options);
  signal?.addEventListener('abort', () => window.clearInterval(timer));
  seen();
}
