/** What an erasure of history changes for guests: it ends their links, and deletes what they have withdrawn (GUEST12). */
import { isAnswerableKind } from '../../base/document-kinds.ts';
import type { DescribedKind } from '../../base/stored-keys.ts';
import type { Document } from '../../crdt/document/document.ts';
import { deleteSecrets, guestLinksMap } from './links.ts';
import { copyName, dropReplies, readGuests } from './records.ts';

/**
 * The transactions for one document, after the names in requests for deleted slots are gone. `isAffected` chooses
 * links and guests by their ids.
 */
export function guestErasures(
  document: Document,
  kind: DescribedKind | undefined,
  isAffected: (id: string) => boolean = () => true,
): (() => void)[] {
  if (kind === 'catalogue')
    return document
      .map(guestLinksMap)
      .keys()
      .filter(isAffected)
      .map(id => () => deleteSecrets(document, id));
  if (!isAnswerableKind(kind)) return [];
  const [requests, waiting] = [document.map('wishes'), document.map('waiting')];
  // The ids of a guest's requests begin with the guest's, and that of a waiting entry with its request's.
  const byGuest = (keys: readonly string[]) => Map.groupBy(keys, key => key.slice(0, 32));
  const [requestsOf, entriesOf] = [byGuest(requests.keys()), byGuest(waiting.keys())];
  return readGuests(document)
    .filter(({ id }) => isAffected(id))
    .map(guest => () => {
      const [own = [], entries = []] = [requestsOf.get(guest.id), entriesOf.get(guest.id)];
      copyName(document, guest, own, entries);
      const nameless = [
        ...own.filter(id => !requests.map(id).has('who')),
        ...entries.filter(id => !waiting.map(id).has('who')).map(id => id.replace(/\.\w+$/, '')),
      ];
      dropReplies(document, guest, nameless);
    });
}
