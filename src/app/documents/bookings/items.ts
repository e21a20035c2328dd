import type { DocumentId } from '../../../base/ids.ts';
import { sheetTree, type BookingSheet } from '../../../bookings/booking-sheet.ts';
import { keyOf } from '../../../ui/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { Party } from '../../../workspace/model/agreed.ts';
import type { Items } from '../kind.ts';
import { words } from './words.ts';
import { readSheet, partiesOf } from '../../../workspace/model/sheet.ts';

/** The sheet, with people's present names. */
export function sheetOf(
  session: SpaceSession,
  documentId: DocumentId,
  directory = directoryOf(session),
): BookingSheet {
  return readSheet(session.valuesOf(documentId).document, documentId, directory);
}

function parties(session: SpaceSession, documentId: DocumentId, key: string | undefined): Party[] {
  const { wishes } = sheetOf(session, documentId);
  return partiesOf(
    wishes.filter(({ resource }) => key === undefined || resource.endsWith(`/${key}`)),
    session.group,
  );
}

export const items: Items = {
  tree: sheetTree,
  agreed: { verb: words.verb, parties },
  contents(session, documentId, node) {
    const names = new Set(parties(session, documentId, keyOf(node)).map(({ name }) => name));
    return names.size === 0 ? [] : [words.bookedBy([...names])];
  },
};
