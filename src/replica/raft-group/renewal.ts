/**
 * Which member restarts the Raft group after a key rotation, and when.
 *
 * The old group cannot stay for good. Raft trusts its members, and a removed device can still send anything
 * to those that have not learnt of the rotation. Nor can the access list's signer always restart it: the
 * leader may only be away, with bookings that it alone knows. So the old group goes on among the devices that
 * stay, until one of them begins an epoch (a new life of the group) under the new access list from its own
 * log:
 *
 *     it still has a quorum    its leader, which has all that was confirmed
 *     too few voters stay      the list's signer, or a connected member with a longer log
 *
 * A leader of several voters first **seals** the old group by an entry that names it. Otherwise a majority that is
 * cut off just then would go on confirming. Each waits a few seconds first.
 * If another has begun already, its epoch record arrives meanwhile.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { deviceIdOf } from '../../base/ids.ts';
import type { MemberId } from '../../consensus/member.ts';
import { foundingLog, type Driver } from '../../consensus/raft/driver.ts';
import type { StoredLog } from '../../consensus/raft/log-storage.ts';
import type { EpochRecord } from '../../consensus/voters/epoch.ts';
import type { RaftGroupHost } from './config.ts';
import type { KnownMember, KnownMembers } from './known-members.ts';
import { writtenDeviceOf } from './leadership.ts';
import { mayWrite } from './writers.ts';
import { Machine } from '../../consensus/machine/machine.ts';

/**
 * An epoch record is resent every 2 s, so the shortest wait outlasts that. Among linked members that could
 * all begin, the record of the one with the better claim arrives before the next one's turn.
 */
const waitMs = { named: 0, leader: 3000, signer: 5000, other: 8000 };
/** A removed device may have signed the highest epoch there is. Honest ones never get this far. */
const epochsMax = 2 ** 32;

/** Our member of a group from before the access lists in force. */
export interface OldGroup {
  readonly driver: Driver;
  readonly record: EpochRecord;
  readonly epochId: string | undefined;
  /** A member that is reached has a longer log. */
  readonly isBehind: boolean;
  /** An epoch with less authority has begun under the access lists in force. */
  readonly isContested: boolean;
  /** The member that its seal names. */
  readonly renewer: MemberId | undefined;
}

export class Renewal {
  readonly #host: RaftGroupHost;
  readonly #knownMembers: KnownMembers;
  readonly #isPrimaryTab: boolean;
  #claim: keyof typeof waitMs | undefined;
  #sinceMs = 0;

  constructor(host: RaftGroupHost, knownMembers: KnownMembers, isPrimaryTab: boolean) {
    this.#host = host;
    this.#knownMembers = knownMembers;
    this.#isPrimaryTab = isPrimaryTab;
  }

  isDue(nowMs: number, old: OldGroup): boolean {
    const claim = this.#claimOf(old);
    if (claim !== this.#claim) [this.#claim, this.#sinceMs] = [claim, nowMs];
    return claim !== undefined && nowMs - this.#sinceMs >= waitMs[claim];
  }

  /**
   * The epoch that the new one follows. A leader that goes on without the access list's signer stays one
   * below the others: it may have been given up, or got its right from the removed device.
   */
  epochBefore(old: OldGroup): number {
    const epoch = old.record.epoch % epochsMax;
    if (this.#hasSigner(old)) return epoch + 1;
    return (
      (mayWrite(this.#host, old.record.signer) ? epoch : 0) +
      Number(!old.driver.isLeader && old.renewer !== old.driver.id)
    );
  }

  #claimOf(old: OldGroup): keyof typeof waitMs | undefined {
    const { driver, record, epochId, renewer } = old;
    if (renewer === driver.id) return 'named';
    if (renewer !== undefined && this.#stays(renewer, old)) return undefined;
    const hasSigner = this.#hasSigner(old);
    const isTrusted = mayWrite(this.#host, record.signer);
    if (driver.isLeader) {
      // Alone it could not know that another has begun, and it decides as well without.
      const hasCompany = this.#company.some(
        peer => peer.deviceId !== this.#host.deviceId && (peer.epochId ?? epochId) === epochId,
      );
      return hasSigner || old.isContested || (isTrusted && hasCompany) ? 'leader' : undefined;
    }
    if (!hasSigner || old.isBehind) return undefined;
    const { incoming, outgoing } = driver.configuration;
    const areTooFew = (voters: readonly MemberId[]): boolean =>
      voters.length > 0 && 2 * voters.filter(voter => this.#stays(voter, old)).length <= voters.length;
    const isLost = incoming.length === 0 ? !isTrusted : areTooFew(incoming) || areTooFew(outgoing);
    if (!isLost) return undefined;
    return this.#isSigner(this.#host.deviceKey) ? 'signer' : 'other';
  }

  /** It is here, or its device may write and is away. One that is here without it has lost it. */
  #stays(voter: MemberId, { driver, epochId }: OldGroup): boolean {
    const { crypto, gate, deviceId } = this.#host;
    const company = this.#company;
    if (voter === driver.id || company.some(peer => peer.member === voter && peer.epochId === epochId))
      return true;
    const device = writtenDeviceOf(driver.machine, voter);
    if (device === deviceId || company.some(peer => peer.deviceId === device)) return false;
    return [...(gate?.access.writers ?? [])].some(key => deviceIdOf(crypto, fromHex(key)) === device);
  }

  /** The access list's signer is here, and of this group. Its further tabs may have rows from long ago. */
  #hasSigner({ epochId }: OldGroup): boolean {
    if (this.#isPrimaryTab && this.#isSigner(this.#host.deviceKey)) return true;
    return this.#company.some(
      peer => peer.epochId === epochId && this.#isSigner(this.#host.keyOf(peer.replicaId)),
    );
  }
  #isSigner(deviceKey: Uint8Array | undefined): boolean {
    return deviceKey !== undefined && toHex(deviceKey) === this.#host.gate?.access.accessLists[0]?.signer;
  }
  /** The members that are connected, of any group. */
  get #company(): readonly KnownMember[] {
    return [...this.#host.reached()].flatMap(({ replicaId, isConnected }) =>
      isConnected ? (this.#knownMembers.of(replicaId) ?? []) : [],
    );
  }
}

/** What `recover` has made, in the first terms: a removed device may have used up all the others. */
export function inFirstTerms({ record, log }: Begun): Begun {
  const first = foundingLog([record.member]);
  const { term } = first.compacted;
  if (log.snapshot === undefined || record.lastIndex === 0)
    return { record: { ...record, lastTerm: term, lastIndex: 1, term: term + 1 }, log: first };
  return {
    record: { ...record, lastTerm: term, term: term + 1 },
    log: {
      ...log,
      hardState: { ...log.hardState, term: term + 1 },
      snapshot: { ...log.snapshot, term },
      compacted: { ...log.compacted, term },
    },
  };
}
interface Begun {
  readonly record: EpochRecord;
  readonly log: StoredLog;
}

/** What `recover` has made, with another first state. */
export function withState(log: StoredLog, change: (machine: Machine) => void): StoredLog {
  const machine = log.snapshot && Machine.restore(log.snapshot.data);
  if (log.snapshot === undefined || machine?.ok !== true) return log;
  change(machine.value);
  return { ...log, snapshot: { ...log.snapshot, data: machine.value.snapshot() } };
}
