/** Opens an invitation where there is no address bar, as in an app on the home screen. */
import { decodeLinkFragment } from '../../base/space-keys.ts';
import { queryOf, serversOfLink } from '../../net/webrtc/server-addresses.ts';
import { appRoot } from '../session/app-root.ts';
import { linkRoot } from '../session/public-root.ts';

/** The invitation in `text` at this app's own address: another origin has other storage. Undefined: there is none. */
export function addressOfInvitation(text: string): string | undefined {
  // A playground's link opens only in a playground.
  if (text.includes('/device.html?') && linkRoot === appRoot) return undefined;
  // Such as the link that adds this device to a person.
  const [route] = /#\/settings\/[\w/]+/.exec(text) ?? [];
  if (route !== undefined) return route;
  const [link = '', secret = ''] = /https?:\/\/[^\s#]+#([\w-]+)(?:\/\w{32})?/i.exec(text) ?? [];
  const read = decodeLinkFragment(secret);
  if (!URL.canParse(link) || (!read.ok && read.reason === 'malformed')) return undefined;
  const url = new URL(link);
  return `${linkRoot}s${url.origin === location.origin ? url.search : queryOf(serversOfLink(url))}${url.hash}`;
}
