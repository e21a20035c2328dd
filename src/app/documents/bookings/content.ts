import type { DocumentId } from '../../../base/ids.ts';
import { setOfflineSignUp } from '../../../services/bookings/held-tickets.ts';
import { questionOf, sharedQuestionKey } from '../../../services/bookings/sign-up.ts';
import { replyReader } from '../../../guests/members/guest-requests.ts';
import { viewerZone } from '../../../base/time-span.ts';
import { descriptionOf } from '../../../workspace/model/description.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { words } from './strings.ts';
import { literal } from '../../../workspace/export/literal.ts';
import { type Table, markdownTable } from '../../../workspace/export/tables.ts';
import {
  addBookable,
  confirmedOf,
  shownState,
  type Bookable,
} from '../../../services/bookings/booking-sheet.ts';
import { slotEdits } from '../../../services/bookings/dated-slots.ts';
import { spanAsJson } from '../dates/json.ts';
import { askedWords, requestsOf, seatOf, exportedWording } from './requests.ts';
import { sheetOf, factsOn, waitersOn } from './items.ts';
import {
  bookingsAsMarkdown,
  type Taking,
  takingsOf,
  sheetTables,
} from '../../../workspace/export/sheet-export.ts';
import {
  columnsOf,
  describe,
  searchable,
  slotFields,
  slotValueFields,
} from '../../../workspace/model/fields.ts';
import { showSpan, shownTitle, fullTitle } from '../dates/local-dates.ts';
import type { PagesBy, Upcoming } from '../kind.ts';
import { isOpen, isPast } from '../../../workspace/model/sheet.ts';
import { limitOf, setLimit } from '../../../workspace/model/allowance.ts';
import { fieldWords } from '../field-strings.ts';
import { shownFields } from '../shown-fields.ts';
import { pickSlotValues } from '../../../services/bookings/slot-values.ts';

export { items } from './items.ts';

export function begin(values: ValuesSession): void {
  values.transact(document => setOfflineSignUp(document, false));
}

export function copy(session: SpaceSession, from: DocumentId, to: DocumentId): void {
  const { bookables } = sheetOf(session, from);
  const values = session.valuesOf(to);
  values.transact(setLimit(limitOf(session.valuesOf(from).document)));
  for (const key of ['description', 'question', sharedQuestionKey]) {
    const text = session.valuesOf(from).document.root.get(key);
    if (text !== undefined) values.transact(({ root }) => void root.set(key, text));
  }
  begin(values);
  const pooled = bookables.flatMap(slot =>
    slot.pool && slot.when ? { ...slot.when, values: pickSlotValues(slot) } : [],
  );
  for (const one of bookables)
    if (!one.pool || !one.when) values.transact(document => void addBookable(document, one));
  for (const edit of slotEdits(pooled, 1, true)) values.transact(edit);
}

export function asMarkdown(session: SpaceSession, documentId: DocumentId, title: string): string {
  const sheet = sheetOf(session, documentId);
  if (session.isReader) {
    const lines = requestsOf(sheet, session.group).flatMap(one => [
      `- ${literal(one.bookable.title) || 'Untitled'}: ${literal(askedWords(one, exportedWording))}`,
      ...describe<Bookable>(slotValueFields, one.bookable).map(text => `  - ${literal(text)}`),
    ]);
    return `${[`# ${literal(title)}`, '', ...lines].join('\n')}\n`;
  }
  const wished = new Map(sheet.wishes.map(wish => [wish.name, wish]));
  return bookingsAsMarkdown(
    title,
    sheet,
    bookable => confirmedOf(session.group, bookable, name => wished.get(name)),
    factsOn(session, documentId, sheet),
  );
}
export function asTables(session: SpaceSession, documentId: DocumentId): readonly Table[] {
  const sheet = sheetOf(session, documentId);
  const requests = requestsOf(sheet, session.group).flatMap(({ bookable, wishes }) =>
    wishes.map(wish => {
      const asked = wish.wallMs === undefined ? undefined : new Date(wish.wallMs);
      return [bookable.title, seatOf(bookable, wish), wish.who, asked];
    }),
  );
  const [free, bookings] = sheetTables(
    sheet,
    session.group,
    session.isReader ? undefined : factsOn(session, documentId, sheet),
  );
  return [
    free,
    ...(session.isReader
      ? [{ name: 'Requests', head: ['What', 'Place', 'Name', 'Requested'], rows: requests }]
      : []),
    bookings,
  ];
}

export function asJson(session: SpaceSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const sheet = sheetOf(session, documentId);
  const factsOf = factsOn(session, documentId, sheet);
  const bookings = requestsOf(sheet, session.group).map(({ bookable, wishes }) => {
    const { title, kind, places } = bookable;
    const takings = takingsOf(session.group, sheet, bookable);
    const those = (wanted: Taking['state']) =>
      takings
        .filter(({ state }) => state === wanted)
        .map(({ place = 1, name, wallMs }) => ({
          place,
          name,
          ...(wallMs === undefined ? {} : { asked: new Date(wallMs).toISOString() }),
        }));
    const requests = wishes.map(wish => ({ place: seatOf(bookable, wish), name: wish.who }));
    // A reader does not learn what is held: those are among the requests.
    const open = session.isReader ? { requests } : { held: those('held') };
    const { requested, waiting } = factsOf(bookable);
    return {
      title,
      kind,
      places,
      ...spanAsJson(bookable.when),
      ...pickSlotValues(bookable),
      confirmed: those('confirmed'),
      ...open,
      ...(requested.length > 0 && !session.isReader && { requested }),
      ...(waiting.length > 0 && { waiting }),
    };
  });
  const description = descriptionOf(session.valuesOf(documentId).document);
  return { bookings, ...(description && { description }) };
}

