/**
 * An act of a year: members and guests book, wait and cancel, often offline, while the organiser changes the limit per
 * person and the number of places, and removes a member. Each decision must keep the sheet's rules as the decider knew
 * them (BOOK8 to BOOK10).
 */
import { assert, assertNever } from '../../base/assert.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { stands } from '../../guests/person.ts';
import { readBookings, sheetTree, type BookingRequest } from '../../services/bookings/booking-sheet.ts';
import { addRequest, addSlotNode, markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { setOfflineSignUp } from '../../services/bookings/held-tickets.ts';
import { limitOf } from '../../services/bookings/sheet-rules.ts';
import { isPromoted, isWaiting, joinWaitingList, readWaiters } from '../../services/bookings/waiting-list.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { must } from '../checker.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import { Member } from './member.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = {
  book: 9,
  wait: 6,
  cancel: 5,
  guest: 4,
  limit: 2,
  places: 2,
  offline: 3,
  online: 3,
  remove: 1,
};
const stepCount = 60;
const sheetId = '7a'.repeat(16) as DocumentId;
const lookEveryMs = 20;
/** A decision may be this long on its way. A rule binds it if the decider knew the rule all that time. */
const inFlightMs = 1500;

interface Step {
  readonly kind: keyof typeof weights;
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}
interface RulesPlan {
  readonly seed: string;
  /** With a guest link the organiser decides alone. Without one, a majority does. */
  readonly hasGuests: boolean;
  readonly steps: readonly Step[];
}

export function planRules(seed: string): RulesPlan {
  const random = new SeededRandom(seed).split('rules');
  const steps = Array.from({ length: stepCount }, () => ({
    kind: pick(random, weighted(weights)),
    who: random.below(4),
    choice: random.below(12),
    pauseMs: random.below(pick(random, [30, 500, 4000])),
  }));
  return { seed, hasGuests: random.below(2) === 0, steps };
}

/** What a decider knew at one moment. */
interface Knowledge {
  readonly limit: number;
  /** By resource. */
  readonly places: ReadonlyMap<string, number>;
  readonly waiters: ReturnType<typeof readWaiters>;
  readonly removed: readonly DeviceId[];
  /** The requests that have a place. */
  readonly owners: readonly BookingRequest[];
}

const sheetOf = ({ runtime }: Member) => runtime.documents.valuesOf(sheetId);

