/** Templates for new documents. A document does not record which template it came from. */
import type { DocumentId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { addCard, beginBoard, readBoard } from '../../workspace/model/board.ts';
import { beginPoll, setSeveral, addAnswer } from '../../workspace/model/poll.ts';
import { spanText } from '../../base/time-span.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import { strings } from './template-strings.ts';
import { dateOf } from '../../ui/format.ts';
import { viewerZone } from '../../ui/today.ts';

export interface Template {
  readonly id: string;
  readonly label: string;
  readonly about: string;
  readonly kind: DocumentKind;
  /** Fills a new document. Returns its title, or none for a page, which shows its first line. */
  readonly begin: (session: SpaceSession, documentId: DocumentId, now: Date) => string;
}

function page(text: (now: Date) => string): Template['begin'] {
  return (session, documentId, now) => {
    session.pageOf(documentId).replace(0, 0, text(now));
    return '';
  };
}

/** The next Saturdays and Sundays, not including today. */
export function nextWeekendDays(now: Date, count: number): Date[] {
  const days: Date[] = [];
  for (let ahead = 1; days.length < count; ahead++) {
    const day = new Date(now.getFullYear(), now.getMonth(), now.getDate() + ahead, 12);
    if (day.getDay() % 6 === 0) days.push(day);
  }
  return days;
}

export const templates: readonly Template[] = [
  {
    id: 'meeting',
    label: strings.meeting.label,
    about: strings.meeting.about,
    kind: 'page',
    begin: page(now => strings.meeting.text(dateOf(now))),
  },
  {
    id: 'packing',
    label: strings.packing.label,
    about: strings.packing.about,
    kind: 'page',
    begin: page(() => strings.packing.text),
  },
  {
    id: 'sprint',
    label: strings.sprint.label,
    about: strings.sprint.about,
    kind: 'board',
    begin: (session, documentId) => {
      session.valuesOf(documentId).transact(document => {
        beginBoard(document, [
          strings.sprint.ideas,
          strings.sprint.next,
          strings.sprint.doing,
          strings.sprint.review,
          strings.sprint.done,
        ]);
        const [ideas] = readBoard(document).columns;
        if (ideas !== undefined) addCard(document, ideas.id, strings.sprint.firstCard);
      });
      return strings.sprint.title;
    },
  },
  {
    id: 'dates',
    label: strings.dates.label,
    about: strings.dates.about,
    kind: 'poll',
    begin: (session, documentId, now) => {
      session.valuesOf(documentId).transact(document => {
        beginPoll(document, 'votes', []);
        for (const day of nextWeekendDays(now, 6)) {
          const span = {
            startMs: new Date(day).setHours(0),
            endMs: new Date(day).setHours(24),
            zone: viewerZone(),
            isAllDay: true,
          };
          addAnswer(document, spanText(span), span);
        }
        setSeveral(document, true);
      });
      return strings.dates.title;
    },
  },
];