export function partsOf(session: SpaceSession, documentId: DocumentId): Part[] {
  const sheet = sheetOf(session, documentId);
  const factsOf = factsOn(session, documentId, sheet);
  return sheet.bookables.map(slot => ({
    key: slot.key,
    from: 0,
    text: [fullTitle(slot), ...searchable(shownFields(slotFields), factsOf(slot))].join(' · '),
  }));
}

/** A grid, in which a free slot has an empty cell to write in. */
export function asPaper(
  session: SpaceSession,
  documentId: DocumentId,
  title: string,
  pagesBy?: PagesBy,
): string {
  const sheet = sheetOf(session, documentId);
  const factsOf = factsOn(session, documentId, sheet);
  const { document } = session.valuesOf(documentId);
  const limit = limitOf(document);
  const replyTo = replyReader(document);
  const replies = new Map<string, string[]>();
  for (const wish of sheet.wishes.filter(one => isOpen(one, session.group))) {
    const { text } = replyTo(wish.name);
    if (text !== '')
      replies.set(wish.resource, [
        ...(replies.get(wish.resource) ?? []),
        words.question.reply(wish.who, text),
      ]);
  }
  const pages = new Map<string, Bookable[]>();
  for (const slot of sheet.bookables) {
    const { heading } = onPage(slot, pagesBy);
    if (pages.get(heading)?.push(slot) === undefined) pages.set(heading, [slot]);
  }
  if (pages.size === 0) pages.set('', []);
  // Each level-1 heading starts a page (print.css).
  const pageOf = ([heading, slots]: [string, Bookable[]]): string => {
    const { head, cells } = columnsOf(shownFields(slotFields), slots.map(factsOf), [
      fieldWords.label('Booked by'),
    ]);
    const hasReplies = slots.some(({ resource }) => replies.has(resource));
    const rows = slots.map(slot => [
      onPage(slot, pagesBy).row,
      ...cells(factsOf(slot)),
      ...(hasReplies ? [replies.get(slot.resource)?.join('; ') ?? ''] : []),
    ]);
    return [
      `# ${literal(heading || title)}`,
      heading && literal(title),
      literal(descriptionOf(document)),
      limit === 0 ? '' : words.limit.line(limit, limit),
      markdownTable({
        head: [
          pagesBy === 'name' && slots[0]?.when ? words.lists.when : words.lists.what,
          ...head,
          ...(hasReplies ? [questionOf(document) || words.lists.replies] : []),
        ],
        rows,
      }).join('\n'),
    ]
      .filter(Boolean)
      .join('\n\n');
  };
  const sorted = pagesBy === 'name' ? [...pages].sort(([a], [b]) => a.localeCompare(b)) : [...pages];
  return sorted.map(pageOf).join('\n\n');
}

/** A slot's title, divided between its page and its row. */
function onPage(slot: Bookable, pagesBy: PagesBy | undefined): { heading: string; row: string } {
  const { when } = slot;
  if (when === undefined || pagesBy === undefined)
    return { heading: pagesBy === 'name' ? slot.title : '', row: shownTitle(slot) };
  if (pagesBy === 'name')
    return { heading: when.label, row: shownTitle({ ...slot, when: { ...when, label: '' } }) };
  const { day, hours } = showSpan(when, viewerZone());
  return { heading: day, row: [hours, when.label].filter(Boolean).join(', ') };
}

/** This person's bookings, requests and places in line. Those without a date come last. */
export function upcoming(session: SpaceSession, documentId: DocumentId): Upcoming[] {
  const [{ bookables, wishes }, { group }] = [sheetOf(session, documentId), session];
  const own = session.devicesOfPerson(session.deviceId);
  const claims = [
    ...waitersOn(session, documentId).map(one => ({ ...one, state: 'waiting' as const })),
    ...wishes
      .filter(wish => isOpen(wish, group))
      .map(one => ({
        ...one,
        state: shownState(group, one)?.type === 'confirmed' ? ('confirmed' as const) : ('requested' as const),
      })),
  ];
  const states = new Map(
    claims.filter(({ deviceId }) => own.includes(deviceId)).map(({ resource, state }) => [resource, state]),
  );
  return bookables.flatMap(slot => {
    const state = states.get(slot.resource);
    return state === undefined || (isPast(slot) && state !== 'requested')
      ? []
      : {
          key: slot.key,
          title: shownTitle(slot),
          state: words.states[state],
          atMs: slot.when?.startMs ?? Number.MAX_SAFE_INTEGER,
        };
  });
}
