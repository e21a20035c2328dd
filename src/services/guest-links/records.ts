/**
 * Guests' answers in a document, at `guests/ID/REVISION-HASH`. The highest key counts (GUEST5). A single
 * register would not do: of two writers that concurrently ingest different revisions, the later clock would
 * win.
 */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import type { SheetReply } from '../../base/sheet-reply.ts';
import { decryptForWriters, encryptForWriters } from '../../base/writers-box.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import {
  blankAnswer,
  nameKeyOf,
  parseAnswer,
  requestKeyOf,
  type GuestAnswer,
  type GuestRequest,
} from './answer.ts';
import { hashOf } from './keys.ts';
import { guestLimits } from './limits.ts';
import type { SignedAnswer } from './encrypted-answer.ts';

export interface Guest extends GuestAnswer {
  readonly id: DeviceId;
  readonly receivedMs: number;
  /** For each request, a time that gives its position in line. Answers that 1.1 ingested have none. */
  readonly askedMs?: readonly number[];
  /**
   * Booking requests that stand although the answer lacks them (GUEST17). Undefined if a version before 1.3
   * ingested it.
   */
  readonly kept?: readonly Value[] | undefined;
  /** By request id: replies to the sheet's question that the answer lacks (GUEST20). */
  readonly carriedReplies?: readonly (readonly [string, SheetReply])[];
  /** The device of the member who acted for them (GUEST21). */
  readonly enteredBy?: string | undefined;
  /** Then its answer is empty. */
  readonly isRemoved: boolean;
}

/** Every writer derives the same id, and the Raft group decides an id once (GUEST5). */
export const requestIdOf = ({ id }: Pick<Guest, 'id'>, request: GuestRequest): string =>
  `${id}.${hashOf(requestKeyOf(request), 16)}`;

const guestsOf = (document: Document) => document.map('guests');
const keyOf = (revision: number, hash: string): string => `${String(revision).padStart(4, '0')}-${hash}`;
/** In place of a hash, and above every one. */
const removal = 'removed';

function carriedReplyIn(value: Value): [string, SheetReply][] {
  const [request, text, isShared, question, isSharedUpTo15] = Array.isArray(value)
    ? (value as readonly Value[])
    : [];
  if (typeof request !== 'string' || typeof text !== 'string') return [];
  return typeof question === 'string'
    ? [[request, { text, isShared: (isSharedUpTo15 ?? isShared) === true, question }]]
    : [[request, { text, isShared: isShared === true }]];
}

/** 0 for a guest who has not answered. */
export const revisionOf = (document: Document, id: DeviceId): number =>
  parseInt(guestsOf(document).map(id).keys().at(-1) ?? '', 10) || 0;

export function readGuest(document: Document, id: DeviceId): Guest | undefined {
  const versions = guestsOf(document).map(id);
  const key = versions.keys().at(-1);
  if (key === undefined) return undefined;
  if (key.endsWith(removal))
    return {
      ...blankAnswer,
      id,
      revision: revisionOf(document, id),
      receivedMs: 0,
      kept: [],
      isRemoved: true,
    };
  return guestIn(id, versions.get(key), document);
}

/** The write of the answer that counts, which names the member's device that stored it. */
export function writeOf(document: Document, id: DeviceId): OpId | undefined {
  const versions = guestsOf(document).map(id);
  return versions.register(versions.keys().at(-1) ?? '').write;
}

const itemsOf = (value: unknown): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];

