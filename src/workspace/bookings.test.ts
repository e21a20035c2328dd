/** Programs book in virtual time, on a line with round trips of 0.6 s. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { DocumentId } from '../base/ids.ts';
import { closingKey, closingValue } from '../services/bookings/sign-up.ts';
import { withPrograms } from '../sim/year/programs.ts';
import { makeAdmin, soon } from '../space/spaces.testing.ts';
import { TestNetwork } from '../space/testing.ts';
import { openWorkspace } from './index.ts';

const roundTripMs = 600;

test('[BOOK2] simultaneous requests get the places in the order of their calls, within a few round trips', () =>
  withPrograms(roundTripMs, async (open, world) => {
    const { workspace } = await open('Ana');
    workspace.create('bookings', 'Trip', { offlineSignUp: false }).addSlot('Bus', { places: 20 });
    const [bo, cy] = [await open('Bo'), await open('Cy')];
    await world.sleep(20_000);
    // With offline sign-up, Cy would leave with a ticket.
    await cy.space.close();
    const sheet = bo.workspace.open('bookings', 'Trip');
    const fromMs = world.nowMs;
    const outcomes = await Promise.all(Array.from({ length: 40 }, () => sheet.book('Bus')));
    expect(outcomes.map(one => (one.status === 'confirmed' ? one.place : one.status))).toEqual(
      outcomes.map((_, at) => (at < 20 ? at + 1 : 'taken')),
    );
    expect(world.nowMs - fromMs).toBeLessThan(6 * roundTripMs);
  }));

test('[BOOK1] a clock that is behind does not put a request before one that its device has seen', () =>
  withPrograms(roundTripMs, async (open, world) => {
    const ana = await open('Ana');
    ana.workspace.create('bookings', 'Club').addSlot('Court');
    const others = [await open('Bo'), await open('Cy')];
    await world.sleep(20_000);
    await ana.space.close();
    const sheets = others.map(({ workspace }) => workspace.open('bookings', 'Club'));
    const ids = [];
    for (const sheet of sheets) {
      ids.push(await sheet.request('Court'));
      await world.sleep(3000);
      world.skippedMs -= 86_400_000;
    }
    for (const sheet of sheets) expect(sheet.toJSON().slots[0]?.bookings.map(({ id }) => id)).toEqual(ids);
  }));

test('[BOOK6] a snapshot says that sign-up is closed, and a request fails with `past`', () =>
  withPrograms(roundTripMs, async open => {
    const { space, workspace } = await open('Ana');
    const sheet = workspace.create('bookings', 'Club');
    sheet.addSlot('Court');
    expect(sheet.toJSON()).not.toHaveProperty('closed');
    space.internals.runtime.documents
      .valuesOf(sheet.id as DocumentId)
      .transact(document => document.root.set(closingKey, closingValue(document, 1)));
    expect(sheet.toJSON().closed).toBe(true);
    await expect(sheet.request('Court')).rejects.toMatchObject({ reason: 'past' });
  }));

test('[BOOK9] the decider refuses what is beyond a limit that the author has not heard of, and says why', () =>
  withPrograms(roundTripMs, async (open, world) => {
    const hers = (await open('Ana')).workspace.create('bookings', 'Court');
    const slots = ['Nine', 'Ten', 'Eleven'];
    for (const slot of slots) hers.addSlot(slot);
    const bo = await open('Bo');
    await world.sleep(20_000);
    await hers.book('Nine');
    const his = bo.workspace.open('bookings', 'Court');
    hers.setLimit(1);
    const outcomes = await Promise.all(slots.map(slot => his.book(slot)));
    expect(outcomes).toMatchObject([
      { status: 'taken' },
      { status: 'confirmed' },
      { status: 'refused', reason: 'limit' },
    ]);
    expect(hers.toJSON().slots[2]?.bookings).toMatchObject([{ status: 'refused', reason: 'limit' }]);
  }));

test('[BOOK4] by default no device of a program sets places aside', () =>
  withPrograms(roundTripMs, async (open, world) => {
    const sheet = (await open('Desk')).workspace.create('bookings', 'Concert');
    sheet.addSlot('Friday', { places: 12 });
    const bo = await open('Bo');
    await world.sleep(20_000);
    await bo.space.close();
    const outcomes = await Promise.all(Array.from({ length: 13 }, () => sheet.book('Friday')));
    expect(outcomes.map(({ status }) => status)).toEqual([...Array<string>(12).fill('confirmed'), 'taken']);
  }));

test(
  '[BOOK7] both bookings of a place that two sides of a takeover confirmed are marked, until one is cancelled',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const network = new TestNetwork();
    onTestFinished(() => network.close());
    const [ana, bo] = [await network.open('ana', { store: true }), await network.open('bo', { store: true })];
    const hers = (await openWorkspace(ana)).create('bookings', 'Boat');
    hers.addSlot('Saturday');
    await bo.store.get('any');
    await makeAdmin(ana, bo);
    await network.sync(ana, bo);
    const his = (await openWorkspace(bo)).open('bookings', 'Boat');
    network.partition(['ana'], ['bo']);
    const { id, status } = await hers.book('Saturday');
    await vi.waitFor(async () => expect(await bo.store.takeOver()).toEqual({ ok: true }), soon);
    expect([status, (await his.book('Saturday')).status]).toEqual(['confirmed', 'confirmed']);
    network.heal();
    const shown = (sheet: typeof hers) =>
      sheet.toJSON().slots[0]?.bookings.map(one => `${one.status} ${String(one.conflict)}`);
    for (const sheet of [hers, his])
      await vi.waitFor(() => expect(shown(sheet)).toEqual(['taken true', 'confirmed true']), soon);
    hers.cancel(id);
    for (const sheet of [hers, his])
      await vi.waitFor(() => expect(shown(sheet)?.join()).not.toContain('true'), soon);
  },
);
