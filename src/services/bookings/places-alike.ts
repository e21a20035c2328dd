/**
 * Interchangeable places, such as tickets: some are booked ahead and then issued by this device alone
 * (`src/replica/raft-group/places-in-hand.ts`). The sheets say which places are interchangeable, and whether
 * an issued ticket has become a request: the tab may have been killed in between.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import { deviceOf, readShownSlots, type SheetSlot } from './booking-sheet.ts';
import { mayHoldTickets, releasedTickets } from './held-tickets.ts';

/** By then a request is on disk, … */
const storedAfterMs = 5000;
/** … and a ticket that is in no sheet never will be: it is not used after 30 s (local-raft-group.ts). */
const lostAfterMs = 60_000;

type Client = Pick<RaftGroupClient, 'setAlike' | 'unsettled' | 'settle' | 'offered'>;

export class PlacesAlike {
  readonly #sheets = new Map<DocumentId, { readonly document: Document; alike: SheetSlot[] }>();
  /** Tickets whose cancellation has not been answered. */
  readonly #freeing = new Set<string>();
  readonly #seenMs = new Map<string, number>();

  /** Call it for a new sheet, and when its slots have changed. */
  read(documentId: DocumentId, document: Document): void {
    const tickets = readShownSlots(document, documentId).filter(({ kind }) => kind === 'tickets');
    this.#sheets.set(documentId, { document, alike: tickets });
  }

  /** Cancels the tickets that an organiser has released, and those of removed devices, which cannot return them. */
  freeTicketsOf(client: Pick<RaftGroupClient, 'owners' | 'cancel'>, removed: readonly DeviceId[]): void {
    for (const { document, alike } of this.#sheets.values()) {
      const released = new Set(releasedTickets(document));
      if (removed.length + released.size === 0) continue;
      for (const name of alike.flatMap(({ resource }) => [...client.owners(resource).values()])) {
        const isStuck =
          (released.has(name) || removed.some(device => device === deviceOf(name))) &&
          !document.map('wishes').has(name);
        if (!isStuck || this.#freeing.has(name)) continue;
        this.#freeing.add(name);
        client.cancel(name, () => this.#freeing.delete(name));
      }
    }
  }

  /** `isShown`: whether a sheet is in the list, and not deleted. `holders`: see `DateClaims`. */
  update(
    client: Client,
    nowMs: number,
    isShown: (documentId: DocumentId) => boolean,
    holders?: ReadonlyMap<string, string>,
  ): void {
    const shown = [...this.#sheets].flatMap(([id, { document, alike }]) => {
      if (!isShown(id)) return [];
      return mayHoldTickets(document) ? alike : alike.map(one => ({ ...one, places: 0 }));
    });
    const alike = new Map<string, number>();
    for (const { resource, places, when } of shown) {
      const holder = when ? holders?.get(resource) : resource;
      // Zero hands back the tickets of a duplicate, and of a slot that has lost places.
      if (holder !== undefined)
        alike.set(resource, holder === resource && client.offered(resource) <= places ? places : 0);
    }
    client.setAlike(alike);
    for (const name of client.unsettled()) {
      const seenMs = this.#seenMs.get(name) ?? nowMs;
      this.#seenMs.set(name, seenMs);
      const isRequested = [...this.#sheets.values()].some(({ document }) => document.map('wishes').has(name));
      if (nowMs - seenMs < (isRequested ? storedAfterMs : lostAfterMs)) continue;
      client.settle(name, isRequested);
      this.#seenMs.delete(name);
    }
  }
}
