/**
 * Tells a batch that is written right now from one that waited for a link. Stamps cannot, since clocks are wrong.
 * A log is live from the moment at which its author is present, and we have all that it had written before.
 */
import type { ReplicaId } from '../../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { SyncStatus } from '../../../replica/status.ts';

/** A peer counts as present a moment before we know its clock. */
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
    for (const { replicaId: log, ahead } of present) {
      const known = this.#logs.get(log);
      if (known === undefined || known.type === 'gone')
        this.#logs.set(log, { type: 'settling', sinceMs: nowMs });
      else if (known.type === 'settling' && ahead === 0 && nowMs - known.sinceMs >= settleMs)
        this.#logs.set(log, { type: 'live', from: clock.get(log) ?? 0, to: Infinity });
    }
    return [...this.#logs.values()].some(({ type }) => type === 'settling');
  }

  cameLive(log: ReplicaId, sequence: number): boolean {
    const known = this.#logs.get(log);
    return known !== undefined && known.type !== 'settling' && known.from <= sequence && sequence < known.to;
  }
}
