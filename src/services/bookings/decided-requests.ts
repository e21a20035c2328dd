/**
 * What became of wishes, as a person may be told: only what this device's disk has, too, since a
 * decision that was shown outlives a crash.
 */
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroup } from '../../replica/raft-group/raft-group.ts';

interface Decided {
  readonly type: WishState['type'];
  /** At this entry or before. */
  readonly index: number;
  isStored: boolean;
}

export class DecidedRequests {
  readonly #group: () => RaftGroup | undefined;
  readonly #notStored: () => void;
  readonly #decidedAt = new Map<string, Decided>();

  /** `notStored`: something is decided and not on the disk yet; a moment later it is. */
  constructor(group: () => RaftGroup | undefined, notStored: () => void) {
    this.#group = group;
    this.#notStored = notStored;
  }

  decisionOf(requestId: string): WishState | undefined {
    const group = this.#group();
    const state = group?.machine?.wish(requestId);
    if (group?.machine === undefined || state === undefined) return undefined;
    let decided = this.#decidedAt.get(requestId);
    if (decided?.type !== state.type) {
      decided = { type: state.type, index: group.machine.index, isStored: false };
      this.#decidedAt.set(requestId, decided);
    }
    decided.isStored ||= group.hasStored(decided.index);
    if (decided.isStored) return state;
    this.#notStored();
    return undefined;
  }

  /** How many voters are known to have what was decided of it. */
  agreed(requestId: string): number {
    const view = this.#group()?.view();
    const index = this.#decidedAt.get(requestId)?.index ?? Infinity;
    if (view === undefined) return 0;
    // What is applied here is committed, so most have it, whether or not they have said so.
    return Math.max(view.majority, view.voters.filter(({ applied = 0 }) => applied >= index).length);
  }
}
