/** Booking sheets: what is in the document, and what the screen says of it. */
import { expect, test } from 'vitest';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import { awaitedOf, decidingStrings, requestStrings, wouldCopyHelp } from '../../ui/booking-strings.ts';
import { confirmedOf, readBookings, sheetTree, type SheetSlot } from './booking-sheet.ts';
import { addSlotNode, addPlaces, addRequest, markWithdrawn } from './sheet-edits.ts';
import { bookingsAsMarkdown } from '../../workspace/export/sheet-export.ts';
import { restoreNode, trashNode } from '../../workspace/model/edits.ts';

const sheetId = 'e'.repeat(32) as DocumentId;
const device = (n: number) => n.toString(16).padStart(32, '0') as DeviceId;
const random = (n: number) => new Uint8Array(8).fill(n);

function hall() {
  const [ana, bo] = [documentOf('a1'), documentOf('b2')];
  ana.transact(() => {
    addSlotNode(ana, { title: 'Saturday 10:00', kind: 'slot', places: 7 });
    addSlotNode(ana, { title: 'Balcony', kind: 'seats', places: 3 });
  });
  syncAll(ana, bo);
  const [slot, balcony] = readBookings(ana, sheetId).slots as [SheetSlot, SheetSlot];
  return { ana, bo, slot, balcony };
}

test('two devices that request the same place have one request each; a withdrawn request stays withdrawn', () => {
  const { ana, bo, slot } = hall();
  expect(slot.places).toBe(1);
  const request = { slot, place: 1, colour: 2 };
  ana.transact(
    () => void addRequest(ana, { ...request, deviceId: device(1), who: 'Ana', random: random(1) }),
  );
  bo.transact(() => void addRequest(bo, { ...request, deviceId: device(2), who: 'Bo', random: random(1) }));
  syncAll(ana, bo);
  const { requests } = readBookings(bo, sheetId);
  expect(requests.map(({ who, deviceId }) => [who, deviceId]).toSorted()).toEqual([
    ['Ana', device(1)],
    ['Bo', device(2)],
  ]);
  expect(new Set(requests.map(({ resource }) => resource))).toEqual(new Set([slot.resource]));
  bo.transact(() => markWithdrawn(bo, requests.find(({ who }) => who === 'Bo')?.name ?? ''));
  syncAll(ana, bo);
  expect(readBookings(ana, sheetId).requests.find(({ who }) => who === 'Bo')?.isWithdrawn).toBe(true);
});

test('a slot’s places can grow and never shrink; a deleted slot keeps its requests', () => {
  const { ana, bo, balcony } = hall();
  ana.transact(() => addPlaces(ana, balcony, 2));
  ana.transact(
    () =>
      void addRequest(ana, {
        slot: balcony,
        place: 5,
        colour: 1,
        deviceId: device(1),
        who: 'Ana',
        random: random(2),
      }),
  );
  bo.transact(() =>
    trashNode(bo.tree(sheetTree), balcony.id, { deviceId: device(2), name: 'Bo', colour: 1 }),
  );
  syncAll(ana, bo);
  const sheet = readBookings(bo, sheetId);
  expect(sheet.slots.map(({ title }) => title)).toEqual(['Saturday 10:00']);
  expect(sheet.requests.map(({ place }) => place)).toEqual([5]);
});

test('a deleted slot is restored to its position, with the same resource name in the Raft group', () => {
  const { ana, bo, slot } = hall();
  bo.transact(() => trashNode(bo.tree(sheetTree), slot.id, { deviceId: device(2), name: 'Bo', colour: 1 }));
  syncAll(ana, bo);
  expect(readBookings(ana, sheetId).deleted).toMatchObject([{ resource: slot.resource, by: 'Bo' }]);
  ana.transact(() => restoreNode(ana.tree(sheetTree), slot.id, false));
  syncAll(ana, bo);
  const { slots, deleted } = readBookings(bo, sheetId);
  expect(slots.map(({ title }) => title)).toEqual(['Saturday 10:00', 'Balcony']);
  expect([slots[0]?.resource, deleted]).toEqual([slot.resource, []]);
});

test('a hold is not exported, nor counted as booked', () => {
  const states = { held: 'reserved', had: 'confirmed' } as const;
  const group = {
    owners: () =>
      new Map([
        [7, 'held'],
        [2, 'had'],
      ]),
    decisionOf: (name: string) => ({ type: states[name as keyof typeof states], place: 1 }),
  };
  const slots = { resource: 'r', kind: 'seats' } as const;
  expect([...confirmedOf(group, slots, () => undefined)]).toEqual([[2, 'had']]);
  // A ticket that nobody has requested is held by a device.
  const tickets = { resource: 'r', kind: 'tickets' } as const;
  expect([...confirmedOf(group, tickets, () => undefined)]).toEqual([]);
  expect([...confirmedOf(group, tickets, name => (name === 'had' ? { parts: [] } : undefined))]).toEqual([
    [2, 'had'],
  ]);
});

