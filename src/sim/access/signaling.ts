/**
 * The signaling server's rooms, in which sessions see each other and send notes about locks. A note is
 * lost if the network is cut when it arrives. The two then see each other anew, as after reconnecting.
 */
import type { LinkId } from '../../net/transport.ts';
import type { Network } from '../network.ts';
import type { AnyNode } from '../node.ts';

export interface Seat {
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
  readonly #seats = new Map<LinkId, Seat>();

  constructor(network: Network) {
    this.#network = network;
  }

  setSeated(seat: Seat, isSeated: boolean): void {
    if (isSeated) this.#seats.set(seat.session, seat);
    else if (this.#seats.delete(seat.session)) {
      seat.present.clear();
      for (const other of this.#seats.values()) other.present.delete(seat.session);
    }
  }

  /** Announces to this node's seats who has come into sight. */
  tick(node: AnyNode): void {
    for (const seat of this.#seats.values()) {
      if (seat.node !== node || seat.onPresent === undefined) continue;
      for (const other of this.#seats.values()) {
        if (other.topic !== seat.topic) continue;
        if (!this.#reaches(seat, other)) seat.present.delete(other.session);
        else if (!seat.present.has(other.session)) {
          seat.present.add(other.session);
          seat.onPresent(other.session);
        }
      }
    }
  }

  send(from: Seat, session: LinkId, text: string): void {
    const to = this.#seats.get(session);
    if (to?.topic !== from.topic || to.node === from.node) return;
    const { schedule } = this.#network;
    schedule.at(schedule.nowMs + 2 * this.#network.way(from.node.index, to.node.index).latencyMs, () => {
      if (this.#reaches(from, to))
        to.node.whenAwake(() => {
          if (this.#seats.has(session)) to.onNote(from.session, text);
        });
      else {
        from.present.delete(session);
        to.present.delete(from.session);
      }
    });
  }

  /** Sends a note to everybody in this node's rooms. */
  broadcast(node: AnyNode, text: string): void {
    for (const seat of this.#seats.values())
      if (seat.node === node) for (const session of this.#seats.keys()) this.send(seat, session, text);
  }

  #reaches(one: Seat, other: Seat): boolean {
    const network = this.#network;
    const from = one.node.index;
    const to = other.node.index;
    const isCut = !network.signalingUp || network.isCut(from, to) || network.isCut(to, from);
    return from !== to && !isCut && this.#seats.has(one.session) && this.#seats.has(other.session);
  }
}
