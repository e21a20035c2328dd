/** All that erasing history (src/space/erasure) needs of a replica beyond its ordinary commands. */
import type { BatchId } from '../base/ids.ts';
import type { Documents } from './documents/documents.ts';
import type { Wiring } from './wiring.ts';
import type { Section } from '../sync/batch.ts';
import type { Carried } from '../sync/access/carried.ts';

export interface ErasurePort {
  /** For reading. Edits go through the replica's commands. */
  readonly documents: Pick<Documents, 'document' | 'documentIds' | 'text' | 'textIds' | 'contentsOf'>;
  isStored(id: BatchId): boolean;
  /**
   * Applies operations of an earlier generation, and adds their encoding to our next batch unless they are
   * refused. Editors are not notified, so call it before `open`.
   */
  carry(operations: Carried, encoded: Section): void;
}

export function erasurePortOf({ delivery, log, writeQueue }: Wiring): ErasurePort {
  const { documents } = delivery;
  return {
    documents,
    isStored: id => log.has(id) && writeQueue.has(id),
    carry: (operations, encoded) => {
      if (typeof documents.applyCarried(operations) !== 'string') documents.addPending(encoded);
    },
  };
}
