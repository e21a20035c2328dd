/**
 * The signaling server's rooms, in which sessions see each other and send notes about access lists. A note is
 * lost if the network is cut when it arrives. The two then see each other anew, as after reconnecting.
 */
import type { LinkId } from '../../net/transport.ts';
import type { Network } from '../network.ts';
import type { AnyNode } from '../node.ts';

export interface Occupant {
  readonly node: AnyNode;
  readonly topic: string;
  readonly session: LinkId;
  /** The sessions that `onPresent` has announced, and that are still in sight. */
  readonly present: Set<LinkId>;
  readonly onNote: (from: LinkId, text: string) => void;
  readonly onPresent?: (session: LinkId) => void;
}

export class Signaling {
  readonly #network: Network;
  readonly #occupants = new Map<LinkId, Occupant>();

  constructor(network: Network) {
    this.#network = network;
  }

  setInRoom(occupant: Occupant, isInRoom: boolean): void {
    if (isInRoom) this.#occupants.set(occupant.session, occupant);
    else if (this.#occupants.delete(occupant.session)) {
      occupant.present.clear();
      for (const other of this.#occupants.values()) other.present.delete(occupant.session);
    }
  }

  /** Announces to this node's sessions who has become visible. */
  tick(node: AnyNode): void {
    for (const occupant of this.#occupants.values()) {
      if (occupant.node !== node || occupant.onPresent === undefined) continue;
      for (const other of this.#occupants.values()) {
        if (other.topic !== occupant.topic) continue;
        if (!this.#reaches(occupant, other)) occupant.present.delete(other.session);
        else if (!occupant.present.has(other.session)) {
          occupant.present.add(other.session);
          occupant.onPresent(other.session);
        }
      }
    }
  }

  send(from: Occupant, session: LinkId, text: string): void {
    const to = this.#occupants.get(session);
    if (to?.topic !== from.topic || to.node === from.node) return;
    const { schedule } = this.#network;
    schedule.at(schedule.nowMs + 2 * this.#network.way(from.node.index, to.node.index).latencyMs, () => {
      if (this.#reaches(from, to))
        to.node.whenAwake(() => {
          if (this.#occupants.has(session)) to.onNote(from.session, text);
        });
      else {
        from.present.delete(session);
        to.present.delete(from.session);
      }
    });
  }

  /** Sends a note to everybody in this node's rooms. */
  broadcast(node: AnyNode, text: string): void {
    for (const occupant of this.#occupants.values())
      if (occupant.node === node)
        for (const session of this.#occupants.keys()) this.send(occupant, session, text);
  }

  #reaches(one: Occupant, other: Occupant): boolean {
    const network = this.#network;
    const from = one.node.index;
    const to = other.node.index;
    const isCut = !network.signalingUp || network.isCut(from, to) || network.isCut(to, from);
    return from !== to && !isCut && this.#occupants.has(one.session) && this.#occupants.has(other.session);
  }
}