/** Reads one stored revision. Its private replies are empty without its `document`, and on a reader. */
export function guestIn(id: DeviceId, value: Value | undefined, document?: Document): Guest | undefined {
  const [shared, receivedMs, times, kept, sharedCarried, enteredBy, box] = itemsOf(value);
  const [json = shared, carried = sharedCarried] = itemsOf(
    document && decryptForWriters(document.context, box),
  );
  const askedMs = Array.isArray(times) && times.every(time => typeof time === 'number') ? times : [];
  const answer = typeof json === 'string' ? parseAnswer(json) : undefined;
  return answer && typeof receivedMs === 'number'
    ? {
        ...answer,
        id,
        receivedMs,
        askedMs,
        kept: Array.isArray(kept) ? kept : undefined,
        carriedReplies: Array.isArray(carried) ? carried.flatMap(carriedReplyIn) : [],
        enteredBy: typeof enteredBy === 'string' ? enteredBy : undefined,
        isRemoved: false,
      }
    : undefined;
}

/** In the order in which their answers were received. */
export const readGuests = (document: Document): Guest[] =>
  (guestsOf(document).keys().filter(isGuestId) as DeviceId[])
    .flatMap(id => readGuest(document, id) ?? [])
    .sort((a, b) => a.receivedMs - b.receivedMs);

export const isWithdrawn = ({ replies, requests }: Guest): boolean =>
  Object.keys(replies).length + requests.length === 0;

/** The names that a guest shares with another guest or a member. They may be one person, who then counts twice. */
export function sharedNames(guests: readonly Guest[], members: readonly string[]): string[] {
  const seen = new Set(members.map(nameKeyOf));
  const shared = new Map<string, string>();
  // Each booking that a member enters is a guest of its own.
  const counted = guests.filter(
    guest => !isWithdrawn(guest) && !(guest.enteredBy && guest.requests.length > 0),
  );
  for (const { name } of counted) {
    if (seen.has(nameKeyOf(name))) shared.set(nameKeyOf(name), name);
    seen.add(nameKeyOf(name));
  }
  return [...shared.values()];
}

/** Whether the document can accept an answer of this guest or, without `id`, of a new one. */
export function hasRoom(document: Document, id?: DeviceId): boolean {
  const all = guestsOf(document).keys();
  if (all.length < guestLimits.guests) return true;
  const present = all.filter(one => guestsOf(document).map(one).keys().at(-1)?.endsWith(removal) !== true);
  return (
    present.includes(id ?? '') || (present.length < guestLimits.guests && all.length < guestLimits.guestsEver)
  );
}

type Receipt = Omit<Guest, keyof GuestAnswer | 'id' | 'isRemoved'>;

const isPrivate = ({ text, isShared }: SheetReply): boolean => !isShared && text !== '';

/** With `document`, private replies are in a box for its writers. Without it, they are left out. */
function encodeGuest(id: DeviceId, answer: GuestAnswer, receipt: Receipt, document?: Document): Value[] {
  const { receivedMs, askedMs = [], kept = [], carriedReplies = [], enteredBy } = receipt;
  const encode = (shown: (reply: SheetReply) => SheetReply): [string, Value] => {
    const replies = Object.entries(answer.questionReplies ?? {}).map(
      ([since, reply]) => [since, shown(reply)] as const,
    );
    const json = JSON.stringify({
      ...answer,
      questionReplies: answer.questionReplies && Object.fromEntries(replies),
    });
    const carried = carriedReplies.map(([request, reply]) => [
      request,
      shown(reply).text,
      reply.isShared,
      reply.question ?? null,
    ]);
    return [json, carried];
  };
  const [json, carried] = encode(reply => (reply.isShared ? reply : { ...reply, text: '' }));
  const value = [json, receivedMs, askedMs, kept, carried, enteredBy ?? null];
  if (document === undefined || !repliesIn({ ...answer, carriedReplies }).some(isPrivate)) return value;
  return [...value, encryptForWriters(document.context, [...encode(reply => reply), id])];
}

const repliesIn = ({
  questionReplies = {},
  carriedReplies = [],
}: Pick<Guest, 'questionReplies' | 'carriedReplies'>) => [
  ...Object.values(questionReplies),
  ...carriedReplies.map(([, reply]) => reply),
];

const answerOf = ({
  revision,
  name,
  replies,
  requests,
  questionReplies,
  view,
  atMs,
}: Guest): GuestAnswer => ({
  revision,
  name,
  replies,
  requests,
  questionReplies,
  view,
  atMs,
});

