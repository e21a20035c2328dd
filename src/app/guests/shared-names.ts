import type { DocumentId } from '../../base/ids.ts';
import { readGuests, sharedNames } from '../../services/guest-links/records.ts';
import { directoryOf } from '../people/directory.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';

/** Empty if every guest's name is their own. */
export function sharedNamesNote(session: SpaceSession, documentId: DocumentId): string {
  const guests = readGuests(session.valuesOf(documentId).document);
  const members = guests.length === 0 ? [] : directoryOf(session).everyone();
  const names = sharedNames(
    guests,
    members.map(({ name }) => name),
  );
  return names.length === 0 ? '' : strings.sharedNames(names);
}
