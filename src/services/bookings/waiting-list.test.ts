/** Two devices with real documents, and the Raft group's real state machine between them. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { twoDevices } from '../../app/testing/two-devices.ts';
import type { ContentSession } from '../../app/session/space-session.ts';
import type { DocumentId } from '../../base/ids.ts';
import { resourcesMax } from '../../base/limits.ts';
import { Bookings } from '../../consensus/machine/bookings.ts';
import { restoreNode, trashNode } from '../../workspace/model/edits.ts';
import type { Dated } from '../../base/time-span.ts';
import { confirmedOf, readShownSlots, readBookings, readRequests, sheetTree } from './booking-sheet.ts';
import { addSlotNode, addRequest, markWithdrawn } from './sheet-edits.ts';
import { fitOf, resourcesIn, slotEdits } from './dated-slots.ts';
import { isWaiting, joinWaitingList, leaveWaitingList, moveUp, readWaiters } from './waiting-list.ts';

const sheetId = 'e'.repeat(32) as DocumentId;
const hours = (count: number): Dated[] =>
  Array.from({ length: count }, (_, n) => ({
    startMs: n * 3.6e6,
    endMs: (n + 1) * 3.6e6,
    zone: 'UTC',
    isAllDay: false,
    label: '',
  }));

/** The Raft group's machine, as the rules of a sheet see it. */
class TestBookings extends Bookings {
  decisionOf(requestId: string) {
    return this.wish(requestId);
  }
}

function club(places = 1) {
  const { ana, bo, meet } = twoDevices();
  const group = new TestBookings();
  let count = 0;
  const values = (session: ContentSession) => session.valuesOf(sheetId);
  const sheet = (session: ContentSession) => readBookings(values(session).document, sheetId);
  const person = (session: ContentSession, who: string) => ({
    deviceId: session.deviceId,
    who,
    colour: 1,
    wallMs: ++count,
  });
  const run = <T>(
    session: ContentSession,
    edit: (document: ContentSession['catalogue']['document']) => T,
  ): T => {
    let result: T | undefined;
    values(session).transact(document => (result = edit(document)));
    return result as T;
  };
  return {
    ana,
    bo,
    meet,
    group,
    values,
    sheet,
    run,
    offer: () =>
      run(ana, document =>
        addSlotNode(document, { title: 'Boat', kind: places > 1 ? 'tickets' : 'slot', places }),
      ),
    book: (session: ContentSession, who: string, at = 0) =>
      run(session, document =>
        addRequest(document, {
          ...person(session, who),
          slot: sheet(session).slots[at]!,
          place: places > 1 ? 0 : 1,
          random: new Uint8Array(8).fill(count),
        }),
      ),
    /** `requestId`: the id of a guest's single attempt. */
    wait: (session: ContentSession, who: string, requestId?: string) =>
      run(session, document =>
        joinWaitingList(
          document,
          sheet(session).slots[0]!,
          person(session, who),
          requestId ?? new Uint8Array(7).fill(count),
          group,
        ),
      ),
    promote: (session: ContentSession, wallMs = 0) => {
      for (const step of moveUp(values(session).document, sheetId, group, wallMs))
        values(session).transact(step);
    },
    /** What every version does: it submits the booking requests for the top-level slots. */
    submit: (session: ContentSession) => {
      const { document } = values(session);
      for (const { resource, places: all } of readShownSlots(document, sheetId))
        for (const request of readRequests(document, sheetId).filter(one => one.resource === resource)) {
          group.offer(resource, all);
          if (request.isWithdrawn) group.cancel(request.name);
          else group.want(request.name, resource, request.place);
        }
    },
    owners: (at = 0) => {
      const { slots, requests } = sheet(ana);
      const requestOf = (name: string) => requests.find(one => one.name === name);
      return [...confirmedOf(group, slots[at]!, requestOf).values()].map(name => requestOf(name)?.who);
    },
    waiting: () =>
      readWaiters(values(ana).document, sheetId)
        .filter(one => isWaiting(values(ana).document, one, group))
        .map(({ who }) => who),
  };
}

