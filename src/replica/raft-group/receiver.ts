/** Decodes the messages of a Raft group, direct or relayed, and routes them. */
import type { ReplicaId } from '../../base/ids.ts';
import type { EpochSigning } from './epoch-signing.ts';
import type { RaftGroupHost } from './config.ts';
import { decodeRaftGroupMessage, type RaftGroupMessage } from './messages.ts';
import type { RaftGroupContext } from './context.ts';
import type { LocalMember } from './local-member.ts';

type StatusMessage = Extract<RaftGroupMessage, { type: 'standing' }>;

export class RaftGroupReceiver {
  readonly #context: RaftGroupContext;
  readonly #host: RaftGroupHost;
  readonly #local: LocalMember;
  readonly #epochSigning: EpochSigning;
  /** The latest status of each neighbour whose certificate has not arrived. Its member id depends on the key. */
  readonly #early = new Map<ReplicaId, StatusMessage>();

  constructor(context: RaftGroupContext, local: LocalMember, epochSigning: EpochSigning) {
    this.#context = context;
    this.#host = context.host;
    this.#local = local;
    this.#epochSigning = epochSigning;
  }

  message(peer: ReplicaId, bytes: Uint8Array): void {
    // Not refused: it may be a joiner whose entry is on its way.
    if (this.#host.gate !== undefined && this.#host.keyOf(peer) === undefined) return;
    const message = this.#decode(peer, bytes);
    if (message?.type === 'relayed') this.#context.relay.came(peer, message.relayed);
    else if (message !== undefined) {
      if (message.type === 'standing') this.#meet(peer, message);
      this.#route(peer, message);
      const said = message.type === 'standing' ? this.#context.knownMembers.of(peer) : undefined;
      if (said !== undefined && said.member === this.#local.driver?.id) this.#context.doubles.received(peer);
    }
  }
  /** Spares a newcomer the wait for the periodic statuses (AGREE40). */
  #meet(peer: ReplicaId, message: StatusMessage): void {
    if (this.#context.knownMembers.of(peer) !== undefined) return;
    // It dropped our messages until its group had loaded.
    if (message.status.epochId === undefined && !this.#early.has(peer))
      this.#context.sender.repeatStatus(peer);
    if (this.#host.keyOf(peer) === undefined) this.#early.set(peer, message);
    else this.#early.delete(peer);
  }
  tick(): void {
    for (const [peer, message] of this.#early) {
      const hasKey = this.#host.keyOf(peer) !== undefined;
      if (hasKey && this.#context.knownMembers.of(peer) === undefined) this.#route(peer, message);
      if (hasKey || !this.#isLinked(peer)) this.#early.delete(peer);
    }
  }
  /** A verified message that a neighbour forwarded. It may be stale, so a direct link takes precedence. */
  relayed(from: ReplicaId, bytes: Uint8Array): void {
    const message = this.#decode(from, bytes);
    if (message?.type === 'frame' || (message?.type === 'standing' && !this.#isLinked(from)))
      this.#route(from, message);
  }
  #isLinked(peer: ReplicaId): boolean {
    for (const { replicaId, through } of this.#host.reached())
      if (replicaId === peer) return through === undefined;
    return false;
  }
  #decode(peer: ReplicaId, bytes: Uint8Array): RaftGroupMessage | undefined {
    const decoded = decodeRaftGroupMessage(bytes);
    if (decoded.ok) return decoded.value;
    this.#host.refuse(`agreement: ${decoded.reason}`, peer);
    return undefined;
  }
  #route(peer: ReplicaId, message: Exclude<RaftGroupMessage, { type: 'relayed' }>): void {
    if (message.type === 'charter') this.#epochSigning.received(message.epochRecord, peer);
    else if (message.type === 'standing') {
      if (this.#context.knownMembers.received(peer, message.status)) this.#local.notifyIfChanged();
    } else {
      const known = this.#context.knownMembers.of(peer);
      // Frames from another epoch or an unknown member are dropped. Raft sends them again.
      if (known === undefined || known.epochId !== this.#local.epochId || this.#local.driver === undefined)
        return;
      if (!this.#local.isStopped) this.#local.run(this.#local.driver.receive(known.member, message.bytes));
    }
  }
}
