/**
 * All that erasing history (src/space/erasure), and hiding it from readers (src/space/readers), need of a replica
 * beyond its ordinary commands.
 */
import type { BatchId, ReplicaId } from '../base/ids.ts';
import type { Documents, SavedDocuments } from './documents/documents.ts';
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
  /** As `Documents.save`. */
  save(): SavedDocuments;
  /** Whether a reader has applied states since it was opened. */
  hasStates(): boolean;
  /** A reader's documents show these until its floor's states arrive. */
  show(states: SavedDocuments): void;
  /** The next batch names the ends of these logs, although it builds on them anyway. */
  dependOn(logs: readonly ReplicaId[]): void;
  /** They leave with the next edit. */
  addSections(sections: readonly Section[]): void;
}

export function erasurePortOf({ delivery, log, ownLog, writeQueue }: Wiring): ErasurePort {
  const { documents } = delivery;
  return {
    documents,
    isStored: id => log.has(id) && writeQueue.has(id),
    save: () => documents.save(),
    hasStates: () => delivery.hasStates,
    show: states => delivery.show(states),
    dependOn: logs => void ownLog.alsoNamed.push(...logs.flatMap(name => log.tailOf(name)?.id ?? [])),
    addSections: sections => sections.forEach(section => documents.addPending(section)),
    carry: (operations, encoded) => {
      if (typeof documents.applyCarried(operations) !== 'string') documents.addPending(encoded);
    },
  };
}
