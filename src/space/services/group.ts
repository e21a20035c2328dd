/** This replica's member of the space's Raft group. One client serves all seats and all keys. */
import { GroupClient } from '../../replica/group/client.ts';
import { groupTuningDefault, type GroupTuning } from '../../replica/group/config.ts';
import { Group } from '../../replica/group/group.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { HostEvent, Seat } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { DecisionService } from './decisions.ts';
import { Jobs } from '../runtime/jobs.ts';

declare global {
  /** Tests wait less long for voters (e2e/group-tuning.ts). */
  var peerloomGroupTuning: ((tuning: GroupTuning) => GroupTuning) | undefined;
}

export class GroupService implements Service {
  readonly client: GroupClient;
  /** Every member may come to decide, so every member keeps the record. */
  readonly decisions: DecisionService;
  readonly tuning: GroupTuning;
  /** Undefined on a reader, which is no member. */
  seat: number | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #subscribers = new Set<() => void>();
  /** Gives up the first seat, or the wait for it. */
  #seated = new AbortController();
  #isFounded = false;

  constructor(runtime: SpaceRuntime, tuning = globalThis.peerloomGroupTuning?.(groupTuningDefault)) {
    this.#runtime = runtime;
    this.tuning = tuning ?? groupTuningDefault;
    this.client = new GroupClient(call => runtime.driver.withGroup(call), runtime.platform.clock);
    this.decisions = new DecisionService(runtime);
    runtime.use(this);
    this.attach();
  }

  /** Called after the group's state has changed, outside the replica's step. */
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  attach(): void {
    const { driver, jobs, locks, platform, replica, seat } = this.#runtime;
    if (replica.isReader || driver.isClosed) return;
    const seated = new AbortController();
    this.#seated = seated;
    this.#join(seat);
    if (seat.seat === 0) return;
    // The member that votes for this device, perhaps the founder, is the one of its first tab. If
    // that tab is closed, the member would be away while another tab is open.
    void jobs.retry('taking the first seat', async () => {
      if (seated.signal.aborted) return;
      // A failed attempt must release the seat, or the next would wait for it forever.
      const held = new Jobs(platform, seated.signal);
      try {
        const first = await platform.disk.firstSeat?.(held.signal);
        if (first === undefined) return;
        // The tab that had the seat may have left rows from under a later lock (LOCK19).
        await locks.settled();
        if (!held.signal.aborted) this.#join(first);
      } catch (error) {
        held.cancel();
        throw error;
      }
    });
  }
  #join(seat: Seat): void {
    const { driver, origin, isProtected, platform } = this.#runtime;
    const { host, random } = platform;
    const traits = { ...host.traits(), isVisible: host.isVisible(), isPersisted: isProtected };
    // Two tabs that found at the same time would found two groups.
    const isFounder = origin.isFounder && !this.#isFounded && seat.seat === 0;
    const config = { ...seat, ...origin, isFounder, traits, random, tuning: this.tuning };
    this.seat = seat.seat;
    driver.join(groupHost => new Group(groupHost, config));
    if (!traits.isVisible) driver.withGroup(group => group.setAway(true));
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
    this.#seated.abort();
  }
}
