/**
 * Ingests guests' answers from the inbox (their mailbox on the server) into a poll or sheet: which answers
 * count, in which order, and the ballots and booking requests that follow. A **view** is the published copy
 * of the document that a guest has answered.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { AnswerableKind } from '../../base/document-kinds.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { SignedAnswer } from '../../services/guest-links/encrypted-answer.ts';
import type { GuestLink } from '../../services/guest-links/links.ts';
import { isClosed, receiptKeyOf, type View } from '../../services/guest-links/view.ts';
import { repliesToCarry } from './guest-requests.ts';
import type { LinkMailboxes } from './link-mailboxes.ts';
import { ballotReconciler, pollTitleRecorder } from './poll.ts';
import {
  deleteSuperseded,
  hasRoom,
  readGuests,
  revisionOf,
  storeAnswer,
} from '../../services/guest-links/records.ts';
import { storedRequestFinder, sheetTitleRecorder, requestReconciler, type NewRequest } from './sheet.ts';

/** A document that guests can answer. */
export interface Answerable {
  readonly kind: AnswerableKind;
  readonly documentId: DocumentId;
  readonly document: Document;
  readonly transact: (edit: () => unknown) => void;
  readonly decisions: Decisions;
  readonly nowMs: number;
}

/** In a poll, by link: the inbox was ingested after guests could see that it is closed (GUEST6). */
const lastIntakesOf = (document: Document) => document.map('guestsClosed');

/** Returns whether an answer is to be stored. */
export function dueFilter(
  { document }: Answerable,
  { id: link, view }: LinkMailboxes,
): (signed: SignedAnswer) => boolean {
  const isOver =
    Array.isArray(document.root.get('closed')) &&
    lastIntakesOf(document).get(link) === true &&
    (view === undefined || isClosed(view));
  return ({ id, answer }) => !isOver && answer.revision > revisionOf(document, id) && hasRoom(document, id);
}

/** Call it after ingesting the inbox. */
export function noteClosing({ document, transact }: Answerable, { id, view }: LinkMailboxes): void {
  if (view === undefined) return;
  // A reopened poll loses the note before guests see it open. It may be closed again before the inbox is next
  // ingested.
  const isLast = isClosed(view) && Array.isArray(document.root.get('closed'));
  if (isLast !== (lastIntakesOf(document).get(id) === true))
    transact(() => lastIntakesOf(document).set(id, isLast));
}

/** Whether no inbox of these links can have an answer that their closed poll still needs. */
export const hasLastAnswers = (document: Document, links: readonly GuestLink[]): boolean =>
  links.every(({ id, secret }) => secret === undefined || lastIntakesOf(document).get(id) === true);

/** What guests answer to, without the counts. */
export const offerOf = (view: View | undefined): string =>
  view && 'items' in view.content
    ? JSON.stringify([isClosed(view), view.content.items.map(({ label }) => label)])
    : '';

/** `earlier`: what their guests saw, unless an answer or a request names the published view. */
export function storeAnswers(target: Answerable, mailboxes: LinkMailboxes, earlier: View | undefined): void {
  const { kind, document, documentId, transact, decisions, nowMs } = target;
  const { answers, queue, view: published } = mailboxes;
  const isDue = dueFilter(target, mailboxes);
  const viewAt = (sequence = 0): View | undefined =>
    published !== undefined && sequence >= published.sequence ? published : earlier;
  const recordTitles = {
    poll: () => pollTitleRecorder(document, viewAt),
    bookings: () => sheetTitleRecorder(document, documentId, viewAt),
  }[kind]();
  const keptOf = kind === 'bookings' ? storedRequestFinder(document, documentId, decisions) : () => [];
  // The earliest request for a place is decided first, so the times follow the host's order (GUEST15).
  const line = queue.inOrder(answers.filter(isDue));
  const firstMs = 1 + Math.max(nowMs, readGuests(document).at(-1)?.receivedMs ?? 0);
  for (const [at, signed] of answers.filter(isDue).entries())
    // The ones before it may have filled the document.
    if (isDue(signed))
      transact(() => {
        const askedMs = signed.answer.requests.map(request => firstMs + line.indexOf(request));
        const kept = keptOf(signed, viewAt(signed.answer.view)?.receipts[receiptKeyOf(signed.id)]);
        const carriedReplies = repliesToCarry(document, signed.id, signed.answer, kept);
        storeAnswer(document, signed, {
          receivedMs: firstMs + line.length + at,
          askedMs,
          kept,
          carriedReplies,
        });
        recordTitles(signed);
      });
}

/**
 * Makes ballots and booking requests match each guest's latest stored answer, and deletes the earlier ones
 * (GUEST5).
 */
export function reconcile({ kind, document, documentId, transact, decisions, nowMs }: Answerable): void {
  const ballots = kind === 'poll' ? ballotReconciler(document) : undefined;
  const requests =
    kind === 'bookings' ? requestReconciler(document, documentId, decisions, nowMs) : undefined;
  const added: NewRequest[] = [];
  for (const guest of readGuests(document))
    transact(() => {
      deleteSuperseded(document, guest.id);
      ballots?.(guest);
      added.push(...(requests?.(guest) ?? []));
    });
  // The Raft leader acts on each as it arrives.
  for (const { add } of added.sort((a, b) => a.wallMs - b.wallMs)) transact(add);
}
