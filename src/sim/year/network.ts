/** Links in memory, and the signaling rooms in which devices see each other and exchange notes about locks. */
import { toHex } from '../../base/bytes.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { EnterOldRoom } from '../../space/access/old-rooms.ts';
import { MemoryNetwork } from '../../space/process/memory-network.ts';
import type { Room, System } from '../../space/runtime/platform.ts';
import type { RoomMesh } from '../../space/runtime/renewable-mesh.ts';

const linkDelayMs = 5;
const signalDelayMs = 20;
/** Longer than a greeting takes, as with WebRTC. */
const handshakeMs = 200;

interface Seat {
  readonly topic: string;
  readonly session: LinkId;
  readonly note: Room['onNote'];
  readonly present: (session: LinkId) => void;
  readonly absent: (session: LinkId) => void;
}

export class VirtualNetwork {
  /** A partition cuts links, and leaves signaling alone. */
  links: MemoryNetwork;
  readonly #system: System;
  readonly #seats = new Set<Seat>();

  constructor(system: System) {
    this.#system = system;
    this.links = new MemoryNetwork(task => system.after(linkDelayMs, task));
  }

  connect(device: string, room: Room): RoomMesh {
    const mesh = this.links.connect(device, room);
    const subscribers: ((event: TransportEvent) => void)[] = [];
    const met = (session: LinkId, isMet: boolean): void => {
      for (const notify of subscribers) notify({ type: 'met', session, isMet });
    };
    // A device has links for as long as it is willing to sign a handshake.
    const prove = (): void =>
      void this.#system.after(handshakeMs, () => {
        room.identity.sign(new Uint8Array()).then(
          () => mesh.setOnline(this.#seats.has(seat)),
          () => mesh.setOnline(false),
        );
      });
    const seat: Seat = {
      topic: room.keys.topic,
      session: room.session,
      note: room.onNote,
      absent: session => met(session, false),
      present: session => {
        met(session, true);
        prove();
      },
    };
    return {
      ...mesh,
      subscribe: notify => {
        subscribers.push(notify);
        return mesh.subscribe(notify);
      },
      sendNote: (to, text) => this.#send(seat, to, text),
      drop: (linkId, reason) => {
        mesh.drop(linkId, reason);
        prove();
      },
      setOnline: online => {
        this.#setSeated(seat, online);
        if (!online) mesh.setOnline(false);
      },
      close: () => {
        this.#setSeated(seat, false);
        mesh.close();
      },
    };
  }

  readonly enterOldRoom: EnterOldRoom = ({ topic }, _servers, events) => {
    const present = new Set<LinkId>();
    const seat: Seat = {
      topic,
      session: toHex(this.#system.randomBytes(16)),
      note: events.note,
      absent: session => present.delete(session),
      present: session => {
        present.add(session);
        events.present(session);
      },
    };
    return {
      present,
      setOnline: online => this.#setSeated(seat, online),
      send: (to, text) => this.#send(seat, to, text),
      close: () => this.#setSeated(seat, false),
      answerPasted: () => Promise.resolve(undefined),
    };
  };

  #setSeated(seat: Seat, isSeated: boolean): void {
    if (this.#seats.has(seat) === isSeated) return;
    this.#seats[isSeated ? 'add' : 'delete'](seat);
    for (const other of this.#seats) {
      if (other === seat || other.topic !== seat.topic) continue;
      this.#signal(other, () => other[isSeated ? 'present' : 'absent'](seat.session));
      if (isSeated) this.#signal(seat, () => seat.present(other.session));
    }
  }
  #send(from: Seat, session: LinkId, text: string): void {
    const to = [...this.#seats].find(seat => seat.session === session && seat.topic === from.topic);
    if (to !== undefined && this.#seats.has(from)) this.#signal(to, () => to.note(from.session, text));
  }
  #signal(to: Seat, deliver: () => void): void {
    this.#system.after(signalDelayMs, () => this.#seats.has(to) && deliver());
  }
}
