/** What other screens need of guest links, without loading their code. */
import { isGuestLinkKind } from '../../base/document-kinds.ts';
import { tell } from '../../ui/tell.ts';
import type { ReplicaSession } from '../session/space-session.ts';
import type { ListedDocument } from './documents-controller.ts';

export { guestLinkStrings } from './guest-link-strings.ts';

export const canHaveGuests = (session: ReplicaSession, { kind }: ListedDocument): boolean =>
  !session.isReader && isGuestLinkKind(kind);

/** Opens Share with that document's guest link chosen. */
export const openGuestLink = (host: HTMLElement, document: ListedDocument): void =>
  tell(host, 'guest-link-pressed', document);

declare global {
  interface HTMLElementEventMap {
    'guest-link-pressed': CustomEvent<ListedDocument>;
  }
}
