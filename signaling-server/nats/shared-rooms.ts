/**
 * Rooms whose peers sit on several processes (ADR 31). Each room has a subject, and a process subscribes
 * while it has a peer there.
 *
 * The obvious `joined` and `left` fail, because NATS may lose either and a killed process sends nothing. So a
 * process publishes its whole roster of a room: when it changes, in answer to a process that is new there,
 * and every `rosterEveryMs`. A roster that is not renewed expires.
 *
 * Pure and synchronous: bus and clock are injected.
 */
import { roomPeersMax } from '../../src/base/limits.ts';
import type { Metrics } from '../limits/metrics.ts';
import type { FrameBuckets } from '../limits/frame-buckets.ts';
import type { Directed, OtherProcesses, Rooms } from '../rooms.ts';
import type { Bus } from './bus.ts';
import { decodeRoomMessage, encodeRoomMessage } from './messages.ts';

/** Counted in our own renewals and not in time: a process that was frozen must not drop everybody. */
const missedRostersMax = 3;

export type Subjects = Pick<Bus, 'subscribe' | 'unsubscribe' | 'publish'>;

export interface SharedRoomsOptions {
  /** This process: 32 hex digits, generated at its start. */
  readonly process: string;
  readonly bus: Subjects;
  readonly rooms: Rooms;
  readonly frames: FrameBuckets | undefined;
  readonly metrics: Metrics;
  readonly rosterEveryMs: number;
  readonly nowMs: () => number;
}

interface Roster {
  readonly peers: ReadonlySet<string>;
  missed: number;
}

interface SharedRoom {
  own: readonly string[];
  /** By process. */
  readonly rosters: Map<string, Roster>;
  dueMs: number;
}

const subjectOf = (topic: string): string => `peerloom.v1.room.${topic}`;

export class SharedRooms implements OtherProcesses {
  readonly #options: SharedRoomsOptions;
  /** In the order of `dueMs`. */
  readonly #rooms = new Map<string, SharedRoom>();

  constructor(options: SharedRoomsOptions) {
    this.#options = options;
  }

  peersOf(topic: string): readonly string[] {
    return [...(this.#rooms.get(topic)?.rosters.values() ?? [])].flatMap(({ peers }) => [...peers]);
  }

  occupants(topic: string, peers: readonly string[]): void {
    const { bus, nowMs, rosterEveryMs } = this.#options;
    let room = this.#rooms.get(topic);
    if (room === undefined) {
      room = { own: peers, rosters: new Map(), dueMs: nowMs() + rosterEveryMs };
      this.#rooms.set(topic, room);
      bus.subscribe(subjectOf(topic), text => {
        this.#received(topic, text);
      });
    }
    room.own = peers;
    this.#publishRoster(topic, room);
    if (peers.length > 0) return;
    this.#rooms.delete(topic);
    bus.unsubscribe(subjectOf(topic));
  }

  forward(topic: string, to: string, message: Directed): boolean {
    const { bus, process } = this.#options;
    const rosters = [...(this.#rooms.get(topic)?.rosters.values() ?? [])];
    if (!rosters.some(({ peers }) => peers.has(to))) return false;
    return bus.publish(subjectOf(topic), encodeRoomMessage({ type: 'directed', process, to, message }));
  }

  /** After an outage: the others need not wait for the next renewal. */
  publishRosters(): void {
    for (const [topic, room] of this.#rooms) this.#publishRoster(topic, room);
  }

  /** Call it several times between two renewals. */
  renewDue(): void {
    const { nowMs, rosterEveryMs } = this.#options;
    const now = nowMs();
    for (const [topic, room] of this.#rooms) {
      if (room.dueMs > now) break;
      this.#rooms.delete(topic);
      this.#rooms.set(topic, room);
      room.dueMs = now + rosterEveryMs;
      this.#publishRoster(topic, room);
      for (const [process, roster] of room.rosters)
        if (++roster.missed > missedRostersMax) this.#setRoster(topic, room, process, new Set());
    }
  }

  #publishRoster(topic: string, { own }: SharedRoom): void {
    const { bus, process } = this.#options;
    bus.publish(subjectOf(topic), encodeRoomMessage({ type: 'roster', process, peers: own }));
  }

  #received(topic: string, text: string): void {
    const { rooms, frames, metrics, nowMs } = this.#options;
    const room = this.#rooms.get(topic);
    const decoded = decodeRoomMessage(text);
    if (!decoded.ok) metrics.add('natsDropped', 'malformed');
    // Our own message can come back if it left on an earlier connection.
    if (!decoded.ok || room === undefined || decoded.value.process === this.#options.process) return;
    const { value } = decoded;
    if (value.type === 'directed') {
      if (value.message.type === 'frame') frames?.crossed(topic, text.length, nowMs());
      rooms.deliver(topic, value.to, value.message);
      return;
    }
    if (!room.rosters.has(value.process)) {
      if (value.peers.length === 0 || room.rosters.size >= roomPeersMax) return;
      // Before our peers learn of the new ones: their first signals must not come from strangers.
      this.#publishRoster(topic, room);
    }
    this.#setRoster(topic, room, value.process, new Set(value.peers));
  }

  #setRoster(topic: string, { rosters }: SharedRoom, process: string, peers: ReadonlySet<string>): void {
    const { rooms } = this.#options;
    const before = rosters.get(process)?.peers ?? new Set<string>();
    const arrived = [...peers].filter(peer => !before.has(peer));
    const known = arrived.length > 0 ? this.peersOf(topic) : [];
    if (peers.size === 0) rosters.delete(process);
    else rosters.set(process, { peers, missed: 0 });
    for (const peer of before) if (!peers.has(peer)) rooms.lostSocket(topic, peer);
    for (const peer of arrived) rooms.joinedElsewhere(topic, peer, known.includes(peer));
  }
}
