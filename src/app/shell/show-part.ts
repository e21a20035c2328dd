import type { DocumentId } from '../../base/ids.ts';
import { cardOf, headingOf, partOf } from '../links/targets.ts';
import type { DocumentElement } from '../documents/kind.ts';
import type { WsPage } from '../page/ws-page.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { tell } from '../../ui/tell.ts';
import { linkStrings } from '../links/strings.ts';
import { documentHref } from '../session/route.ts';

interface Frame extends HTMLElement {
  readonly session: SpaceSession | undefined;
  readonly shown: DocumentId | undefined;
  readonly page: WsPage | null;
  readonly screen: DocumentElement | null;
}

/** If the address names a card that has moved to another board, goes there and returns true. */
export function followCard({ session }: Frame, documentId: DocumentId, part: string): boolean {
  const now = session && partOf(session, documentId, part);
  if (session === undefined || now === undefined || now.documentId === documentId) return false;
  location.replace(documentHref(session.spaceId, now.documentId, now.part));
  return true;
}

/** Scrolls to the heading, or opens the card, that a link names. If that is gone, it says so. */
export function showPart(frame: Frame, documentId: DocumentId, part: string): void {
  const { session, shown, page, screen } = frame;
  if (session === undefined || shown !== documentId || followCard(frame, documentId, part)) return;
  if (page === null) {
    const card = cardOf(session, documentId, part);
    if (card === undefined) tell(frame, 'remark-made', linkStrings.cardGone);
    else screen?.reveal?.(card.key, true);
    return;
  }
  const heading = headingOf(session, documentId, part);
  page.scrollToPlace({ at: heading?.from ?? 0, belowPx: 48 });
  if (heading === undefined) tell(frame, 'remark-made', linkStrings.headingGone);
}
