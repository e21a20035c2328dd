/**
 * Joint bookings on real submitters and the real rules of bookings, with a seed deciding what happens when.
 */
import { expect, test } from 'vitest';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { Bookings } from '../../consensus/machine/bookings.ts';
import type { Result } from '../../consensus/machine/commands.ts';
import type { Document } from '../../crdt/document/document.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import { EventHeap } from '../../base/event-heap.ts';
import { confirmedOf, readShownSlots, readRequests, sheetTree, type SheetSlot } from './booking-sheet.ts';
import { addSlotNode, addRequest, joinRequests, markWithdrawn } from './sheet-edits.ts';
import { nextStep } from './together.ts';
import { RequestSubmitter } from './request-submitter.ts';

const sheetId = 'e'.repeat(32) as DocumentId;
const holdMs = 10_000;

class Club {
  readonly random: SeededRandom;
  readonly bookings = new Bookings();
  readonly group = {
    decisionOf: (name: string) => this.bookings.wish(name),
    owners: (resource: string) => this.bookings.owners(resource),
  };
  readonly members: readonly Member[];
  readonly slots: readonly SheetSlot[];
  nowMs = 0;
  /** Runs after each decision. */
  decided = (): void => undefined;
  readonly #heap = new EventHeap();

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
    const documents = ['a1', 'b2', 'c3'].map(id => documentOf(id));
    const [first] = documents as [Document];
    first.transact(() => {
      for (const title of ['Boat', 'Cabin', 'Sauna']) addSlotNode(first, { title, kind: 'slot', places: 1 });
    });
    syncAll(...documents);
    this.slots = readShownSlots(first, sheetId);
    for (const { resource } of this.slots) this.bookings.offer(resource, 1);
    this.members = documents.map((document, at) => new Member(this, document, at));
  }
  after = (ms: number, run: () => void): void => this.#heap.push(this.nowMs + ms, run);
  run(ms: number): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      const untilMs = this.nowMs + 250;
      while (this.#heap.nextMs <= untilMs) {
        const event = this.#heap.pop()!;
        this.nowMs = event.atMs;
        event.run();
      }
      this.nowMs = untilMs;
      this.bookings.expire(this.nowMs);
      const online = this.members.filter(({ submitter }) => submitter !== undefined);
      syncAll(...online.map(({ document }) => document));
      for (const member of online) member.changed();
    }
  }
  /** Who is shown as having each slot. */
  shown({ document }: Member): readonly (string | undefined)[] {
    const requests = new Map(readRequests(document, sheetId).map(request => [request.name, request]));
    return this.slots.map(
      slot => requests.get(confirmedOf(this.group, slot, name => requests.get(name)).get(1) ?? '')?.who,
    );
  }
  get occupied(): number {
    return this.slots.filter(({ resource }) => this.bookings.owners(resource).size > 0).length;
  }
}

class Member {
  submitter: RequestSubmitter | undefined;
  changed = (): void => undefined;
  readonly document: Document;
  readonly name: string;
  readonly #club: Club;
  readonly #deviceId: DeviceId;
  #requests = 0;