test('a waiting-list entry is not a request, and two devices that promote it make one booking', () => {
  const { ana, bo, meet, offer, book, wait, promote, submit, owners, waiting, run, sheet } = club(2);
  offer();
  const tickets = [book(ana, 'Ana'), book(ana, 'Dev')];
  wait(ana, 'Cleo');
  submit(ana);
  promote(ana);
  expect([sheet(ana).requests.length, waiting()]).toEqual([2, ['Cleo']]);
  for (const ticket of tickets) run(ana, document => markWithdrawn(document, ticket));
  meet();
  submit(ana);
  for (const session of [ana, bo]) promote(session);
  for (const session of [ana, bo]) submit(session);
  meet();
  expect([owners(), waiting(), sheet(bo).requests.length]).toEqual([['Cleo'], [], 3]);
});

test('a person who loses the freed place to a quicker booking stays first in line', () => {
  const { ana, offer, book, wait, promote, submit, owners, waiting, run, group, sheet } = club();
  offer();
  wait(ana, 'Cleo');
  wait(ana, 'Dev');
  promote(ana);
  const quick = book(ana, 'Quick');
  group.offer(sheet(ana).slots[0]!.resource, 1);
  group.want(quick, sheet(ana).slots[0]!.resource, 1);
  submit(ana);
  promote(ana);
  expect([owners(), waiting()]).toEqual([['Quick'], ['Cleo', 'Dev']]);
  run(ana, document => markWithdrawn(document, quick));
  for (const step of [submit, promote, submit]) step(ana);
  expect([owners(), waiting()]).toEqual([['Cleo'], ['Dev']]);
});

test('[BOOK8] a single-attempt entry keeps its given request id, and is not spent on a place that a request before it gets', () => {
  const { ana, offer, book, wait, promote, submit, owners, waiting, run, group } = club();
  offer();
  const requestId = `${ana.deviceId}.0123456789abcd00`;
  const earlier = book(ana, 'Early');
  wait(ana, 'Guest', requestId);
  wait(ana, 'Cleo');
  for (const step of [promote, submit, promote, submit]) step(ana);
  expect([owners(), waiting()]).toEqual([['Early'], ['Guest', 'Cleo']]);
  run(ana, document => markWithdrawn(document, earlier));
  for (const step of [submit, promote, submit]) step(ana);
  expect([group.wish(requestId)?.type, waiting()]).toEqual(['confirmed', ['Cleo']]);
});

test('[BOOK8] an earlier request that arrives after the entry does not get the place', () => {
  const { ana, bo, meet, offer, book, wait, promote, sheet } = club();
  offer();
  meet();
  book(bo, 'Offline');
  wait(ana, 'Guest', `${ana.deviceId}.0123456789abcd00`);
  meet();
  promote(ana);
  expect(
    sheet(ana)
      .requests.map(({ who }) => who)
      .sort(),
  ).toEqual(['Guest', 'Offline']);
});

test('leaving the list while another device promotes the entry passes the place on', () => {
  const { ana, bo, meet, offer, wait, promote, submit, owners, run } = club();
  offer();
  meet();
  const entry = wait(bo, 'Bo');
  wait(bo, 'Cleo');
  meet();
  run(bo, document => leaveWaitingList(document, entry));
  for (const step of [promote, submit, meet, promote, submit, promote, submit]) step(ana);
  expect(owners()).toEqual(['Cleo']);
});

test('nobody is promoted into a slot that is over', () => {
  const { ana, values, wait, promote, waiting } = club();
  for (const edit of slotEdits(hours(1), 1, false)) values(ana).transact(edit);
  wait(ana, 'Cleo');
  promote(ana, 4e6);
  expect(waiting()).toEqual(['Cleo']);
});

