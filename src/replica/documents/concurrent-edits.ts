/** The edits in a part of the log, with the clocks that say which of them were concurrent. */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../../crdt/context.ts';
import type { EditEntry } from '../../crdt/document/messages.ts';
import { documentSection, type Batch } from '../../sync/batch.ts';
import { clocksOf, knows, type Clock } from '../log/concurrent-batches.ts';
import { documentEngine } from './document-engine.ts';

export interface Origin {
  readonly clock: Clock;
  readonly replicaId: ReplicaId;
}

/** One section of a batch. */
export interface LoggedEdit extends Origin {
  readonly documentId: DocumentId;
  /** Empty for an edit of a text. */
  readonly entries: readonly EditEntry[];
}

/** `window`: from `windowOf`. */
export function loggedEditsOf(window: readonly Batch[]): readonly LoggedEdit[] {
  const clocks = clocksOf(window);
  return window.flatMap(({ body, replicaId }, at) => {
    const clock = clocks[at];
    if (clock === undefined || body.type !== 'operations') return [];
    return body.sections.map(({ documentId, kind, operations }) => {
      const read = kind === documentSection ? documentEngine.read(operations, replicaId) : undefined;
      const entries = read?.ok === true ? read.value.entries.filter(entry => entry.type === 'edit') : [];
      return { clock, replicaId, documentId, entries };
    });
  });
}

export const areConcurrent = (a: Origin, b: Origin): boolean =>
  !knows(a.clock, b.clock) && !knows(b.clock, a.clock);

export interface RegisterWrite extends Origin {
  readonly id: OpId;
  readonly stamp: HybridTime;
}

/**
 * Of the writes to one last-writer-wins register, the one that shows, and the **losers**: those that
 * no later write replaced while they showed.
 */
export function outcomeOf<T extends RegisterWrite>(
  writes: readonly T[],
): { readonly winner: T | undefined; readonly losers: readonly T[] } {
  const ranked = writes.toSorted(
    (a, b) => compareHybridTime(a.stamp, b.stamp) || (a.id.replicaId < b.id.replicaId ? -1 : 1),
  );
  const replaced = new Set<T>();
  for (const [at, write] of ranked.entries())
    for (let rank = at - 1; rank >= 0; rank--) {
      const before = ranked[rank];
      if (before === undefined || !knows(write.clock, before.clock)) continue;
      replaced.add(before);
      break;
    }
  const winner = ranked.pop();
  return { winner, losers: ranked.filter(write => !replaced.has(write)) };
}
