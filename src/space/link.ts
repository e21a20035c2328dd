/**
 * Links of spaces, as the app shares them: an address of the app, and after its `#` the secret,
 * which no server sees.
 */
import { nobleCrypto } from '../base/crypto.ts';
import type { SpaceId } from '../base/ids.ts';
import { decodeLinkFragment, spaceKeysOf, type SpaceLink } from '../base/space-keys.ts';
import { queryOf, serverBeside, serversOfLink } from '../net/webrtc/server-addresses.ts';
import { decodeKeepFragment } from '../services/vault/link.ts';
import { OpenFailure } from './open-failure.ts';

/** Reads a whole link, or what follows its `#`, with or without the `#`. */
export function invitationOf(link: string): SpaceLink {
  const fragment = link.slice(link.indexOf('#') + 1).trim();
  const read = decodeLinkFragment(fragment);
  if (read.ok) return read;
  throw new OpenFailure(read.reason === 'malformed' || decodeKeepFragment(fragment) ? 'link' : 'newer-link');
}

/** @internal */
export function spaceIdOfLink(link: string): SpaceId {
  const { secret, locked } = invitationOf(link);
  return locked?.spaceId ?? spaceKeysOf(nobleCrypto, secret).spaceId;
}

/** The link opens the app at the address of the first signaling server, and names the others. */
export function linkOf(fragment: string, [first, ...others]: readonly string[]): string {
  if (first === undefined) return `#${fragment}`;
  const { origin, pathname } = new URL(first);
  const app = origin.replace(/^ws/, 'http') + (/^(.*\/)signal$/.exec(pathname)?.[1] ?? '/');
  return `${app}s${queryOf(others.filter(url => url !== serverBeside(app)))}#${fragment}`;
}

/** The same invitation at the address of another app. Its query names the servers. */
export function linkAt(appUrl: string, link: string, servers: readonly string[]): string {
  const url = new URL(appUrl);
  if (url.searchParams.has('via')) url.searchParams.delete('via');
  const via = queryOf(servers);
  url.search += url.search === '' ? via : via.replace('?', '&');
  url.hash = link.slice(link.indexOf('#'));
  return url.href;
}

/** The signaling servers that a whole link names, for `signaling`. None if it is no such link. */
export function serversOf(link: string): string[] {
  return /^\s*https?:/i.test(link) && URL.canParse(link) ? serversOfLink(new URL(link)) : [];
}
