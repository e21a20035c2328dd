/**
 * This page's signaling servers: its own server, and those that the server was started with (`--also`) and
 * wrote into the page. Static files (`--static`) have no server of their own.
 */
import { queryOf, serverBeside } from '../../net/webrtc/server-addresses.ts';
import { appRoot } from './app-root.ts';
import { forOthers } from './public-root.ts';

const setting = document.querySelector<HTMLMetaElement>('meta[name="peerloom-signaling"]');
const isStatic = setting?.dataset.static !== undefined;
const own = isStatic ? [] : [serverBeside(appRoot)];
const listed = [...own, ...(setting?.content.match(/\S+/g) ?? [])];

/**
 * Whether this page can open a socket there. A served page's Content Security Policy allows only the servers
 * that its operator has named. And a browser throws if a page over https asks another computer for `ws:`.
 */
export function canJoin(url: string): boolean {
  const isMixed = location.protocol === 'https:' && /^ws:\/\/(?!(?:localhost|127\.0\.0\.1)[:/])/.test(url);
  return !isMixed && (isStatic || listed.includes(url));
}

/** The page's servers, and those of `named` that it can join. */
export function pageServers(named: readonly string[] = []): string[] {
  return [...new Set([...listed, ...named])].filter(canJoin);
}

/** All but the server that this page came from. */
export function othersAmong(servers: readonly string[]): string[] {
  return servers.filter(url => !own.includes(url));
}

/** The invitation with this fragment. A host of plain files has nothing at `s`. */
export function linkOf(fragment: string, named?: readonly string[]): string {
  return `${forOthers(appRoot)}${isStatic ? '' : 's'}${queryOf(othersAmong(pageServers(named)))}#${fragment}`;
}
