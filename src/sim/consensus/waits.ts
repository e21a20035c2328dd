/**
 * A model of visits: who is there when, who decides then, and how long people wait for an answer. The policy
 * of voters is the one that ships; what it proposes is carried out as the joint change would be, over links
 * that are perfect. So a month takes milliseconds, and habits can be compared over thousands of them. The
 * same visits with the whole protocol: visits.ts.
 *
 * A member's request is followed in three ways at once: submitted by its own device alone, carried by all who
 * are there or by the mailbox, and served from places that were set aside for that device in advance.
 */
import {
  changeConfiguration,
  emptyConfiguration,
  isJoint,
  leaveJoint,
  membersOf,
  type Configuration,
} from '../../consensus/raft/configuration.ts';
import type { MemberId } from '../../consensus/member.ts';
import { attendanceStepMinutes, attendedOnceMore, noAttendance } from '../../consensus/voters/attendance.ts';
import { VoterPolicy, type Candidate, type VoterRule } from '../../consensus/voters/policy.ts';
import { raftGroupTuningDefault } from '../../replica/raft-group/config.ts';
import { must } from '../checker.ts';
import { EventHeap } from '../../base/event-heap.ts';
import { visitsOf, wakingMs, type Habit, type Visit } from './habits.ts';
import { FormerVoters } from '../../consensus/voters/former-voters.ts';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
/** An election, and the two rounds and writes of a joint change. */
const electionMs = 2000;
const changeMs = 300;
/** A leader reviews the voters this long after something happened, and this often otherwise. */
const reviewsMs = [250, 2100, 10_100, 45_300, 60_400] as const;

const placesInHand = 3;
const { bounds, hiddenMs } = raftGroupTuningDefault;

/** How each booking request was answered: after so many milliseconds, Infinity for never. */
export interface Waits {
  /** Its own device submits it and learns of the answer, and nobody else. */
  readonly own: number[];
  /** All who are present pass on requests and answers. */
  readonly carried: number[];
  /** … and where places are interchangeable, each device has some set aside. */
  readonly inHand: number[];
  /**
   * Until the guests' page would show the answer. Guests ask once in each waking hour, and need a mailbox.
   */
  readonly guests: number[];
}

export interface Setting {
  readonly hasMailbox: boolean;
  /**
   * `founder` and `most-active` are one person (VOTE11). `moving` is the rule of version 1.2: one voter, which can
   * be anybody's device. `majority` is the default without a mailbox, and `chosen` is a chosen majority of three.
   */
  readonly confirmer: 'founder' | 'most-active' | 'majority' | 'chosen' | 'moving';
  /** Devices go without a goodbye, as phones do. */
  readonly leavesSilently?: boolean;
}

function ruleOf({ confirmer }: Setting, { visitsADay }: Habit, leader: MemberId): VoterRule {
  if (confirmer === 'chosen') return { type: 'majority', voters: 3, waitsForSilent: true };
  const members = {
    founder: [1],
    'most-active': [1 + visitsADay.indexOf(Math.max(...visitsADay))],
    moving: visitsADay.map((_, index) => 1 + index),
    majority: undefined,
  }[confirmer];
  return members && { type: 'person', chosen: members.map(String), own: [String(leader)] };
}

class Device {
  readonly member: MemberId;
  readonly isAlwaysOn: boolean;
  isUp = false;
  isVisible = false;
  openedMs = 0;
  attendance = noAttendance;
  inHand = 0;
  constructor(member: MemberId, isAlwaysOn: boolean) {
    this.member = member;
    this.isAlwaysOn = isAlwaysOn;
  }
}

interface BookingRequest {
  readonly by: Device;
  readonly askedMs: number;
  readonly known: Set<Device>;
  /** Who has the answer; undefined: there is none. */
  answered: Set<Device> | undefined;
  isOwnDone: boolean;
  isCarriedDone: boolean;
  readonly isInHandDone: boolean;
}

class Month {
  readonly waits: Waits = { own: [], carried: [], inHand: [], guests: [] };
  readonly #habit: Habit;
  readonly #setting: Setting;
  /** When the undecided guests asked. */
  readonly #guestsMs: number[] = [];
  readonly #heap = new EventHeap();
  readonly #devices: readonly Device[];
  readonly #untilMs: number;
  #configuration: Configuration = { ...emptyConfiguration, incoming: [1] };
  #leader: Device | undefined = undefined;
  #policy = new VoterPolicy(1, bounds);
  readonly #formerVoters = new FormerVoters();
  #elections = 0;
  #open: BookingRequest[] = [];
  #nowMs = 0;

