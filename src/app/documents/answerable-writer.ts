/** Writes an imported poll or booking sheet. Its people become guests whom this member has entered (GUEST21). */
import type { DocumentId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { decodeSpan, encodeSpan } from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Answerable } from '../../guests/members/intake.ts';
import { itemOf } from '../../guests/members/items.ts';
import { answerAs, bookFor, type Entry } from '../../guests/members/on-behalf.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../services/bookings/dated-slots.ts';
import { setOfflineSignUp } from '../../services/bookings/held-tickets.ts';
import { closingKey, closingValue, questionValues } from '../../services/bookings/sign-up.ts';
import { pickSlotValues } from '../../services/bookings/slot-values.ts';
import { setLimit } from '../../workspace/model/allowance.ts';
import { chooseWinner, setClosed } from '../../workspace/model/date-poll.ts';
import { descriptionLengthMax } from '../../workspace/model/description.ts';
import { addAnswer, beginPoll, readPoll, setSeveral } from '../../workspace/model/poll.ts';
import { directoryOf, selfOf } from '../people/directory.ts';
import type { ContentSession } from '../session/space-session.ts';
import { addAll, pause } from './in-pieces.ts';
import type { IncomingSlot, PollContent, SheetContent } from './incoming.ts';
import { addComment } from '../../workspace/model/card-comments.ts';

function describe({ root }: Document, description = ''): void {
  if (description !== '') root.set('description', truncate(description, descriptionLengthMax));
}

/** Enters one person, in a transaction of its own. */
async function enter(
  session: ContentSession,
  { name, ...about }: Pick<Answerable, 'kind' | 'documentId' | 'nowMs'> & { readonly name: string },
  write: (target: Answerable, entry: Entry) => unknown,
): Promise<void> {
  const entry = { name, by: session.deviceId, random: crypto.getRandomValues(new Uint8Array(20)) };
  session.valuesOf(about.documentId).transact(document => {
    write({ ...about, document, transact: edit => void edit(), decisions: session.group }, entry);
  });
  await pause();
}

export async function writePoll(
  session: ContentSession,
  documentId: DocumentId,
  content: PollContent,
): Promise<void> {
  const values = session.valuesOf(documentId);
  values.transact(document => {
    beginPoll(document, content.by, []);
    describe(document, content.description);
    if (content.several) setSeveral(document, true);
  });
  const keys: string[] = [];
  await addAll(values, content.answers, (document, { title, count, when }) => {
    const key = keyOf(addAnswer(document, title, when));
    keys.push(key);
    const counter = document.map('counts').counter(key);
    const room = count > 0 ? counter.room.increments : counter.room.decrements;
    const kept = Math.sign(count) * Math.min(Math.abs(count), room);
    if (content.by === 'tally' && kept !== 0) counter.add(kept);
  });
  const items = new Map(readPoll(values.document).answers.map(answer => [answer.key, itemOf(answer).id]));
  const firstMs = Date.now();
  for (const [n, { name, replies }] of (content.voters ?? []).entries()) {
    const given = [...replies].flatMap(([at, reply]) => {
      const item = items.get(keys[at] ?? '');
      return item === undefined ? [] : [[item, reply] as const];
    });
    await enter(session, { kind: 'poll', documentId, nowMs: firstMs + n, name }, (target, entry) =>
      answerAs(target, entry, Object.fromEntries(given)),
    );
  }
  await addAll(values, content.comments ?? [], (document, { name, wallMs, text }) => {
    addComment('poll', { by: { name, colour: 1 }, wallMs, text })(document);
  });
  if (content.closing === undefined) return;
  const winner = keys[content.closing.winner];
  const self = selfOf(session);
  const directory = directoryOf(session);
  const options = { awaitsGuests: false };
  values.transact(
    winner === undefined
      ? setClosed(self, true, directory, options)
      : chooseWinner(self, winner, directory, options),
  );
}

const identityOf = ({
  title,
  when,
}: Pick<IncomingSlot, 'title'> & { readonly when?: IncomingSlot['when'] | undefined }): string =>
  `${String(when?.startMs)} ${cleanTitle(title)}`;

export async function writeSheet(
  session: ContentSession,
  documentId: DocumentId,
  content: SheetContent,
): Promise<void> {
  const values = session.valuesOf(documentId);
  const { slots, question = '', sharesReplies = false, limit = 0 } = content;
  values.transact(document => {
    setOfflineSignUp(document, false);
    describe(document, content.description);
    if (question === '') return;
    const asked = questionValues(document, { question, isShared: sharesReplies, isCorrection: false });
    for (const [key, value] of Object.entries(asked)) document.root.set(key, value);
  });
  const pooled = slots.flatMap(slot => {
    const when = slot.isPooled === true && slot.when && decodeSpan(encodeSpan(slot.when), slot.title);
    return when ? { ...when, values: pickSlotValues(slot) } : [];
  });
  const plain = slots.filter(({ isPooled, when }) => isPooled !== true || when === undefined);
  await addAll(values, plain, (document, slot) => addSlotNode(document, slot));
  for (const edit of slotEdits(pooled, 1, true)) {
    values.transact(edit);
    await pause();
  }
  const written = Map.groupBy(readBookings(values.document, documentId).slots, identityOf);
  for (const incoming of slots) {
    const alike = written.get(identityOf(incoming)) ?? [];
    // Duplicates of a date show as one slot.
    const slot = alike.length > 1 ? alike.shift() : alike[0];
    if (slot === undefined) continue;
    for (const { name, place, reply, wallMs: nowMs = Date.now() } of incoming.requests ?? [])
      await enter(session, { kind: 'bookings', documentId, nowMs, name }, (target, entry) =>
        bookFor(target, entry, slot, place, reply),
      );
  }
  values.transact(document => {
    if (limit > 0) setLimit(limit)(document);
    if (content.hasOfflineSignUp === true) setOfflineSignUp(document, true);
    if (content.isClosed === true) document.root.set(closingKey, closingValue(document, Date.now()));
  });
}
