/**
 * A guest's whole answer to a poll or a booking sheet. It refers to the **view**, the published copy that the
 * guest saw (view.ts). Its author is a stranger, so every field is checked (GUEST4).
 */
import { plainLine } from '../../base/plain-line.ts';
import { guestLimits } from './limits.ts';
import { readQuestionReplies, type QuestionReplies } from './question-replies.ts';

/** Yes, if need be, no. */
export type GuestReply = 'y' | 'm' | 'n';

export interface GuestRequest {
  /** The id of an item of the view. */
  readonly item: string;
  /** 0: any. */
  readonly place: number;
  /** The revision that first had it. The Raft group decides a request once, so asking again needs another. */
  readonly since: number;
  /** The `sequence` of the view in which it was made (GUEST16). Versions before 1.3 wrote none. */
  readonly view?: number | undefined;
  /** It is for the waiting list (GUEST23). */
  readonly waits?: true | undefined;
}

/** Pinned: stored by field name. */
export interface GuestAnswer {
  /** From 1. */
  readonly revision: number;
  readonly name: string;
  /** To a poll, by the id of an item. */
  readonly replies: Readonly<Record<string, GuestReply>>;
  readonly requests: readonly GuestRequest[];
  /** Undefined if there is none. */
  readonly questionReplies?: QuestionReplies | undefined;
  /** The view of the replies, and of requests that name none. Version 1.1 wrote none. */
  readonly view?: number | undefined;
  /** When it was made, by its guest's clock (GUEST17). Only for a sheet. Versions up to 1.3 wrote none. */
  readonly atMs?: number | undefined;
}

export const blankAnswer: GuestAnswer = { revision: 0, name: '', replies: {}, requests: [] };

export const cleanGuestName = (name: string): string =>
  plainLine(
    name
      .replace(/\s+/g, ' ')
      .slice(0, guestLimits.nameLength)
      .replace(/\p{Cs}/gu, ''),
  );

export const nameKeyOf = (name: string): string => cleanGuestName(name).trim().normalize().toLowerCase();
export const isSameName = (a: string, b: string): boolean => nameKeyOf(a) === nameKeyOf(b);

/** An item's id is a hash of its node, and then one of its time. This is the part that stays if it is moved. */
export const nodeHashOf = (item: string): string => item.slice(0, 10);
export const requestKeyOf = ({ item, place, since }: GuestRequest): string => [item, place, since].join();

const isItem = (value: unknown): value is string => typeof value === 'string' && /^[0-9a-f]{16}$/.test(value);
const isUpTo = (value: unknown, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;
const viewField = (view: unknown) => (isUpTo(view, Number.MAX_SAFE_INTEGER) ? { view } : {});

export const isRequest = ({ item, place, since }: GuestRequest): boolean =>
  isItem(item) && isUpTo(place, 0xffff) && isUpTo(since, guestLimits.revisions);

/** Returns today's shape, whichever version wrote it. */
export function parseAnswer(json: string): GuestAnswer | undefined {
  try {
    const { revision, name, replies, requests, questionReplies, view, atMs } = JSON.parse(
      json,
    ) as GuestAnswer;
    const given = Object.entries(replies);
    const answer = {
      revision,
      name: cleanGuestName(name),
      replies: Object.fromEntries(given),
      requests: requests.map(({ item, place, since, view, waits }) => ({
        item,
        place,
        since,
        ...viewField(view),
        ...(waits === true && { waits }),
      })),
      ...viewField(view),
      ...(isUpTo(atMs, Number.MAX_SAFE_INTEGER) && { atMs }),
    };
    const isValid =
      // No request is made beyond `revisions`, and each that stands can still be cancelled.
      isUpTo(revision, guestLimits.revisions + guestLimits.requestsPerAnswer) &&
      revision > 0 &&
      answer.name !== '' &&
      given.length <= guestLimits.pollAnswers &&
      given.every(([item, reply]) => isItem(item) && ['y', 'm', 'n'].includes(reply)) &&
      requests.length <= guestLimits.requestsPerAnswer &&
      requests.every(request => isRequest(request) && request.since <= revision);
    if (!isValid) return undefined;
    const read = readQuestionReplies(requests, questionReplies, replies);
    // Only an answer to a sheet has these, and that has no replies to a poll.
    return read === undefined ? answer : { ...answer, replies: {}, questionReplies: read };
  } catch {
    // It is no JSON, or a field has another type.
    return undefined;
  }
}
