/**
 * The seventh act of a year: a boat's sheet has more slots than guests are offered. Weeks pass and are added, a writer
 * with a wrong clock serves the link, and the organiser releases an absent member's tickets (GUEST17, GUEST22, BOOK4).
 */
import { requestIdOf } from '../../services/guest-links/records.ts';
import { assert, assertNever } from '../../base/assert.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import type { Dated } from '../../base/time-span.ts';
import { deviceOf, readBookings, resourceOf } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../services/bookings/dated-slots.ts';
import { releaseTickets } from '../../services/bookings/held-tickets.ts';
import { keyOf } from '../../base/values.ts';
import type { GuestClient } from '../../guests/client.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import type { SheetContent, Slot } from '../../services/guest-links/view.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { must } from '../checker.ts';
import { openAsGuest } from './guest.ts';
import { Member } from './member.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

export const boatId = '92'.repeat(16) as DocumentId;
const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const slotsADay = 4;
const ticketCount = 12;
const parents = ['Pia', 'Quin'];
const weights = { book: 3, bookMany: 2, cancel: 2, pass: 3, addWeek: 1, wrongClock: 3, release: 1 };

interface Step {
  readonly kind: keyof typeof weights;
  readonly who: number;
  /** Picks the slot, the number of days or the clock's error. */
  readonly choice: number;
}
interface SeasonPlan {
  readonly seed: string;
  readonly steps: readonly Step[];
}
interface Booking {
  readonly who: number;
  readonly wish: string;
  readonly item: string;
  readonly endMs: number;
}

export function planSeason(seed: string): SeasonPlan {
  const random = new SeededRandom(seed).split('season');
  const steps = Array.from({ length: 6 }, () => ({
    kind: pick(random, weighted(weights)),
    who: random.below(parents.length),
    choice: random.below(1 << 20),
  }));
  return { seed, steps };
}

/** Four a day, from the second day of the virtual world on. */
export function boatTimes(first: number, count: number): Dated[] {
  return Array.from({ length: count }, (_, n) => {
    const at = first + n;
    const startMs = Date.UTC(2030, 0, 2 + Math.floor(at / slotsADay), 8 + 3 * (at % slotsADay));
    return { startMs, endMs: startMs + 3 * hourMs, zone: 'UTC', isAllDay: false, label: '' };
  });
}

export function sheetIn({ view }: GuestClient): SheetContent {
  const content = view?.content;
  must(content?.kind === 'sheet', 'a link outlasts its limits', () => `it shows: ${String(content?.kind)}`);
  return content as SheetContent;
}

