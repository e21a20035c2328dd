/**
 * Runs this replica's member of the space's Raft group. Only the device's primary tab has its vote. One
 * client outlives changes of the primary tab and key rotations.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { Listeners } from '../../base/listeners.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import { RaftGroupClient } from '../../replica/raft-group/client.ts';
import {
  raftGroupTuningDefault,
  type AdminSource,
  type RaftGroupTuning,
} from '../../replica/raft-group/config.ts';
import { RaftGroup } from '../../replica/raft-group/raft-group.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { HostEvent, MemberStorage } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { ConfirmerService } from './confirmers.ts';
import { DecisionService } from './decisions.ts';
import { Jobs } from '../runtime/jobs.ts';
import { PrimaryTabChooser, type TabInTheWay } from './primary-tab.ts';
import type { MemberFence } from './member-fence.ts';
import { dropRestoredStoreIfLive } from './restored-store.ts';

declare global {
  /** Tests wait less long for voters (e2e/bookings/group-tuning.ts). */
  var peerloomGroupTuning: ((tuning: RaftGroupTuning) => RaftGroupTuning) | undefined;
}

/** Grants count once the code for access control is loaded. */
function adminsOf({ credentials: { secret }, locks, platform }: SpaceRuntime): AdminSource {
  return {
    isFounder: key => secret !== undefined && isFounderOf(nobleCrypto, secret, fromHex(key)),
    ownGrants: () => locks.loaded?.admins.all.get(toHex(platform.device.deviceKey)),
  };
}

export class RaftGroupService implements Service {
  readonly client: RaftGroupClient;
  /** Every member may become the leader, so every member maintains the record of decisions. */
  readonly decisions: DecisionService;
  readonly confirmers: ConfirmerService;
  readonly tuning: RaftGroupTuning;
  /** Undefined on a reader, which is no member. */
  tabIndex: number | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #subscribers = new Listeners();
  /** Aborting them gives up the role of primary tab, or the wait for it. */
  #memberJobs: Jobs | undefined;
  /** Undefined if no other tab shares the disk. */
  readonly #chooser: PrimaryTabChooser | undefined;
  #fence: MemberFence | undefined;
  #isFounded = false;

  constructor(runtime: SpaceRuntime, tuning = globalThis.peerloomGroupTuning?.(raftGroupTuningDefault)) {
    this.#runtime = runtime;
    this.tuning = tuning ?? raftGroupTuningDefault;
    this.client = new RaftGroupClient(
      call => runtime.driver.withRaftGroup(call),
      runtime.platform.clock,
      read => runtime.replica.group && read(runtime.replica.group),
    );
    this.decisions = new DecisionService(runtime);
    this.confirmers = new ConfirmerService(runtime, this.decisions.record);
    const { shared } = runtime.platform.disk;
    this.#chooser =
      shared &&
      new PrimaryTabChooser(runtime, shared, (memberStorage, fence) => this.#join(memberStorage, fence));
    runtime.use(this);
    this.attach();
  }

  get tabInTheWay(): TabInTheWay | undefined {
    return this.#chooser?.inTheWay;
  }

  /** Called after the group's state has changed, outside the replica's step. */
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  attach(): void {
    const { driver, jobs, platform, replica, memberStorage } = this.#runtime;
    if (replica.isReader || driver.isClosed) return;
    this.#memberJobs = new Jobs(platform, jobs.signal);
    if (this.#chooser === undefined) this.#join(memberStorage);
    else this.#chooser.start(this.#memberJobs);
  }
  #join(memberStorage: MemberStorage, fence?: MemberFence): void {
    const { driver, origin, isProtected, platform } = this.#runtime;
    const { host, random } = platform;
    const traits = { ...host.traits(), isVisible: host.isVisible(), isPersisted: isProtected };
    // Two tabs that found at the same time would found two Raft groups.
    const isFounder = origin.isFounder && !this.#isFounded && memberStorage.tabIndex === 0;
    const config = {
      ...memberStorage,
      ...origin,
      isFounder,
      traits,
      random,
      tuning: this.tuning,
      admins: adminsOf(this.#runtime),
    };
    this.tabIndex = memberStorage.tabIndex;
    this.#fence?.close();
    this.#fence = fence;
    driver.join(groupHost => new RaftGroup(fence?.around(groupHost) ?? groupHost, config));
    if (!traits.isVisible) driver.withRaftGroup(group => group.setAway(true));
  }

  tick(): void {
    this.#fence?.tick();
  }
  onEffect(effect: Shown): void {
    if (effect.type !== 'group') return;
    queueMicrotask(() => {
      this.client.onEvent(effect.told);
      this.#subscribers.notify();
      const [{ disk }, { group }] = [this.#runtime.platform, this.#runtime.replica];
      if (disk.restoreMark?.isSet === true && group?.view().decides === true) disk.restoreMark.clear();
      dropRestoredStoreIfLive(this.#runtime);
      if (this.#isFounded || (group?.view().state ?? 'none') === 'none') return;
      this.#isFounded = true;
      disk.markFounded();
    });
  }
  onHostEvent(event: HostEvent): void {
    if (event === 'freeze') this.#handOver();
  }
  /** Requests that are still unanswered end as in doubt. */
  detach(): void {
    this.#runtime.driver.withRaftGroup(group => group.close());
    this.#fence?.close();
    this.#fence = undefined;
    this.close();
  }
  leave(): void {
    this.#handOver();
  }
  /** If this member leads, its successor need not wait for its silence. */
  #handOver(): void {
    this.#runtime.driver.withRaftGroup(group => group.freezing());
  }
  close(): void {
    this.tabIndex = undefined;
    this.#memberJobs?.cancel();
  }
}
