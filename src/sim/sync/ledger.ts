/**
 * The ground truth of a run: every batch that was ever written, what its author had seen by then, which disks
 * hold it, and whether it was confirmed to its author as stored. Checkers compare the replicas with it, and
 * faults ask it what they may still destroy.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';

export interface Entry {
  id: BatchId;
  /**
   * Of each replica, by index, how many batches the author had delivered; undefined for what only
   * came from outside.
   */
  past: readonly number[] | undefined;
  wallMs: number;
  logical: number;
  /** Devices whose disk holds it: one bit each. */
  holders: bigint;
  /** The disk has confirmed it to its author: it must never be lost. */
  confirmed: boolean;
  /** Somebody was sent it. */
  sent: boolean;
  /** Devices whose disk held it at some time. */
  everHeld: bigint;
}

export interface Log {
  readonly index: number;
  readonly replicaId: ReplicaId;
  readonly entries: Entry[];
  /** How many batches the disk has confirmed to the author. */
  confirmed: number;
  /** The device that writes it and can be expected to know it after a restart. */
  device: number | undefined;
}

export class Ledger {
  readonly logs: Log[] = [];
  /**
   * Batches that the disk has confirmed to their author, including branches of forks. None may be lost,
   * except by faults that destroy disks.
   */
  readonly confirmedIds = new Set<BatchId>();
  readonly #byId = new Map<ReplicaId, Log>();
  /** By the first six bytes of the replica id, as they appear in messages. */
  readonly #byBytes = new Map<number, Log>();

  log(replicaId: ReplicaId): Log {
    let log = this.#byId.get(replicaId);
    if (log === undefined) {
      log = { index: this.logs.length, replicaId, entries: [], confirmed: 0, device: undefined };
      this.logs.push(log);
      this.#byId.set(replicaId, log);
      this.#byBytes.set(parseInt(replicaId.slice(0, 12), 16), log);
    }
    return log;
  }

  /** The log whose id is in `bytes` at `at`; undefined when nobody here ever had it. */
  logIn(bytes: Uint8Array, at: number): Log | undefined {
    let key = 0;
    for (let i = 0; i < 6; i++) key = key * 256 + (bytes[at + i] as number);
    return this.#byBytes.get(key);
  }

  entry(replicaId: ReplicaId, sequence: number): Entry | undefined {
    return this.#byId.get(replicaId)?.entries[sequence];
  }

  /** Records a batch, replacing one that was never stored or sent. */
  note(replicaId: ReplicaId, sequence: number, entry: Pick<Entry, 'id' | 'past'>): Entry {
    const { entries } = this.log(replicaId);
    const noted: Entry = {
      ...entry,
      wallMs: 0,
      logical: 0,
      holders: 0n,
      confirmed: false,
      sent: false,
      everHeld: 0n,
    };
    entries[sequence] = noted;
    return noted;
  }
}
