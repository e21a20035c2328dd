/**
 * Holds the member of the space's group for its replica. The member joins after the replica opens,
 * is replaced when another begins, or never comes. Messages that come earlier are dropped; their
 * senders say them again. A reader's replica has no member.
 */
import type { ReplicaId } from '../base/ids.ts';
import type { RaftGroupHost } from './raft-group/config.ts';
import type { RaftGroup } from './raft-group/raft-group.ts';
import type { Wiring } from './wiring.ts';

/**
 * First bytes of the group's messages. `raft-group/messages.ts` defines them, but is loaded only with
 * the group.
 */
const codes = { first: 0xd1, last: 0xd4 };
export const isRaftGroupMessage = ([code = 0]: Uint8Array): boolean =>
  code >= codes.first && code <= codes.last;

export class JoinedRaftGroup {
  readonly #wiring: Wiring;
  #group: RaftGroup | undefined;
  #isPaused = false;

  constructor(wiring: Wiring) {
    this.#wiring = wiring;
  }

  get group(): RaftGroup | undefined {
    return this.#group;
  }

  join(begin: (host: RaftGroupHost) => RaftGroup): RaftGroup | undefined {
    const { config, connection, devices, output } = this.#wiring;
    if (config.gate?.isReader === true) return undefined;
    this.#group?.close();
    this.#group = undefined;
    this.#group = begin({
      clock: config.clock,
      crypto: config.crypto,
      spaceId: config.keys.spaceId,
      replicaId: config.replicaId,
      deviceKey: config.device.deviceKey,
      deviceId: devices.ownId,
      gate: config.gate,
      coalesces: config.coalesces,
      deviceOf: peer => devices.owners.get(peer),
      keyOf: peer => devices.keyOf(peer),
      reached: () => (connection.isOnline ? (this.#wiring.peerNetwork?.reached() ?? []) : []),
      ...output,
    });
    if (this.#isPaused) this.#group.setPaused(true);
    return this.#group;
  }

  /** Holds for a member that joins later, too. */
  setPaused(isPaused: boolean): void {
    if (isPaused !== this.#isPaused) this.#group?.setPaused(isPaused);
    this.#isPaused = isPaused;
  }

  /** False if it was not a message of the group's. */
  message(peer: ReplicaId, bytes: Uint8Array): boolean {
    if (!isRaftGroupMessage(bytes)) return false;
    this.#group?.message(peer, bytes);
    return true;
  }
}
