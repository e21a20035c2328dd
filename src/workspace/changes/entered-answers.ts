/**
 * Undoes what a person entered for others: answers to a poll, bookings, and places on waiting lists (WHO18). Each is a
 * guest's answer, of which the highest revision counts. So an undo writes another revision, or a removal.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DeviceId } from '../../base/ids.ts';
import { noReply } from '../../base/sheet-reply.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { GuestAnswer } from '../../services/guest-links/answer.ts';
import { markRemoved, readGuest, storeAnswer, type Guest } from '../../services/guest-links/records.ts';
import { isUndone, type Origin } from './origins.ts';

export interface EnteredStep {
  readonly effect: 'entry-removed' | 'entry-restored';
  /** The guest's name. */
  readonly title: string;
  readonly write: () => void;
}

/** What an answer says, whichever revision says it. */
const contentOf = ({ name, replies, requests, questionReplies }: GuestAnswer): string =>
  JSON.stringify([
    name,
    replies,
    requests.map(({ item, place, waits, since }) => [item, place, waits, questionReplies?.[since]]),
  ]);

/** The replay of one guest whom a member has entered. */
export class EnteredReplay {
  /** The last revision is undone, so the ballots and requests that follow from it are nobody's work. */
  isUndone = false;
  /** The last revision that stays. Undefined if there is none, or it is a removal. */
  #kept: Guest | undefined;

  /** `guest`: undefined for a removal. */
  replay(guest: Guest | undefined, origin: Origin): void {
    this.isUndone = isUndone(origin);
    if (!this.isUndone) this.#kept = guest;
  }

  steps(document: Document, id: DeviceId): EnteredStep[] {
    const kept = this.#kept;
    const present = readGuest(document, id);
    if (!this.isUndone || present === undefined) return [];
    if (kept === undefined)
      return present.isRemoved
        ? []
        : [{ effect: 'entry-removed', title: present.name, write: () => markRemoved(document, id) }];
    if (contentOf(kept) === contentOf(present)) return [];
    return [{ effect: 'entry-restored', title: kept.name, write: () => restore(document, kept, present) }];
  }
}

function restore(document: Document, kept: Guest, present: Guest): void {
  const revision = present.revision + 1;
  // The Raft group decides a request once, so one that was withdrawn is made anew.
  const sinceOf = (item: string): number =>
    present.requests.find(one => one.item === item)?.since ?? revision;
  const answer: GuestAnswer = {
    revision,
    name: kept.name,
    replies: kept.replies,
    requests: kept.requests.map(request => ({ ...request, since: sinceOf(request.item) })),
    questionReplies: Object.fromEntries(
      kept.requests.map(({ item, since }) => [sinceOf(item), kept.questionReplies?.[since] ?? noReply]),
    ),
  };
  // Readers get the hash, and could test guesses at a reply against it.
  const hash = toHex(
    nobleCrypto.sha256(utf8(contentOf({ ...answer, questionReplies: undefined }))).subarray(0, 8),
  );
  storeAnswer(
    document,
    { id: kept.id, answer, hash },
    { receivedMs: kept.receivedMs, enteredBy: kept.enteredBy },
  );
}
