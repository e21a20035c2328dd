/**
 * Escrow for interchangeable places, such as tickets: each device books a few ahead whenever it reaches the
 * leader, and assigns them on its own, even offline. These are its places **in hand**. The Raft group gave
 * each to one device, so nothing can be sold twice.
 *
 * A place in hand is a booking request that nobody has made yet: its id is generated and booked like any
 * other, and the next person who books on this device gets that id. So it needs no command of its own.
 *
 *     drawn ──▶ on the disk ──▶ booked by the group ──▶ in hand ── claim ──▶ given, on the disk ──▶ reported ──▶ settled: its sheet has it
 *                                                        └── few are left: cancelled
 *
 * Only the primary tab of a device (tab index 0) has places in hand, so two tabs never assign the same one.
 *
 * The state machine's commands and queries call a request id `wish`.
 */
import { equalBytes } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { storeKeyBytesMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { membersOf } from '../../consensus/raft/configuration.ts';
import type { Driver, DriverEffect } from '../../consensus/raft/driver.ts';
import type { CommitResult, StoredSpace } from '../../storage/store.ts';
import type { Token } from '../effects.ts';
import { devicesOf } from './attendance.ts';
import type { RaftGroupHost } from './config.ts';
import { inHandKeyOf } from './rows.ts';

const version = 1;
/** At most this many of each resource. */
const inHandMax = 3;
/**
 * Nobody takes more than this part of what each device could have, so that most places stay with
 * the group.
 */
const share = 1 / 4;
const heldMax = 1024;
const askAgainMs = 5000;
const planEveryMs = 1000;

type Stage = 'drawn' | 'given' | 'returned';
const stages: readonly Stage[] = ['drawn', 'given', 'returned'];
interface Held {
  readonly resource: string;
  readonly stage: Stage;
}

/** The devices that may have places in hand. Most of them are away. */
export const devicesIn = (driver: Driver): number =>
  Math.max(membersOf(driver.configuration).size, devicesOf(driver.machine));

/** Whether so few places are free that every device hands its own back. */
const areFewLeft = (driver: Driver, resource: string, places: number): boolean =>
  places - driver.machine.owners(resource).size < devicesIn(driver);

/** How many places a device should have in hand. What all hand back together never makes this positive again. */
function wantedInHand(driver: Driver, resource: string, places: number): number {
  const free = places - driver.machine.owners(resource).size;
  return Math.min(inHandMax, Math.floor((free * share) / devicesIn(driver)));
}

export class PlacesInHand {
  readonly #host: Pick<RaftGroupHost, 'deviceId' | 'newToken' | 'emit'>;
  readonly #random: Random;
  readonly #key: Uint8Array;
  /** By request id. */
  readonly #held: Map<string, Held>;
  /** What the disk has not answered yet. */
  readonly #writing = new Map<Token, (isStored: boolean) => void>();
  readonly #unstored = new Set<string>();
  readonly #askedMs = new Map<string, number>();
  #alike: ReadonlyMap<string, number> = new Map();
  #planAtMs = -Infinity;

  constructor(
    host: Pick<RaftGroupHost, 'deviceId' | 'newToken' | 'emit'>,
    stored: Pick<StoredSpace, 'agreement'>,
    tabIndex: number,
    random: Random,
  ) {
    this.#host = host;
    this.#random = random;
    this.#key = inHandKeyOf(tabIndex);
    const row = stored.agreement.find(({ key }) => equalBytes(key, this.#key));
    this.#held = row === undefined ? new Map<string, Held>() : read(row.value);
  }

  /** Resources with interchangeable places, and how many each has. */
  setAlike(places: ReadonlyMap<string, number>): void {
    this.#alike = places;
  }
  /** How many can be given out here now, also alone. */
  count(machine: Machine, resource: string): number {
    return this.#inHand(machine, resource).length;
  }
  #inHand(machine: Machine, resource: string): readonly string[] {
    return [...this.#held].flatMap(([requestId, held]) =>
      held.resource === resource && held.stage === 'drawn' && machine.wish(requestId)?.type === 'confirmed'
        ? [requestId]
        : [],
    );
  }

  /**
   * Assigns one, once the disk has that, and returns the id of its request. Undefined if there is none, or
   * the disk refuses.
   */
  claim(machine: Machine, resource: string, done: (requestId: string | undefined) => void): void {
    const [requestId] = this.#inHand(machine, resource);
    if (requestId === undefined) {
      done(undefined);
      return;
    }
    // It is not assigned again even if the disk refuses: nobody knows whether it was written.
    this.#held.set(requestId, { resource, stage: 'given' });
    this.#write(isStored => done(isStored ? requestId : undefined));
  }
  /** Given out, and not known to be in a sheet: a tab may have been killed in between. */
  get unsettled(): readonly string[] {
    return [...this.#held].flatMap(([requestId, { stage }]) => (stage === 'given' ? [requestId] : []));
  }
  /** Whether its sheet has it. Where not, the place is handed back. */
  settle(requestId: string, isRequested: boolean): void {
    const held = this.#held.get(requestId);
    if (held?.stage !== 'given') return;
    if (isRequested) this.#held.delete(requestId);
    else this.#held.set(requestId, { ...held, stage: 'returned' });
    this.#write();
  }

  /**
   * A copy of our store has the same ones, and may have assigned them: nobody assigns or cancels them any
   * more.
   */
  forget(): void {
    for (const [requestId, { stage }] of this.#held) if (stage !== 'given') this.#held.delete(requestId);
    this.#write();
  }

  /** While somebody leads: books ahead, and hands back. */
  pass(nowMs: number, driver: Driver): readonly DriverEffect[] {
    const { leaderId, configuration, id } = driver.status();
    if (leaderId === 0 || !membersOf(configuration).has(id)) return [];
    const { machine } = driver;
    if (nowMs >= this.#planAtMs) {
      this.#planAtMs = nowMs + planEveryMs;
      for (const [resource, places] of this.#alike) this.#plan(driver, resource, places);
    }
    const effects: DriverEffect[] = [];
    const ask = (command: Command): void => void effects.push(...driver.request(command).effects);
    let isOver = false;
    for (const [requestId, { resource, stage }] of this.#held) {
      const type = machine.wish(requestId)?.type;
      // A resource that nobody has offered was never booked.
      const isNothing = stage === 'returned' && type === undefined && machine.places(resource) === 0;
      const isLost = isNothing || (type !== undefined && type !== 'confirmed');
      if (isLost && stage !== 'given') {
        this.#held.delete(requestId);
        this.#askedMs.delete(requestId);
        isOver = true;
        continue;
      }
      const isDue = nowMs - (this.#askedMs.get(requestId) ?? -Infinity) >= askAgainMs;
      if (!isDue || this.#unstored.has(requestId)) continue;
      if (stage === 'returned') {
        this.#askedMs.set(requestId, nowMs);
        // One that was never booked is booked first: a request that is cancelled can never come to have a
        // place. It asks for an owned place, so that it keeps nobody from the last free one.
        const [place = 0] = machine.owners(resource).keys();
        if (type === undefined) ask({ type: 'book', wish: requestId, resource, place });
        ask({ type: 'cancel', wish: requestId });
      } else if (stage === 'drawn' && type === undefined) {
        this.#askedMs.set(requestId, nowMs);
        const places = this.#alike.get(resource) ?? 0;
        // Places may have run short since the id was generated, and the last ones are for people's requests.
        if (wantedInHand(driver, resource, places) <= 0) continue;
        if (machine.places(resource) < places) ask({ type: 'offer', resource, places });
        ask({ type: 'book', wish: requestId, resource, place: 0 });
      }
    }
    if (isOver) this.#write();
    return effects;
  }
  #plan(driver: Driver, resource: string, places: number): void {
    const ahead = [...this.#held].filter(([, held]) => held.resource === resource && held.stage === 'drawn');
    if (areFewLeft(driver, resource, places)) {
      for (const [requestId, held] of ahead) this.#held.set(requestId, { ...held, stage: 'returned' });
      if (ahead.length > 0) this.#write();
      return;
    }
    const wanted = wantedInHand(driver, resource, places);
    if (ahead.length >= wanted || this.#held.size >= heldMax || !driver.machine.hasRoom(resource)) return;
    const drawn: string[] = [];
    for (let n = ahead.length; n < wanted; n++) {
      const requestId = `${this.#host.deviceId}.${this.#digits()}`;
      this.#held.set(requestId, { resource, stage: 'drawn' });
      this.#unstored.add(requestId);
      drawn.push(requestId);
    }
    // The disk knows of it before the group does: a place that nobody knows of would be lost.
    this.#write(isStored => {
      for (const requestId of drawn) {
        this.#unstored.delete(requestId);
        if (!isStored) this.#held.delete(requestId);
      }
      if (!isStored) this.#planAtMs += askAgainMs;
    });
  }
  /** In the form of a sheet's request ids. */
  #digits(): string {
    const bytes = Array.from({ length: 8 }, () => this.#random.below(256));
    return bytes.map(byte => byte.toString(16).padStart(2, '0')).join('');
  }

  #write(done: (isStored: boolean) => void = () => undefined): void {
    const writer = new Writer().byte(version).varUint(this.#held.size);
    for (const [requestId, { resource, stage }] of this.#held)
      writer.varString(requestId).varString(resource).byte(stages.indexOf(stage));
    const token = this.#host.newToken();
    this.#writing.set(token, done);
    const agreement = [{ key: this.#key, value: writer.finish() }];
    this.#host.emit({ type: 'keep-rows', token, transaction: { agreement, durability: 'strict' } });
  }
  /** False if the token is not ours. */
  stored(token: Token, { ok }: CommitResult): boolean {
    const done = this.#writing.get(token);
    this.#writing.delete(token);
    done?.(ok);
    return done !== undefined;
  }
}

function read(bytes: Uint8Array): Map<string, Held> {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of places in hand');
    const held = new Map<string, Held>();
    for (let left = reader.varUint(heldMax); left > 0; left--) {
      const [requestId, resource] = [reader.varString(storeKeyBytesMax), reader.varString(storeKeyBytesMax)];
      held.set(requestId, { resource, stage: stages[reader.byte()] ?? reader.fail('unknown stage') });
    }
    return held;
  });
  return decoded.ok ? decoded.value : new Map<string, Held>();
}
