/**
 * Simulates a day of a Raft group of tabs: twelve devices whose tabs are closed and opened, a third of them
 * hidden, and a leader that follows the voter policy. It measures what users would notice: how often a lock
 * can be acquired, and how long a failover takes. All checks of the other worlds apply here too.
 */
import { SeededRandom } from '../../base/random.ts';
import { must } from '../checker.ts';
import { calmPlan, minuteMs, runCalm, type CalmRun } from './calm.ts';
import { Governor, type Observation } from './governor.ts';
import { waitOf } from './habits.ts';
import type { GroupOutcome } from './run.ts';
import { RaftWorld, type RaftDevice } from './raft-world.ts';

export interface Day {
  readonly name: string;
  readonly plays: string;
  readonly alwaysOn: boolean;
  /** The mean. */
  readonly absenceMs: number;
  /**
   * The share of lock requests that must succeed; checked only if the day is long enough to be significant.
   */
  readonly least: number;
}
export const days: readonly Day[] = [
  {
    name: 'raft-day',
    plays: 'twelve tabs, median life 8 minutes, mean absence 2',
    alwaysOn: false,
    absenceMs: 2 * minuteMs,
    least: 0.99,
  },
  {
    name: 'raft-day-server',
    plays: 'the same with a replica that is always on',
    alwaysOn: true,
    absenceMs: 2 * minuteMs,
    least: 0.999,
  },
  {
    name: 'raft-day-away',
    plays: 'the same without one, mean absence 8 minutes',
    alwaysOn: false,
    absenceMs: 8 * minuteMs,
    least: 0,
  },
];

const tabs = 12;
const upLeast = 4;
const medianLifeMs = 8 * minuteMs;
/** A lock that is not acquired within this time counts as unavailable: as long as a failover may take. */
const patienceMs = 4000;
const failoverMaxMs = 4000;
/** How late others learn that a device has come or gone. */
const presenceMs = 2000;
const warmUpMs = 5 * minuteMs;
const tellingMs = 10 * 60 * minuteMs;

export interface DayCounts {
  locksAsked: number;
  locksHad: number;
  failovers: number;
  failoversSlow: number;
  failoverMsMax: number;
}

const ticks = { tickMs: 240, electionTicks: 5, snapshotEveryEntries: 400 };

class DayOf implements CalmRun {
  readonly world: RaftWorld;
  readonly counts: DayCounts = {
    locksAsked: 0,
    locksHad: 0,
    failovers: 0,
    failoversSlow: 0,
    failoverMsMax: 0,
  };
  readonly #day: Day;
  readonly #random: SeededRandom;
  readonly #changedMs = new Map<RaftDevice, number>();
  readonly #hidden = new Set<RaftDevice>();
  readonly #governor: Governor;
  readonly #failovers: number[] = [];
  #probes = 0;
  #leaderGoneMs: number | undefined = undefined;

