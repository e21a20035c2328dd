/** Describes a booking sheet's items to the code that all kinds of document share (`Items` in ../kind.ts). */
import type { DocumentId } from '../../../base/ids.ts';
import { sheetTree, type BookingSheet, requestsFor } from '../../../services/bookings/booking-sheet.ts';
import { keyOf } from '../../../base/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { Party } from '../../../workspace/model/agreed.ts';
import type { Items } from '../kind.ts';
import { readSheet, partiesOf, slotFacts, waitersIn } from '../../../workspace/model/sheet.ts';
import { slotFields } from '../../../workspace/model/fields.ts';
import { nodeOf } from '../../../workspace/model/edits.ts';
import { describeShown } from '../shown-fields.ts';

/** The sheet, with people's present names. */
export function sheetOf(
  session: ContentSession,
  documentId: DocumentId,
  directory = directoryOf(session),
): BookingSheet {
  return readSheet(session.valuesOf(documentId).document, documentId, directory, session.group);
}

export const waitersOn = (session: ContentSession, documentId: DocumentId) =>
  waitersIn(session.valuesOf(documentId).document, documentId, session.group, directoryOf(session));

export const factsOn = (session: ContentSession, documentId: DocumentId, sheet: BookingSheet) =>
  slotFacts(sheet, waitersOn(session, documentId), session.group);

/** Reads no other slots, since a series asks for each of its own. */
function parties(session: ContentSession, documentId: DocumentId, key: string | undefined): Party[] {
  const [{ document }, directory] = [session.valuesOf(documentId), directoryOf(session)];
  const waiters = waitersIn(document, documentId, session.group, directory).filter(
    ({ resource }) => key === undefined || resource.endsWith(`/${key}`),
  );
  return [
    ...partiesOf(requestsFor(document, documentId, nodeOf(key)), session.group).map(party => ({
      ...party,
      name: directory.resolve({ ...party, colour: 1 }).name,
    })),
    ...waiters.map(({ name, deviceId, who }) => ({ id: name, deviceId, name: who })),
  ];
}

export const items: Items = {
  tree: sheetTree,
  agreed: { verb: 'booked', parties },
  contents(session, documentId, node) {
    const sheet = sheetOf(session, documentId);
    const slot = [...sheet.deleted, ...sheet.slots].find(({ key }) => key === keyOf(node));
    return slot ? describeShown(slotFields, factsOn(session, documentId, sheet)(slot)) : [];
  },
};