class Rules {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #ana: Member;
  #members: Member[] = [];
  readonly #browsers = [new Map<string, string>(), new Map<string, string>()];
  #fragment: string | undefined;
  /** Of the last `inFlightMs`, the earliest first. */
  #known: Knowledge[] = [];
  readonly #checked = new Set<string>();

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#ana = new Member(world, 'Ana');
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run({ steps, hasGuests }: RulesPlan): Promise<void> {
    await this.#begin(hasGuests);
    for (const step of steps) {
      this.story.push(
        `${String(this.#world.nowMs)} ms: ${step.kind} ${String(step.who)} ${String(step.choice)}`,
      );
      await this.#step(step);
      await this.#watch(step.pauseMs);
    }
    for (const { runtime } of this.#members) runtime.setOnline(true);
    await this.#watch(10_000);
    await eventually(this.#world, 60_000, () => this.#checkEnd());
  }

  async #begin(hasGuests: boolean): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    sheetOf(ana).transact(document => {
      setOfflineSignUp(document, false);
      addSlotNode(document, { title: 'Court', kind: 'slot', places: 1 });
      addSlotNode(document, { title: 'Boat', kind: 'tickets', places: 2 });
      addSlotNode(document, { title: 'Bus', kind: 'seats', places: 3 });
    });
    ana.catalogue.transact(document => addDocument(document, sheetId, 'bookings', 'Club'));
    if (hasGuests) {
      const link = await ana.guests.create(sheetId);
      assert(typeof link !== 'string', 'a writer can make a link');
      this.#fragment = ana.guests.fragmentOf(link);
    }
    this.#members = [
      ana,
      ...['Bo', 'Cy', 'Di'].map(name => new Member(this.#world, name, ana.runtime.locks.shareLink())),
    ];
    for (const member of this.#members) await member.visit();
    await this.#world.sleep(15_000);
  }

  async #step({ kind, who, choice }: Step): Promise<void> {
    const isOrganising = kind === 'limit' || kind === 'places' || kind === 'remove';
    const member = isOrganising ? this.#ana : (this.#members[who] ?? this.#ana);
    const { runtime, decisions } = member;
    const values = sheetOf(member);
    const { slots, requests } = readBookings(values.document, sheetId);
    const slot = slots[choice % slots.length];
    if (slot === undefined) return;
    const { clock, randomBytes } = this.#world.system;
    const author = {
      deviceId: runtime.replica.deviceId,
      who: member.name,
      colour: 1,
      wallMs: clock.wallMs(),
    };
    switch (kind) {
      // No screen holds a request back, as if its device knew no rule yet.
      case 'book': {
        const place = { slot: 1, tickets: 0, seats: 1 + (Math.floor(choice / 3) % slot.places) }[slot.kind];
        values.transact(document => addRequest(document, { ...author, slot, place, random: randomBytes(8) }));
        return;
      }
      case 'wait':
        if (decisions.owners(slot.resource).size >= slot.places)
          values.transact(document => joinWaitingList(document, slot, author, randomBytes(7), decisions));
        return;
      case 'cancel': {
        const own = requests.find(
          ({ name, deviceId, isWithdrawn }) =>
            deviceId === author.deviceId && !isWithdrawn && decisions.decisionOf(name)?.type === 'confirmed',
        );
        if (own) values.transact(document => markWithdrawn(document, own.name));
        return;
      }
      case 'guest':
        return this.#asGuest(who, choice);
      case 'limit':
        values.transact(({ root }) => root.set('limit', choice % 3));
        return;
      case 'places':
        values.transact(document => document.tree(sheetTree).set(slot.id, 'places', 1 + (who % 3)));
        return;
      case 'offline':
      case 'online':
        runtime.setOnline(kind === 'online');
        return;
      case 'remove':
        return this.#removeLast();
      default:
        assertNever(kind);
    }
  }

  async #asGuest(who: number, choice: number): Promise<void> {
    if (this.#fragment === undefined) return;
    const page = await openAsGuest(this.#world, this.#fragment, this.#browsers[who % 2]);
    const name = `Guest ${String(who % 2)}`;
    const item = itemsOf(page)[choice % 3];
    const standing = page.requests.find(stands);
    if (standing && choice >= 9) await page.cancel(name, standing);
    else if (item !== undefined) await (choice >= 6 ? page.wait(name, item) : page.book(name, item));
  }

  /** Once, and with everybody online: a rotation that strands the voters is another story. */
  async #removeLast(): Promise<void> {
    if (this.#members.length < 4) return;
    for (const { runtime } of this.#members) runtime.setOnline(true);
    await this.#watch(10_000);
    this.#members = this.#members.slice(0, -1);
    const stay = this.#members.map(({ runtime }) => runtime.replica.deviceId);
    const removal = this.#ana.runtime.locks.lock({ name: 'Ana', stay });
    await this.#watch(10_000);
    assert((await removal).ok, 'the founder can remove a member');
    this.#fragment = undefined;
    this.#count('removals');
  }

  async #watch(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= lookEveryMs) {
      await this.#world.sleep(Math.min(left, lookEveryMs));
      for (const member of this.#members) {
        const view = member.runtime.replica.group?.view();
        if (view?.role === 'leader' && view.decides) this.#look(member);
      }
    }
  }

