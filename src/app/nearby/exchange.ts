/** Follows the link to one device until both disks hold the same, and counts what has passed. */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, type ReplicaId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Link } from '../../replica/peers/peers.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { changesAmong } from '../history/written.ts';

/** Without any progress for this long, one of the disks refuses, or the other device sends nothing. */
const stalledMs = 45_000;

export interface Count {
  /** As History counts them. */
  readonly changes: number;
  /** False if some were too old to be counted. */
  readonly isExact: boolean;
}

export type Progress =
  | { readonly type: 'unlinked' | 'lost' | 'stalled' }
  | { readonly type: 'syncing'; readonly peer: ReplicaId }
  | { readonly type: 'done'; readonly peer: ReplicaId; readonly sent: Count; readonly received: Count };

export class Exchange {
  readonly #runtime: SpaceRuntime;
  readonly #replica: Replica;
  readonly #linkId: LinkId;
  /** The length of the log before the link. */
  readonly #before: number;
  /** From the link's first clock on. */
  #sent: Count | undefined;
  #last = { state: '', sinceMs: 0 };

  constructor(runtime: SpaceRuntime, linkId: LinkId) {
    this.#runtime = runtime;
    this.#replica = runtime.replica;
    this.#linkId = linkId;
    this.#before = runtime.replica.delivered.length;
  }

  /** Call it after every step of the replica: only the link's first clock shows what the other device lacked. */
  progress(): Progress {
    const replica = this.#replica;
    if (replica !== this.#runtime.replica) return { type: 'lost' };
    const link = [...replica.links].find(({ linkId }) => linkId === this.#linkId);
    if (link?.peer === undefined) return { type: this.#sent === undefined ? 'unlinked' : 'lost' };
    const { peer, clock, resyncing } = link;
    if (!resyncing) this.#sent ??= this.#lackedBy(link);
    if (this.#sent === undefined || clock.ahead + clock.behind > 0 || !replica.status().whole)
      return this.#isStalled(link) ? { type: 'stalled' } : { type: 'syncing', peer };
    const isOthers = (logIndex: number): boolean =>
      replica.batchLog.at(logIndex).replicaId !== replica.replicaId;
    return { type: 'done', peer, sent: this.#sent, received: this.#count(this.#before, isOthers) };
  }

  #lackedBy({ clock }: Link): Count {
    const { batchLog } = this.#replica;
    const isLacked = (logIndex: number): boolean =>
      batchLog.at(logIndex).sequence >= (clock.get(batchLog.nameAt(logIndex)) ?? 0);
    return this.#count(batchLog.firstBeyond(clock), isLacked);
  }

  #count(from: number, counts: (logIndex: number) => boolean): Count {
    const { delivered } = this.#replica;
    const start = Math.max(from, delivered.heldFrom ?? 0);
    const logIndexes = Array.from({ length: delivered.length - start }, (_, at) => start + at);
    const batches = logIndexes.filter(counts).flatMap(logIndex => delivered.at(logIndex) ?? []);
    const changes = changesAmong(batches, catalogueIdOf(nobleCrypto, this.#runtime.spaceId));
    return { changes, isExact: start === from };
  }

  #isStalled({ clock, busyUntilMs }: Link): boolean {
    const state = [clock.ahead, clock.behind, busyUntilMs].join();
    const nowMs = performance.now();
    if (state !== this.#last.state) this.#last = { state, sinceMs: nowMs };
    return nowMs - this.#last.sinceMs > stalledMs;
  }
}
