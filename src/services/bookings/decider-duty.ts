/**
 * Who submits undecided requests (BOOK9). Only one device can keep a sheet's rules: two would each stay within the
 * limit, and exceed it together. So it is the Raft leader, which says so in the store once a term. A leader that is a
 * program without sheets never does, and then every member submits.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import type { Timers } from './submitter-ports.ts';

/**
 * `starting`: this device leads, but may not have applied all that the leader before it decided.
 * `leave`: to the leader. `stand-in`: for a leader that submits nothing.
 */
export type Duty = 'starting' | 'decide' | 'leave' | 'stand-in';

const key = 'peerloom/sheets/decider';
/** A leader that knows sheets has said so by then. */
const silenceMs = 5000;

export class DeciderDuty {
  readonly #timers: Timers;
  readonly #wake: () => void;
  #term = { name: '', sinceMs: 0, claim: 'none' as 'none' | 'sent' | 'answered' };

  constructor(timers: Timers, wake: () => void) {
    this.#timers = timers;
    this.#wake = wake;
  }

  update(client: Pick<RaftGroupClient, 'peek' | 'put'>, view: RaftGroupView): Duty {
    const name = [view.epoch, view.term, view.leader?.member].join();
    if (name !== this.#term.name) {
      this.#term = { name, sinceMs: this.#timers.nowMs(), claim: 'none' };
      this.#timers.after(silenceMs, this.#wake);
    }
    const term = this.#term;
    if (view.role !== 'leader') {
      const isClaimed = equalBytes(client.peek(key)?.value ?? new Uint8Array(), utf8(name));
      return isClaimed || this.#timers.nowMs() < term.sinceMs + silenceMs ? 'leave' : 'stand-in';
    }
    if (term.claim === 'none') {
      term.claim = 'sent';
      // Its answer comes after every entry of an earlier term, even if the store is full.
      client.put(key, utf8(name), ({ ok }) => {
        term.claim = ok ? 'answered' : 'none';
        this.#timers.after(ok ? 0 : silenceMs / 5, this.#wake);
      });
    }
    return term.claim === 'answered' ? 'decide' : 'starting';
  }
}
