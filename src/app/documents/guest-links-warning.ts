/** For a dialog that is about to rotate the key. */
import type { DocumentId } from '../../base/ids.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { guestLinkStrings } from './guest-link-strings.ts';

/** Empty if that revokes no guest link. */
export function guestLinksWarning(
  session: Pick<SpaceSession, 'guestLinks' | 'firstPage'> & {
    readonly catalogue: Pick<SpaceSession['catalogue'], 'document'>;
    pageOf(documentId: DocumentId): { text(): string };
  },
): string {
  const linked = new Set(session.guestLinks().map(({ documentId }) => documentId));
  if (linked.size === 0) return '';
  const titles = readCatalogue(session.catalogue.document, session.firstPage)
    .documents.filter(({ documentId }) => linked.has(documentId))
    .map(({ documentId, title }) => quoted(title || titleOf(session.pageOf(documentId).text().split('\n'))));
  return guestLinkStrings.ends(titles);
}
