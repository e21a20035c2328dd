/**
 * Runs people's visits (habits.ts) on the whole protocol: drivers, disks, messages, elections and joint
 * changes. In each visit somebody books a ticket on the open device, which repeats the request whenever it is
 * open, until it has the answer. All checks of the other worlds apply here too, and in the end all devices
 * connect, and must make progress.
 */
import { SeededRandom } from '../../base/random.ts';
import { emptyConfiguration, membersOf } from '../../consensus/raft/configuration.ts';
import { attendanceStepMinutes, attendedOnceMore, noAttendance } from '../../consensus/voters/attendance.ts';
import { raftGroupTuningDefault } from '../../replica/raft-group/config.ts';
import { must } from '../checker.ts';
import { calmPlan, minuteMs, runCalm, type CalmRun } from './calm.ts';
import { Governor } from './governor.ts';
import { visitsOf, type Habit, type Visit } from './habits.ts';
import type { GroupOutcome } from './run.ts';
import { RaftWorld, type RaftDevice } from './raft-world.ts';

export interface VisitCounts {
  visits: number;
  /** Booking requests whose answer was there within ten seconds, on the device that asked. */
  answeredSoon: number;
  answered: number;
}

const soonMs = 10_000;
const { hiddenMs } = raftGroupTuningDefault;
/** How late others learn that a device has closed. */
const presenceMs = 1000;
const governsEveryMs = 250;
const meetingMs = 2 * minuteMs;
const tickets = { resource: 'tickets', places: 65_536 } as const;

interface BookingRequest {
  readonly name: string;
  readonly askedMs: number;
}
interface Person {
  readonly open: Set<BookingRequest>;
  closedMs: number;
  isVisible: boolean;
  attendance: typeof noAttendance;
}

class Visits implements CalmRun {
  readonly world: RaftWorld;
  readonly counts: VisitCounts = { visits: 0, answeredSoon: 0, answered: 0 };
  readonly #habit: Habit;
  readonly #random: SeededRandom;
  readonly #governor: Governor;
  readonly #people = new Map<RaftDevice, Person>();
  #requests = 0;
  #isGoverning = false;
  #isMeeting = false;

