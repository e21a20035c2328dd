import type { DocumentId } from '../../../base/ids.ts';
import { readBookings, sheetTree, type BookingSheet, type Wish } from '../../../bookings/booking-sheet.ts';
import { keyOf } from '../../../ui/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { GroupSession } from '../../session/group-session.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { Party } from '../agreed.ts';
import { deleterOf } from '../edits.ts';
import type { Items } from '../kind.ts';
import { words } from './words.ts';

/** The sheet, with people's present names. */
export function sheetOf(
  session: SpaceSession,
  documentId: DocumentId,
  directory = directoryOf(session),
): BookingSheet {
  const { document } = session.valuesOf(documentId);
  const { bookables, deleted, wishes } = readBookings(document, documentId);
  return {
    bookables,
    deleted: deleted.map(one => ({
      ...one,
      by: deleterOf(document.tree(sheetTree), one.id, directory) || one.by,
    })),
    wishes: wishes.map(wish => {
      const { name, colour } = directory.resolve({
        deviceId: wish.deviceId,
        name: wish.who,
        colour: wish.colour,
      });
      return { ...wish, who: name, colour };
    }),
  };
}

/** Those whose wish is confirmed, held or still undecided. */
export const partiesOf = (wishes: readonly Wish[], group: GroupSession): Party[] =>
  wishes.flatMap(({ name, deviceId, who, isWithdrawn, isPutAway }) => {
    const state = group.wish(name)?.type;
    const stands = state === undefined ? !isPutAway : state === 'confirmed' || state === 'reserved';
    return stands && !isWithdrawn ? [{ id: name, deviceId, name: who }] : [];
  });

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
