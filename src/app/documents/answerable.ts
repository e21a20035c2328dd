import { catalogueIdOf, isId, type DocumentId } from '../../base/ids.ts';
import { isAnswerableKind } from '../../base/document-kinds.ts';
import { ownDocumentsPrefix } from '../../guests/own-documents.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { documentHref } from '../session/route.ts';

/**
 * Maintains the list by which the guests' page redirects a writer to the app. A reader can answer only as a
 * guest.
 */
export function listAnswerable(runtime: SpaceRuntime): void {
  const { documents, locks, spaceId } = runtime;
  const catalogue = documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId));
  const key = ownDocumentsPrefix + spaceId;
  let isDue = true;
  const update = (): void => {
    if (!isDue) return;
    isDue = false;
    const entries = catalogue.document.map('documents');
    const ids =
      runtime.replica.isReader || locks.isRemoved ? [] : (entries.keys().filter(isId) as DocumentId[]);
    const routes = ids
      .filter(id => isAnswerableKind(entries.map(id).get('kind')))
      .map(id => documentHref(spaceId, id))
      .join(' ');
    if (routes !== (storedPreference(key) ?? '')) keepChoice(key, routes);
  };
  for (const source of [catalogue, locks]) source.subscribe(() => (isDue = true));
  runtime.use({ tick: update, flush: update });
}
