/** Selects the entries of the Review panel that this person is asked to review. */
import { openEntries } from '../../workspace/merge/open-entries.ts';
import { quoteRivals } from '../../workspace/merge/rivals.ts';
import { joinDisplaced } from '../../workspace/merge/tables/displaced-text.ts';
import { readReview, type ReviewEntry } from '../../workspace/model/review.ts';
import type { ContentSession } from '../session/space-session.ts';

export function entriesFor(session: ContentSession): readonly ReviewEntry[] {
  if (session.isReader) return [];
  const own = session.devicesOfPerson(session.deviceId);
  const entries = readReview(session.catalogue.document).filter(
    ({ type, to }) => type !== 'notice' && (to === undefined || own.includes(to)),
  );
  return quoteRivals(session, joinDisplaced(session, openEntries(session, entries)));
}
