/** The safety properties below the panes. They are judged from readings alone. */
import type { Reading } from '../device.ts';

export interface Verdict {
  readonly tone: 'safe' | 'waiting' | 'broken';
  readonly text: string;
}

/** What was typed a moment ago is in a document, and in no batch yet. */
const unbatchedMs = 3000;

export class Verdicts {
  /** By place: who was ever confirmed there, by request. */
  readonly #confirmed = new Map<string, Map<string, string>>();
  readonly #withdrawn = new Set<string>();
  /** By epoch and term. */
  readonly #leaders = new Map<string, { readonly term: number; readonly names: Set<string> }>();
  /** The copies that differ although they have the same batches, and since when nothing has changed in them. */
  #mismatch: { readonly key: string; readonly sinceMs: number } | undefined;

  /** Call it with every reading: a leader or a confirmation counts although it is gone by the next. */
  record(name: string, { bookings, epoch, observation }: Reading): void {
    for (const { requestId, who, slot, state, place } of bookings) {
      if (state === 'withdrawn') this.#withdrawn.add(requestId);
      if (place !== undefined)
        this.#confirmed.set(place, new Map(this.#confirmed.get(place)).set(requestId, `${slot} for ${who}`));
    }
    const [own] = observation.raft;
    if (own?.role !== 'leader') return;
    const key = `${String(epoch)}/${String(own.term)}`;
    this.#leaders.set(key, { term: own.term, names: new Set(this.#leaders.get(key)?.names).add(name) });
  }

  /** Strong eventual consistency: the same batches give the same documents. */
  copies(readings: readonly Reading[], nowMs: number): Verdict {
    const versions = new Set(readings.map(({ fingerprint }) => fingerprint));
    const states = new Set(readings.map(({ fingerprint, content }) => fingerprint + content));
    const key = states.size > versions.size ? [...states].join() : undefined;
    if (key !== this.#mismatch?.key) this.#mismatch = key === undefined ? undefined : { key, sinceMs: nowMs };
    if (this.#mismatch !== undefined && nowMs - this.#mismatch.sinceMs > unbatchedMs)
      return { tone: 'broken', text: 'Copies with the same changes differ' };
    if (states.size === 0) return { tone: 'waiting', text: 'No copy is running' };
    if (states.size > 1) return { tone: 'waiting', text: `${String(states.size)} versions of the documents` };
    return {
      tone: 'safe',
      text:
        readings.length === 1
          ? 'One copy is running'
          : `All ${String(readings.length)} running copies are equal`,
    };
  }

  places(): Verdict {
    for (const requests of this.#confirmed.values()) {
      const owners = [...requests].flatMap(([id, owner]) => (this.#withdrawn.has(id) ? [] : owner));
      if (owners.length > 1) return { tone: 'broken', text: `Confirmed twice: ${owners.join(', and ')}` };
    }
    return { tone: 'safe', text: 'No place is confirmed twice' };
  }

  leaders(): Verdict {
    for (const { term, names } of this.#leaders.values())
      if (names.size > 1)
        return { tone: 'broken', text: `${[...names].join(' and ')} both led term ${String(term)}` };
    return { tone: 'safe', text: 'One leader in each term' };
  }
}
