/** What a browser stores beside the log can quote erased text too (ERASE21). */

import { type DocumentId, isId } from '../../base/ids.ts';
import { removeDrafts } from '../../ui/drafts.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { forgetDeletedQuote } from '../comments/comment-drafts.ts';
import { newsOf } from '../news/news.ts';
import type { DocumentsSession, ReplicaSession, SpaceSession } from '../session/space-session.ts';
import { browserStores, removeKeys, type BrowserStore } from '../../storage/indexeddb/browser-stores.ts';
import { ignoreExpected } from '../../space/runtime/failures.ts';

type Cleaner = (session: SpaceSession, store: BrowserStore) => void;

const cleaners: Readonly<Record<NonNullable<BrowserStore['quotes']>, Cleaner | undefined>> = {
  log: undefined,
  undo: forgetUndo,
  news: session => newsOf(session).forgetErased(),
  drafts: forgetDrafts,
  filters: ({ spaceId }, store) => forgetKeys(store, spaceId),
};

/** Call it once the device has erased its own log. Idempotent. */
export function forgetErased(session: SpaceSession): void {
  const { gate } = session.replica;
  if (gate === undefined || gate.isBehind) return;
  const doneKey = `peerloom/erased/${session.spaceId}`;
  const isDone = storedPreference(doneKey) === String(gate.generation);
  // Each tab has its own session storage. The rest is cleaned once for all.
  for (const store of browserStores)
    if (store.quotes !== undefined && (!isDone || store.kind === 'sessionStorage'))
      cleaners[store.quotes]?.(session, store);
  if (!isDone) keepChoice(doneKey, String(gate.generation));
}

/** The undo stacks that earlier replicas of this tab have stored for a reload. */
function forgetUndo({ spaceId, replica }: ReplicaSession, store: BrowserStore): void {
  forgetKeys(store, spaceId, key => key.endsWith(replica.replicaId));
}

function forgetKeys(...keys: Parameters<typeof removeKeys>): void {
  try {
    removeKeys(...keys);
  } catch (error) {
    // A browser that denies storage has none.
    ignoreExpected(error);
  }
}

function forgetDrafts(session: DocumentsSession): void {
  const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
  for (const id of [
    session.firstPage,
    ...session.catalogue.document.map('documents').keys().filter(isId),
  ] as DocumentId[])
    if (documents.some(({ documentId }) => documentId === id))
      forgetDeletedQuote(id, () => session.pageOf(id).text());
    else removeDrafts(id);
}
