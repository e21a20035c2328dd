/**
 * Admits a program's edits and notifies its subscribers.
 *
 * A subscriber may write, throw or close the space, so it never runs in the middle of a transaction
 * or of a step of the replica. Notifications are queued: those of a program's own edit are delivered
 * before the outermost edit returns, and all others in a microtask.
 */
import type { DocumentId } from '../base/ids.ts';
import type { Changed, SpaceDocuments } from './document-sessions.ts';
import { ReadOnly } from './read-only.ts';
import { Transactions } from './transactions.ts';

/** The space is closed or closing, so an edit could not be stored. */
export class SpaceClosed extends Error {
  override readonly name = 'SpaceClosed';
  constructor() {
    super('the space is closed; open it again to write');
  }
}

/** Longest chain of subscribers that write in response to each other's writes. */
const roundsMax = 1000;

/**
 * Calls a program's callback. As with DOM events, what it throws is reported as uncaught, and
 * affects neither the caller nor other callbacks.
 * @internal
 */
export function isolated(callback: () => void): void {
  try {
    callback();
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}

/** @internal */
export interface Subscriber {
  readonly notify: () => void;
}
/** Receives a change synchronously, and returns the subscribers to notify. */
type Follower = (changed: Changed, documentId: DocumentId) => Iterable<Subscriber>;

/** @internal */
export class Edits {
  readonly documents: SpaceDocuments;
  readonly catalogueId: DocumentId;
  readonly transactions = new Transactions();
  readonly #isRemoved: () => boolean;
  readonly #subscribers = new Map<DocumentId, Set<Subscriber>>();
  readonly #followers = new Map<DocumentId | 'all', Follower[]>();
  readonly #due = new Set<Subscriber>();
  /** Edits and deliveries that are under way. */
  #depth = 0;
  #round = 0;
  #confinedTo: DocumentId | undefined;
  #isClosed = false;

  constructor(documents: SpaceDocuments, catalogueId: DocumentId, isRemoved: () => boolean) {
    this.#isRemoved = isRemoved;
    this.catalogueId = catalogueId;
    this.documents = documents;
    documents.subscribe((documentId, changed) => {
      if (this.#depth === 0 && this.#due.size === 0) queueMicrotask(() => this.#deliver());
      for (const followed of [documentId, 'all'] as const)
        for (const follower of this.#followers.get(followed) ?? [])
          for (const subscriber of follower(changed, documentId))
            if (!this.#isClosed) this.#due.add(subscriber);
      for (const subscriber of this.#subscribers.get(documentId) ?? []) this.#due.add(subscriber);
    });
  }

  get isClosed(): boolean {
    return this.#isClosed || this.documents.driver.isClosed;
  }
  /** Refuses further edits, and ends all subscriptions. */
  close(): void {
    this.#isClosed = true;
    this.#subscribers.clear();
    this.#due.clear();
  }

  get isWritable(): boolean {
    return !this.isClosed && !this.documents.driver.replica.isReader && !this.#isRemoved();
  }

  /** Runs `edit`, or throws the reason why nothing can be written. */
  run<Result>(edit: () => Result): Result {
    if (this.isClosed) throw new SpaceClosed();
    if (this.documents.driver.replica.isReader) throw new ReadOnly();
    if (this.#isRemoved())
      throw new ReadOnly('this device was removed from the space, so its edits would reach nobody');
    this.checkConfinement();
    if (this.#round > roundsMax)
      throw new RangeError(
        `subscribers wrote in response to their own writes ${String(roundsMax)} times in a row; write only if the value differs`,
      );
    this.#depth++;
    try {
      return edit();
    } finally {
      if (--this.#depth === 0) this.#deliver();
    }
  }

  /** Runs `edits`, and meanwhile refuses all but edits of this document's values: no other is sent with them. */
  confine<Result>(documentId: DocumentId, edits: () => Result): Result {
    const outer = this.#confinedTo;
    this.checkConfinement(documentId);
    this.#confinedTo = documentId;
    try {
      return edits();
    } finally {
      this.#confinedTo = outer;
    }
  }
  checkConfinement(documentId?: DocumentId): void {
    if (this.#confinedTo !== undefined && this.#confinedTo !== documentId)
      throw new TypeError(
        'atomically() covers the values of one document; edit texts and other documents after it',
      );
  }

  /** Calls `subscriber` as after a change. */
  notifySoon(subscriber: Subscriber): void {
    if (this.#depth === 0 && this.#due.size === 0) queueMicrotask(() => this.#deliver());
    if (!this.#isClosed) this.#due.add(subscriber);
  }

  /** For as long as the space is open. */
  follow(documentId: DocumentId | 'all', follower: Follower): void {
    this.#followers.set(documentId, [...(this.#followers.get(documentId) ?? []), follower]);
  }

  subscribe(documentId: DocumentId, notify: () => void): () => void {
    const subscriber = { notify };
    const subscribers = this.#subscribers.get(documentId) ?? new Set();
    this.#subscribers.set(documentId, subscribers.add(subscriber));
    return () => {
      subscribers.delete(subscriber);
      this.#due.delete(subscriber);
    };
  }

  #deliver(): void {
    this.#depth++;
    for (this.#round = 1; this.#due.size > 0; this.#round++)
      for (const subscriber of [...this.#due]) if (this.#due.delete(subscriber)) isolated(subscriber.notify);
    this.#round = 0;
    this.#depth--;
  }
}

export function checkFunction(what: string, value: unknown): void {
  if (typeof value !== 'function') throw new TypeError(`${what} must be a function; got ${typeof value}`);
}
