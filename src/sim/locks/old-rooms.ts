/**
 * Notes through the meeting place. A tab has a seat in the room of its secret, of each secret that it
 * has left, and of a link that it has opened. A note is lost if the way is not free when it arrives;
 * then the two see each other again later, as after a new connection to the server.
 */
import { decodeNote, encodeNote, Notes, type Note } from '../../sync/locks/notes.ts';
import type { Tab } from './tab.ts';
import type { LocksWorld } from './world.ts';

export interface Seat {
  readonly tab: Tab;
  readonly secret: string;
  /** False in the room where it has its links. */
  readonly greets: boolean;
  readonly notes: Notes;
  readonly seen: Set<Seat>;
}

export class OldRooms {
  readonly #world: LocksWorld;
  readonly #rooms = new Map<string, Set<Seat>>();

  constructor(world: LocksWorld) {
    this.#world = world;
  }

  sit(tab: Tab, secret: string, greets: boolean): Seat {
    const seat = { tab, secret, greets, notes: new Notes(), seen: new Set<Seat>() };
    this.#rooms.set(secret, (this.#rooms.get(secret) ?? new Set()).add(seat));
    return seat;
  }
  leave(seat: Seat): void {
    this.#rooms.get(seat.secret)?.delete(seat);
  }

  beside(seat: Seat): Seat[] {
    return [...(this.#rooms.get(seat.secret) ?? [])].filter(other => this.#isFree(seat, other));
  }
  /** Returns the seats that have come into sight. */
  look(seat: Seat): Seat[] {
    const others = this.beside(seat);
    const come = others.filter(other => !seat.seen.has(other));
    seat.seen.clear();
    for (const other of others) seat.seen.add(other);
    return come;
  }

  send(from: Seat, to: Seat, note: Note): void {
    const world = this.#world;
    const bytes = encodeNote(note);
    world.noted(from.tab, bytes);
    const { node } = to.tab;
    world.at(world.nowMs + 2 * world.network.way(from.tab.node.index, node.index).latencyMs, () => {
      if (!this.#isFree(from, to)) {
        from.seen.delete(to);
        to.seen.delete(from);
        return;
      }
      node.whenAwake(() => {
        const came = decodeNote(bytes);
        if (came !== undefined && this.#isThere(to)) to.tab.hear(to, from, came);
      });
    });
  }

  #isThere(seat: Seat): boolean {
    return this.#rooms.get(seat.secret)?.has(seat) === true && seat.tab.node.online;
  }
  #isFree(one: Seat, other: Seat): boolean {
    const { network } = this.#world;
    const [from, to] = [one.tab.node.index, other.tab.node.index];
    const isCut = !network.signalingUp || network.isCut(from, to) || network.isCut(to, from);
    return from !== to && !isCut && this.#isThere(one) && this.#isThere(other);
  }
}
