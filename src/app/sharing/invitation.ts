/**
 * Holds an invitation until this device has opened its space.
 *
 * Its secret leaves the address in the page's first task. But a person may reload a moment later, or try
 * again after the disk has failed, and then an address that names no space would not help them. So the
 * invitation waits in the state of the tab's history entry. That state outlives a reload, a crash and a
 * refused storage; it belongs to this entry alone, is shown nowhere and sent to nobody. (sessionStorage
 * belongs to the whole tab: if two invitations were opened one after the other, both entries would find the
 * second.) Once there is something to read, `DocumentsController` replaces the address with that of the page.
 */
import { queryOf, serversInQuery } from '../../net/webrtc/server-addresses.ts';
import { appRoot, pathInApp } from '../session/app-root.ts';

interface EntryState {
  /** The fragment of its link. */
  readonly invitation?: string;
  /** The id of the document that its link leads to. */
  readonly document?: string | undefined;
  /** The query of its link, if that names servers. */
  readonly query?: string;
  /** The user was warned that this is an in-app browser, and continues in it. */
  readonly stays?: boolean;
}

/** An entry's state may hold anything: another page of this origin may have written it. */
function entryState(): EntryState {
  const state: unknown = history.state;
  return typeof state === 'object' && state !== null ? state : {};
}

/**
 * The fragment of the invitation that this tab was opened with; empty if the link has lost it.
 * Undefined: the tab was not opened with an invitation.
 */
export function invitationHere(address: Location): string | undefined {
  const { hash, search } = address;
  // A page's address, or what is left of one.
  if (hash.startsWith('#/')) return undefined;
  // What follows does not belong to the link: a full stop, or the bracket around it.
  if (hash.length > 1) return /^[\w-]*/.exec(hash.slice(1))?.[0];
  if (/^s(?![a-z])/i.test(pathInApp(address)) || serversInQuery(search).length > 0) return '';
  const { invitation } = entryState();
  return typeof invitation === 'string' ? invitation : undefined;
}

/** The servers that this tab's invitation names in its query. */
export function serversInvitedTo(): string[] {
  const { query } = entryState();
  return serversInQuery(location.search || (typeof query === 'string' ? query : ''));
}

/** The document that this tab's invitation names after its secret. */
export const documentInvitedTo = (): string | undefined =>
  /^#[\w-]+\/(\w{32})/.exec(location.hash)?.[1] ?? entryState().document;

/** Takes the invitation out of the address. */
export function hideInvitation(invitation: string | undefined, stays = staysHere()): void {
  const query = queryOf(serversInvitedTo());
  const state: EntryState = {
    ...(invitation === undefined ? {} : { invitation, document: documentInvitedTo() }),
    ...(query === '' ? {} : { query }),
    ...(stays ? { stays } : {}),
  };
  history.replaceState(state, '', appRoot);
}

/** Whether the person goes on in a browser that the app warned them about. */
export function staysHere(): boolean {
  return entryState().stays === true;
}

/** Opens in this browser, all the same, what the tab was opened with. */
export function stayHere(): void {
  hideInvitation(invitationHere(location), true);
  location.reload();
}
