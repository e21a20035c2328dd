/**
 * Sends a Raft member's messages: its status and its epoch record (the signed identity of the group) to
 * everybody, and its frames to other members. Any of them may be lost, so all are resent. They use a direct
 * link if there is one, and neighbours otherwise (relay.ts).
 */
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { LinkId } from '../../net/transport.ts';
import type { SignedEpochRecord } from './epoch-record.ts';
import type { RaftGroupHost } from './config.ts';
import { encodeEpochRecordMessage, encodeFrame, encodeMemberStatus, type MemberStatus } from './messages.ts';
import { laneOf, type Relay } from './relay.ts';
import type { KnownMembers } from './known-members.ts';

/** A status is resent this often, since one may be lost; and at most this often while it keeps changing. */
const statusEveryMs = 2000;
const statusSoonestMs = 500;
/** A relayed status loads other members, so it is sent less often, and not for every entry. */
const relayedStatusEveryMs = 5000;
/**
 * Each relayed message costs a signature, and most pairs in a large room have no link. A follower needs
 * nothing from a learner of the same leader, so that learner seldom repeats itself.
 */
const learnerStatusEveryMs = 60_000;
/** A leader's heartbeats to an idle learner. On a link, the bundler gives them the same pace. */
const relayedHeartbeatEveryMs = 1000;

interface Sent {
  readonly bytes: Uint8Array;
  readonly atMs: number;
  readonly epochId: string | undefined;
}

export class RaftGroupSender {
  readonly #host: RaftGroupHost;
  readonly #knownMembers: KnownMembers;
  readonly #relay: Relay;
  readonly #sent = new Map<LinkId, Sent>();
  readonly #relayed = new Map<ReplicaId, Sent>();
  /** When a routine heartbeat was last relayed to each peer. */
  readonly #heartbeatMs = new Map<ReplicaId, number>();
  /** As of the latest status. */
  #isLeader = false;
  #epochRecordSentMs = -Infinity;

  constructor(host: RaftGroupHost, knownMembers: KnownMembers, relay: Relay) {
    this.#host = host;
    this.#knownMembers = knownMembers;
    this.#relay = relay;
  }

