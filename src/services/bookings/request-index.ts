/**
 * The requests of one sheet, parsed once. A sheet keeps every request that was ever made, so reading
 * all of them after each change would make a booking cost more than the one before.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import type { TreeChange } from '../../crdt/tree/messages.ts';
import { bookedAs, readRequests, sheetTree, type BookingRequest } from './booking-sheet.ts';

/** `reset`: slots or earlier requests have changed in a way that affects others, and `requests` has all. */
export interface IndexUpdate {
  readonly type: 'reset' | 'changed';
  readonly requests: readonly BookingRequest[];
}

export class RequestIndex {
  readonly document: Document;
  readonly #documentId: DocumentId;
  #requests = new Map<string, BookingRequest>();
  #requestsCursor = new JournalCursor<string>();
  readonly #slotsCursor = new JournalCursor<TreeChange>();
  readonly #bookedAsCursor = new JournalCursor<string>();

  constructor(document: Document, documentId: DocumentId) {
    this.document = document;
    this.#documentId = documentId;
  }

  /** By id, as of the last `update`. */
  get requests(): ReadonlyMap<string, BookingRequest> {
    return this.#requests;
  }

  /** The next `update` reads all requests again. */
  reset(): void {
    this.#requestsCursor = new JournalCursor();
  }

  /** Reads what has changed since the last call. */
  update(): IndexUpdate {
    if (this.#bookedAsCursor.hasChanged(bookedAs(this.document).crdt)) this.reset();
    const haveSlotsChanged = this.#slotsCursor.hasChanged(this.document.tree(sheetTree).crdt);
    const names = this.#requestsCursor.take(this.document.map('wishes').crdt);
    if (names !== undefined) {
      const stale = [...new Set(names)];
      const requests = readRequests(this.document, this.#documentId, stale);
      if (requests.length === stale.length && requests.every(request => this.#affectsOnlyItself(request))) {
        for (const request of requests) this.#requests.set(request.name, request);
        if (!haveSlotsChanged) return { type: 'changed', requests };
        return { type: 'reset', requests: [...this.#requests.values()] };
      }
    }
    const requests = readRequests(this.document, this.#documentId);
    this.#requests = new Map(requests.map(request => [request.name, request]));
    return { type: 'reset', requests };
  }

  /** It is no part of a joint booking, and has not been pointed at another slot. */
  #affectsOnlyItself(request: BookingRequest): boolean {
    const { resource, place, parts } = this.#requests.get(request.name) ?? request;
    return (
      resource === request.resource && place === request.place && parts.length + request.parts.length === 0
    );
  }
}