test('arbitrary request data from peers is read safely or ignored', () => {
  const { ana, slot } = hall();
  ana.transact(() => {
    const requests = ana.map('wishes');
    requests.map('no wish').set('for', slot.key);
    requests.map(`${device(1)}.zz`).set('for', slot.key);
    for (const [n, place] of [-1, 0.5, 1e9, 'one'].entries()) {
      const request = requests.map(`${device(1)}.${n.toString(16).padStart(16, '0')}`);
      request.set('for', slot.key);
      request.set('place', place);
    }
    const good = requests.map(`${device(3)}.${'a'.repeat(16)}`);
    good.set('for', slot.key);
    good.set('place', 1);
    good.set('who', ['\u202eevil', 99]);
    good.set('at', Infinity);
  });
  expect(readBookings(ana, sheetId).requests).toMatchObject([
    { who: 'evil', colour: 1, place: 1, wallMs: undefined },
  ]);
});

const member = (n: number, isReachable = true, isSelf = false) => {
  return {
    member: n,
    deviceId: device(n),
    replicaId: undefined,
    isSelf,
    isReachable,
    isAlwaysOn: false,
    applied: 9,
  };
};
const three = (reachable: number): RaftGroupView => ({
  state: 'member',
  epoch: 1,
  founderKey: undefined,
  role: 'follower',
  term: 4,
  commitIndex: 9,
  applied: 9,
  leader: undefined,
  voters: [member(1, true, true), member(2, reachable > 1), member(3, reachable > 2)],
  learners: 0,
  reachable,
  majority: 2,
  isChanging: false,
  protection: { type: 'protected', spare: 1 },
  decides: reachable > 1,
  statuses: new Map(),
  conflicts: [],
});
const nameOf = (deviceId: DeviceId) => ({ [device(2)]: 'Bo', [device(3)]: 'Cleo' })[deviceId];
const request = {
  name: 'w',
  deviceId: device(1),
  resource: 'r',
  place: 1,
  who: 'Ana',
  colour: 1,
  wallMs: undefined,
  turn: undefined,
  waitsForTickets: false,
  isHeld: false,
  isWanted: false,
  isWithdrawn: false,
  release: undefined,
  isPutAway: false,
  parts: [],
};

test('a request’s status says whether it is pending, confirmed by how many, taken by whom, or waiting for whom', () => {
  const words = (
    ...[state, view, owner]: [Parameters<typeof requestStrings>[1], RaftGroupView | undefined, string?]
  ) => requestStrings(request, state, view, { agreed: 2, owner, awaited: awaitedOf(view, nameOf) }).words;
  expect(words(undefined, three(3))).toBe('Requesting…');
  expect(words({ type: 'confirmed', place: 1 }, three(3))).toBe('Confirmed');
  expect(words({ type: 'taken' }, three(3), 'Bo')).toBe('Taken by Bo');
  expect(words({ type: 'taken' }, three(3))).toBe('Taken');
  expect(words(undefined, three(1))).toBe('Requested. Waiting for Bo or Cleo');
  expect(words(undefined, undefined)).toBe('Requested. Waiting for the person who started this space');
  // Who leads is being found out; a majority is there.
  expect(words(undefined, { ...three(3), decides: false })).toBe('Requesting…');
  const withdrawn = { ...request, isWithdrawn: true };
  expect(
    requestStrings(withdrawn, { type: 'confirmed', place: 1 }, three(3), { agreed: 3, owner: undefined })
      .words,
  ).toBe('Cancelling…');
  expect(
    requestStrings(withdrawn, { type: 'confirmed', place: 1 }, three(1), { agreed: 3, owner: undefined })
      .words,
  ).toMatch(/^Cancelling\. Waiting for /);
});

test('a pending request names the absent voters that it waits for, and only as many as a majority needs', () => {
  const next = (majority: number, ...away: readonly number[]) => {
    const voters = [member(1, true, true), ...away.map(n => member(n, false))];
    const view = { ...three(1), voters, majority };
    const told = { agreed: 0, owner: undefined, heldUntil: 'noon', awaited: awaitedOf(view, nameOf) };
    const { words } = requestStrings(
      { ...request, isHeld: true },
      { type: 'reserved', place: 1 },
      view,
      told,
    );
    return words.replace('Held until noon. You can confirm it when ', '');
  };
  expect(next(2, 2)).toBe('Bo is online');
  expect(next(3, 2, 3)).toBe('Bo and Cleo are online');
  expect(next(2, 2, 3)).toBe('Bo or Cleo is online');
  expect(next(2, 2, 2)).toBe('Bo is online');
  expect(next(3, 2, 3, 4)).toBe('2 of Bo, Cleo and Someone are online');
});