  constructor(seed: string, habit: Habit, minutes: number, trace?: (line: string) => void) {
    this.#habit = habit;
    this.#random = new SeededRandom(`endings ${seed}`);
    const devices = habit.visitsADay.length + (habit.hasServer ? 1 : 0);
    this.world = new RaftWorld(calmPlan(seed, devices, minutes, raftGroupTuningDefault), trace);
    this.#governor = new Governor(
      this.world,
      device => {
        const { isVisible, closedMs, attendance } = this.#personOf(device);
        return {
          isUp: device.isUp || this.world.nowMs - closedMs < presenceMs,
          isAlwaysOn: this.#isServer(device),
          isVisible,
          isPersisted: true,
          isInstalled: false,
          isMobile: false,
          thereMinutes: attendance.minutes,
        };
      },
      raftGroupTuningDefault.bounds,
    );
    for (const visit of visitsOf(seed, habit, minutes * minuteMs)) this.#plan(visit);
    for (const device of this.world.devices) this.#begins(device);
  }
  #isServer({ index }: RaftDevice): boolean {
    return index >= this.#habit.visitsADay.length;
  }
  #personOf(device: RaftDevice): Person {
    let person = this.#people.get(device);
    if (person === undefined) {
      person = { open: new Set(), closedMs: -Infinity, isVisible: true, attendance: noAttendance };
      this.#people.set(device, person);
    }
    return person;
  }

  #plan({ device: index, fromMs, hiddenMs: hidesMs, untilMs, requestMs }: Visit): void {
    const { world } = this;
    const device = world.devices[index] as RaftDevice;
    const at = (atMs: number, run: () => void): void =>
      world.schedule(atMs, () => {
        if (!this.#isMeeting) run();
      });
    this.counts.visits++;
    if (fromMs > 0)
      at(fromMs, () => {
        world.start(device);
        this.#begins(device);
      });
    at(requestMs, () => this.#request(device));
    if (hidesMs + hiddenMs < untilMs) at(hidesMs + hiddenMs, () => this.#hides(device));
    at(untilMs, () => {
      world.kill(device, this.#random.below(2) === 0);
      this.#personOf(device).closedMs = world.nowMs;
    });
  }
  #begins(device: RaftDevice): void {
    const person = this.#personOf(device);
    person.isVisible = true;
    device.priority = undefined;
    device.driver?.setPriority(undefined);
    for (const request of person.open) this.#ask(device, request);
    this.#attends(device, device.life);
    this.#govern();
  }
  #hides(device: RaftDevice): void {
    this.#personOf(device).isVisible = false;
    device.priority = 1;
    device.driver?.setPriority(1);
    if (device.driver?.isLeader === true) this.world.did(device, device.driver.handOver());
  }
  #attends(device: RaftDevice, life: number): void {
    this.world.schedule(attendanceStepMinutes * minuteMs, () => {
      if (device.life !== life || !device.isUp) return;
      const person = this.#personOf(device);
      person.attendance = attendedOnceMore(person.attendance, this.world.nowMs);
      this.#attends(device, life);
    });
  }
  /** Applies the voter policy while somebody is present. */
  #govern(): void {
    if (this.#isGoverning) return;
    this.#isGoverning = true;
    const { world } = this;
    const again = (): void => {
      if (world.leader !== undefined) this.#governor.govern(world.leader);
      this.#isGoverning = world.devices.some(({ isUp }) => isUp);
      if (this.#isGoverning) world.schedule(governsEveryMs, again);
    };
    world.schedule(governsEveryMs, again);
  }

  // ── Booking requests ──────────────────────────────────────────────────────────────────────────────────────

  #request(device: RaftDevice): void {
    const request = { name: `wish ${++this.#requests}`, askedMs: this.world.nowMs };
    this.world.counts.wishes++;
    this.#personOf(device).open.add(request);
    this.#ask(device, request);
  }
  #ask(device: RaftDevice, request: BookingRequest): void {
    const { world } = this;
    const { open } = this.#personOf(device);
    const { resource, places } = tickets;
    world.request(device, { type: 'offer', resource, places }, () => {
      world.request(device, { type: 'book', wish: request.name, resource, place: 0 }, outcome => {
        if (!outcome.ok || outcome.result.type !== 'wish' || !open.delete(request)) return;
        must(
          outcome.result.state.type === 'confirmed' && world.oracle.machine.wish(request.name) !== undefined,
          'never confirmed early',
          () => request.name,
        );
        this.counts.answered++;
        if (world.nowMs - request.askedMs <= soonMs) this.counts.answeredSoon++;
      });
    });
  }

  /**
   * Whatever the last weeks left behind, the group makes progress: every device becomes a member and is
   * answered.
   */
  end(): void {
    const { world } = this;
    this.#isMeeting = true;
    for (const device of world.devices) {
      world.start(device);
      this.#begins(device);
    }
    world.run(world.nowMs + meetingMs / 2);
    const answered = new Set<RaftDevice>();
    for (const device of world.devices)
      world.request(device, { type: 'nothing' }, () => answered.add(device));
    world.run(world.nowMs + meetingMs / 2);
    const members = membersOf(world.leader?.driver?.configuration ?? emptyConfiguration);
    for (const device of world.devices)
      must(
        answered.has(device) && members.has(device.member) && this.#personOf(device).open.size === 0,
        'it goes on when all meet',
        () => `${device.member} waits`,
      );
  }
}

export function runVisits(
  seed: string,
  habit: Habit,
  minutes: number,
  trace?: (line: string) => void,
): GroupOutcome {
  return runCalm(seed, minutes, () => new Visits(seed, habit, minutes, trace));
}
