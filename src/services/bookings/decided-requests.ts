/**
 * The outcomes of booking requests that may be shown: only those that this device has also stored, since a
 * decision that was shown must survive a crash.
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

  /** `notStored`: called when something is decided but not on disk yet; a moment later it is. */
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

  /** How many voters are known to have the decision on it. */
  agreed(requestId: string): number {
    const view = this.#group()?.view();
    const index = this.#decidedAt.get(requestId)?.index ?? Infinity;
    if (view === undefined) return 0;
    // An applied entry is committed, so a majority has it, whether or not they have reported that.
    return Math.max(view.majority, view.voters.filter(({ applied = 0 }) => applied >= index).length);
  }
}