test(
  'in any order of events nobody is booked twice, and no place stays free while someone waits',
  { tags: 'rest' },
  async () => {
    const step = fc.tuple(fc.constantFrom('wait', 'promote', 'submit', 'cancel', 'meet'), fc.boolean());
    await fc.assert(
      fc.property(fc.array(step, { minLength: 8, maxLength: 25 }), steps => {
        const { ana, bo, meet, offer, wait, promote, submit, owners, waiting, run, group, sheet } = club(2);
        offer();
        meet();
        for (const [at, [what, isAna]] of steps.entries()) {
          const session = isAna ? ana : bo;
          const owner = sheet(session).requests.find(({ name }) => group.wish(name)?.type === 'confirmed');
          if (what === 'wait') wait(session, String(at));
          else if (what !== 'cancel') ({ promote, submit, meet })[what](session);
          else if (owner) run(session, document => markWithdrawn(document, owner.name));
        }
        for (const settle of [meet, submit, promote, submit, promote, submit]) settle(ana);
        const granted = sheet(ana).requests.filter(({ name }) =>
          /confirmed|cancelled/.test(group.wish(name)?.type ?? ''),
        );
        expect(new Set(granted.map(({ who }) => who)).size).toBe(granted.length);
        expect(owners().length === 2 || waiting().length === 0).toBe(true);
      }),
      { numRuns: 12 },
    );
  },
);

test('a series is pooled near the resource limit, and reported as over it where pooling cannot help', () => {
  expect([
    fitOf(0, 768, 1),
    fitOf(700, 208, 1),
    fitOf(1023, 1, 1),
    fitOf(1023, 401, 1),
    fitOf(900, 208, 4),
  ]).toEqual(['plain', 'pooled', 'plain', 'over', 'over']);
});

test(
  'more pooled slots than the Raft group has resources are all booked, by what older versions submit',
  { tags: 'rest' },
  () => {
    const { ana, values, sheet, submit, group, run } = club();
    const count = resourcesMax + 76;
    for (const edit of slotEdits(hours(count), 1, true)) values(ana).transact(edit);
    for (const [at, slot] of sheet(ana).slots.entries())
      run(ana, document =>
        addRequest(document, {
          deviceId: ana.deviceId,
          who: 'Ana',
          colour: 1,
          slot,
          place: 1,
          random: Uint8Array.of(at >> 8, at, 0, 0, 0, 0, 0, 0),
        }),
      );
    submit(ana);
    expect(sheet(ana).slots.filter(one => confirmedOf(group, one, () => undefined).size === 1)).toHaveLength(
      count,
    );
    expect(resourcesIn(values(ana).document)).toBe(3);
  },
);

test('a pooled slot and the seat that an older version shows for it are one place, also after a restore', () => {
  const { ana, values, sheet, submit, book, owners, run } = club();
  for (const edit of slotEdits(hours(3), 1, true)) values(ana).transact(edit);
  const { id } = sheet(ana).slots[1]!;
  run(ana, document =>
    trashNode(document.tree(sheetTree), id, { deviceId: ana.deviceId, name: 'Ana', colour: 1 }),
  );
  run(ana, document => restoreNode(document.tree(sheetTree), id, false));
  const seen = readShownSlots(values(ana).document, sheetId);
  expect(seen).toMatchObject([{ kind: 'seats', places: 3 }]);
  run(ana, document =>
    addRequest(document, {
      deviceId: ana.deviceId,
      who: 'Old',
      colour: 1,
      slot: seen[0]!,
      place: 2,
      random: new Uint8Array(8),
    }),
  );
  submit(ana);
  book(ana, 'New', 1);
  submit(ana);
  expect([0, 1, 2].map(owners)).toEqual([[], ['Old'], []]);
});

test('the same dates added on two devices while apart are there once', () => {
  const { ana, bo, meet, values, sheet } = club();
  for (const session of [ana, bo])
    for (const edit of slotEdits(hours(3), 1, false)) values(session).transact(edit);
  meet();
  expect(sheet(ana).slots).toHaveLength(3);
  expect(sheet(bo).slots).toEqual(sheet(ana).slots);
});
