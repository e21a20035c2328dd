/**
 * Tells a batch that is written right now from one that waited for a link. Stamps cannot, since clocks are wrong.
 * A log is live once its author is present, and we have all that it had written before. A link says where that was.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { SyncStatus } from '../../../replica/status.ts';

/** Where no link says it, the log's length is taken once the author has been present for this long. */
export const settleMs = 1000;

type Presence =
  | { readonly type: 'settling'; readonly sinceMs: number }
  /** Its batches with `from <= sequence < to` came live. `to` is infinite while it is present. */
  | { readonly type: 'live' | 'gone'; readonly from: number; readonly to: number };

export class LiveLogs {
  readonly #logs = new Map<ReplicaId, Presence>();

  /** Call it with every status. True: call it again after `settleMs`. */
  note(
    { peers, online }: Pick<SyncStatus, 'peers' | 'online'>,
    clock: ReadonlyVectorClock,
    nowMs: number,
  ): boolean {
    const present = peers.filter(
      ({ state, linkOn }) => online && (state === 'through' || (state === 'connected' && linkOn)),
    );
    for (const [log, known] of this.#logs) {
      if (known.type === 'gone' || present.some(({ replicaId }) => replicaId === log)) continue;
      if (known.type === 'settling') this.#logs.delete(log);
      else this.#logs.set(log, { type: 'gone', from: known.from, to: clock.get(log) ?? 0 });
    }
    for (const { replicaId: log, ahead, lengthWhenMet } of present) {
      const known = this.#logs.get(log);
      // A short cut may fall between two statuses.
      if (known?.type === 'live' && known.from >= (lengthWhenMet ?? 0)) continue;
      const sinceMs = known?.type === 'settling' ? known.sinceMs : nowMs;
      if (ahead === 0 && (lengthWhenMet !== undefined || nowMs - sinceMs >= settleMs))
        this.#logs.set(log, { type: 'live', from: lengthWhenMet ?? clock.get(log) ?? 0, to: Infinity });
      else this.#logs.set(log, { type: 'settling', sinceMs });
    }
    return [...this.#logs.values()].some(({ type }) => type === 'settling');
  }

  cameLive(log: ReplicaId, sequence: number): boolean {
    const known = this.#logs.get(log);
    return known !== undefined && known.type !== 'settling' && known.from <= sequence && sequence < known.to;
  }
}