  constructor(club: Club, document: Document, index: number) {
    this.#club = club;
    this.document = document;
    this.name = ['Ana', 'Bo', 'Cleo'][index]!;
    this.#deviceId = String(index + 1).repeat(32) as DeviceId;
    this.open();
  }
  edit(edits: (document: Document) => void): void {
    this.document.transact(() => edits(this.document));
    this.changed();
  }
  book(...slots: readonly number[]): readonly string[] {
    const names: string[] = [];
    this.edit(document => {
      for (const at of slots) {
        const request = {
          deviceId: this.#deviceId,
          who: this.name,
          colour: 1,
          place: 1,
          isHeld: slots.length > 1,
        };
        const random = new Uint8Array(8).fill(++this.#requests);
        names.push(addRequest(document, { ...request, slot: this.#club.slots[at]!, random }));
      }
      if (slots.length > 1) joinRequests(document, names);
    });
    return names;
  }
  close(): void {
    this.submitter?.close();
    this.submitter = undefined;
  }
  /** A new tab, which knows only the sheet. What a closed one had sent is lost half of the time. */
  open(): void {
    const club = this.#club;
    const { bookings, random } = club;
    const submit = (decide: () => Result, done: (answer: unknown) => void): void =>
      club.after(random.below(400), () => {
        if (this.submitter !== submitter && random.below(2) === 0) return;
        const value = decide();
        club.decided();
        if (this.submitter !== submitter) return;
        done({ ok: true, value });
        submitter.schedule();
      });
    type Done = (answer: unknown) => void;
    const client = {
      decisionOf: (name: string) => bookings.wish(name),
      hasRoom: () => true,
      owners: (resource: string) => bookings.owners(resource),
      offered: (resource: string) => bookings.places(resource),
      setAlike: () => undefined,
      unsettled: () => [],
      book: (name: string, { resource, ttlMs }: { resource: string; ttlMs?: number }, done: Done) =>
        submit(
          () => bookings.want(name, resource, 1, ttlMs === undefined ? undefined : club.nowMs + ttlMs),
          done,
        ),
      confirm: (name: string, done: Done) => submit(() => bookings.confirm(name), done),
      cancel: (name: string, done: Done) => submit(() => bookings.cancel(name), done),
    };
    const values = {
      document: this.document,
      transact: (edits: (document: Document) => void) => this.edit(edits),
      subscribe: (notify: () => void) => {
        this.changed = notify;
        return () => (this.changed = () => undefined);
      },
    };
    const view = { state: 'member', epoch: 1, leader: { isReachable: true } };
    const submitter: RequestSubmitter = new RequestSubmitter(
      {
        list: () => [{ documentId: sheetId, isShown: true }],
        subscribe: () => () => undefined,
        valuesOf: () => values,
      },
      { deviceId: this.#deviceId, group: { view: () => view as never }, holdMs, isHere: () => true },
      () => (this.submitter === submitter ? (client as never) : undefined),
      { nowMs: () => club.nowMs, after: club.after },
    );
    this.submitter = submitter;
  }
}

const trioOf = (club: Club) => club.members as readonly [Member, Member, Member];

test('of two who want the same slots in opposite order, one gets both', { tags: 'rest' }, () => {
  const winners = new Set<string | undefined>();
  for (let seed = 0; seed < 30; seed++) {
    const club = new Club(seed);
    const [ana, bo, cleo] = trioOf(club);
    ana.book(0, 1);
    bo.book(1, 0);
    club.run(3000);
    const [boat, cabin] = club.shown(cleo);
    expect(cabin, `seed ${seed}`).toBe(boat);
    winners.add(boat);
  }
  expect(winners).toEqual(new Set(['Ana', 'Bo']));
});

test(
  'with tabs closed at any moment, a joint booking is never shown in part, and ends whole or frees all',
  { tags: 'rest' },
  () => {
    const ends = new Set<number>();
    for (let seed = 0; seed < 60; seed++) {
      const club = new Club(seed);
      const [ana, bo] = trioOf(club);
      const shownOfAna = () => club.shown(ana).filter(who => who === 'Ana').length;
      club.decided = () => expect([0, 3], `seed ${seed}`).toContain(shownOfAna());
      ana.book(2, 0, 1);
      const closesMs = club.random.below(1500);
      club.after(closesMs, () => ana.close());
      club.after(closesMs + club.random.below(2 * holdMs), () => ana.open());
      if (seed % 2 === 0) club.after(club.random.below(1500), () => bo.book(club.random.below(3)));
      club.run(3 * holdMs);
      expect(club.occupied, `seed ${seed}`).toBe(club.shown(ana).filter(Boolean).length);
      ends.add(shownOfAna());
    }
    expect(ends).toEqual(new Set([0, 3]));
  },
);

test('if the author leaves with one part confirmed and the other runs out, another device frees the first', () => {
  const club = new Club(1);
  const [ana, bo, cleo] = trioOf(club);
  bo.close();
  cleo.close();
  ana.close();
  const [boat = '', cabin = ''] = ana.book(0, 1);
  syncAll(ana.document, bo.document);
  club.bookings.want(boat, club.slots[0]!.resource, 1);
  club.bookings.want(cabin, club.slots[1]!.resource, 1, holdMs);
  club.run(holdMs + 250);
  expect([club.occupied, club.shown(bo)]).toEqual([1, [undefined, undefined, undefined]]);
  bo.open();
  club.run(12_000);
  expect(club.occupied).toBe(0);
});

test('cancelling one part, as an older version does, cancels all', () => {
  const club = new Club(1);
  const [ana] = trioOf(club);
  const [boat = ''] = ana.book(0, 1);
  club.run(3000);
  expect(club.shown(ana)).toEqual(['Ana', 'Ana', undefined]);
  ana.edit(document => markWithdrawn(document, boat));
  club.run(2000);
  expect(club.occupied).toBe(0);
});

test('if a slot is deleted before it is held, nothing is held', () => {
  const club = new Club(1);
  const [ana] = trioOf(club);
  ana.book(0, 1);
  ana.edit(document => document.tree(sheetTree).delete(club.slots[1]!.id));
  club.decided = () => expect.unreachable();
  club.run(2000);
  expect(readRequests(ana.document, sheetId).map(({ isWithdrawn }) => isWithdrawn)).toEqual([true, false]);
});

test('a request cannot join the booking of another device', () => {
  const club = new Club(1);
  const [ana, bo] = trioOf(club);
  const [boat = ''] = ana.book(0, 1);
  club.run(3000);
  const [own = ''] = bo.book(0);
  bo.edit(document => document.map('wishes').map(own).set('together', boat));
  club.run(12_000);
  expect(club.shown(bo)).toEqual(['Ana', 'Ana', undefined]);
});

test('a device that is behind does not cancel a confirmed booking of which a slot was deleted', () => {
  const club = new Club(1);
  const [ana] = trioOf(club);
  ana.book(0, 1);
  club.run(3000);
  const step = nextStep(
    readRequests(ana.document, sheetId),
    () => undefined,
    ({ resource }) => resource === club.slots[0]!.resource,
  );
  expect(step.type).toBe('confirming');
});
