/**
 * The leader's duties beyond Raft itself: it chooses the voters among the connected members, and stores which
 * device each member is on.
 */
import { assert } from '../../base/assert.ts';
import { isId, type DeviceId } from '../../base/ids.ts';
import { utf8 } from '../../base/bytes.ts';
import { membersOf } from '../../consensus/raft/configuration.ts';
import type { Driver, DriverEffect } from '../../consensus/raft/driver.ts';
import type { MemberId } from '../../consensus/member.ts';
import { put } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import {
  VoterPolicy,
  type Candidate,
  type PolicyBounds,
  unknownMember,
  type VoterRule,
} from '../../consensus/voters/policy.ts';
import { thereMinutesOf } from './attendance.ts';
import { Holds } from './holds.ts';
import type { KnownMembers } from './known-members.ts';
import { FormerVoters } from '../../consensus/voters/former-voters.ts';

/** How long the leader waits for its entry about members to commit before it proposes it again. */
const proposeAgainMs = 5000;

/** The key of a member's device, for those that never connected to it. */
const deviceKeyOf = (member: MemberId): string => `peerloom/member/${member}`;

export function writtenDeviceOf(machine: Machine, member: MemberId): DeviceId | undefined {
  const value = machine.get(deviceKeyOf(member))?.value;
  const id = value === undefined ? '' : new TextDecoder().decode(value);
  return isId(id) ? (id as DeviceId) : undefined;
}

export class Leadership {
  rule: VoterRule;
  readonly #knownMembers: KnownMembers;
  readonly #bounds: PolicyBounds;
  /**
   * What is known of the current member. A new epoch replaces the member, and may begin its terms again, so
   * the term alone does not say whose policy this is.
   */
  #current: { readonly driver: Driver; readonly formerVoters: FormerVoters; led?: LedTerm } | undefined;
  readonly #proposed = new Map<MemberId, number>();
  readonly #holds = new Holds();

  constructor(knownMembers: KnownMembers, bounds: PolicyBounds) {
    this.#knownMembers = knownMembers;
    this.#bounds = bounds;
  }

  /** Every member calls this at each tick, since it may lead later. */
  observe(driver: Driver): void {
    if (this.#current?.driver !== driver)
      this.#current = { driver, formerVoters: new FormerVoters(driver.stored()) };
    this.#current.formerVoters.observe(driver.configuration);
  }

  /** `own`: ourselves as a candidate. */
  lead(nowMs: number, driver: Driver, { own, epochId, wallMs }: Led): readonly DriverEffect[] {
    const current = this.#current;
    assert(current?.driver === driver, 'a member is observed before it leads');
    const { term, applied, lastIndex, progress } = driver.status();
    if (current.led?.term !== term) current.led = { term, policy: new VoterPolicy(driver.id, this.#bounds) };
    const here: Candidate[] = [];
    for (const { known, peer } of this.#knownMembers.here(epochId)) {
      const { member, deviceId, traits } = known;
      const at = progress.get(member);
      here.push({
        ...traits,
        member,
        device: deviceId,
        isUp: peer.isConnected,
        lag: at === undefined ? Infinity : lastIndex - at.matchIndex,
        thereMinutes: thereMinutesOf(driver.machine, deviceId),
        isReplicating: at?.state === 'replicate',
        hasVoted: current.formerVoters.has(member),
      });
    }
    const up = [own, ...here.filter(({ isUp }) => isUp)];
    const awayVoters = driver.configuration.incoming
      .filter(voter => !up.some(({ member }) => member === voter))
      .map(voter => this.#awayVoter(driver, voter));
    // Of several candidates for one member, the policy takes the last. A frozen tab can keep its link.
    const candidates = [...here.filter(({ isUp }) => !isUp), ...awayVoters, ...up];
    const isPending = driver
      .logEntries(applied + 1, lastIndex + 1)
      .some(({ type }) => type === 'configuration');
    const change = current.led.policy.decide(nowMs, driver.configuration, candidates, isPending, this.rule);
    const effects = change === undefined ? [] : driver.proposeChange(change).effects;
    return [
      ...effects,
      ...this.#writeDevices(nowMs, driver, own),
      ...this.#holds.lead(nowMs, wallMs, driver),
    ];
  }

  #awayVoter({ machine }: Driver, member: MemberId): Candidate {
    const known = this.#knownMembers.find(member);
    return {
      ...unknownMember,
      ...known?.traits,
      member,
      device: known?.deviceId ?? writtenDeviceOf(machine, member) ?? '',
      hasLeft: known !== undefined && this.#knownMembers.hasLeft(known),
    };
  }

  #writeDevices(nowMs: number, driver: Driver, own: Candidate): DriverEffect[] {
    const effects: DriverEffect[] = [];
    for (const member of membersOf(driver.configuration)) {
      const device = member === own.member ? own.device : this.#knownMembers.find(member)?.deviceId;
      if (device === undefined || writtenDeviceOf(driver.machine, member) !== undefined) continue;
      if (nowMs - (this.#proposed.get(member) ?? -Infinity) < proposeAgainMs) continue;
      this.#proposed.set(member, nowMs);
      effects.push(...driver.request(put(deviceKeyOf(member), utf8(device))).effects);
    }
    return effects;
  }
}

interface LedTerm {
  readonly term: number;
  readonly policy: VoterPolicy;
}

export interface Led {
  readonly own: Candidate;
  readonly epochId: string | undefined;
  readonly wallMs: number;
}