export function storeAnswer(document: Document, { id, answer, hash }: SignedAnswer, receipt: Receipt): void {
  guestsOf(document)
    .map(id)
    .set(keyOf(answer.revision, hash), encodeGuest(id, answer, receipt, document));
}

/** Stores a guest's answer without its replies to these requests. */
export function dropReplies(document: Document, guest: Guest, requestIds: readonly string[]): void {
  const dropped = guest.requests.filter(request => requestIds.includes(requestIdOf(guest, request)));
  const replies = Object.entries(guest.questionReplies ?? {}).filter(
    ([since]) => !dropped.some(request => String(request.since) === since),
  );
  const carriedReplies = guest.carriedReplies?.filter(([request]) => !requestIds.includes(request)) ?? [];
  const rest = { ...guest, questionReplies: Object.fromEntries(replies), carriedReplies };
  if (repliesIn(rest).length === repliesIn(guest).length) return;
  const versions = guestsOf(document).map(guest.id);
  versions.set(versions.keys().at(-1) ?? '', encodeGuest(guest.id, answerOf(rest), rest, document));
}

/**
 * What readers get of a member's reply or of a guest's answer. Undefined unless it has a private reply that a version
 * up to 2.0 has stored unencrypted.
 */
export function withoutPlainReplies(register: Container): Value | undefined {
  const valueOf = (one: Container | undefined) => (one?.loadedLeaf as ClearableRegister | undefined)?.value;
  const value = valueOf(register);
  if (typeof value === 'string') {
    const beside = (key: string) => valueOf(register.parent?.under(key)[0]);
    const [, isShared = beside('replyShared')] = itemsOf(beside('replyTo'));
    return value === '' || isShared === true ? undefined : '';
  }
  const guest = guestIn(register.parent?.id.key as DeviceId, value);
  if (guest === undefined || !repliesIn(guest).some(isPrivate)) return undefined;
  // The missing list of an old answer has a meaning.
  return encodeGuest(guest.id, answerOf(guest), guest).with(3, guest.kept ?? null);
}

/** Stores a removal that outranks the guest's current revision, so that is never ingested again (GUEST10). */
export function markRemoved(document: Document, id: DeviceId): void {
  guestsOf(document)
    .map(id)
    .set(keyOf(revisionOf(document, id), removal), true);
}

export function deleteSuperseded(document: Document, id: DeviceId): void {
  const versions = guestsOf(document).map(id);
  for (const key of versions.keys().slice(0, -1)) versions.delete(key);
}

/**
 * Makes the copies of a guest's name follow their answer: in a poll, and in their own `requests` and waiting
 * list `entries`.
 */
export function copyName(
  document: Document,
  guest: Guest,
  requestIds: readonly string[],
  entries: readonly string[] = [],
): void {
  const { who, colour } = profileOf(guest);
  const isOutdated = (value: Value | undefined): boolean => Array.isArray(value) && value[0] !== who;
  const names = document.map('names');
  if (isOutdated(names.get(guest.id))) names.set(guest.id, [who, colour]);
  const copies = [
    ...requestIds.map(name => document.map('wishes').map(name)),
    ...entries.map(name => document.map('waiting').map(name)),
  ];
  for (const copy of copies) if (isOutdated(copy.get('who'))) copy.set('who', [who, colour]);
}

/** The mark is part of the stored name, so every screen and export shows it. */
export const profileOf = ({ id, name, isRemoved }: Guest): { who: string; colour: number } => ({
  who: isRemoved ? 'A guest' : `${name} (guest)`,
  colour: 1 + (parseInt(id.slice(-2), 16) % 12),
});
/** For the guests' page, which may be in another language. */
export const plainName = (id: DeviceId, who: string): string =>
  isGuestId(id) ? who.replace(/ \(guest\)$/, '') : who;
