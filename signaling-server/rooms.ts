/**
 * Who is in which room, in memory only: a room exists while somebody is in it. The relay knows topics and
 * peer ids. Both are derived and reveal nothing. It never looks inside a body.
 *
 * It has no sockets, so that tests can use it as it is: a member's `send` and `close` are injected.
 */
import { roomPeersMax } from '../src/base/limits.ts';
import type { RefusedReason, ServerMessage } from '../src/net/signaling.ts';

/** One socket as the rooms see it. Neither function may throw. */
export interface Member {
  send(message: ServerMessage): void;
  /** Tells the member why and closes its socket. */
  refuse(reason: RefusedReason): void;
}

/** A member's entry in a room: `join` returns it, and the member hands it back. */
export interface Occupant {
  readonly topic: string;
  readonly peer: string;
  readonly member: Member;
}

export type Joined =
  | { readonly ok: true; readonly occupant: Occupant }
  | { readonly ok: false; readonly reason: 'room-full' | 'server-full' };

/** What one peer sends to another. */
export type Directed = Extract<ServerMessage, { readonly type: 'signal' | 'frame' }>;

/** Other processes that serve the same rooms. */
export interface OtherProcesses {
  /** A peer is listed once for each process where it has a socket. */
  peersOf(topic: string): readonly string[];
  /** These are now the room's peers on this process. */
  occupants(topic: string, peers: readonly string[]): void;
  /** False if no other process has the receiver, or the message could not leave. */
  forward(topic: string, to: string, message: Directed): boolean;
}

export class Rooms {
  readonly #rooms = new Map<string, Map<string, Occupant>>();
  readonly #roomsMax: number;
  #others: OtherProcesses | undefined;

  constructor(roomsMax: number) {
    this.#roomsMax = roomsMax;
  }

  get roomCount(): number {
    return this.#rooms.size;
  }

  /** Before the first `join`. */
  shareWith(others: OtherProcesses): void {
    this.#others = others;
  }

  /**
   * Welcomes the member, tells it who is there, and tells them about it. If the peer is there already, the
   * new socket replaces the old one: after a network change the old socket looks alive for minutes, and the
   * newer one is the one that works. The others receive `left` and then `joined`, so that their view stays a
   * plain set. An old socket on another process is not replaced, since no clock shows which is older: both
   * get what is sent to the peer.
   */
  join(topic: string, peer: string, member: Member): Joined {
    const known = this.#rooms.get(topic);
    if (known === undefined && this.#rooms.size >= this.#roomsMax)
      return { ok: false, reason: 'server-full' };
    const room = known ?? new Map<string, Occupant>();
    const present = this.#peersOf(topic);
    if (!present.has(peer) && present.size >= roomPeersMax) return { ok: false, reason: 'room-full' };
    const older = room.get(peer);
    if (older !== undefined) {
      this.leave(older);
      older.member.refuse('replaced');
    }
    const occupant = { topic, peer, member };
    const others = this.#peersOf(topic);
    const wasElsewhere = others.delete(peer);
    room.set(peer, occupant);
    this.#rooms.set(topic, room);
    this.#others?.occupants(topic, [...room.keys()]);
    // Processes that admit peers at the same instant can overfill a room.
    member.send({ type: 'welcome', peers: [...others].slice(0, roomPeersMax) });
    this.#notifyJoined(topic, peer, wasElsewhere);
    return { ok: true, occupant };
  }

  /** Harmless for an occupant that has left or was replaced before. */
  leave(occupant: Occupant): void {
    const { topic, peer } = occupant;
    const room = this.#rooms.get(topic);
    if (room?.get(peer) !== occupant) return;
    room.delete(peer);
    if (room.size === 0) this.#rooms.delete(topic);
    this.#others?.occupants(topic, [...room.keys()]);
    this.lostSocket(topic, peer);
  }

  /**
   * Sends to one peer in the sender's own room. False if it is not there: it left while the signal
   * was on its way.
   */
  relay(
    { topic, peer: from }: Occupant,
    to: string,
    body: string,
    type: Directed['type'] = 'signal',
  ): boolean {
    if (to === from) return false;
    const message = { type, from, body };
    const isForwarded = this.#others?.forward(topic, to, message) ?? false;
    return this.deliver(topic, to, message) || isForwarded;
  }

  /** False if the receiver has no socket on this process. */
  deliver(topic: string, to: string, message: Directed): boolean {
    const receiver = this.#rooms.get(topic)?.get(to);
    receiver?.member.send(message);
    return receiver !== undefined;
  }

  /** `wasElsewhere`: another process had the peer before. */
  joinedElsewhere(topic: string, peer: string, wasElsewhere: boolean): void {
    this.#notifyJoined(topic, peer, wasElsewhere || this.#rooms.get(topic)?.has(peer) === true);
  }

  /** The peer has lost a socket. It has left if that was its last one. */
  lostSocket(topic: string, peer: string): void {
    if (!this.#peersOf(topic).has(peer)) this.#broadcast(topic, { type: 'left', peer });
  }

  #notifyJoined(topic: string, peer: string, wasThere: boolean): void {
    if (wasThere) this.#broadcast(topic, { type: 'left', peer });
    this.#broadcast(topic, { type: 'joined', peer });
  }

  #broadcast(topic: string, message: Extract<ServerMessage, { readonly peer: string }>): void {
    for (const { peer, member } of this.#rooms.get(topic)?.values() ?? [])
      if (peer !== message.peer) member.send(message);
  }

  #peersOf(topic: string): Set<string> {
    return new Set([...(this.#rooms.get(topic)?.keys() ?? []), ...(this.#others?.peersOf(topic) ?? [])]);
  }
}
