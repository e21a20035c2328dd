/**
 * Links in memory, and the signaling rooms in which devices see each other and exchange notes about access
 * lists.
 */
import { toHex } from '../../base/bytes.ts';
import { Listeners } from '../../base/listeners.ts';
import type { LinkId, TransportEvent } from '../../net/transport.ts';
import type { EnterOldRoom } from '../../space/access/old-rooms.ts';
import { MemoryNetwork } from '../../space/process/memory-network.ts';
import type { Room, System } from '../../space/runtime/platform.ts';
import type { RoomMesh } from '../../space/runtime/renewable-mesh.ts';

const linkDelayMs = 5;
const signalDelayMs = 20;
/** Longer than a greeting takes, as with WebRTC. */
const handshakeMs = 200;

interface Occupant {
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
  readonly #occupants = new Set<Occupant>();

  constructor(system: System) {
    this.#system = system;
    this.links = new MemoryNetwork(task => system.after(linkDelayMs, task));
  }

  connect(device: string, room: Room, server: string): RoomMesh {
    const mesh = this.links.connect(device, room);
    const subscribers = new Listeners<[event: TransportEvent]>();
    const discovered = (session: LinkId, isMet: boolean): void => {
      subscribers.notify({ type: 'met', session, isMet });
    };
    // A device has links for as long as it is willing to sign a handshake.
    const prove = (): void =>
      void this.#system.after(handshakeMs, () => {
        room.identity.sign(new Uint8Array()).then(
          () => mesh.setOnline(this.#occupants.has(occupant)),
          () => mesh.setOnline(false),
        );
      });
    const occupant: Occupant = {
      topic: room.keys.topic,
      session: room.session,
      note: room.onNote,
      absent: session => discovered(session, false),
      present: session => {
        discovered(session, true);
        prove();
      },
    };
    return {
      ...mesh,
      subscribe: notify => {
        subscribers.subscribe(notify);
        return mesh.subscribe(notify);
      },
      sendNote: (to, text) => this.#send(occupant, to, text),
      drop: (linkId, reason) => {
        mesh.drop(linkId, reason);
        prove();
      },
      setOnline: online => {
        // The replica goes online after this call.
        if (online && !this.#occupants.has(occupant))
          this.#system.after(0, () => subscribers.notify({ type: 'joining', server }));
        this.#setInRoom(occupant, online);
        if (!online) mesh.setOnline(false);
      },
      close: () => {
        this.#setInRoom(occupant, false);
        mesh.close();
      },
    };
  }

  readonly enterOldRoom: EnterOldRoom = ({ topic }, _servers, events) => {
    const present = new Set<LinkId>();
    const occupant: Occupant = {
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
      setOnline: online => this.#setInRoom(occupant, online),
      send: (to, text) => this.#send(occupant, to, text),
      close: () => this.#setInRoom(occupant, false),
      answerNearby: () => Promise.resolve(undefined),
    };
  };

  #setInRoom(occupant: Occupant, isInRoom: boolean): void {
    if (this.#occupants.has(occupant) === isInRoom) return;
    this.#occupants[isInRoom ? 'add' : 'delete'](occupant);
    for (const other of this.#occupants) {
      if (other === occupant || other.topic !== occupant.topic) continue;
      this.#signal(other, () => other[isInRoom ? 'present' : 'absent'](occupant.session));
      if (isInRoom) this.#signal(occupant, () => occupant.present(other.session));
    }
  }
  #send(from: Occupant, session: LinkId, text: string): void {
    const to = [...this.#occupants].find(
      occupant => occupant.session === session && occupant.topic === from.topic,
    );
    if (to !== undefined && this.#occupants.has(from)) this.#signal(to, () => to.note(from.session, text));
  }
  #signal(to: Occupant, deliver: () => void): void {
    this.#system.after(signalDelayMs, () => this.#occupants.has(to) && deliver());
  }
}
