/** A page on `localhost` hands out links at the address that its server has for phones (`--lan`). */
import { publicAddressHeader } from '../../net/signaling.ts';
import { appRoot } from './app-root.ts';

/** What links into this app begin with. Those of a playground's device lead to its own page, which runs nowhere else. */
export const linkRoot =
  appRoot + (document.querySelector<HTMLMetaElement>('meta[name=peerloom-links]')?.content ?? '');
let publicRoot = linkRoot;

/** Whether no other device can open this link, no matter who gets it. */
export const isLocalOnly = (link: string): boolean =>
  /(?:^|\.)localhost$|^\[::1\]$|^127\./.test(new URL(link).hostname);

/** A link into this app, as other devices can open it. */
export const forOthers = (link: string): string =>
  link.startsWith(appRoot) ? publicRoot + link.slice(appRoot.length) : link;

/** Asks the server, since the page may be an offline copy from before it had that option. Without an answer, nothing changes. */
export async function findPublicRoot(): Promise<void> {
  if (!isLocalOnly(appRoot) || linkRoot !== appRoot) return;
  const request = {
    method: 'HEAD',
    cache: 'no-store',
    redirect: 'manual',
    signal: AbortSignal.timeout(2000),
  } as const;
  const answer = await fetch(appRoot, request).catch(() => undefined);
  if (answer?.ok === true) publicRoot = answer.headers.get(publicAddressHeader) ?? appRoot;
}
