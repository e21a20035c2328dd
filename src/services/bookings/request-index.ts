/**
 * The requests of one sheet, parsed once. A sheet keeps every request that was ever made, so reading
 * all of them after each change would make a booking cost more than the one before.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import { readRequests, sheetTree, type BookingRequest } from './booking-sheet.ts';

/** `reset`: slots or earlier requests have changed in a way that affects others, so all were read again. */
export interface IndexUpdate {
  readonly type: 'reset' | 'changed';
  readonly requests: readonly BookingRequest[];
}

export class RequestIndex {
  readonly document: Document;
  readonly close: () => void;
  readonly #documentId: DocumentId;
  #requests = new Map<string, BookingRequest>();
  #stale: Set<string> | 'all' = 'all';

  constructor(document: Document, documentId: DocumentId) {
    this.document = document;
    this.#documentId = documentId;
    this.close = document.subscribe(({ changes }) => changes.forEach(change => this.#invalidate(change)));
  }

  /** By id, as of the last `update`. */
  get requests(): ReadonlyMap<string, BookingRequest> {
    return this.#requests;
  }

  reset(): void {
    this.#stale = 'all';
  }

  /** Reads what has changed since the last call. It does not see a transaction that is under way. */
  update(): IndexUpdate {
    const stale = this.#stale;
    this.#stale = new Set();
    if (stale !== 'all') {
      const requests = readRequests(this.document, this.#documentId, [...stale]);
      if (requests.length === stale.size && requests.every(request => this.#affectsOnlyItself(request))) {
        for (const request of requests) this.#requests.set(request.name, request);
        return { type: 'changed', requests };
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

  #invalidate({ path: [key, name], changes }: DocumentChange): void {
    if (this.#stale === 'all') return;
    if (key === undefined || key === sheetTree) this.#stale = 'all';
    else if (key !== 'wishes') return;
    else if (name !== undefined) this.#stale.add(name);
    else if (changes.some(change => 'present' in change && !change.present)) this.#stale = 'all';
  }
}
