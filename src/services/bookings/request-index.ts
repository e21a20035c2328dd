/**
 * The requests of one sheet, parsed once. A sheet keeps every request that was ever made, so reading
 * all of them after each change would make a booking cost more than the one before.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import { readWishes, sheetTree, type Wish } from './booking-sheet.ts';

/** `reset`: slots or earlier requests have changed in a way that affects others, so all were read again. */
export interface IndexUpdate {
  readonly type: 'reset' | 'changed';
  readonly wishes: readonly Wish[];
}

export class WishIndex {
  readonly document: Document;
  readonly close: () => void;
  readonly #documentId: DocumentId;
  #wishes = new Map<string, Wish>();
  #stale: Set<string> | 'all' = 'all';

  constructor(document: Document, documentId: DocumentId) {
    this.document = document;
    this.#documentId = documentId;
    this.close = document.subscribe(({ changes }) => changes.forEach(change => this.#invalidate(change)));
  }

  /** By name, as of the last `update`. */
  get wishes(): ReadonlyMap<string, Wish> {
    return this.#wishes;
  }

  reset(): void {
    this.#stale = 'all';
  }

  /** Reads what has changed since the last call. It does not see a transaction that is under way. */
  update(): IndexUpdate {
    const stale = this.#stale;
    this.#stale = new Set();
    if (stale !== 'all') {
      const wishes = readWishes(this.document, this.#documentId, [...stale]);
      if (wishes.length === stale.size && wishes.every(wish => this.#affectsOnlyItself(wish))) {
        for (const wish of wishes) this.#wishes.set(wish.name, wish);
        return { type: 'changed', wishes };
      }
    }
    const wishes = readWishes(this.document, this.#documentId);
    this.#wishes = new Map(wishes.map(wish => [wish.name, wish]));
    return { type: 'reset', wishes };
  }

  /** It is no part of a joint booking, and has not been pointed at another slot. */
  #affectsOnlyItself(wish: Wish): boolean {
    const { resource, place, parts } = this.#wishes.get(wish.name) ?? wish;
    return resource === wish.resource && place === wish.place && parts.length + wish.parts.length === 0;
  }

  #invalidate({ path: [key, name], changes }: DocumentChange): void {
    if (this.#stale === 'all') return;
    if (key === undefined || key === sheetTree) this.#stale = 'all';
    else if (key !== 'wishes') return;
    else if (name !== undefined) this.#stale.add(name);
    else if (changes.some(change => 'present' in change && !change.present)) this.#stale = 'all';
  }
}
