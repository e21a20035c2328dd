/**
 * Who submits undecided requests (BOOK9). Only one device at a time can keep a sheet's rules: two would each stay
 * within the limit, and exceed it together. So a device first **claims** that role by writing a key of the store, and
 * its commands carry the revision of that write as a fence. Once the claim is answered, the device has applied all
 * that others have decided, and whatever they still have under way will be refused.
 *
 * The Raft leader claims once a term. A leader that is a program without sheets never does, and then any member
 * claims when it has something to submit.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import type { Fence, RaftGroupClient } from '../../replica/raft-group/client.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import type { Timers } from './submitter-ports.ts';

/**
 * `starting`: this device leads, but its claim has not been answered.
 * `leave`: to the leader. `stand-in`: for a leader that submits nothing.
 */
export type Duty = 'starting' | 'decide' | 'leave' | 'stand-in';

type Client = Pick<RaftGroupClient, 'peek' | 'put'>;

interface Term {
  readonly name: string;
  readonly sinceMs: number;
  isClaiming?: boolean;
  /** Of this device's last claim. */
  revision?: number;
}

const key = 'peerloom/sheets/decider';
/** A leader that knows sheets has said so by then. */
const silenceMs = 5000;

export class DeciderDuty {
  readonly #timers: Timers;
  readonly #wake: () => void;
  #term: Term = { name: '', sinceMs: 0 };

  constructor(timers: Timers, wake: () => void) {
    this.#timers = timers;
    this.#wake = wake;
  }

  update(client: Client, view: RaftGroupView): Duty {
    const name = [view.epoch, view.term, view.leader?.member].join();
    if (name !== this.#term.name) {
      this.#term = { name, sinceMs: this.#timers.nowMs() };
      this.#timers.after(silenceMs, this.#wake);
    }
    if (view.role !== 'leader') {
      const isClaimed = equalBytes(client.peek(key)?.value ?? new Uint8Array(), utf8(name));
      return isClaimed || this.#timers.nowMs() < this.#term.sinceMs + silenceMs ? 'leave' : 'stand-in';
    }
    if (this.fence(client) === undefined) this.claim(client, name);
    return this.fence(client) === undefined ? 'starting' : 'decide';
  }

  /** Undefined unless the last claim is this device's. */
  fence(client: Client): Fence | undefined {
    const { revision } = this.#term;
    return revision !== undefined && client.peek(key)?.revision === revision ? { key, revision } : undefined;
  }

  /** Does nothing while a claim is under way. A leader writes the name of its term. */
  claim(client: Client, value = ''): void {
    const term = this.#term;
    if (term.isClaiming === true) return;
    term.isClaiming = true;
    client.put(key, utf8(value), answer => {
      if (answer.ok) term.revision = answer.value.revision;
      this.#timers.after(answer.ok ? 0 : silenceMs / 5, () => {
        term.isClaiming = false;
        this.#wake();
      });
    });
  }
}
