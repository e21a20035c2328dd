/** A sheet with a guest link over years, and at its real size. */
import { expect, test } from 'vitest';
import { readBookings, sheetTree } from '../services/bookings/booking-sheet.ts';
import { slotEdits } from '../services/bookings/dated-slots.ts';
import { openAsGuest } from '../sim/year/guest.ts';
import type { Member } from '../sim/year/member.ts';
import { boatId, boatTimes, sheetIn } from '../sim/year/season.ts';
import type { VirtualWorld } from '../sim/year/world.ts';
import { dayMs, inClub } from '../space/services/club.testing.ts';
import { MailboxService } from '../space/services/mailbox.ts';
import { addDocument } from '../workspace/model/catalogue.ts';
import type { GuestClient } from './client.ts';
import { cancelFor } from './members/on-behalf.ts';
import { serveUnattended } from './members/unattended.ts';

interface Boat extends Record<'ana' | 'bo', Member> {
  readonly world: VirtualWorld;
  readonly open: (clockOffsetMs?: number) => Promise<GuestClient>;
  readonly settle: (...guests: GuestClient[]) => Promise<void>;
}

const withBoat = (slots: number, story: (boat: Boat) => Promise<void>) =>
  inClub(async ({ ana, bo }, world) => {
    for (const edit of slotEdits(boatTimes(0, slots), 1, true))
      ana.runtime.documents.valuesOf(boatId).transact(edit);
    ana.catalogue.transact(catalogue => addDocument(catalogue, boatId, 'bookings', 'Boat'));
    const link = await ana.guests.create(boatId, { showsNames: true });
    if (typeof link === 'string') throw new Error(link);
    await ana.guests.sync();
    const fragment = ana.guests.fragmentOf(link);
    const open = (clockOffsetMs = 0) => openAsGuest(world, fragment, new Map(), clockOffsetMs);
    const settle = async (...guests: GuestClient[]): Promise<void> => {
      world.events = 0;
      await world.sleep(6000);
      for (const guest of guests) await guest.refresh();
    };
    await story({ ana, bo, world, open, settle });
  });

const offeredTo = (guest: GuestClient, world: VirtualWorld) =>
  sheetIn(guest).items.filter(
    ({ when, isOutside }) => !isOutside && when!.startMs > world.system.clock.wallMs(),
  );
const statesOf = ({ requests }: GuestClient) => requests.map(({ state }) => state);
const confirmedBy = ({ runtime }: Member) => runtime.replica.group?.machine?.confirmed() ?? [];

test(
  '[GUEST22] of 2,000 slots guests get the next 500, and that range advances by itself',
  { tags: 'rest' },
  () =>
    withBoat(2000, async ({ ana, world, open, settle }) => {
      const pia = await open();
      const startsMs = boatTimes(0, 2000).map(({ startMs }) => startMs);
      const windowOf = () => offeredTo(pia, world).map(({ when }) => when!.startMs);
      expect(windowOf()).toEqual(startsMs.slice(0, 500));
      expect(sheetIn(pia).reach).toEqual({ more: 1500, untilMs: startsMs[499] });
      await pia.book('Pia', offeredTo(pia, world).at(-1)!.id);
      world.skippedMs += 11 * dayMs;
      await settle(pia);
      expect([windowOf(), statesOf(pia)]).toEqual([startsMs.slice(40, 540), ['confirmed']]);
      expect(ana.guests.shownBy(ana.guests.links[0]!)?.reach).toEqual(sheetIn(pia).reach);
    }),
);

test('[GUEST17] a clock that is a year ahead hides none of twenty coming bookings', { tags: 'rest' }, () =>
  withBoat(40, async ({ ana, world, open, settle }) => {
    const pia = await open();
    for (const { id } of offeredTo(pia, world).slice(0, 20)) await pia.book('Pia', id);
    ana.clockOffsetMs = 365 * dayMs;
    await settle(pia);
    expect(statesOf(pia)).toEqual(Array(20).fill('confirmed'));
    await pia.cancel('Pia', pia.requests[0]!);
    await settle(pia);
    expect([pia.requests.length, confirmedBy(ana).length]).toEqual([19, 19]);
  }),
);

test(
  '[GUEST17] a guest’s clock that is a year ahead hides and cancels nothing either',
  { tags: 'rest' },
  () =>
    withBoat(40, async ({ ana, world, open, settle }) => {
      const pia = await open(365 * dayMs);
      for (const { id } of offeredTo(pia, world).slice(0, 15)) {
        await pia.book('Pia', id);
        await settle(pia);
      }
      expect([statesOf(pia), confirmedBy(ana).length]).toEqual([Array(15).fill('confirmed'), 15]);
    }),
);

