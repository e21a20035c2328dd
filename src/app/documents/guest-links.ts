/** What other screens need of guest links, without loading their code. */
import { isGuestLinkKind } from '../../base/document-kinds.ts';
import { tell } from '../../ui/tell.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import type { ReplicaSession, SpaceSession } from '../session/space-session.ts';
import type { ListedDocument } from './documents-controller.ts';
import { guestLinkStrings } from './guest-link-strings.ts';
import { quoted } from '../../ui/quote-strings.ts';

export { guestLinkStrings };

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

/** For a dialog that is about to rotate the key. Empty if that revokes no guest link. */
export function guestLinksWarning(
  session: Pick<SpaceSession, 'guestLinks' | 'firstPage'> & {
    readonly catalogue: Pick<SpaceSession['catalogue'], 'document'>;
    pageOf(documentId: ListedDocument['documentId']): { text(): string };
  },
): string {
  const linked = new Set(session.guestLinks().map(({ documentId }) => documentId));
  if (linked.size === 0) return '';
  const titles = readCatalogue(session.catalogue.document, session.firstPage)
    .documents.filter(({ documentId }) => linked.has(documentId))
    .map(({ documentId, title }) => quoted(title || titleOf(session.pageOf(documentId).text().split('\n'))));
  return guestLinkStrings.ends(titles);
}