  constructor(habit: Habit, setting: Setting, visits: readonly Visit[], untilMs: number) {
    this.#habit = habit;
    this.#setting = setting;
    const people = habit.visitsADay.map((_, index) => new Device(1 + index, false));
    this.#devices = habit.hasServer ? [...people, new Device(1 + people.length, true)] : people;
    this.#untilMs = untilMs;
    for (let atMs = hourMs / 2; setting.hasMailbox && atMs < untilMs; atMs += hourMs)
      if (atMs % (24 * hourMs) < wakingMs) this.#at(atMs, () => this.#guestsMs.push(atMs));
    for (const visit of visits) {
      const device = people[visit.device] as Device;
      this.#at(visit.fromMs, () => this.#opens(device));
      this.#at(visit.requestMs, () => this.#requests(device));
      if (visit.hiddenMs < visit.untilMs)
        this.#at(Math.min(visit.untilMs, visit.hiddenMs + hiddenMs), () => (device.isVisible = false));
      this.#at(visit.untilMs, () => this.#closes(device));
    }
    for (const device of this.#devices) if (device.isAlwaysOn) this.#at(0, () => this.#opens(device));
  }
  #at(atMs: number, run: () => void): void {
    this.#heap.push(atMs, run);
  }
  play(): Waits {
    while (this.#heap.nextMs <= this.#untilMs) {
      const event = this.#heap.pop();
      if (event === undefined) break;
      this.#nowMs = event.atMs;
      event.run();
      this.#follow();
    }
    for (const request of this.#open) {
      if (!request.isOwnDone) this.waits.own.push(Infinity);
      if (!request.isCarriedDone) this.waits.carried.push(Infinity);
      if (!request.isCarriedDone && !request.isInHandDone) this.waits.inHand.push(Infinity);
    }
    this.waits.guests.push(...this.#guestsMs.map(() => Infinity));
    return this.waits;
  }

  // ── People ────────────────────────────────────────────────────────────────────────────────────────────────

  #opens(device: Device): void {
    device.isUp = device.isVisible = true;
    device.openedMs = this.#nowMs;
    const attends = (): void => {
      const openedMs = device.openedMs;
      this.#at(this.#nowMs + attendanceStepMinutes * minuteMs, () => {
        if (!device.isUp || device.openedMs !== openedMs) return;
        device.attendance = attendedOnceMore(device.attendance, this.#nowMs);
        attends();
      });
    };
    attends();
    this.#reviewSoon();
  }
  #closes(device: Device): void {
    device.isUp = device.isVisible = false;
    this.#reviewSoon();
  }
  #requests(by: Device): void {
    const isInHandDone = by.inHand > 0;
    if (isInHandDone) {
      by.inHand--;
      this.waits.inHand.push(0);
    }
    const askedMs = this.#nowMs;
    const more = { answered: undefined, isOwnDone: false, isCarriedDone: false, isInHandDone };
    this.#open.push({ by, askedMs, known: new Set([by]), ...more });
  }

  // ── The group ─────────────────────────────────────────────────────────────────────────────────────────────

  #isMajorityUp(voters: readonly MemberId[]): boolean {
    const up = voters.filter(member => this.#devices[member - 1]?.isUp === true).length;
    return voters.length === 0 || 2 * up > voters.length;
  }
  /** Both halves of a joint configuration have to agree. */
  get #decides(): boolean {
    const { incoming, outgoing } = this.#configuration;
    return this.#isMajorityUp(incoming) && this.#isMajorityUp(outgoing);
  }
  #follow(): void {
    const { incoming, outgoing } = this.#configuration;
    const votes = ({ member }: Device): boolean => incoming.includes(member) || outgoing.includes(member);
    if (this.#leader !== undefined && !(this.#leader.isUp && votes(this.#leader) && this.#decides))
      this.#leader = undefined;
    if (this.#leader === undefined && this.#decides) this.#elects();
    this.#answers();
  }
  #elects(): void {
    if (this.#elections > 0) return;
    this.#elections++;
    this.#at(this.#nowMs + electionMs, () => {
      this.#elections--;
      if (this.#leader !== undefined || !this.#decides) return;
      const { incoming, outgoing } = this.#configuration;
      const may = this.#devices.filter(
        ({ isUp, member }) => isUp && (incoming.includes(member) || outgoing.includes(member)),
      );
      const leader = may.find(({ isVisible }) => isVisible) ?? may[0];
      if (leader === undefined) return;
      this.#leader = leader;
      this.#policy = new VoterPolicy(leader.member, bounds);
      if (isJoint(this.#configuration)) this.#leavesJoint();
      this.#reviewSoon();
    });
  }
  #leavesJoint(): void {
    this.#at(this.#nowMs + changeMs, () => {
      if (!isJoint(this.#configuration) || this.#leader === undefined) return;
      const left = leaveJoint(this.#configuration);
      if (left.ok) this.#configuration = left.configuration;
      this.#reviewSoon();
    });
  }
  #reviewSoon(): void {
    for (const ms of reviewsMs) this.#at(this.#nowMs + ms, () => this.#review());
  }
  #review(): void {
    const leader = this.#leader;
    if (leader === undefined) return;
    const members = membersOf(this.#configuration);
    this.#formerVoters.observe(this.#configuration);
    const candidates = this.#devices.map((device): Candidate => ({
      member: device.member,
      device: String(device.member),
      isUp: device.isUp,
      lag: members.has(device.member) ? 0 : Infinity,
      isAlwaysOn: device.isAlwaysOn,
      isVisible: device.isVisible,
      isPersisted: true,
      isInstalled: false,
      isMobile: false,
      thereMinutes: device.attendance.minutes,
      hasVoted: this.#formerVoters.has(device.member),
      hasLeft: !device.isUp && this.#setting.leavesSilently !== true,
    }));
    const rule = ruleOf(this.#setting, this.#habit, leader.member);
    const change = this.#policy.decide(this.#nowMs, this.#configuration, candidates, false, rule);
    if (change === undefined) return;
    const changed = changeConfiguration(this.#configuration, change);
    must(changed.ok, 'the policy proposes what can be', () => (changed.ok ? '' : changed.reason));
    if (!changed.ok) return;
    this.#configuration = changed.configuration;
    if (isJoint(this.#configuration)) this.#leavesJoint();
    else this.#at(this.#nowMs + reviewsMs[0], () => this.#review());
  }

  // ── Answers ───────────────────────────────────────────────────────────────────────────────────────────────

  #answers(): void {
    const up = this.#devices.filter(({ isUp }) => isUp);
    const leader = this.#leader;
    const members = membersOf(this.#configuration);
    if (leader !== undefined)
      for (const device of up) if (members.has(device.member)) device.inHand = placesInHand;
    if (leader !== undefined) this.waits.guests.push(...this.#guestsMs.splice(0).map(ms => this.#nowMs - ms));
    const { hasMailbox } = this.#setting;
    this.#open = this.#open.filter(request => {
      const { by, known } = request;
      if (hasMailbox || up.some(device => known.has(device))) for (const device of up) known.add(device);
      if (leader !== undefined && known.has(leader)) request.answered ??= new Set([leader]);
      const { answered } = request;
      if (answered !== undefined && (hasMailbox || up.some(device => answered.has(device))))
        for (const device of up) answered.add(device);
      const waitedMs = this.#nowMs - request.askedMs;
      if (!request.isOwnDone && leader !== undefined && by.isUp && members.has(by.member)) {
        request.isOwnDone = true;
        this.waits.own.push(waitedMs);
      }
      if (!request.isCarriedDone && answered?.has(by) === true) {
        request.isCarriedDone = true;
        this.waits.carried.push(waitedMs);
        if (!request.isInHandDone) this.waits.inHand.push(waitedMs);
      }
      return !request.isOwnDone || !request.isCarriedDone;
    });
  }
}

/** How long people waited in one seed. */
export function waitsOf(
  seed: string,
  habit: Habit,
  days: number,
  setting: Setting = { hasMailbox: false, confirmer: 'majority' },
): Waits {
  const untilMs = days * 24 * 60 * minuteMs;
  return new Month(habit, setting, visitsOf(seed, habit, untilMs), untilMs).play();
}