test(
  '[GUEST22] twenty guests book two slots and cancel one, each week for three years',
  { tags: 'slow' },
  () =>
    inClub(async ({ ana }, world) => {
      const values = ana.runtime.documents.valuesOf(boatId);
      const weeks = 156;
      const weekly = boatTimes(0, 28 * weeks).filter((_, at) => at % 28 >= 26);
      for (const edit of slotEdits(weekly, 20, false)) values.transact(edit);
      ana.catalogue.transact(catalogue => addDocument(catalogue, boatId, 'bookings', 'Boat'));
      const link = await ana.guests.create(boatId);
      if (typeof link === 'string') throw new Error(link);
      await ana.guests.sync();
      const guests = await Promise.all(
        Array.from({ length: 20 }, () => openAsGuest(world, ana.guests.fragmentOf(link))),
      );
      for (let week = 0; week < weeks; week++) {
        world.events = 0;
        // To the morning of that week's two slots.
        world.skippedMs += 7 * dayMs;
        const slots = offeredTo(guests[0]!, world).slice(0, 2);
        const everybody = async (act: (guest: GuestClient, name: string) => Promise<boolean>) => {
          for (const [at, guest] of guests.entries())
            expect(await act(guest, `Guest ${String(at)}`)).toBe(true);
        };
        for (const { id } of slots) await everybody((guest, name) => guest.book(name, id));
        await world.sleep(4000);
        await everybody((guest, name) => guest.cancel(name, guest.requests.at(-1)!));
        await world.sleep(4000);
        expect(confirmedBy(ana)).toHaveLength(20 * (week + 1));
      }
      expect(values.document.map('wishes').keys()).toHaveLength(40 * weeks);
      await guests[0]!.refresh();
      expect([guests[0]!.answer.revision, statesOf(guests[0]!).at(-1)]).toEqual([3 * weeks, 'confirmed']);
    }),
);

test('[GUEST21] a booking that an organiser cancels for its guest stays cancelled', { tags: 'rest' }, () =>
  withBoat(4, async ({ ana, world, open, settle }) => {
    const pia = await open();
    const [first, second] = offeredTo(pia, world);
    await pia.book('Pia', first!.id);
    await settle(pia);
    ana.runtime.documents
      .valuesOf(boatId)
      .transact(document => cancelFor(document, confirmedBy(ana)[0]!.wish));
    await settle(pia);
    expect(statesOf(pia)).toEqual(['cancelled']);
    await pia.book('Pia', second!.id);
    await settle(pia);
    expect([statesOf(pia), confirmedBy(ana).length]).toEqual([['confirmed'], 1]);
  }),
);

test(
  '[GUEST7] a slot that two members add while apart is offered once, and confirmed once',
  { tags: 'rest' },
  () =>
    withBoat(0, async ({ ana, bo, world, open, settle }) => {
      await bo.visit();
      await settle();
      bo.runtime.setOnline(false);
      for (const { runtime } of [ana, bo])
        for (const edit of slotEdits(boatTimes(4, 1), 1, false))
          runtime.documents.valuesOf(boatId).transact(edit);
      await settle();
      const pia = await open();
      await pia.book('Pia', offeredTo(pia, world)[0]!.id);
      await settle(pia);
      await ana.runtime.close();
      bo.runtime.setOnline(true);
      await settle();
      const una = await open();
      expect(offeredTo(una, world)).toHaveLength(1);
      await una.book('Una', offeredTo(una, world)[0]!.id);
      await ana.visit();
      await settle();
      await settle(pia, una);
      expect([statesOf(pia), statesOf(una)]).toEqual([['confirmed'], ['taken']]);
    }),
);

async function visitUnattended(member: Member, prepare = (): void => undefined): Promise<boolean> {
  member.isLinking = false;
  const runtime = await member.open();
  const mailbox = new MailboxService(runtime, { isUnattended: true });
  await mailbox.sync();
  prepare();
  const { isDone } = await serveUnattended(runtime, mailbox);
  await runtime.close();
  return isDone;
}

test('[GUEST19] a request for a deleted slot causes no further visit, and is decided once that is restored', () =>
  withBoat(4, async ({ ana, bo, world, open, settle }) => {
    for (const edit of slotEdits(boatTimes(4, 1), 1, false))
      ana.runtime.documents.valuesOf(boatId).transact(edit);
    const { id } = readBookings(ana.runtime.replica.document(boatId), boatId).slots.at(-1)!;
    await settle();
    await ana.runtime.close();
    const pia = await open();
    await pia.book('Pia', offeredTo(pia, world).at(-1)!.id);
    const moveTo = async (parent: 'trash' | 'root'): Promise<void> => {
      await bo.visit();
      await settle();
      bo.runtime.documents
        .valuesOf(boatId)
        .transact(document => document.tree(sheetTree).move(id, { parent, index: 0 }));
      await settle();
      await bo.runtime.close();
    };
    await moveTo('trash');
    expect(await visitUnattended(ana)).toBe(true);
    await pia.refresh();
    expect(statesOf(pia)).toEqual(['received']);
    await moveTo('root');
    // The disk takes nothing, so the decision times out.
    expect(await visitUnattended(ana, () => (ana.disk.isFull = true))).toBe(false);
    ana.disk.isFull = false;
    expect(await visitUnattended(ana)).toBe(true);
    await pia.refresh();
    expect(statesOf(pia)).toEqual(['confirmed']);
  }));