test('a hold shows its expiry, and can be confirmed or released; after that time it is no longer held', () => {
  const held = { ...request, isHeld: true };
  const told = { agreed: 2, owner: undefined, heldUntil: '14:05:30' };
  const reserved = { type: 'reserved', place: 1 } as const;
  expect(requestStrings(held, reserved, three(3), told)).toEqual({
    tone: 'waiting',
    words: 'Held until 14:05:30',
    actions: ['confirm', 'let-go'],
  });
  expect(requestStrings(held, reserved, three(1), told).words).toBe(
    'Held until 14:05:30. You can confirm it when Someone is online',
  );
  expect(requestStrings({ ...held, isWanted: true }, reserved, three(3), told).words).toBe('Requesting…');
  expect(requestStrings({ ...held, isWithdrawn: true }, reserved, three(3), told).words).toBe('Cancelling…');
  expect(requestStrings(held, { type: 'expired' }, three(3), told)).toMatchObject({ actions: ['put-away'] });
  expect(requestStrings({ ...held, place: 0 }, { ...reserved, place: 7 }, three(3), told).words).toMatch(
    /^No\. 7\. /,
  );
});

test('the sheet says who confirms bookings, and whether any of them can be offline', () => {
  const words = (view: RaftGroupView | undefined) => {
    const { sentence, detail } = decidingStrings(view, nameOf);
    return `${sentence} ${detail}`;
  };
  expect(words(three(3))).toBe('You, Bo and Cleo confirm bookings together. Any one of them can be offline.');
  const twice = { ...three(3), voters: [member(1, true, true), member(2), member(2)] };
  expect(words(twice)).toContain('You and Bo confirm bookings on 3 devices.');
  expect(words(three(2))).toContain('Cleo is offline now.');
  expect(words(three(1))).toBe(
    'Bo and Cleo are offline, so new bookings wait. They’re confirmed when one of them is back.',
  );
  const alone = { type: 'alone', decides: 1 } as const;
  const one = { ...three(1), voters: [member(1, true, true)], majority: 1, protection: alone };
  expect(words(one)).toContain('You confirm bookings.');
  expect(words({ ...one, voters: [member(2)] })).toContain('Bo confirms bookings.');
  expect(words({ ...three(2), protection: { type: 'unprotected' } })).toContain(
    'All of them have to be online.',
  );
  expect(words({ ...three(1), state: 'none' })).toContain(
    'New bookings are confirmed when the person who started this space next opens Peerloom.',
  );
});

test('a device that has never reached the Raft group names the recorded voters', () => {
  const unreached = { ...three(0), state: 'none' } as const;
  const [ana, bo, cy] = three(0).voters.flatMap(({ deviceId }) => deviceId ?? []);
  const sentence = (...voters: DeviceId[]) => decidingStrings(unreached, nameOf, undefined, voters).sentence;
  expect(sentence(bo!)).toBe('New bookings are confirmed when Bo next opens Peerloom.');
  expect(sentence(ana!, bo!, cy!)).toMatch(/^New bookings are confirmed when 2 of .*Bo.* next open Peerloom/);
});

test('an always-on copy is suggested if the space has none', () => {
  expect(wouldCopyHelp(three(3))).toBe(true);
  expect(wouldCopyHelp({ ...three(3), voters: [{ ...member(1), isAlwaysOn: true }] })).toBe(false);
  expect(wouldCopyHelp({ ...three(3), voters: [] })).toBe(false);
});

test('a booking sheet is exported as a list of who has booked what', () => {
  const { ana, slot, balcony } = hall();
  let name = '';
  ana.transact(() => {
    name = addRequest(ana, {
      slot,
      place: 1,
      colour: 1,
      deviceId: device(1),
      who: '*Ana*',
      random: random(1),
    });
  });
  const owners = new Map([
    [slot.resource, new Map([[1, name]])],
    [balcony.resource, new Map([[2, 'unknown']])],
  ]);
  expect(
    bookingsAsMarkdown(
      'Hall',
      readBookings(ana, sheetId),
      ({ resource }) => owners.get(resource) ?? new Map(),
    ),
  ).toBe('# Hall\n\n- Saturday 10:00: \\*Ana\\*\n- Balcony (1 of 3): 2 Someone\n');
});
