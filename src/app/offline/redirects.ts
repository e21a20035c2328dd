/**
 * Detects server redirects. The service worker answers before the server is asked, so the page has to find
 * out itself that it would be redirected.
 */
import { appRoot } from '../session/app-root.ts';

/** The service worker lets the server answer this address. It has no fragment, which a redirect would carry along. */
export const fromServerHref = `${appRoot}?from-server`;

/** Browsers do not tell a page to which other origin it is sent. */
export type Redirect =
  | { readonly type: 'none' | 'elsewhere' | 'sign-in' }
  | { readonly type: 'within'; readonly href: string };

/** The service worker answers only GET. */
const ask = (options: RequestInit): Promise<Response | undefined> =>
  fetch(appRoot, { method: 'HEAD', cache: 'no-store', headers: { accept: 'text/html' }, ...options }).catch(
    () => undefined,
  );

/** Undefined if the server does not answer. */
export async function findRedirect(): Promise<Redirect | undefined> {
  const first = await ask({ redirect: 'manual' });
  if (first === undefined) return undefined;
  if (first.type !== 'opaqueredirect')
    return { type: [401, 403].includes(first.status) ? 'sign-in' : 'none' };
  const last = await ask({ mode: 'same-origin' });
  if (last === undefined) return { type: 'elsewhere' };
  // Following one that leads back to this page would never end.
  const opened = performance.getEntriesByType('navigation').map(({ name }) => name);
  const isThisPage = [appRoot, `${appRoot}index.html`, ...opened].some(
    href => new URL(href).pathname === new URL(last.url).pathname,
  );
  return isThisPage ? { type: 'none' } : { type: 'within', href: last.url };
}
