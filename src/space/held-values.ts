/** A document's values as a participant of a program's transactions. */
import type { Document, HeldTransaction } from '../crdt/document/document.ts';
import type { Savepoint } from '../crdt/document/rollback.ts';
import { documentEngine } from '../replica/documents/document-engine.ts';
import { transactionBytesMax, TransactionTooLarge } from '../replica/documents/documents.ts';
import type { ValuesSession } from './document-sessions.ts';
import type { Participant } from './transactions.ts';

/**
 * Its edits apply at once, so that they can be read, but reach the replica only at the end.
 * @internal
 */
export class HeldValues implements Participant {
  readonly #session: ValuesSession;
  readonly #spoilt: () => void;
  #held: HeldTransaction | undefined;

  /** `spoilt`: called if what is shown here is not what is stored. */
  constructor(session: ValuesSession, spoilt: () => void) {
    this.#session = session;
    this.#spoilt = spoilt;
  }

  /** It has joined the open transaction. */
  get isHeld(): boolean {
    return this.#held !== undefined;
  }

  savepoint(document: Document = this.#session.document): Savepoint {
    this.#held ??= document.hold();
    return this.#held.savepoint();
  }
  check(): void {
    const batch = this.#held?.batch();
    if (batch && documentEngine.write(batch).length > transactionBytesMax) throw new TransactionTooLarge();
  }
  end(): void {
    this.#held?.release();
    this.#held = undefined;
    try {
      this.#session.transact(() => undefined);
    } catch (error) {
      this.#spoilt();
      throw error;
    }
  }
}