class Season {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #ana: Member;
  #bo!: Member;
  #pages: GuestClient[] = [];
  #tickets = '';
  readonly #times: Dated[] = [];
  /** Those that a guest was told are confirmed, and has not cancelled. */
  #booked: Booking[] = [];
  readonly #cancelled: string[] = [];

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#ana = new Member(world, 'Ana');
  }

  get #nowMs(): number {
    return this.#world.system.clock.wallMs();
  }
  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run({ steps }: SeasonPlan): Promise<void> {
    await this.#begin();
    for (const step of steps) {
      this.story.push(`${String(this.#world.nowMs)} ms: ${step.kind} ${String(step.who)}`);
      await this.#step(step);
      await eventually(this.#world, 60_000, () => this.#check());
    }
  }

  async #begin(): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    ana.runtime.documents.valuesOf(boatId).transact(document => {
      const id = addSlotNode(document, { title: 'Regatta', kind: 'tickets', places: ticketCount });
      this.#tickets = resourceOf(boatId, keyOf(id));
    });
    ana.catalogue.transact(catalogue => addDocument(catalogue, boatId, 'bookings', 'Boat'));
    ana.mailbox.setOn(true);
    // Cy leaves for good, with tickets for offline sign-up.
    const cy = new Member(this.#world, 'Cy', ana.runtime.locks.shareLink());
    await cy.visit();
    await eventually(this.#world, 60_000, () =>
      must(this.#heldBy(cy).length > 0, 'a device holds tickets', () => 'Cy has none'),
    );
    await cy.runtime.close();
    this.#bo = new Member(this.#world, 'Bo', ana.runtime.locks.shareLink());
    this.#addSlots(guestLimits.slots + 10 * slotsADay);
    const link = await ana.guests.create(boatId);
    assert(typeof link !== 'string', 'a writer can make a link');
    await ana.guests.sync();
    const fragment = ana.guests.fragmentOf(link);
    this.#pages = await Promise.all(parents.map(() => openAsGuest(this.#world, fragment)));
  }
  #heldBy(member?: Member): string[] {
    const requests = this.#ana.runtime.replica.document(boatId).map('wishes');
    const held = [...this.#ana.decisions.owners(this.#tickets).values()].filter(name => !requests.has(name));
    return held.filter(name => member === undefined || deviceOf(name) === member.runtime.replica.deviceId);
  }
  #addSlots(count: number): void {
    const times = boatTimes(this.#times.length, count);
    this.#times.push(...times);
    for (const edit of slotEdits(times, 1, true)) this.#ana.runtime.documents.valuesOf(boatId).transact(edit);
  }

  async #step({ kind, who, choice }: Step): Promise<void> {
    switch (kind) {
      case 'book':
      case 'bookMany':
        return this.#book(who, this.#freeSlots(who, choice, kind === 'book' ? 1 : 12));
      case 'cancel':
        return this.#cancel(who);
      case 'pass':
        this.#world.skippedMs += (1 + (choice % 20)) * dayMs;
        return this.#ana.guests.sync();
      case 'addWeek':
        this.#addSlots(7 * slotsADay);
        return;
      case 'wrongClock':
        return this.#serveWithWrongClock(who, ([365, 60, -365][choice % 3] ?? 0) * dayMs);
      case 'release':
        return this.#release(who);
      default:
        assertNever(kind);
    }
  }

  #pageOf(who: number): GuestClient {
    return this.#pages[who] as GuestClient;
  }
  #comingOf(who: number): Booking[] {
    return this.#booked.filter(one => one.who === who && one.endMs > this.#nowMs);
  }
  #roomOf(who: number): number {
    return guestLimits.requestsPerGuest - this.#comingOf(who).length;
  }
  #freeSlots(who: number, choice: number, count: number): Slot[] {
    const free = sheetIn(this.#pageOf(who)).items.filter(
      ({ when, free, isOutside }) => when && when.startMs > this.#nowMs + dayMs && free > 0 && !isOutside,
    );
    // Half of the time soon, so that bookings pass.
    const first = choice % 2 === 0 ? 0 : choice % free.length;
    return free.slice(first, first + Math.min(count, this.#roomOf(who)));
  }

  async #book(who: number, slots: readonly Slot[]): Promise<void> {
    const page = this.#pageOf(who);
    for (const { id: item, when } of slots) {
      const isSent = await page.book(parents[who] ?? '', item);
      const request = page.requests.at(-1);
      must(
        isSent,
        'a guest can book a free slot',
        () => `refused in revision ${String(page.answer.revision)}`,
      );
      assert(request !== undefined, 'a request that was sent is listed');
      const requestId = requestIdOf({ id: page.person.id as DeviceId }, request);
      this.#booked.push({ who, wish: requestId, item, endMs: when?.endMs ?? Infinity });
    }
  }
  async #cancel(who: number): Promise<void> {
    const page = this.#pageOf(who);
    const booking = this.#comingOf(who).at(-1);
    const request = page.requests.findLast(({ item }) => item === booking?.item);
    if (booking === undefined || request === undefined) return;
    must(await page.cancel(parents[who] ?? '', request), 'guests can always cancel', () => booking.wish);
    this.#booked = this.#booked.filter(one => one !== booking);
    this.#cancelled.push(booking.wish);
  }

  /**
   * Bo alone publishes, and ingests an answer that was built on his view. Then Ana's visit repairs the
   * window.
   */
  async #serveWithWrongClock(who: number, offsetMs: number): Promise<void> {
    const bo = this.#bo;
    await bo.visit();
    await this.#world.sleep(4000);
    await this.#ana.runtime.close();
    bo.clockOffsetMs = offsetMs;
    await eventually(this.#world, 60_000, async () => {
      await bo.guests.sync();
      await this.#checkOwnBookings();
      const atMs = this.#pageOf(who).view?.atMs ?? 0;
      must(Math.abs(atMs - this.#nowMs) > dayMs, 'any writer publishes', () => 'the view is still Ana’s');
    });
    await this.#cancel(who);
    await bo.guests.sync();
    await this.#checkOwnBookings();
    await bo.runtime.close();
    bo.clockOffsetMs = 0;
    await this.#ana.visit();
    this.#count('seasonWrongClocks');
  }

  /** A guest asks for all that is left of the tickets, and gets the held ones once they are released. */
  async #release(who: number): Promise<void> {
    const slot = sheetIn(this.#pageOf(who)).items.find(({ when }) => when === undefined);
    must(slot !== undefined, 'a slot without a time stays in the window', () => 'the tickets are missing');
    const left = ticketCount - this.#booked.filter(({ item }) => item === slot?.id).length;
    await this.#book(who, Array<Slot>(Math.min(left, this.#roomOf(who))).fill(slot as Slot));
    await this.#world.sleep(4000);
    const held = this.#heldBy();
    this.#ana.runtime.documents.valuesOf(boatId).transact(document => releaseTickets(document, held));
    if (held.length > 0) this.#count('releasedTickets');
  }

  async #checkOwnBookings(): Promise<void> {
    for (const [who, page] of this.#pages.entries()) {
      await page.refresh();
      const listed = new Set(sheetIn(page).items.map(({ id }) => id));
      const shown = page.requests.filter(({ state, item }) => state === 'confirmed' && listed.has(item));
      const names = shown.map(request => requestIdOf({ id: page.person.id as DeviceId }, request));
      const hidden = this.#comingOf(who).filter(({ wish: requestId }) => !names.includes(requestId));
      must(
        hidden.length === 0,
        'guests see their own bookings',
        () => `${String(hidden.length)} are not shown`,
      );
    }
  }

  async #check(): Promise<void> {
    await this.#checkOwnBookings();
    const { decisions, runtime } = this.#ana;
    const { requests } = readBookings(runtime.replica.document(boatId), boatId);
    const withdrawn = new Set(requests.flatMap(({ name, isWithdrawn }) => (isWithdrawn ? name : [])));
    for (const { wish: requestId } of this.#booked) {
      const stands = decisions.decisionOf(requestId)?.type === 'confirmed' && !withdrawn.has(requestId);
      must(stands, 'only its guest cancels a booking', () => requestId);
    }
    for (const requestId of this.#cancelled)
      must(
        decisions.decisionOf(requestId)?.type === 'cancelled',
        'guests can always cancel',
        () => requestId,
      );

    const { items, reach } = sheetIn(this.#pageOf(0));
    const coming = this.#times.filter(({ endMs }) => endMs > this.#nowMs).map(({ startMs }) => startMs);
    const offered = items.flatMap(({ when, isOutside }) =>
      when && !isOutside && when.endMs > this.#nowMs ? when.startMs : [],
    );
    // The tickets take one place among the slots that guests are offered.
    const fitting = coming.slice(0, guestLimits.slots - 1);
    // The window ends with a whole day.
    const dayOf = (startMs = NaN): number => Math.floor(startMs / (24 * hourMs));
    const expected = fitting.filter(startMs => dayOf(startMs) !== dayOf(coming[fitting.length]));
    const untilMs = expected.length < coming.length ? expected.at(-1) : undefined;
    must(
      String(offered) === String(expected) && reach?.untilMs === untilMs,
      'guests are offered the next slots',
      () => `${String(offered.length)} from ${String(offered[0])}, not from ${String(expected[0])}`,
    );
    if (untilMs !== undefined) this.#count('windowChecks');
  }
}

export function runSeason(plan: SeasonPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  const season = new Season(world);
  return storyOf(world, { seed: plan.seed, devices: 3 }, season, () => season.run(plan));
}
