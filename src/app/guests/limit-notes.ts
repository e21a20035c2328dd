/** Notes for an organiser about the limits that a link's document has reached (GUEST13). */
import type { GuestLink } from '../../services/guest-links/links.ts';
import { hasRoom } from '../../services/guest-links/records.ts';
import type { GuestService } from '../../guests/members/service.ts';
import type { PollContent, SheetContent } from '../../services/guest-links/view.ts';
import { formatDate } from '../../ui/format.ts';
import { wholeDay } from '../../ui/wall-dates.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';

function reachNote({ reach, items }: PollContent | SheetContent): string | undefined {
  if (reach === undefined) return undefined;
  if (reach.untilMs !== undefined) return strings.window(formatDate(reach.untilMs, wholeDay));
  return strings.leftOut(reach.more, items.filter(item => !('isOutside' in item)).length);
}

export function limitNotes(session: SpaceSession, service: GuestService, link: GuestLink): string {
  const shown = service.shownBy(link);
  const notes = [
    !hasRoom(session.valuesOf(link.documentId).document) && strings.full,
    shown && reachNote(shown),
    shown?.kind === 'sheet' && shown.lacksReplies && strings.repliesLeftOut,
    shown?.lacksNames && strings.namesLeftOut,
    shown?.kind === 'sheet' && shown.exhausted && strings.exhausted[shown.exhausted],
  ];
  return notes.filter(Boolean).join(' ');
}