  constructor(seed: string, day: Day, minutes: number, trace?: (line: string) => void) {
    this.#day = day;
    this.#random = new SeededRandom(`day ${seed}`);
    this.world = new RaftWorld(calmPlan(seed, tabs + (day.alwaysOn ? 1 : 0), minutes, ticks), trace);
    this.#governor = new Governor(this.world, device => this.#seen(device));
    for (const device of this.world.devices) {
      this.#begin(device);
      if (!this.#isAlwaysOn(device)) this.#lives(device);
    }
    this.world.schedule(1000, () => this.#second());
  }
  end(): void {
    const slow = this.#failovers.filter(ms => ms > failoverMaxMs).length;
    this.counts.failovers = this.#failovers.length;
    this.counts.failoversSlow = slow;
    this.counts.failoverMsMax = Math.round(Math.max(0, ...this.#failovers));
    if (this.world.nowMs < tellingMs) return;
    const { locksAsked, locksHad } = this.counts;
    must(locksHad >= this.#day.least * locksAsked, 'locks can be had', () => `${locksHad} of ${locksAsked}`);
    if (this.#day.least > 0)
      must(
        slow <= 0.01 * this.#failovers.length,
        'a failover takes 4 s at most',
        () => `${slow} of ${this.#failovers.length}`,
      );
  }

  #isAlwaysOn({ index }: RaftDevice): boolean {
    return index === tabs;
  }
  #begin(device: RaftDevice): void {
    this.#changedMs.set(device, this.world.nowMs);
    const isHidden = !this.#isAlwaysOn(device) && this.#random.below(3) === 0;
    if (isHidden) this.#hidden.add(device);
    else this.#hidden.delete(device);
    device.hiddenUntilMs = isHidden ? Infinity : 0;
    device.priority = this.#isAlwaysOn(device) ? undefined : isHidden ? 1 : undefined;
    device.driver?.setPriority(device.priority);
  }
  #lives(device: RaftDevice): void {
    // A median of eight minutes is a mean of 1.4427 times as much.
    this.world.schedule(waitOf(this.#random, 1.4427 * medianLifeMs), () => this.#ends(device));
  }
  #ends(device: RaftDevice): void {
    const { devices, nowMs } = this.world;
    if (devices.filter(({ isUp }) => isUp).length <= upLeast) {
      this.world.schedule(5000, () => this.#ends(device));
      return;
    }
    const led = device.driver?.isLeader === true && this.world.leader === device;
    const configuration = device.driver?.configuration;
    this.world.kill(device, this.#random.below(2) === 0);
    this.#changedMs.set(device, nowMs);
    if (led && configuration !== undefined && this.#isVisibleMajority(configuration.incoming))
      this.#leaderGoneMs ??= nowMs;
    this.world.schedule(waitOf(this.#random, this.#day.absenceMs), () => {
      this.world.start(device);
      this.#begin(device);
      this.#lives(device);
    });
  }
  #isVisibleMajority(voters: readonly number[]): boolean {
    const visible = this.world.devices.filter(
      device => device.isUp && !this.#hidden.has(device) && voters.includes(device.member),
    );
    return 2 * visible.length > voters.length;
  }

  #second(): void {
    this.world.schedule(1000, () => this.#second());
    if (this.world.nowMs > warmUpMs) this.#probe();
    const { leader } = this.world;
    if (leader?.driver === undefined) return;
    if (this.#hidden.has(leader)) this.world.did(leader, leader.driver.handOver());
    this.#governor.govern(leader);
  }
  #seen(device: RaftDevice): Observation {
    const isKnown = this.world.nowMs - (this.#changedMs.get(device) ?? 0) >= presenceMs;
    return {
      isUp: device.isUp === isKnown,
      isAlwaysOn: this.#isAlwaysOn(device),
      isVisible: !this.#hidden.has(device),
      isPersisted: device.index % 2 === 0,
      isInstalled: false,
      isMobile: false,
      thereMinutes: 0,
    };
  }

  /** A device that is present requests a lock. */
  #probe(): void {
    const there = this.world.devices.filter(device => device.isUp && !this.#hidden.has(device));
    const device = there[this.#random.below(Math.max(1, there.length))];
    if (device === undefined) return;
    const { world } = this;
    const askedMs = world.nowMs;
    const { life } = device;
    this.counts.locksAsked++;
    let isOver = false;
    world.schedule(patienceMs, () => {
      // A person who closed the tab meanwhile does not count.
      if (!isOver && device.life !== life) this.counts.locksAsked--;
      isOver = true;
    });
    const lock = `lock ${this.#probes++ % 16}`;
    world.request(device, { type: 'grant', ttlMs: 2000 }, granted => {
      if (!granted.ok || granted.result.type !== 'granted') return;
      const { lease } = granted.result;
      world.request(device, { type: 'acquire', lock, lease }, acquired => {
        if (!acquired.ok || acquired.result.type !== 'acquired') return;
        if (!isOver && device.life === life) {
          isOver = true;
          this.counts.locksHad++;
        }
        if (this.#leaderGoneMs !== undefined && askedMs >= this.#leaderGoneMs) this.#foundLeader();
        world.request(device, { type: 'revoke', lease }, () => undefined);
      });
    });
  }
  #foundLeader(): void {
    if (this.#leaderGoneMs === undefined) return;
    // Measured until the first later request is answered, which overestimates the failover.
    this.#failovers.push(this.world.nowMs - this.#leaderGoneMs);
    this.#leaderGoneMs = undefined;
  }
}

export function runDay(
  seed: string,
  day: Day,
  minutes: number,
  trace?: (line: string) => void,
): GroupOutcome {
  return runCalm(seed, minutes, () => new DayOf(seed, day, minutes, trace));
}
