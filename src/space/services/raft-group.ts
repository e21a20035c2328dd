/** This replica's member of the space's Raft group. One client serves all seats and all keys. */
import { GroupClient } from '../../replica/raft-group/client.ts';
import { groupTuningDefault, type GroupTuning } from '../../replica/raft-group/config.ts';
import { Group } from '../../replica/raft-group/raft-group.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { HostEvent, Seat } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { ConfirmerService } from './confirmers.ts';
import { DecisionService } from './decisions.ts';
import { Jobs } from '../runtime/jobs.ts';
import { SeatChooser, type TabInTheWay } from './primary-tab.ts';
import type { SeatFence } from './member-fence.ts';

declare global {
  /** Tests wait less long for voters (e2e/bookings/group-tuning.ts). */
  var peerloomGroupTuning: ((tuning: GroupTuning) => GroupTuning) | undefined;
}

export class GroupService implements Service {
  readonly client: GroupClient;
  /** Every member may come to decide, so every member keeps the record. */
  readonly decisions: DecisionService;
  readonly confirmers: ConfirmerService;
  readonly tuning: GroupTuning;
  /** Undefined on a reader, which is no member. */
  seat: number | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #subscribers = new Set<() => void>();
  /** Gives up the first seat, or the wait for it. */
  #seated: Jobs | undefined;
  /** Undefined if no other tab shares the disk. */
  readonly #chooser: SeatChooser | undefined;
  #fence: SeatFence | undefined;
  #isFounded = false;

  constructor(runtime: SpaceRuntime, tuning = globalThis.peerloomGroupTuning?.(groupTuningDefault)) {
    this.#runtime = runtime;
    this.tuning = tuning ?? groupTuningDefault;
    this.client = new GroupClient(
      call => runtime.driver.withGroup(call),
      runtime.platform.clock,
      read => runtime.replica.group && read(runtime.replica.group),
    );
    this.decisions = new DecisionService(runtime);
    this.confirmers = new ConfirmerService(runtime, this.decisions.record);
    const { shared } = runtime.platform.disk;
    this.#chooser = shared && new SeatChooser(runtime, shared, (seat, fence) => this.#join(seat, fence));
    runtime.use(this);
    this.attach();
  }

  get tabInTheWay(): TabInTheWay | undefined {
    return this.#chooser?.inTheWay;
  }

  /** Called after the group's state has changed, outside the replica's step. */
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  attach(): void {
    const { driver, jobs, platform, replica, seat } = this.#runtime;
    if (replica.isReader || driver.isClosed) return;
    this.#seated = new Jobs(platform, jobs.signal);
    if (this.#chooser === undefined) this.#join(seat);
    else this.#chooser.start(this.#seated);
  }
  #join(seat: Seat, fence?: SeatFence): void {
    const { driver, origin, isProtected, platform } = this.#runtime;
    const { host, random } = platform;
    const traits = { ...host.traits(), isVisible: host.isVisible(), isPersisted: isProtected };
    // Two tabs that found at the same time would found two groups.
    const isFounder = origin.isFounder && !this.#isFounded && seat.seat === 0;
    const config = { ...seat, ...origin, isFounder, traits, random, tuning: this.tuning };
    this.seat = seat.seat;
    this.#fence?.close();
    this.#fence = fence;
    driver.join(groupHost => new Group(fence?.around(groupHost) ?? groupHost, config));
    if (!traits.isVisible) driver.withGroup(group => group.setAway(true));
  }

  tick(): void {
    this.#fence?.tick();
  }
  onEffect(effect: Shown): void {
    if (effect.type !== 'group') return;
    queueMicrotask(() => {
      this.client.told(effect.told);
      for (const notify of this.#subscribers) notify();
      if (this.#isFounded || (this.#runtime.replica.group?.view().state ?? 'none') === 'none') return;
      this.#isFounded = true;
      this.#runtime.platform.disk.markFounded();
    });
  }
  onHostEvent(event: HostEvent): void {
    if (event === 'freeze') this.#handOver();
  }
  /** Requests that are still unanswered end as in doubt. */
  detach(): void {
    this.#runtime.driver.withGroup(group => group.close());
    this.#fence?.close();
    this.#fence = undefined;
    this.close();
  }
  leave(): void {
    this.#handOver();
  }
  /** If this member leads, its successor need not wait for its silence. */
  #handOver(): void {
    this.#runtime.driver.withGroup(group => group.freezing());
  }
  close(): void {
    this.seat = undefined;
    this.#seated?.cancel();
  }
}
