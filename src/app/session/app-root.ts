/**
 * Where the app is served, with a `/` at its end: `https://host/` or `https://host/loom/`. One build
 * serves any path, so only its scripts know: they lie in `assets/`, while the page may have been
 * asked for under any address.
 */
export const appRoot = import.meta.env.DEV
  ? `${location.origin}/`
  : new URL(/* @vite-ignore */ '..', import.meta.url).href;

/** The path of an address within the app, without a `/` before it: `s`, or empty for the root. */
export function pathInApp({ origin, pathname }: Location): string {
  return (origin + pathname).slice(appRoot.length);
}
