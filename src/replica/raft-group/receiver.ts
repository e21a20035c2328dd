/** Decodes the messages of a group, direct or relayed, and routes them. */
import type { ReplicaId } from '../../base/ids.ts';
import type { CharterSigning } from './epoch-signing.ts';
import type { GroupHost } from './config.ts';
import { decodeGroupMessage, type GroupMessage } from './messages.ts';
import type { GroupParts } from './context.ts';
import type { LocalMember } from './local-member.ts';

export class GroupReceiver {
  readonly #parts: GroupParts;
  readonly #host: GroupHost;
  readonly #local: LocalMember;
  readonly #charterSigning: CharterSigning;

  constructor(parts: GroupParts, local: LocalMember, charterSigning: CharterSigning) {
    this.#parts = parts;
    this.#host = parts.host;
    this.#local = local;
    this.#charterSigning = charterSigning;
  }

  message(peer: ReplicaId, bytes: Uint8Array): void {
    // Not refused: it may be a newcomer whose entry is on its way.
    if (this.#host.gate !== undefined && this.#host.keyOf(peer) === undefined) return;
    const message = this.#decode(peer, bytes);
    if (message?.type === 'relayed') this.#parts.relay.came(peer, message.relayed);
    else if (message !== undefined) {
      this.#route(peer, message);
      const said = message.type === 'standing' ? this.#parts.knownMembers.of(peer) : undefined;
      if (said !== undefined && said.member === this.#local.driver?.id) this.#parts.doubles.heard(peer);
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
  #decode(peer: ReplicaId, bytes: Uint8Array): GroupMessage | undefined {
    const decoded = decodeGroupMessage(bytes);
    if (decoded.ok) return decoded.value;
    this.#host.refuse(`agreement: ${decoded.reason}`, peer);
    return undefined;
  }
  #route(peer: ReplicaId, message: Exclude<GroupMessage, { type: 'relayed' }>): void {
    if (message.type === 'charter') this.#charterSigning.heard(message.charter, peer);
    else if (message.type === 'standing') {
      if (this.#parts.knownMembers.heard(peer, message.standing)) this.#local.notifyIfChanged();
    } else {
      const known = this.#parts.knownMembers.of(peer);
      // Frames from another epoch or an unknown member are dropped. Raft sends them again.
      if (
        known === undefined ||
        known.charterId !== this.#local.charterId ||
        this.#local.driver === undefined
      )
        return;
      if (!this.#local.isStopped) this.#local.run(this.#local.driver.receive(known.member, message.bytes));
    }
  }
}
