/**
 * The state of the Raft group as people see it: who leads, who votes, whether it has a quorum, and if not,
 * why. An **epoch** is one life of the group; a recovery or a key rotation begins the next.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { membersOf } from '../../consensus/raft/configuration.ts';
import type { Driver } from '../../consensus/raft/driver.ts';
import type { Booked } from '../../consensus/machine/bookings.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { MemberId } from '../../consensus/member.ts';
import { conflicts, type Conflict } from '../../consensus/voters/epoch.ts';
import { protectionOf, type Protection } from '../../consensus/voters/policy.ts';
import type { RaftGroupHost } from './config.ts';
import { writtenDeviceOf } from './leadership.ts';
import type { MemberRole } from './messages.ts';
import type { MemberState } from './rows.ts';
import type { KnownMembers } from './known-members.ts';

export interface RaftGroupMember {
  readonly member: MemberId;
  /** Undefined if we never connected to it, and the store does not name its device. */
  readonly deviceId: DeviceId | undefined;
  /** The tab that runs it, if it is linked. */
  readonly replicaId: ReplicaId | undefined;
  readonly isSelf: boolean;
  readonly isReachable: boolean;
  /** It has reported that since this tab opened. */
  readonly isAlwaysOn: boolean;
  /** The last index that it has stored and applied; undefined until it reports one. */
  readonly applied: number | undefined;
}

/** Of one replica, for the network view. */
export interface KnownMemberStatus {
  readonly role: MemberRole;
  readonly votes: boolean;
  readonly term: number;
  readonly commitIndex: number;
}

export interface RaftGroupView {
  /**
   * `none`: no group is known. `waiting`: one is, and we are no member yet. `member`: we have its
   * state.
   */
  readonly state: 'none' | 'waiting' | 'member';
  readonly epoch: number;
  /**
   * The key of the device that has begun it, in hex: who made the space, or went on without them. In a
   * restricted space it is the access list's signer, whichever device has carried the group on.
   */
  readonly founderKey: string | undefined;
  /** Identifies the epoch in a restricted space, where its number and its founder do not. */
  readonly restrictedEpochId?: string | undefined;
  readonly role: MemberRole;
  readonly term: number;
  readonly commitIndex: number;
  readonly applied: number;
  /** Undefined while nobody leads, as far as we know. */
  readonly leader: RaftGroupMember | undefined;
  readonly voters: readonly RaftGroupMember[];
  readonly learners: number;
  readonly reachable: number;
  readonly majority: number;
  /** A joint configuration is in force: the outgoing voters must agree as well. */
  readonly isChanging: boolean;
  readonly protection: Protection | undefined;
  /** Whether something that is asked now can be decided, as far as we know. */
  readonly decides: boolean;
  /** Others have gone on without this device, and its person has not decided what to do (LOCK20). */
  readonly isPaused?: true;
  readonly statuses: ReadonlyMap<ReplicaId, KnownMemberStatus>;
  /** Bookings that an epoch confirmed which does not count any more. */
  readonly conflicts: readonly Conflict[];
}

/**
 * An epoch that is known only from the decision record, the copy of the group's decisions in a document.
 * `deciders`, its voters, is empty if the record lacks them.
 */
export interface LaterEpoch {
  readonly epoch: number;
  /** See mandate.ts. */
  readonly authority: number;
  readonly deciders: readonly DeviceId[];
}

/** The view of a member that waits for a later epoch (AGREE33). */
export function supersededView(view: RaftGroupView, deciders: readonly DeviceId[]): RaftGroupView {
  const away = {
    member: 0,
    replicaId: undefined,
    isSelf: false,
    isReachable: false,
    isAlwaysOn: false,
    applied: undefined,
  };
  const voters = deciders.map(deviceId => ({ ...away, deviceId }));
  return {
    ...view,
    state: 'waiting',
    role: 'none',
    leader: undefined,
    voters,
    reachable: 0,
    majority: majorityOf(voters.length),
    decides: false,
  };
}

/** Why a group cannot be begun anew here. */
export type RecoveryRefusal =
  /** A majority is there: nothing is lost. */
  | { readonly reason: 'not-needed' }
  /** A reachable member has a more up-to-date log, so recovery has to begin there. */
  | { readonly reason: 'behind'; readonly further: ReplicaId }
  /** We have no committed state. */
  | { readonly reason: 'knows-nothing' }
  /** Only an admin takes over. */
  | { readonly reason: 'not-admin' }
  | { readonly reason: 'under-way' };

