import type { DocumentId } from '../../base/ids.ts';
import { cardOf, headingOf } from '../links/targets.ts';
import type { DocumentElement } from '../documents/kind.ts';
import type { WsPage } from '../page/ws-page.ts';
import type { SpaceSession } from '../session/space-session.ts';

interface Frame {
  readonly session: SpaceSession | undefined;
  readonly shown: DocumentId | undefined;
  readonly page: WsPage | null;
  readonly screen: DocumentElement | null;
}

/** Scrolls to the heading, or opens the card, that a link names. Without such a heading, the page shows its top. */
export function showPart(
  { session, shown, page, screen }: Frame,
  documentId: DocumentId,
  part: string,
): void {
  if (session === undefined || shown !== documentId) return;
  if (page === null) screen?.reveal?.(cardOf(session, documentId, part)?.key ?? '', true);
  else page.scrollToPlace({ at: headingOf(session, documentId, part)?.from ?? 0, belowPx: 48 });
}
