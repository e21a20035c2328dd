/**
 * Lets this device take over the Raft group, from its member's log or from the decision record. An admin asks
 * for that, by a button or by removing the deciders from the space (AGREE32 and AGREE34 in
 * src/replica/raft-group/SPEC.md).
 */
import type { DeviceId } from '../../base/ids.ts';
import type { RecoveryRefusal } from '../../replica/raft-group/view.ts';
import type { RestoreMark } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { signOffer } from './admin-offer.ts';
import type { BookingService } from './bookings.ts';
import type { RaftGroupService } from './raft-group.ts';
import { inheritanceOf, rereadRestoredStore } from './restored-store.ts';

/**
 * How long a device listens first. Epoch records are sent every 2 s, and a renewal after a key rotation takes
 * up to 8 s.
 */
const listenMs = 10_000;
const checkEveryMs = 1000;

export class Takeover implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #group: RaftGroupService;
  readonly #bookings: BookingService;
  readonly #mark: RestoreMark;
  #checkedMs = -Infinity;
  #dueSinceMs: number | undefined;

  constructor(runtime: SpaceRuntime, group: RaftGroupService, bookings: BookingService, mark: RestoreMark) {
    this.#runtime = runtime;
    this.#group = group;
    this.#bookings = bookings;
    this.#mark = mark;
    group.subscribe(() => {
      if (this.#hasState && mark.isSet) mark.clear();
    });
    runtime.use(this);
  }

  get isRestored(): boolean {
    return !this.#runtime.replica.isReader && !this.#hasState && this.#mark.isSet;
  }
  get #hasState(): boolean {
    return (this.#runtime.replica.group?.machine?.index ?? 0) > 0;
  }

  tick(): void {
    const nowMs = this.#runtime.platform.clock.monotonicMs();
    // One tab acts for the device.
    if (this.#group.tabIndex !== 0 || nowMs - this.#checkedMs < checkEveryMs) return;
    this.#checkedMs = nowMs;
    this.#dueSinceMs = this.#replacesRemoved() ? (this.#dueSinceMs ?? nowMs) : undefined;
    if (nowMs - (this.#dueSinceMs ?? nowMs) >= listenMs) this.recover();
  }
  #isAwaited(): boolean {
    const { record } = this.#group.decisions;
    return this.#bookings.submitter?.isAwaited(requestId => record.decisionOf(requestId)) === true;
  }
  /**
   * A member with current state renews the Raft group by itself (AGREE28). This is for the signer of an
   * access list that lacks such state.
   */
  #replacesRemoved(): boolean {
    const { locks, replica } = this.#runtime;
    if (locks.loaded?.state.lock?.deviceId !== replica.deviceId || replica.removedDevices.length === 0)
      return false;
    const areRemoved = this.#group.decisions.record.areDecidersRemoved(replica.removedDevices);
    return areRemoved ?? (!this.#hasState && this.#isAwaited());
  }

  /** The record is the last resort: it holds only bookings, and only a backup adds the store. */
  get #startsFromRecord(): boolean {
    const statuses = this.#runtime.replica.group?.view().statuses.values() ?? [];
    return this.isRestored || (!this.#hasState && ![...statuses].some(({ commitIndex }) => commitIndex > 0));
  }
  /** Why `takeOver` would refuse. */
  recoverable(): RecoveryRefusal | undefined {
    const refusal = this.#refusal;
    return refusal?.reason === 'not-admin' && this.isRestored ? undefined : refusal;
  }
  get #refusal(): RecoveryRefusal | undefined {
    const { group } = this.#runtime.replica;
    if (group === undefined) return { reason: 'under-way' };
    return this.#startsFromRecord ? group.restorable() : group.recoverable();
  }
  /** A restored device first makes itself an admin, by an access list that omits `lost`. */
  async takeOver(lost: readonly DeviceId[] = []): Promise<RecoveryRefusal | undefined> {
    await this.#runtime.locks.load();
    if (this.isRestored) await rereadRestoredStore(this.#runtime);
    if (this.#refusal?.reason === 'not-admin' && this.isRestored) await signOffer(this.#runtime, lost);
    return this.recover();
  }
  /** For an admin. */
  recover(): RecoveryRefusal | undefined {
    let refusal = { reason: 'under-way' } as RecoveryRefusal | undefined;
    const { decisions, epochBefore, store } = inheritanceOf(this.#runtime, this.#group.decisions.record);
    // A ticket without a booking request was held by a lost device, and is free again.
    const requested = new Set(this.#bookings.submitter?.requests().map(({ name }) => name));
    const inherited = decisions.filter(({ wish: requestId }) => requested.has(requestId));
    this.#runtime.driver.withRaftGroup(group => {
      refusal = this.#startsFromRecord ? group.restore(inherited, epochBefore, store) : group.recover();
    });
    if (refusal === undefined) this.#group.confirmers.replaceChosenPerson();
    return refusal;
  }
}
