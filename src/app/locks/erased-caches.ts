/** What a browser stores beside the log can quote erased text too (ERASE21). */

import { type DocumentId, isId } from '../../base/ids.ts';
import { removeDrafts } from '../../ui/drafts.ts';
import { keepChoice, keptChoice } from '../../ui/kept-choice.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { forgetDeletedQuote } from '../comments/comment-drafts.ts';
import { newsOf } from '../news/news.ts';
import type { SpaceSession } from '../session/space-session.ts';

/** Call it once the device has moved. It may be repeated. */
export function forgetErased(session: SpaceSession): void {
  const { spaceId, runtime } = session;
  const { gate, replicaId = '' } = runtime?.replica ?? {};
  if (gate === undefined || gate.isBehind) return;
  try {
    // The undo stacks that this tab has stored for a reload.
    for (const key of Object.keys(sessionStorage))
      if (key.startsWith(`peerloom/undo/${spaceId}`) && !key.endsWith(replicaId))
        sessionStorage.removeItem(key);
  } catch {
    // Without storage there are none.
  }
  const doneKey = `peerloom/erased/${spaceId}`;
  if (keptChoice(doneKey) === String(gate.generation)) return;
  newsOf(session).dismiss(({ type }) => type !== 'notice');
  const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
  for (const id of [
    session.firstPage,
    ...session.catalogue.document.map('documents').keys().filter(isId),
  ] as DocumentId[])
    if (documents.some(({ documentId }) => documentId === id))
      forgetDeletedQuote(id, () => session.pageOf(id).text());
    else removeDrafts(id);
  keepChoice(doneKey, String(gate.generation));
}
