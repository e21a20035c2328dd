/**
 * A refusal is final. So when few places are free, a request for any place waits for those that are
 * about to come back: tickets in the hand of a device that is online, and bookings that were withdrawn.
 */
import type { DeviceId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { GroupClient } from '../replica/group/client.ts';
import { deviceOf } from './booking-sheet.ts';

/**
 * How long one place is waited for. It may never come back: a copied store forgets its tickets. This is
 * longer than `othersAfterMs` in wish-desk.ts, after which anybody cancels a withdrawn booking.
 */
const patienceMs = 10_000;

export class ReturningPlaces {
  readonly #isOnline: (device: DeviceId) => boolean;
  readonly #nowMs: () => number;
  readonly #wake: (afterMs: number) => void;
  /** By the name of the wish that has the place. */
  readonly #awaitedUntilMs = new Map<string, number>();

  /** `wake` asks for another call of `isAwaited`. */
  constructor(isOnline: (device: DeviceId) => boolean, nowMs: () => number, wake: (afterMs: number) => void) {
    this.#isOnline = isOnline;
    this.#nowMs = nowMs;
    this.#wake = wake;
  }

  /** Whether a request for any place of this resource should wait. */
  isAwaited(client: GroupClient, sheet: Document, resource: string, places: number): boolean {
    if (!client.areFewLeft(resource, places)) return false;
    const nowMs = this.#nowMs();
    const returning = [...client.owners(resource).values()].filter(name => this.#isReturning(sheet, name));
    const unseen = returning.filter(name => !this.#awaitedUntilMs.has(name));
    for (const name of unseen) this.#awaitedUntilMs.set(name, nowMs + patienceMs);
    if (unseen.length > 0) this.#wake(patienceMs);
    return returning.some(name => nowMs < (this.#awaitedUntilMs.get(name) ?? 0));
  }

  #isReturning(sheet: Document, name: string): boolean {
    const wishes = sheet.map('wishes');
    if (wishes.has(name)) return wishes.map(name).get('withdrawn') === true;
    const device = deviceOf(name);
    return device !== undefined && this.#isOnline(device);
  }
}
