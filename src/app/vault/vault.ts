/** The vault in the app. A chunk that loads with the settings, or if the space has a vault. */
import { decodeKeepFragment } from '../../services/vault/link.ts';
import { linkOf } from '../session/page-servers.ts';
import { invitationHere, serversInvitedTo } from '../sharing/invitation.ts';
import { invalidLink, type Failure, type Remedy } from '../status/failure-strings.ts';
import { strings } from './strings.ts';
import './ws-vault.ts';

export { vaultOf } from './local-vault.ts';

/** The message for a tab that was opened with a keep link, or with the beginning of one. */
export function keepLinkOpened(own: Remedy): Failure {
  const fragment = invitationHere(location) ?? '';
  if (decodeKeepFragment(fragment) === undefined) return invalidLink(own);
  return { ...strings.opened, ways: [{ copy: linkOf(fragment, serversInvitedTo()) }, own] };
}
