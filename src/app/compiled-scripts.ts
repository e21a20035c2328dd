/**
 * Loads the scripts that opening a space waits for in the form that the browser has already
 * compiled.
 *
 * Chromium keeps compiled scripts from the service worker, from the second visit on. But it uses
 * them only if a script was requested as a plain script. A module is compiled again each time,
 * which takes 80 ms for the editor (seen in traces of Chromium 150, and in its source,
 * `MaybeCreateConsumeCodeCacheTask`). The module then uses what such a plain request has loaded. If
 * a browser does not share the two, the file is read from the device twice.
 */
import { appRoot } from './session/app-root.ts';

/** Their names, which vite.config.ts writes into the page. */
const namesOf = (page: Document): readonly string[] =>
  page.querySelector<HTMLMetaElement>('meta[name="peerloom-scripts"]')?.content.split(' ') ?? [];

/**
 * Call this before the first of them is imported. On a first visit nothing is compiled yet, and a
 * module is compiled while it loads.
 */
export function askForCompiledScripts(): void {
  if (!('serviceWorker' in navigator) || navigator.serviceWorker.controller === null) return;
  for (const name of namesOf(document)) {
    const link = document.createElement('link');
    link.rel = 'preload';
    link.as = 'script';
    link.crossOrigin = '';
    link.href = `${appRoot}assets/${name}`;
    document.head.append(link);
  }
}
