/**
 * Sends and receives access lists through signaling rooms: those of the device's earlier keys, that of a link
 * that it was given, and its own. A room is derived from the space's key, so a member who missed a key
 * rotation is still in an old one. `sync/access/notes.ts` defines the messages.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { OldRoom as WebOldRoom, Servers } from '../../net/webrtc/old-room.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { AccessChain } from '../../sync/access/access.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { decodeNote, encodeNote, Notes, type Note } from '../../sync/access/notes.ts';
import type { Evidence } from '../../sync/access/records.ts';
import type { System } from '../runtime/platform.ts';

/** How long the device stays in an old room, to tell users of an old link what has happened. */
const stayForMs = 90 * 24 * 3_600_000;
/** Each room takes a socket. */
const roomsMax = 3;
/** While a listed device lacks the access list, one more socket visits the older rooms in turn. */
const visitMs = 15_000;
/**
 * How long and how often links wait for announced access lists. Any peer can announce one, so both are
 * bounded.
 */
const doubt = { forMs: 8000, everyMs: 60_000 };

type OldRoom = Pick<WebOldRoom, keyof WebOldRoom>;
export type EnterOldRoom = (...args: ConstructorParameters<typeof WebOldRoom>) => OldRoom;

export interface OldRoomsContext {
  readonly system: System;
  readonly enter: EnterOldRoom;
  readonly servers: Servers;
  /** The chain of access lists that the device has adopted. */
  readonly chain: () => AccessChain;
  readonly acceptances: () => readonly Evidence[];
  readonly hasReceived: (id: BatchId) => boolean;
  readonly receive: (records: readonly Uint8Array[]) => void;
  /** Sends a note in the device's own room. */
  readonly send: (to: string, text: string) => void;
}

/** The rooms in which users of an old link are still told what has happened. */
export function recentRooms({ rooms }: Keyring, keepsLink: boolean, wallMs: number): Keyring['rooms'] {
  return rooms.filter(({ leftMs }) => keepsLink || wallMs - leftMs < stayForMs).slice(-roomsMax);
}

export class OldRooms {
  readonly #context: OldRoomsContext;
  readonly #rooms = new Map<string, OldRoom>();
  readonly #notes = new WeakMap<OldRoom, Notes>();
  #cancelVisit: (() => void) | undefined;
  readonly #ownNotes = new Notes();
  #isOnline = false;
  #announced: { readonly ids: readonly BatchId[]; readonly atMs: number } = { ids: [], atMs: -Infinity };

  constructor(context: OldRoomsContext) {
    this.#context = context;
  }

  /**
   * Chooses the old rooms to stay in. `keepsLink`: the access list in force leaves the first room's link
   * valid, so that room is always served. `isAnyMissing`: a listed device has not received the list, and may
   * be in any room.
   */
  update(keyring: Keyring, keepsLink: boolean, isAnyMissing: boolean): void {
    const { rooms, invited } = keyring;
    const { clock, after } = this.#context.system;
    const recent = recentRooms(keyring, keepsLink, clock.wallMs());
    const older = isAnyMissing ? rooms.filter(room => !recent.includes(room)).reverse() : [];
    const turn = Math.floor(clock.monotonicMs() / visitMs);
    const visited = older[turn % older.length];
    this.#cancelVisit?.();
    if (older.length > 1)
      this.#cancelVisit = after((turn + 1) * visitMs - clock.monotonicMs(), () =>
        this.update(keyring, keepsLink, isAnyMissing),
      );
    const secrets = [...recent, visited, invited].flatMap(room => room?.secret ?? []);
    for (const [secret, room] of this.#rooms) {
      if (secrets.includes(secret)) continue;
      room.close();
      this.#rooms.delete(secret);
    }
    for (const secret of secrets) if (!this.#rooms.has(secret)) this.#rooms.set(secret, this.#enter(secret));
  }

  /** Repeats the greeting, because there are new records for those who were greeted before. */
  greetAgain(): void {
    for (const room of this.#rooms.values()) for (const session of room.present) this.#greet(room, session);
  }
  #greet(room: OldRoom, session: string): void {
    const greeting = this.#notes.get(room)?.greeting(session, this.#context.chain());
    if (greeting !== undefined) room.send(session, textOf(greeting));
  }

  setOnline(online: boolean): void {
    if (online === this.#isOnline) return;
    this.#isOnline = online;
    for (const room of this.#rooms.values()) room.setOnline(online);
  }

  greetInOwnRoom(session: string): void {
    this.#context.send(session, textOf(this.#ownNotes.greeting(session, this.#context.chain())));
  }

  /** Passes on records that this device has not adopted. */
  notifyOwnRoom(session: string, records: readonly Evidence[]): void {
    for (const note of new Notes().answers(session, { have: [], accessLists: [] }, [], records))
      this.#context.send(session, textOf(note));
  }
  /** Handles a note that arrived in the device's own room. */
  noteCame(from: string, text: string): void {
    const note = noteOf(text);
    if (note === undefined) return;
    const atMs = this.#context.system.clock.monotonicMs();
    const isNew = !note.have.every(this.#context.hasReceived);
    if (isNew && atMs - this.#announced.atMs > doubt.everyMs) this.#announced = { ids: note.have, atMs };
    for (const answer of this.#answers(this.#ownNotes, from, note)) this.#context.send(from, answer);
  }

  /** Somebody in the device's own room has announced access lists, and they have not arrived yet. */
  get isInDoubt(): boolean {
    const { ids, atMs } = this.#announced;
    return (
      this.#context.system.clock.monotonicMs() - atMs < doubt.forMs && !ids.every(this.#context.hasReceived)
    );
  }

  /** The access lists, for a nearby device's offer that was made under an earlier key. */
  async answerNearby(offer: string): Promise<string | undefined> {
    const [note] = new Notes().answers('', { have: [], accessLists: [] }, this.#context.chain());
    for (const room of this.#rooms.values()) {
      const answer = note && (await room.answerNearby(offer, textOf(note)));
      if (answer !== undefined) return answer;
    }
    return undefined;
  }

  close(): void {
    this.#cancelVisit?.();
    for (const room of this.#rooms.values()) room.close();
    this.#rooms.clear();
  }

  #enter(secret: string): OldRoom {
    const notes = new Notes();
    const room: OldRoom = this.#context.enter(
      spaceKeysOf(nobleCrypto, bytesIn(secret)),
      this.#context.servers,
      {
        present: session => this.#greet(room, session),
        note: (from, text) => {
          const note = noteOf(text);
          for (const answer of note ? this.#answers(notes, from, note) : []) room.send(from, answer);
        },
      },
    );
    this.#notes.set(room, notes);
    if (this.#isOnline) room.setOnline(true);
    return room;
  }

  #answers(notes: Notes, from: string, note: Note): string[] {
    this.#context.receive(note.accessLists);
    return notes.answers(from, note, this.#context.chain(), this.#context.acceptances()).map(textOf);
  }
}

function noteOf(text: string): Note | undefined {
  const bytes = fromBase64Url(text);
  return bytes && decodeNote(bytes);
}

function textOf(note: Note): string {
  return toBase64Url(encodeNote(note));
}
