import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { syncAll } from '../../crdt/document/shared.testing.ts';
import { readBookings, sheetTree } from './booking-sheet.ts';
import { markWithdrawn } from './sheet-edits.ts';
import { club, sheetId } from './club.testing.ts';
import { setOfflineSignUp } from './held-tickets.ts';

test.each([false, true])(
  'an hour that two people add and book is confirmed once, before the sheets sync (pooled: %s)',
  { tags: 'rest' },
  async isPooled => {
    const { ana, bo, cleo, pass, meet, outcomes } = await club();
    bo.add(9, 1, isPooled);
    cleo.add(9);
    const names = [bo.book(9), cleo.book(9)];
    pass(70_000);
    expect(outcomes(...names).sort()).toEqual(['confirmed', 'undecided']);
    meet();
    expect(outcomes(...names).sort()).toEqual(['confirmed', 'taken']);
    expect(readBookings(ana.document, sheetId).slots).toHaveLength(1);
  },
);

test('undecided requests for duplicates show under one slot', async () => {
  const { all, ana, sync } = await club();
  for (const member of all) {
    member.add(9);
    member.book(9);
  }
  sync();
  expect(ana.sheet.slots).toHaveLength(1);
  expect(ana.sheet.requests.filter(({ resource }) => resource === ana.slot(9).resource)).toHaveLength(3);
});

test('a moved booking takes its new hour, and frees the old one', { tags: 'rest' }, async () => {
  const { ana, bo, pass, meet, outcomes } = await club();
  ana.add(9);
  const moved = ana.book(9);
  meet();
  ana.move(9, 10);
  pass();
  bo.add(10);
  const late = bo.book(10);
  pass();
  meet();
  bo.add(9);
  const fresh = bo.book(9);
  pass(1000);
  expect(outcomes(moved, late, fresh)).toEqual(['confirmed', 'taken', 'confirmed']);
});

test('moving a slot onto a booked hour does not double-book it', { tags: 'rest' }, async () => {
  const { ana, bo, pass, meet, outcomes } = await club();
  ana.add(9);
  meet();
  bo.add(10);
  const first = bo.book(10);
  pass();
  ana.move(9, 10);
  const second = ana.book(10);
  pass();
  meet();
  expect([outcomes(first, second), ana.sheet.slots.length]).toEqual([['confirmed', 'taken'], 1]);
});

test('an hour can be added and booked again after its slot was deleted', async () => {
  const { ana, pass, outcomes } = await club();
  ana.add(9);
  ana.book(9);
  pass();
  ana.document.tree(sheetTree).delete(ana.slot(9).id);
  ana.add(9);
  const name = ana.book(9);
  pass(1000);
  expect(outcomes(name)).toEqual(['confirmed']);
});

test(
  'an unused claim of a slot that never arrives is taken over after a minute',
  { tags: 'rest' },
  async () => {
    const { ana, bo, pass, outcomes } = await club();
    bo.add(9, 2);
    pass();
    bo.submitter.close();
    bo.tab.kill();
    ana.add(9);
    const name = ana.book(9);
    pass(50_000);
    expect(outcomes(name)).toEqual(['undecided']);
    pass(20_000);
    expect(outcomes(name)).toEqual(['confirmed']);
  },
);

test(
  'tickets are reserved for offline use for only one of two duplicate slots, which gets the larger number of places',
  { tags: 'rest' },
  async () => {
    const { ana, bo, pass, meet } = await club();
    ana.add(9, 40);
    pass();
    bo.add(9, 50);
    const resources = [ana, bo].map(member => member.slot(9).resource);
    pass();
    meet();
    expect(resources.map(resource => ana.tab.client.owners(resource).size > 0)).toEqual([true, false]);
    bo.book(9);
    meet();
    expect(ana.sheet.slots).toMatchObject([{ resource: resources[0], places: 50 }]);
  },
);

test('duplicates that an older version has both confirmed show their clash until one is cancelled', async () => {
  const { ana, bo, pass, meet } = await club();
  const names = [ana, bo].map(member => {
    member.add(9);
    const name = member.book(9);
    member.tab.client.book(name, { resource: member.slot(9).resource, places: 1, place: 1 }, () => undefined);
    return name;
  });
  pass();
  meet();
  const [first, second] = ana.sheet.slots;
  expect([first?.rivals, second?.rivals]).toEqual([[second?.resource], [first?.resource]]);
  ana.edit(document => markWithdrawn(document, names[0]!));
  meet();
  expect(ana.sheet.slots).toMatchObject([{ rivals: [] }]);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'in any order of adding, booking and syncing, an hour has one set of places (seed %i)',
  { tags: 'rest' },
  async seed => {
    const { all, ana, pass, meet, outcomes } = await club();
    const random = new SeededRandom(seed);
    const asked: string[][] = [[], [], []];
    for (let step = 0; step < 16; step++) {
      // The hour is also its number of places.
      const [member, hour] = [all[random.below(3)]!, 1 + random.below(3)];
      member.add(hour, hour, hour === 1 && random.below(2) === 0);
      asked[hour - 1]!.push(member.book(hour));
      if (random.below(4) === 0) syncAll(member.document, all[random.below(3)]!.document);
      pass(random.below(3) * 100);
    }
    meet();
    meet();
    for (const [index, names] of asked.entries())
      expect(outcomes(...names).sort()).toEqual(names.map((_, n) => (n <= index ? 'confirmed' : 'taken')));
    expect(ana.sheet.slots).toHaveLength(asked.filter(({ length }) => length > 0).length);
  },
);

test.each([
  [6, false],
  [40, false],
  [6, true],
  [40, true],
])(
  'a booked slot that is cut from %i places to 3 confirms 3, however many ask at once; offline sign-up: %s',
  { tags: 'rest' },
  async (places, isOn) => {
    const { all, ana, meet, pass, outcomes } = await club();
    ana.edit(document => setOfflineSignUp(document, isOn));
    ana.add(9, places);
    const names = [ana.book(9)];
    meet();
    ana.document.tree(sheetTree).set(ana.slot(9).id, 'places', 3);
    meet();
    names.push(...all.map(member => member.book(9)));
    // With offline sign-up, bookings that have not synced look like held tickets, and are waited for.
    pass(isOn ? 30_000 : 8000);
    expect(outcomes(...names).sort()).toEqual(['confirmed', 'confirmed', 'confirmed', 'taken']);
  },
);
