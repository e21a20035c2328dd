/**
 * Who may begin an epoch (one life of the Raft group), and which epoch counts.
 *
 * Only an admin takes over. The epoch record that it signs is a **mandate**: it carries the grants that make
 * its signer an admin, as an access list does. An epoch that continues a takeover without anybody asking, after
 * a key rotation or to bring a store back, is its **heir** and carries its record. A record's **authority** is
 * the number of its mandate, and records under one access list rank by that first. So nothing automatic
 * outranks a takeover, and records from before mandates keep their order.
 */
import { compareEpochs } from '../../consensus/voters/epoch.ts';
import { grantMessage, type Grant } from '../../sync/access/grants.ts';
import { toHex } from '../../base/bytes.ts';
import type { AdminSource, RaftGroupHost } from './config.ts';
import { signedBytes, type SignedEpochRecord, type UnsignedEpochRecord } from './epoch-record.ts';
import { accessHashOf } from './writers.ts';

export const mandateOf = (epochRecord: SignedEpochRecord): SignedEpochRecord | undefined =>
  epochRecord.grants === undefined ? epochRecord.heirOf : epochRecord;

/** 0 without a mandate. Never above the record's own number. */
export const authorityOf = (epochRecord: SignedEpochRecord): number =>
  mandateOf(epochRecord)?.record.epoch ?? 0;

/** For two records under the same access lists. If the result is above 0, `a` counts. */
export const compareEpochRecords = (a: SignedEpochRecord, b: SignedEpochRecord): number =>
  authorityOf(a) - authorityOf(b) || compareEpochs(a.record, b.record);

/**
 * A string that sorts as epoch records rank (LOCK12). A record names its access lists only by a hash. So one
 * from before the lists in force ranks just below those under them, and thus above anything that a removed
 * device begins under the earlier lists.
 */
export function rankOf(host: Pick<RaftGroupHost, 'crypto' | 'gate'>, epochRecord: SignedEpochRecord): string {
  const accessLists = host.gate?.access.accessLists ?? [];
  // Each access list holds one key more than the one before it.
  const generation = Math.max(0, ...accessLists.map(({ older }) => older?.length ?? 0));
  const inForce = epochRecord.accessHash === accessHashOf(host) ? 1 + accessLists.length : 0;
  const { epoch, signer, member } = epochRecord.record;
  const authority = authorityOf(epochRecord);
  return [
    hex(generation, 3) + hex(inForce, 2),
    // The letter sorts above every digit, and so above the ranks in stored fencing tokens.
    ...(authority === 0 ? [] : [`t${hex(authority, 13)}`]),
    hex(epoch, 13),
    signer.slice(0, 16),
    hex(member, 13),
  ].join('-');
}
const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');

/** A signature that a record rests on. The key is in hex. */
export interface Claim {
  readonly key: string;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

export class Mandates {
  readonly #host: RaftGroupHost;
  readonly #admins: AdminSource | undefined;

  constructor(host: RaftGroupHost, admins: AdminSource | undefined) {
    this.#host = host;
    this.#admins = admins;
  }

  /** What this device signs a mandate with. Undefined unless it is an admin. */
  get ownGrants(): readonly Grant[] | undefined {
    return this.#isAdmin(toHex(this.#host.deviceKey)) ? [] : this.#admins?.ownGrants();
  }

  /** The takeover that a successor of this epoch inherits. That of a removed admin has ended. */
  inheritedFrom(epochRecord: SignedEpochRecord): SignedEpochRecord | undefined {
    const mandate = mandateOf(epochRecord);
    return mandate && mandate.record.before > 0 && this.#isByAdmin(mandate) ? mandate : undefined;
  }

  /** For a record under the access lists in force. It holds only if `claimsOf` do too. */
  isAuthorized(epochRecord: SignedEpochRecord): boolean {
    const { heirOf, grants, record } = epochRecord;
    if (heirOf === undefined) return grants === undefined || this.#isByAdmin(epochRecord);
    // Under its own access lists, only a takeover that began without the store has an heir.
    const hasCause = !this.#isCurrent(heirOf) || heirOf.storeSinceMs !== undefined;
    return hasCause && record.before >= heirOf.record.epoch && this.inheritedFrom(epochRecord) !== undefined;
  }

  claimsOf(epochRecord: SignedEpochRecord): Claim[] {
    const { crypto, spaceId, gate } = this.#host;
    const { record, signature, heirOf } = epochRecord;
    const under = gate?.access.accessLists.map(({ batch }) => batch.id) ?? [];
    const grants = this.#grantsOf(epochRecord);
    return [
      { key: record.signer, message: signedBytes(crypto, spaceId, epochRecord), signature },
      ...grants.map((grant, at) => ({
        key: grant.issuer,
        message: grantMessage(spaceId, under, grants[at + 1]?.issuer ?? record.signer),
        signature: grant.signature,
      })),
      ...(heirOf === undefined ? [] : this.claimsOf(heirOf)),
    ];
  }

  #isByAdmin(mandate: UnsignedEpochRecord): boolean {
    return this.#isAdmin(this.#grantsOf(mandate)[0]?.issuer ?? mandate.record.signer);
  }
  /** A grant lasts until the next access list, which names its holder. */
  #grantsOf(epochRecord: UnsignedEpochRecord): readonly Grant[] {
    return (this.#isCurrent(epochRecord) ? epochRecord.grants : undefined) ?? [];
  }
  #isCurrent({ accessHash }: UnsignedEpochRecord): boolean {
    return accessHash === accessHashOf(this.#host);
  }
  /** Without grants. Every member under the same access lists gives the same answer. */
  #isAdmin(key: string): boolean {
    const accessLists = this.#host.gate?.access.accessLists;
    if (accessLists === undefined) return this.#admins?.isFounder(key) === true;
    return (
      accessLists.length > 0 &&
      accessLists.every(
        ({ signer, devices = [] }) =>
          signer === key || devices.some(({ deviceKey, role }) => deviceKey === key && role !== 'writer'),
      )
    );
  }
}
