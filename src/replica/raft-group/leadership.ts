/**
 * The leader's duties beyond Raft itself: it chooses the voters among the connected members, and stores which
 * device each member is on.
 */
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
  type SoleVoter,
} from '../../consensus/voters/policy.ts';
import { thereMinutesOf } from './attendance.ts';
import { Holds } from './holds.ts';
import type { KnownMembers } from './known-members.ts';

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
  soleVoter: SoleVoter | undefined;
  readonly #knownMembers: KnownMembers;
  readonly #bounds: PolicyBounds;
  #policy: { readonly term: number; readonly policy: VoterPolicy } | undefined;
  readonly #proposed = new Map<MemberId, number>();
  readonly #holds = new Holds();

  constructor(knownMembers: KnownMembers, bounds: PolicyBounds) {
    this.#knownMembers = knownMembers;
    this.#bounds = bounds;
  }

  /** `own`: ourselves as a candidate. */
  lead(nowMs: number, driver: Driver, { own, epochId, wallMs }: Led): readonly DriverEffect[] {
    const { term, applied, lastIndex, progress } = driver.status();
    if (this.#policy?.term !== term)
      this.#policy = { term, policy: new VoterPolicy(driver.id, this.#bounds) };
    const candidates: Candidate[] = [own];
    for (const { known, peer } of this.#knownMembers.here(epochId)) {
      const { member, deviceId, traits } = known;
      const at = progress.get(member);
      const lag = at === undefined ? Infinity : lastIndex - at.matchIndex;
      const thereMinutes = thereMinutesOf(driver.machine, deviceId);
      candidates.push({ ...traits, member, device: deviceId, isUp: peer.isConnected, lag, thereMinutes });
    }
    const isPending = driver
      .logEntries(applied + 1, lastIndex + 1)
      .some(({ type }) => type === 'configuration');
    const change = this.#policy.policy.decide(
      nowMs,
      driver.configuration,
      candidates,
      isPending,
      this.soleVoter,
    );
    const effects = change === undefined ? [] : driver.proposeChange(change).effects;
    return [
      ...effects,
      ...this.#writeDevices(nowMs, driver, own),
      ...this.#holds.lead(nowMs, wallMs, driver),
    ];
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

export interface Led {
  readonly own: Candidate;
  readonly epochId: string | undefined;
  readonly wallMs: number;
}