/** What this member knows of it. `driver` and `memberState` are undefined while no group is known. */
export function viewOf(
  host: Pick<RaftGroupHost, 'replicaId' | 'deviceId' | 'gate'>,
  driver: Driver | undefined,
  memberState: MemberState | undefined,
  statusesReceived: KnownMembers,
  epochId: string | undefined,
): RaftGroupView {
  const reachable = new Map<MemberId, ReplicaId>();
  const statuses = new Map<ReplicaId, KnownMemberStatus>();
  const status = driver?.status();
  const voting = new Set(driver?.configuration.incoming);
  for (const { known, peer } of statusesReceived.here(epochId)) {
    const { member, replicaId, role, term, commitIndex } = known;
    if (peer.isConnected) reachable.set(member, replicaId);
    statuses.set(replicaId, { role, term, commitIndex, votes: voting.has(member) });
  }
  const deviceOf = (member: MemberId): DeviceId | undefined =>
    statusesReceived.find(member)?.deviceId ?? (driver && writtenDeviceOf(driver.machine, member));
  const memberOf = (member: MemberId): RaftGroupMember => {
    const isSelf = member === driver?.id;
    const replicaId = isSelf ? host.replicaId : reachable.get(member);
    return {
      member,
      deviceId: isSelf ? host.deviceId : deviceOf(member),
      replicaId,
      isSelf,
      isReachable: isSelf || replicaId !== undefined,
      isAlwaysOn: statusesReceived.find(member)?.traits.isAlwaysOn === true,
      applied: isSelf ? driver.machine.index : statusesReceived.find(member)?.applied,
    };
  };
  const configuration = driver?.configuration;
  const voters = (configuration?.incoming ?? []).map(memberOf);
  const up = voters.filter(({ isReachable }) => isReachable).length;
  const majority = majorityOf(voters.length);
  // While voters change, those that were must agree, too.
  const outgoing = configuration?.outgoing ?? [];
  const upBefore = outgoing.filter(member => member === driver?.id || reachable.has(member)).length;
  const haveMajorities = up >= majority && (outgoing.length === 0 || upBefore >= majorityOf(outgoing.length));
  const isMember = status !== undefined && membersOf(status.configuration).has(status.id);
  const role = isMember ? shownRole(status.role) : 'none';
  if (driver !== undefined && status !== undefined)
    statuses.set(host.replicaId, {
      role,
      term: status.term,
      commitIndex: status.commitIndex,
      votes: voting.has(driver.id),
    });
  const leader = status === undefined || status.leaderId === 0 ? undefined : memberOf(status.leaderId);
  const isLocked = memberState?.epochRecord.accessHash !== undefined;
  return {
    state: driver === undefined ? 'none' : isMember ? 'member' : 'waiting',
    epoch: memberState?.epochRecord.record.epoch ?? 0,
    founderKey:
      host.gate === undefined
        ? (memberState?.epochRecord.heirOf ?? memberState?.epochRecord)?.record.signer
        : host.gate.access.accessLists[0]?.signer,
    ...(isLocked && { restrictedEpochId: epochId }),
    role,
    term: status?.term ?? 0,
    commitIndex: status?.commitIndex ?? 0,
    applied: driver?.machine.index ?? 0,
    leader,
    voters,
    learners: configuration?.learners.length ?? 0,
    reachable: up,
    majority,
    isChanging: outgoing.length > 0,
    protection: configuration === undefined || voters.length === 0 ? undefined : protectionOf(configuration),
    decides: isMember && leader?.isReachable === true && haveMajorities,
    statuses,
    conflicts:
      driver === undefined || memberState === undefined || memberState.before.length === 0 || !isMember
        ? []
        : conflicts(
            isLocked ? notCancelled(memberState.before, driver.machine) : memberState.before,
            driver.machine,
          ),
  };
}

/** Every key rotation begins an epoch, and a booking that is cancelled after it is no conflict. */
export function notCancelled(booked: readonly Booked[], machine: Machine | undefined): readonly Booked[] {
  return booked.filter(({ wish: requestId }) => machine?.wish(requestId)?.type !== 'cancelled');
}

export function shownRole(role: string): Exclude<MemberRole, 'none'> {
  return role === 'leader' || role === 'follower' ? role : 'candidate';
}
const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;
