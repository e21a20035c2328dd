/** The content operations of a booking sheet (../kind.ts): creating, copying, exporting and searching it. */
import type { DocumentId } from '../../../base/ids.ts';
import { hasOfflineSignUp, setOfflineSignUp } from '../../../services/bookings/held-tickets.ts';
import { limitOf } from '../../../services/bookings/sheet-rules.ts';
import { singleAttemptOf } from '../../../services/bookings/waiting-list.ts';
import {
  closingOf,
  earlierQuestionOf,
  questionOf,
  sharedLaterQuestionKey,
  sharedQuestionKey,
  sharesReplies,
} from '../../../services/bookings/sign-up.ts';
import { replyReader } from '../../../guests/members/guest-requests.ts';
import { descriptionOf } from '../../../workspace/model/description.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import type { Part } from '../search-parts.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { shownReply } from './shown-replies.ts';
import { strings } from './strings.ts';
import { literal, literalLines } from '../../../workspace/export/literal.ts';
import { type Table, markdownTable } from '../../../workspace/export/tables.ts';
import { confirmedOf, shownState, type SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../../services/bookings/dated-slots.ts';
import { spanAsJson } from '../dates/json.ts';
import { askedText, requestsOf, seatOf, exportedWording } from './requests.ts';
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
import type { DayShift, PagesBy, Upcoming } from '../kind.ts';
import { daysAmong, shifted } from '../shifted.ts';
import { isOpen, isPast } from '../../../workspace/model/sheet.ts';
import { setLimit } from '../../../workspace/model/allowance.ts';
import { fieldStrings } from '../field-strings.ts';
import { shownFields } from '../shown-fields.ts';
import { pickSlotValues } from '../../../services/bookings/slot-values.ts';
import { viewerZone } from '../../../ui/today.ts';

export { items } from './items.ts';

export function begin(values: ValuesSession): void {
  values.transact(document => setOfflineSignUp(document, false));
}

export const daysOf = (session: ContentSession, documentId: DocumentId): readonly string[] =>
  daysAmong(sheetOf(session, documentId).slots);

export function copy(session: ContentSession, from: DocumentId, to: DocumentId, shift?: DayShift): void {
  const slots = sheetOf(session, from).slots.map(slot => shifted(slot, shift));
  const values = session.valuesOf(to);
  values.transact(setLimit(limitOf(session.valuesOf(from).document)));
  for (const key of ['description', 'question', sharedQuestionKey, sharedLaterQuestionKey]) {
    const text = session.valuesOf(from).document.root.get(key);
    if (text !== undefined) values.transact(({ root }) => void root.set(key, text));
  }
  begin(values);
  const pooled = slots.flatMap(slot =>
    slot.pool && slot.when ? { ...slot.when, values: pickSlotValues(slot) } : [],
  );
  for (const one of slots)
    if (!one.pool || !one.when) values.transact(document => void addSlotNode(document, one));
  for (const edit of slotEdits(pooled, 1, true)) values.transact(edit);
}

export function asMarkdown(session: ContentSession, documentId: DocumentId, title: string): string {
  const sheet = sheetOf(session, documentId);
  if (session.isReader) {
    const lines = requestsOf(sheet, session.group).flatMap(one => [
      `- ${literal(one.slot.title) || 'Untitled'}: ${literal(askedText(one, exportedWording))}`,
      ...describe<SheetSlot>(slotValueFields, one.slot).map(text => `  - ${literal(text)}`),
    ]);
    return `${[`# ${literal(title)}`, '', ...lines].join('\n')}\n`;
  }
  const requested = new Map(sheet.requests.map(request => [request.name, request]));
  return bookingsAsMarkdown(
    title,
    sheet,
    slot => confirmedOf(session.group, slot, name => requested.get(name)),
    factsOn(session, documentId, sheet),
  );
}
export function asTables(session: ContentSession, documentId: DocumentId): readonly Table[] {
  const sheet = sheetOf(session, documentId);
  const requests = requestsOf(sheet, session.group).flatMap(({ slot, requests }) =>
    requests.map(request => {
      const asked = request.wallMs === undefined ? undefined : new Date(request.wallMs);
      return [slot.title, seatOf(slot, request), request.who, asked];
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

export function asJson(session: ContentSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const sheet = sheetOf(session, documentId);
  const factsOf = factsOn(session, documentId, sheet);
  const { document } = session.valuesOf(documentId);
  const replyTo = replyReader(document);
  const replies = Map.groupBy(
    [...sheet.requests.filter(one => isOpen(one, session.group)), ...waitersOn(session, documentId)].flatMap(
      ({ name, who, resource }) => {
        const reply = replyTo(singleAttemptOf(name) ?? name);
        const earlier = earlierQuestionOf(document, reply);
        const value = { name: who, text: reply.text, shared: reply.isShared };
        return reply.text === ''
          ? []
          : { resource, value: { ...value, ...(earlier !== undefined && { question: earlier }) } };
      },
    ),
    ({ resource }) => resource,
  );
  const bookings = requestsOf(sheet, session.group).map(({ slot, requests: bookingRequests }) => {
    const { title, kind, places } = slot;
    const takings = takingsOf(session.group, sheet, slot);
    const those = (wanted: Taking['state']) =>
      takings
        .filter(({ state }) => state === wanted)
        .map(({ place = 1, name, wallMs }) => ({
          place,
          name,
          ...(wallMs === undefined ? {} : { asked: new Date(wallMs).toISOString() }),
        }));
    const requests = bookingRequests.map(request => ({ place: seatOf(slot, request), name: request.who }));
    // A reader cannot see holds (timed reservations): they appear among the requests.
    const open = session.isReader ? { requests } : { held: those('held') };
    const { requested, waiting } = factsOf(slot);
    return {
      title,
      kind,
      places,
      ...spanAsJson(slot.when),
      ...pickSlotValues(slot),
      confirmed: those('confirmed'),
      ...open,
      ...(requested.length > 0 && !session.isReader && { requested }),
      ...(waiting.length > 0 && { waiting }),
      ...(replies.has(slot.resource) && { replies: replies.get(slot.resource)?.map(({ value }) => value) }),
      ...(slot.pool && { pooled: true }),
    };
  });
  const description = descriptionOf(document);
  const question = questionOf(document);
  const limit = limitOf(document);
  return {
    bookings,
    ...(description && { description }),
    ...(question && { question, sharesReplies: sharesReplies(document) }),
    ...(limit > 0 && { limit }),
    ...(hasOfflineSignUp(document) && { offlineSignUp: true }),
    ...(closingOf(document) && { closed: true }),
  };
}

export function partsOf(session: ContentSession, documentId: DocumentId): Part[] {
  const sheet = sheetOf(session, documentId);
  const factsOf = factsOn(session, documentId, sheet);
  return sheet.slots.map(slot => ({
    key: slot.key,
    from: 0,
    text: [fullTitle(slot), ...searchable(shownFields(slotFields), factsOf(slot))].join(' · '),
  }));
}

/** A grid, in which a free slot has an empty cell to write in. */
export function asPaper(
  session: ContentSession,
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
  for (const request of sheet.requests.filter(one => isOpen(one, session.group))) {
    const shown = shownReply(document, replyTo(request.name), request.who);
    if (shown !== '') replies.set(request.resource, [...(replies.get(request.resource) ?? []), shown]);
  }
  const pages = new Map<string, SheetSlot[]>();
  for (const slot of sheet.slots) {
    const { heading } = onPage(slot, pagesBy);
    if (pages.get(heading)?.push(slot) === undefined) pages.set(heading, [slot]);
  }
  if (pages.size === 0) pages.set('', []);
  // Each level-1 heading starts a page (print.css).
  const pageOf = ([heading, slots]: [string, SheetSlot[]]): string => {
    const { head, cells } = columnsOf(shownFields(slotFields), slots.map(factsOf), [
      fieldStrings.label('Booked by'),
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
      literalLines(descriptionOf(document)).join('\n'),
      limit === 0 ? '' : strings.limit.line(limit, limit),
      markdownTable({
        head: [
          pagesBy === 'name' && slots[0]?.when ? strings.lists.when : strings.lists.what,
          ...head,
          ...(hasReplies ? [questionOf(document) || strings.lists.replies] : []),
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
function onPage(slot: SheetSlot, pagesBy: PagesBy | undefined): { heading: string; row: string } {
  const { when } = slot;
  if (when === undefined || pagesBy === undefined)
    return { heading: pagesBy === 'name' ? slot.title : '', row: shownTitle(slot) };
  if (pagesBy === 'name')
    return { heading: when.label, row: shownTitle({ ...slot, when: { ...when, label: '' } }) };
  const { day, hours } = showSpan(when, viewerZone());
  return { heading: day, row: [hours, when.label].filter(Boolean).join(', ') };
}

/** This person's bookings, requests and waiting list entries. Those without a date come last. */
export function upcoming(session: ContentSession, documentId: DocumentId): Upcoming[] {
  const [{ slots, requests }, { group }] = [sheetOf(session, documentId), session];
  const own = session.devicesOfPerson(session.deviceId);
  const claims = [
    ...waitersOn(session, documentId).map(one => ({ ...one, state: 'waiting' as const })),
    ...requests
      .filter(request => isOpen(request, group))
      .map(one => ({
        ...one,
        state: shownState(group, one)?.type === 'confirmed' ? ('confirmed' as const) : ('requested' as const),
      })),
  ];
  const states = new Map(
    claims.filter(({ deviceId }) => own.includes(deviceId)).map(({ resource, state }) => [resource, state]),
  );
  return slots.flatMap(slot => {
    const state = states.get(slot.resource);
    return state === undefined || (isPast(slot) && state !== 'requested')
      ? []
      : {
          key: slot.key,
          title: shownTitle(slot),
          state: strings.states[state],
          atMs: slot.when?.startMs ?? Number.MAX_SAFE_INTEGER,
        };
  });
}
