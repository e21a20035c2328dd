/**
 * Lets this device take over deciding, from its member's log or from the decision record. A person asks
 * for that, except after a restore and after a lock has removed the deciders (AGREE32 and AGREE34 in
 * src/replica/group/SPEC.md).
 */
import type { RecoveryRefusal } from '../../replica/group/view.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { BookingService } from './bookings.ts';
import type { GroupService } from './group.ts';

/** How long a device listens first. Charters are sent every 2 s, and a renewal after a lock takes up to 8 s. */
const listenMs = { restored: 3000, removed: 10_000 };
const checkEveryMs = 1000;

/** Set while this device has the space from a backup, and has not been a member of its group since. */
export interface RestoreMark {
  /** When it was restored. */
  wallMs(): number | undefined;
  clear(): void;
}

export class Takeover implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #group: GroupService;
  readonly #bookings: BookingService;
  readonly #mark: RestoreMark;
  #checkedMs = -Infinity;
  #dueSinceMs: number | undefined;

  constructor(runtime: SpaceRuntime, group: GroupService, bookings: BookingService, mark: RestoreMark) {
    this.#runtime = runtime;
    this.#group = group;
    this.#bookings = bookings;
    this.#mark = mark;
    group.subscribe(() => {
      if (this.#hasState && mark.wallMs() !== undefined) mark.clear();
    });
    runtime.use(this);
  }

  get isRestored(): boolean {
    return !this.#runtime.replica.isReader && !this.#hasState && this.#mark.wallMs() !== undefined;
  }
  get #hasState(): boolean {
    return (this.#runtime.replica.group?.machine?.index ?? 0) > 0;
  }

  tick(): void {
    const nowMs = this.#runtime.platform.clock.monotonicMs();
    // One tab acts for the device.
    if (this.#group.seat !== 0 || nowMs - this.#checkedMs < checkEveryMs) return;
    this.#checkedMs = nowMs;
    const reason = this.#replacesOriginal() ? 'restored' : this.#replacesRemoved() ? 'removed' : undefined;
    this.#dueSinceMs = reason && (this.#dueSinceMs ?? nowMs);
    if (reason !== undefined && nowMs - (this.#dueSinceMs ?? nowMs) >= listenMs[reason]) this.recover();
  }
  #isAwaited(byAnybody: boolean): boolean {
    const { record } = this.#group.decisions;
    return this.#bookings.desk?.isAwaited(wish => record.wish(wish), byAnybody) === true;
  }
  /** Not before somebody books: the deciders may only be switched off. A decision since the restore proves that. */
  #replacesOriginal(): boolean {
    const { platform, replica } = this.#runtime;
    if (replica.group?.charter !== undefined || !this.isRestored) return false;
    const decidedMs = this.#group.decisions.record.lastDecidedMs(platform.clock.wallMs()) ?? 0;
    return decidedMs <= (this.#mark.wallMs() ?? 0) && this.#isAwaited(this.#bookings.usesMailbox);
  }
  /** A member with current state renews the group by itself (AGREE28). This is for a lock's signer without it. */
  #replacesRemoved(): boolean {
    const { locks, replica } = this.#runtime;
    if (locks.loaded?.state.lock?.deviceId !== replica.deviceId || replica.removedDevices.length === 0)
      return false;
    const areRemoved = this.#group.decisions.record.areDecidersRemoved(replica.removedDevices);
    return areRemoved ?? (!this.#hasState && this.#isAwaited(true));
  }

  /** The record is the last resort: it holds only bookings. */
  get #startsFromRecord(): boolean {
    const standings = this.#runtime.replica.group?.view().standings.values() ?? [];
    return this.isRestored || (!this.#hasState && ![...standings].some(({ commitIndex }) => commitIndex > 0));
  }
  recoverable(): RecoveryRefusal | undefined {
    const { group } = this.#runtime.replica;
    if (group === undefined) return { reason: 'under-way' };
    return this.#startsFromRecord ? group.restorable() : group.recoverable();
  }
  recover(): RecoveryRefusal | undefined {
    let refusal: RecoveryRefusal | undefined = { reason: 'under-way' };
    const { decisions, epochBefore } = this.#group.decisions.record.inheritance();
    // A ticket without a wish was in the hand of a lost device, and is free again.
    const wished = new Set(this.#bookings.desk?.wishes().map(({ name }) => name));
    const inherited = decisions.filter(({ wish }) => wished.has(wish));
    this.#runtime.driver.withGroup(group => {
      refusal = this.#startsFromRecord ? group.restore(inherited, epochBefore) : group.recover();
    });
    return refusal;
  }
}
