/**
 * Decides what this tab opens, and begins to open it.
 *
 * `/` reopens the last space, and makes one only on the very first visit. `/s#…` is an invitation.
 * `/#/SPACE/PAGE` is a page of a space that this device has. Nothing is made for any other address:
 * someone who was sent it would take an empty space for the right one. All of these lie under the path
 * at which the app is served.
 */
import { decodeLinkFragment, type LinkFragment } from '../../base/space-keys.ts';
import { storedAside } from '../../storage/indexeddb/spaces-aside.ts';
import { programAround, surroundings } from '../../ui/app-browser.ts';
import { hideInvitation, invitationHere, serversInvitedTo, staysHere } from '../sharing/invitation.ts';
import { parseRoute, type Route } from '../session/route.ts';
import { appRoot, pathInApp } from '../session/app-root.ts';
import { gather, type Gathered } from './gather.ts';
import { linkOf } from '../session/page-servers.ts';
import type { TabInTheWay } from '../../space/services/primary-tab.ts';

export type Arrival =
  | { readonly type: 'insecure' }
  | { readonly type: 'bad-link'; readonly reason: Extract<LinkFragment, { ok: false }>['reason'] }
  /** An address of this app that matches no route. */
  | { readonly type: 'nowhere' }
  /** Another app's in-app browser, which stores nothing of ours yet. */
  | {
      readonly type: 'in-program';
      readonly program: string;
      readonly link: string;
      readonly canStay: boolean;
    }
  /** `missing`: what the browser lacks, by the names that people would look up. */
  | { readonly type: 'unsupported'; readonly missing: readonly string[]; readonly link: string }
  | {
      readonly type: 'opening';
      readonly route: Route | undefined;
      readonly isJoiner: boolean;
      /** Opens the same space in another browser. */
      readonly link: string;
      readonly space: Promise<Gathered>;
      /** Resolves when another tab keeps the space's store from being opened. */
      readonly blocked: Promise<TabInTheWay>;
      /** Resolves when a joiner's first requests to the server have been made. */
      readonly underWay: Promise<void>;
    };

export function arrive(): Arrival {
  const { hash, search } = location;
  const isRoot = pathInApp(location) === '';
  const route = parseRoute(hash.slice(1));
  const invitation = route === undefined ? invitationHere(location) : undefined;
  const arrival = arrivalOf(route, invitation);
  // "Open in browser" passes on the address as it is. The program has the link already, since it is
  // in the chat.
  if (arrival.type === 'in-program') return arrival;
  const isBare = isRoot && search + hash === '';
  // Only once the page has begun to connect: this takes the browser some milliseconds.
  if (invitation !== undefined && !isBare) hideInvitation(invitation);
  else if ((!isRoot || search === '?from-server') && arrival.type === 'opening')
    history.replaceState(null, '', appRoot + hash);
  return arrival;
}

function arrivalOf(route: Route | undefined, invitation: string | undefined): Arrival {
  if (!isSecureContext) return { type: 'insecure' };
  // `device.html` is a frame of the playground, from which a host may drop the `.html`.
  const isStart =
    /^(?:index\.html|device(?:\.html)?)?$/.test(pathInApp(location)) && location.hash.length <= 1;
  if (route === undefined && invitation === undefined && !isStart) return { type: 'nowhere' };
  const invited = invitation === undefined ? undefined : decodeLinkFragment(invitation);
  if (invited?.ok === false) return { type: 'bad-link', reason: invited.reason };
  const named = invitation === undefined ? [] : serversInvitedTo();
  const link = invitation === undefined ? location.href : linkOf(invitation, named);
  const missing = missingHere();
  const program = route === undefined && !staysHere() ? programAround(surroundings()) : undefined;
  if (program !== undefined && storedAside().length === 0)
    return { type: 'in-program', program, link, canStay: missing.length === 0 };
  if (missing.length > 0) return { type: 'unsupported', missing, link };
  const { promise: blocked, resolve: block } = Promise.withResolvers<TabInTheWay>();
  const { promise: underWay, resolve: setOff }: PromiseWithResolvers<void> = Promise.withResolvers();
  const space = gather({ invited, named, route, blocked: block, underWay: setOff });
  // start.ts notices the failure and reports it.
  space.catch(() => undefined);
  return { type: 'opening', route, isJoiner: invited !== undefined, link, space, blocked, underWay };
}

/**
 * What can be checked at once. Whether the browser can hold the device's keys shows when they are
 * made. WebRTC is not needed: without it, links go through the server.
 */
function missingHere(): string[] {
  const needed = {
    IndexedDB: 'indexedDB',
    WebSocket: 'WebSocket',
    Workers: 'Worker',
  };
  const missing = Object.entries(needed)
    .filter(([, name]) => !(name in globalThis))
    .map(([label]) => label);
  return 'locks' in navigator ? missing : [...missing, 'Web Locks'];
}
