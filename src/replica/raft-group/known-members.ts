/** The member status that each peer has sent, and which peer is which Raft member. */
import { equalBytes } from '../../base/bytes.ts';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { MemberId } from '../../consensus/member.ts';
import { memberIdOf } from './epoch-record.ts';
import type { RaftGroupHost, ReachedPeer } from './config.ts';
import type { MemberStatus } from './messages.ts';

export interface KnownMember extends MemberStatus {
  readonly replicaId: ReplicaId;
  readonly member: MemberId;
  readonly deviceId: DeviceId;
}

/** Its status, and the route to it. */
export interface MemberHere {
  readonly known: KnownMember;
  readonly peer: ReachedPeer;
}

export class KnownMembers {
  readonly #host: Pick<RaftGroupHost, 'crypto' | 'keyOf' | 'deviceOf' | 'reached' | 'hasLeft'>;
  readonly #known = new Map<ReplicaId, KnownMember>();

  constructor(host: Pick<RaftGroupHost, 'crypto' | 'keyOf' | 'deviceOf' | 'reached' | 'hasLeft'>) {
    this.#host = host;
  }

  /** False while the peer's device is unknown; it will send its status again. */
  received(replicaId: ReplicaId, status: MemberStatus): boolean {
    const deviceKey = this.#host.keyOf(replicaId);
    const deviceId = this.#host.deviceOf(replicaId);
    if (deviceKey === undefined || deviceId === undefined) return false;
    const before = this.#known.get(replicaId);
    const isSame = before?.deviceId === deviceId && equalBytes(before.nonce, status.nonce);
    const member = isSame ? before.member : memberIdOf(this.#host.crypto, deviceKey, status.nonce);
    // Last, since a member may come to run in another tab of its device.
    this.#known.delete(replicaId);
    this.#known.set(replicaId, { ...status, replicaId, member, deviceId });
    return true;
  }
  of(replicaId: ReplicaId): KnownMember | undefined {
    return this.#known.get(replicaId);
  }

  /** Those of our group that are reached now. */
  here(epochId: string | undefined): readonly MemberHere[] {
    const here: MemberHere[] = [];
    if (epochId === undefined) return here;
    for (const peer of this.#host.reached()) {
      const known = this.#known.get(peer.replicaId);
      if (known?.epochId === epochId) here.push({ known, peer });
    }
    return here;
  }
  hasLeft({ replicaId, deviceId }: KnownMember): boolean {
    return this.#host.hasLeft(replicaId, deviceId);
  }
  /** The replica that last claimed to be this member. */
  find(member: MemberId): KnownMember | undefined {
    let found: KnownMember | undefined;
    for (const known of this.#known.values()) if (known.member === member) found = known;
    return found;
  }
}
