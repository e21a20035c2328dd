import { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import { Document } from '../../crdt/document/document.ts';
import type { ValuesSession } from '../session/document-session.ts';
import { replica } from './plain-status.ts';

/** A document of named values that exists only here, for an editor without a space. */
export class PlainValues implements ValuesSession {
  readonly document: Document;
  readonly #readers = new Set<Parameters<ValuesSession['subscribe']>[0]>();

  constructor() {
    const clock = new HybridLogicalClock();
    let now = 0;
    this.document = new Document({
      replicaId: replica(0),
      counter: { next: 0 },
      stamp: overwritten => clock.stampOver(overwritten, ++now),
      writersKeys: () => [new Uint8Array(32)],
    });
  }
  transact(edits: (document: Document) => void): void {
    if (this.document.atomically(() => edits(this.document)) !== undefined) this.#notify([], undefined);
  }
  subscribe(notify: Parameters<ValuesSession['subscribe']>[0]): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  #notify(...args: Parameters<Parameters<ValuesSession['subscribe']>[0]>): void {
    for (const notify of this.#readers) notify(...args);
  }
}