  /** To the peers for which it is due. On a new link `epochRecord` goes with it. */
  status(status: MemberStatus, epochRecord: SignedEpochRecord | undefined, isVoter: boolean): void {
    this.#isLeader = status.role === 'leader';
    const nowMs = this.#host.clock.monotonicMs();
    const { epochId } = status;
    const bytes = encodeMemberStatus(status);
    // Those that need its progress learn it from its frames.
    let lasting: Uint8Array | undefined;
    const links = new Set<LinkId>();
    const apart = new Set<ReplicaId>();
    for (const { replicaId, linkId, isConnected, through } of this.#host.reached()) {
      if (through !== undefined) {
        apart.add(replicaId);
        lasting ??= encodeMemberStatus({ ...status, ...nowhere });
        const isNeeded = isVoter || !followSameLeader(status, this.#knownMembers.of(replicaId));
        const everyMs = isNeeded ? relayedStatusEveryMs : learnerStatusEveryMs;
        if (!isConnected || !isDue(this.#relayed.get(replicaId), lasting, nowMs, everyMs)) continue;
        this.#relayed.set(replicaId, { bytes: lasting, atMs: nowMs, epochId });
        this.#relay.send(replicaId, bytes);
        continue;
      }
      links.add(linkId);
      const sent = this.#sent.get(linkId);
      const isNewEpoch = sent?.epochId !== epochId;
      if (!isNewEpoch && !isDue(sent, bytes, nowMs, statusEveryMs)) continue;
      this.#sent.set(linkId, { bytes, atMs: nowMs, epochId });
      // When a link begins its control lane may open a moment later, and lose what comes before.
      const lane = sent === undefined ? 'data' : 'control';
      const routine = sent !== undefined && equalBytes(sent.bytes, bytes) ? 'standing' : undefined;
      this.#host.emit({ type: 'send', linkId, lane, bytes, routine });
      if (sent === undefined && epochRecord !== undefined) this.epochRecord(epochRecord, linkId);
    }
    for (const linkId of this.#sent.keys()) if (!links.has(linkId)) this.#sent.delete(linkId);
    for (const peer of this.#relayed.keys()) if (!apart.has(peer)) this.#relayed.delete(peer);
    for (const peer of this.#heartbeatMs.keys()) if (!apart.has(peer)) this.#heartbeatMs.delete(peer);
  }

  /** Treats the peer's link as new: the next status is sent on it, with the epoch record. */
  repeatStatus(peer: ReplicaId): void {
    for (const { replicaId, linkId, through } of this.#host.reached())
      if (replicaId === peer && through === undefined) this.#sent.delete(linkId);
  }

  /**
   * To all neighbours, unless one is named. A member without a link to us gets it from one of them: it is
   * signed.
   */
  epochRecord(epochRecord: SignedEpochRecord, to?: LinkId): void {
    const bytes = encodeEpochRecordMessage(epochRecord);
    for (const { linkId, through } of this.#host.reached())
      if (through === undefined && (to === undefined || to === linkId))
        this.#host.emit({ type: 'send', linkId, lane: 'data', bytes });
  }
  /** A peer in a lower epoch, or in none, may have missed our record, for example during a partition. */
  resendEpochRecord(epochRecord: SignedEpochRecord, epochId: string | undefined): void {
    const nowMs = this.#host.clock.monotonicMs();
    if (nowMs - this.#epochRecordSentMs < statusEveryMs) return;
    this.#epochRecordSentMs = nowMs;
    for (const { replicaId, linkId, isConnected, through } of this.#host.reached()) {
      const known = through === undefined ? this.#knownMembers.of(replicaId) : undefined;
      if (isConnected && known !== undefined && known.epochId !== epochId)
        this.epochRecord(epochRecord, linkId);
    }
  }

  frame(to: MemberId, frame: Uint8Array, epochId: string | undefined, isRoutine = false): void {
    const tabs = this.#knownMembers
      .here(epochId)
      .flatMap(({ known, peer }) => (known.member === to ? peer : []));
    // A frozen tab keeps its link for a while after another has taken its tab index.
    const peer = tabs.find(({ isConnected }) => isConnected) ?? tabs[0];
    if (peer === undefined) return;
    const { replicaId, linkId, through } = peer;
    if (through !== undefined && isRoutine && this.#isLeader) {
      const nowMs = this.#host.clock.monotonicMs();
      if (nowMs - (this.#heartbeatMs.get(replicaId) ?? -Infinity) < relayedHeartbeatEveryMs) return;
      this.#heartbeatMs.set(replicaId, nowMs);
    }
    const bytes = encodeFrame(frame);
    if (through !== undefined) this.#relay.send(replicaId, bytes);
    else
      this.#host.emit({
        type: 'send',
        linkId,
        lane: laneOf(bytes),
        bytes,
        routine: isRoutine ? 'frame' : undefined,
      });
  }
}

/**
 * The progress of a member without a log, and a stand-in for the fields of a status that change with every
 * entry.
 */
export const nowhere = { commitIndex: 0, applied: 0, lastTerm: 0, lastIndex: 0 };

const followSameLeader = (own: MemberStatus, other: MemberStatus | undefined): boolean =>
  own.role === 'follower' &&
  other?.role === 'follower' &&
  own.epochId === other.epochId &&
  own.leaderId !== 0 &&
  own.leaderId === other.leaderId;

function isDue(sent: Sent | undefined, bytes: Uint8Array, nowMs: number, everyMs: number): boolean {
  if (sent === undefined) return true;
  const sinceMs = nowMs - sent.atMs;
  return sinceMs >= (equalBytes(sent.bytes, bytes) ? everyMs : statusSoonestMs);
}
