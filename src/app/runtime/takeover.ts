/**
 * Lets this device take over deciding: from its member's log, or after a restore from the decision
 * record (AGREE32 in src/replica/group/SPEC.md).
 */
import type { SpaceId } from '../../base/ids.ts';
import type { DecisionRecord } from '../../replica/group/decision-record.ts';
import type { RecoveryRefusal } from '../../replica/group/view.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { BookingService } from '../../space/services/bookings.ts';
import type { GroupService } from '../../space/services/group.ts';
import { isRestored, setRestored } from './restored.ts';

/** A restored device that is asked for a decision listens this long first: charters are said every 2 s. */
const takeOverAfterMs = 3000;

export class Takeover {
  readonly #record: DecisionRecord;
  readonly #driver: ReplicaDriver;
  readonly #spaceId: SpaceId;
  readonly #bookings: BookingService;
  #takingOver: ReturnType<typeof setTimeout> | undefined;

  constructor({ driver, spaceId }: SpaceRuntime, group: GroupService, bookings: BookingService) {
    this.#record = group.decisions.record;
    this.#driver = driver;
    this.#spaceId = spaceId;
    this.#bookings = bookings;
    // One tab acts for the device.
    bookings.onNoGroup = () => group.seat === 0 && this.#takeOverIfAwaited();
  }

  /** Call it when the group has changed. A device that has the group's state is an ordinary member. */
  update(): void {
    if (this.#hasState && isRestored(this.#spaceId)) setRestored(this.#spaceId, false);
  }

  get isRestored(): boolean {
    return !this.#driver.replica.isReader && !this.#hasState && isRestored(this.#spaceId);
  }
  get #hasState(): boolean {
    return (this.#driver.replica.group?.machine?.index ?? 0) > 0;
  }
  get #knowsNoGroup(): boolean {
    return this.#driver.replica.group?.view().state === 'none';
  }

  /**
   * Not at once after restoring: the devices that decide may only be switched off, and a higher epoch
   * would undo what they have confirmed since the backup. Until somebody books, there is time to meet
   * them.
   */
  #takeOverIfAwaited(): void {
    const isDue = (): boolean =>
      !this.#driver.isClosed &&
      this.isRestored &&
      this.#knowsNoGroup &&
      this.#bookings.desk?.isAwaited(wish => this.#record.wish(wish)) === true;
    if (this.#takingOver !== undefined || !isDue()) return;
    this.#takingOver = setTimeout(() => {
      this.#takingOver = undefined;
      if (isDue() && this.recover() !== undefined) this.#takeOverIfAwaited();
    }, takeOverAfterMs);
  }

  recoverable(): RecoveryRefusal | undefined {
    const { group } = this.#driver.replica;
    if (group === undefined) return { reason: 'under-way' };
    return this.isRestored || this.#knowsNoGroup ? group.restorable() : group.recoverable();
  }
  /** Begins an epoch from this member's log, or from the record if it has none. */
  recover(): RecoveryRefusal | undefined {
    let refusal: RecoveryRefusal | undefined = { reason: 'under-way' };
    const { decisions, epochBefore } = this.#record.inheritance();
    // A ticket without a wish was in the hand of a lost device, and is free again.
    const wished = new Set(this.#bookings.desk?.wishes().map(({ name }) => name));
    const inherited = decisions.filter(({ wish }) => wished.has(wish));
    this.#driver.withGroup(group => {
      refusal =
        this.isRestored || this.#knowsNoGroup ? group.restore(inherited, epochBefore) : group.recover();
    });
    return refusal;
  }
}