  #look(decider: Member): void {
    const { client } = decider.group;
    const { document } = sheetOf(decider);
    const { slots, requests } = readBookings(document, sheetId);
    const now: Knowledge = {
      limit: limitOf(document) || Infinity,
      places: new Map(slots.map(({ resource, places }) => [resource, places])),
      waiters: readWaiters(document, sheetId).filter(waiter => isWaiting(document, waiter, client)),
      removed: decider.runtime.replica.removedDevices,
      owners: requests.filter(({ name }) => client.decisionOf(name)?.type === 'confirmed'),
    };
    // While nobody decides, decisions stay on their way, so time passes only with a decider.
    this.#known = [...this.#known.slice(-inFlightMs / lookEveryMs), now];
    for (const request of requests) {
      const state = client.decisionOf(request.name);
      if (state === undefined || this.#checked.has(request.name)) continue;
      this.#checked.add(request.name);
      if (state.type === 'confirmed') this.#checkConfirmed(request, now, isPromoted(document, request.name));
      if (state.type === 'taken') this.#checkTaken(request);
      if (state.type === 'refused') this.#checkRefused(request, state.reason);
    }
  }

  #checkConfirmed(
    { name, deviceId, resource, who }: BookingRequest,
    { owners }: Knowledge,
    isFromList: boolean,
  ): void {
    const known = this.#known;
    const about = () => `${who} has got ${name}`;
    const booked = owners.filter(one => one.deviceId === deviceId && !one.isWithdrawn).length;
    must(
      known.some(({ limit }) => booked <= limit),
      'the decider keeps the limit per person',
      about,
    );
    const owned = owners.filter(one => one.resource === resource).length;
    must(
      known.some(({ places }) => owned <= (places.get(resource) ?? 0)),
      'the decider keeps the number of places',
      about,
    );
    if (isFromList) {
      this.#count('promotions');
      must(
        known.some(({ removed }) => !removed.includes(deviceId)),
        'a removed member does not move up',
        about,
      );
      return;
    }
    const isPassed = ({ waiters }: Knowledge): boolean =>
      waiters.find(one => one.resource === resource)?.after.includes(name) === false;
    must(!known.every(isPassed), 'a free place goes to the waiting list first', about);
  }

  #checkTaken({ name, resource, place }: BookingRequest): void {
    // A named seat is taken by its owner, which the Raft group checks itself.
    if (place > 0) return;
    const isFull = ({ owners, places }: Knowledge): boolean =>
      owners.filter(one => one.resource === resource).length >= (places.get(resource) ?? 0);
    must(this.#known.some(isFull), 'nobody is told taken while a place is free', () => name);
    this.#count('takenChecks');
  }

  #checkRefused({ name, deviceId, resource, place }: BookingRequest, reason: 'limit' | 'places'): void {
    const holds = ({ limit, owners, places }: Knowledge): boolean =>
      reason === 'limit'
        ? owners.filter(one => one.deviceId === deviceId).length >= limit
        : place > (places.get(resource) ?? 0);
    must(this.#known.some(holds), 'a refusal has its reason', () => `${name} was refused for ${reason}`);
    this.#count('refusals');
  }

  #checkEnd(): void {
    for (const member of this.#members) {
      const { decisions, name, runtime } = member;
      const { document } = sheetOf(member);
      const { slots, requests } = readBookings(document, sheetId);
      const open = requests.find(one => !one.isWithdrawn && decisions.decisionOf(one.name) === undefined);
      must(open === undefined, 'every request is decided', () => `${name} waits for ${String(open?.name)}`);
      for (const waiter of readWaiters(document, sheetId).filter(one =>
        isWaiting(document, one, decisions),
      )) {
        const about = () => `for ${name}, ${waiter.who} waits`;
        const places = slots.find(({ resource }) => resource === waiter.resource)?.places ?? 0;
        must(
          decisions.owners(waiter.resource).size >= places,
          'a free place goes to the waiting list',
          about,
        );
        must(
          !runtime.replica.removedDevices.includes(waiter.deviceId),
          'a removed member leaves every list',
          about,
        );
      }
    }
  }
}

export function runRules(plan: RulesPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const rules = new Rules(world);
  return storyOf(world, { seed: plan.seed, devices: 4 }, rules, () => rules.run(plan));
}
