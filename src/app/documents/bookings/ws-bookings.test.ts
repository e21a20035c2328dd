import { beforeEach, describe, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { DeviceId, DocumentId } from '../../../base/ids.ts';
import {
  closingKey,
  closingValue,
  questionValues,
  setMemberReply,
  sharesReplies,
} from '../../../services/bookings/sign-up.ts';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import { readBookings } from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../../services/bookings/sheet-edits.ts';
import { datedTitle } from '../../../base/time-span.ts';
import { addDocument } from '../../../workspace/model/catalogue.ts';
import { documentHref } from '../../session/route.ts';
import { showSpace } from '../../shell.ts';
import { accessibilityFaults, faultsInTheme } from '../../testing/axe.ts';
import { openSession, type TestSession } from '../../testing/session.ts';
import { device } from '../../testing/plain-status.ts';
import { unrestricted } from '../../testing/plain-access.ts';
import { screenForEach } from '../../testing/screen.ts';
import { WsMenu } from '../../../ui/ws-menu.ts';
import { asPaper } from './content.ts';
import { bookingsTable } from './lists.ts';
import { csvOf } from '../../../workspace/export/csv.ts';
import { viewerZone } from '../../../ui/today.ts';

const sheetId = 'e'.repeat(32) as DocumentId;
let session: TestSession;
const root = screenForEach();

const view = (reachable: number): RaftGroupView => ({
  state: 'member',
  epoch: 1,
  founderKey: undefined,
  role: 'follower',
  term: 4,
  commitIndex: 41,
  applied: 41,
  leader: undefined,
  voters: [0, 1, 2].map(n => ({
    member: 1 + n,
    deviceId: device(n),
    replicaId: undefined,
    isSelf: n === 0,
    isReachable: n < reachable,
    isAlwaysOn: false,
    applied: 41,
  })),
  learners: 2,
  reachable,
  majority: 2,
  isChanging: false,
  protection: { type: 'protected', spare: 1 },
  decides: reachable > 1,
  statuses: new Map(),
  conflicts: [],
});
const requestOf = (
  deviceId: DeviceId,
  who: string,
  n: number,
  which: number,
  place: number,
  wallMs?: number,
): string => {
  const { document } = session.valuesOf(sheetId);
  const slot = readBookings(document, sheetId).slots[which];
  let name = '';
  session.valuesOf(sheetId).transact(() => {
    if (slot === undefined) return;
    const random = new Uint8Array(8).fill(n);
    const at = wallMs === undefined ? {} : { wallMs };
    name = addRequest(document, { deviceId, who, colour: 1 + n, slot, place, random, ...at });
    session.group.placesOf.set(slot.resource, session.group.placesOf.get(slot.resource) ?? new Map());
  });
  return name;
};
const owns = (which: number, place: number, requestId: string): void => {
  const { slots } = readBookings(session.valuesOf(sheetId).document, sheetId);
  session.group.placesOf.get(slots[which]?.resource ?? '')?.set(place, requestId);
};

beforeEach(async () => {
  session = await openSession('# Plan for Saturday');
  session.group.show(view(3));
  session.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Boat house'));
  session.valuesOf(sheetId).transact(document => {
    addSlotNode(document, { title: 'Saturday 10:00', kind: 'slot', places: 1 });
    addSlotNode(document, { title: 'Saturday 12:00', kind: 'slot', places: 1 });
    addSlotNode(document, { title: 'Supper', kind: 'seats', places: 8 });
    addSlotNode(document, { title: 'Raffle', kind: 'tickets', places: 40 });
  });
});
function open(): void {
  history.replaceState(null, '', `${location.pathname}${documentHref(session.spaceId, sheetId)}`);
  showSpace(root(), session);
}

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test(
    'with requests in every state, wide and on a phone, without sideways scroll',
    { tags: 'rest' },
    async () => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      const mine = requestOf(session.deviceId, 'Yoko', 1, 0, 1);
      session.group.requests.set(mine, { type: 'confirmed', place: 1 });
      owns(0, 1, mine);
      const hers = requestOf(device(1), 'Ana', 2, 1, 1);
      owns(1, 1, hers);
      session.group.requests.set(requestOf(session.deviceId, 'Yoko', 3, 1, 1), { type: 'taken' });
      requestOf(session.deviceId, 'Yoko', 4, 2, 5);
      open();
      await expect.element(page.getByText('Confirmed', { exact: true })).toBeVisible();
      await expect.element(page.getByText('Taken by Ana')).toBeVisible();
      await expect.element(page.getByText('Seat 5: Requesting…')).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
      session.group.refusal = undefined;
      session.group.show(view(1));
      await expect.element(page.getByText(/^Seat 5: Requested\. Waiting for /)).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
      await page.viewport(390, 780);
      expect(await faultsInTheme(scheme)).toEqual([]);
      expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
    },
  );
});

test(
  'by keyboard: what can be booked is added, a slot requested, a request taken back',
  { tags: 'rest' },
  async () => {
    open();
    const field = page.getByRole('textbox', { name: 'Add what can be booked' });
    await field.click();
    await userEvent.keyboard('Sunday 09:00{Enter}');
    const book = page.getByRole('button', { name: 'Book Sunday 09:00' });
    await expect.element(book).toBeVisible();
    (book.element() as HTMLElement).focus();
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByText('Requesting…')).toBeVisible();
    const sheet = () => readBookings(session.valuesOf(sheetId).document, sheetId);
    expect(sheet().requests.map(({ place, isWithdrawn }) => [place, isWithdrawn])).toEqual([[1, false]]);
    (page.getByRole('button', { name: 'Cancel request: Sunday 09:00' }).element() as HTMLElement).focus();
    await userEvent.keyboard('{Enter}');
    expect(sheet().requests.map(({ isWithdrawn }) => isWithdrawn)).toEqual([true]);
  },
);

test('everyone sees others’ pending requests, and who asked first, until they are decided', async () => {
  session.group.show(view(1));
  const at = new Date().setHours(0, 1, 0, 0);
  const bo = requestOf(device(1), 'Bo', 1, 0, 1, at);
  requestOf(session.deviceId, 'Yoko', 2, 0, 1, at + 1000);
  requestOf(device(2), 'Cleo', 3, 0, 1, at + 60_000);
  open();
  await expect.element(page.getByText('Bo asked first, today 00:01')).toBeVisible();
  await expect.element(page.getByText('Cleo asked, today 00:02')).toBeVisible();
  session.group.requests.set(bo, { type: 'confirmed', place: 1 });
  owns(0, 1, bo);
  session.group.show(view(3));
  await expect.element(page.getByText('Bo asked first, today 00:01')).not.toBeInTheDocument();
});

test('deleting what someone has booked asks, tells them, and can be undone', { tags: 'rest' }, async () => {
  const hers = requestOf(device(1), 'Ana', 2, 0, 1);
  session.group.requests.set(hers, { type: 'confirmed', place: 1 });
  owns(0, 1, hers);
  open();
  const titles = () => readBookings(session.valuesOf(sheetId).document, sheetId).slots.length;
  for (const [answer, left] of [
    ['Keep it', 4],
    ['Delete it', 3],
  ] as const) {
    await page.getByRole('button', { name: 'Saturday 10:00: more' }).click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await expect.element(page.getByText(/Ana has booked it\. They’ll be told/)).toBeVisible();
    await page.getByRole('button', { name: answer }).click();
    await expect.poll(titles).toBe(left);
  }
  await expect.element(page.getByText(/Ana has\s+booked it/)).toBeVisible();
  expect(await accessibilityFaults()).toEqual([]);
  await page.getByRole('button', { name: 'Restore Saturday 10:00' }).click();
  expect(titles()).toBe(4);
  await expect.element(page.getByText('Ana', { exact: true })).toBeVisible();
});

const requests = () => readBookings(session.valuesOf(sheetId).document, sheetId).requests;
const booked = (deviceId: DeviceId, who: string): string => {
  const name = requestOf(deviceId, who, 2, 0, 1);
  session.group.requests.set(name, { type: 'confirmed', place: 1 });
  owns(0, 1, name);
  return name;
};

test('what another device of mine has booked is mine: I cancel it, and the sheet says who did', async () => {
  const persons = await session.group.loadPersons();
  persons.ours = [session.deviceId, device(1)];
  const name = booked(device(1), 'Ana');
  open();
  await expect.element(page.getByText('Yours', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Cancel: Saturday 10:00' }).click();
  await expect.poll(() => requests()[0]?.isWithdrawn).toBe(true);
  expect(persons.calls).toEqual([`release ${name}`]);
  expect(requests()[0]?.release).toEqual(Uint8Array.of(1));
  await expect.element(page.getByText('Yoko had it. Released by Yoko')).toBeVisible();
});

test(
  'an authorised member releases a lost device’s booking after confirming; nobody else is offered that',
  { tags: 'slow' },
  async () => {
    const name = booked(device(1), 'Ana');
    open();
    const more = page.getByRole('button', { name: 'Saturday 10:00: more' });
    const release = page.getByRole('menuitem', { name: 'Release…' });
    await more.click();
    await expect.element(page.getByRole('menuitem', { name: 'Rename' })).toBeVisible();
    await expect.element(release).not.toBeInTheDocument();
    await userEvent.keyboard('{Escape}');
    session.group.isFounder = true;
    session.group.show(view(3));
    for (const [answer, isReleased] of [
      ['Keep it', false],
      ['Release it', true],
    ] as const) {
      await more.click();
      await release.click();
      await expect.element(page.getByRole('dialog', { name: 'Release Saturday 10:00?' })).toBeVisible();
      expect(await accessibilityFaults()).toEqual([]);
      await page.getByRole('button', { name: answer }).click();
      await expect.poll(() => requests()[0]?.isWithdrawn).toBe(isReleased);
    }
    expect(session.group.persons?.calls).toEqual([`release ${name}`]);
  },
);

test(
  'when releasing, the user picks one of the several places that others have booked',
  { tags: 'rest' },
  async () => {
    session.group.isFounder = true;
    const [, second] = [4, 5].map((place, n) => {
      const name = requestOf(device(1 + n), ['Ana', 'Bo'][n]!, 2 + n, 2, place);
      session.group.requests.set(name, { type: 'confirmed', place });
      owns(2, place, name);
      return name;
    });
    open();
    await page.getByRole('button', { name: 'Supper: more' }).click();
    await page.getByRole('menuitem', { name: 'Release…' }).click();
    await page.getByRole('radio', { name: 'No. 5, Bo' }).click();
    await page.getByRole('button', { name: 'Release it' }).click();
    await expect.poll(() => session.group.persons?.calls).toEqual([`release ${second!}`]);
  },
);

test('Enter in the title moves the focus to the field for a new slot', async () => {
  open();
  await page.getByRole('textbox', { name: 'Name of the booking sheet' }).fill('Court');
  await userEvent.keyboard('{Enter}');
  const next = page.getByRole('textbox', { name: 'Add what can be booked' });
  expect(next.element().matches(':focus')).toBe(true);
  await expect.element(page.getByRole('link', { name: 'Court' })).toBeVisible();
});

test(
  'for another’s booking, the sheet explains how to get it released, and offers no hold',
  { tags: 'rest' },
  async () => {
    const hers = requestOf(device(1), 'Ana', 2, 0, 1);
    session.group.requests.set(hers, { type: 'confirmed', place: 1 });
    owns(0, 1, hers);
    open();
    await page.getByText('How bookings work').click();
    await expect.element(page.getByText(/ask the person who started this space/)).toBeVisible();
    await page.getByRole('button', { name: 'Saturday 10:00: more' }).click();
    await expect.element(page.getByRole('menuitem', { name: 'Hold it for now' })).toBeDisabled();
  },
);

test('an editor is told that only an admin takes over', async () => {
  session.group.refusal = { reason: 'not-admin' };
  session.group.show(view(1));
  open();
  await page.getByText('Is a device lost?').click();
  await expect.element(page.getByText(/Only an admin can confirm bookings/)).toBeVisible();
  await expect.element(page.getByText('Can’t wait?')).not.toBeInTheDocument();
});

test('a booking that a new epoch has yet to decide is no conflict', async () => {
  const wish = requestOf(session.deviceId, 'Yoko', 1, 0, 1);
  const resource = readBookings(session.valuesOf(sheetId).document, sheetId).slots[0]?.resource ?? '';
  const showWith = (owner: string | undefined) =>
    session.group.show({ ...view(3), conflicts: [{ wish, resource, place: 1, owner }] });
  const conflicts = page.getByRole('region', { name: 'No longer confirmed' });
  showWith(requestOf(device(1), 'Bo', 2, 0, 1));
  open();
  await expect.element(conflicts).toBeVisible();
  showWith(undefined);
  await expect.element(conflicts).not.toBeInTheDocument();
});

test('a removed member is told so, and is offered no waiting list', async () => {
  owns(0, 1, requestOf(device(1), 'Bo', 1, 0, 1));
  session.group.show(view(1));
  open();
  const waitingList = page.getByRole('button', { name: /waiting list/ });
  await expect.element(waitingList).toBeVisible();
  session.plainAccess.show({ leftOut: { deviceId: device(1), name: 'Bo', wallMs: Date.now() } });
  await expect.element(page.getByText('This device no longer has access.')).toBeVisible();
  await expect.element(waitingList).not.toBeInTheDocument();
});

test('an admin takes over confirming bookings only after confirming it', { tags: 'rest' }, async () => {
  vi.spyOn(session, 'lockState').mockReturnValue({ ...unrestricted, founder: session.deviceId });
  session.group.refusal = undefined;
  session.group.show(view(1));
  open();
  await page.getByText('Can’t wait?').click();
  for (const [answer, times] of [
    ['Wait for them', 0],
    ['Confirm here from now on', 1],
  ] as const) {
    await page.getByRole('button', { name: 'Take over…' }).click();
    await page.getByRole('button', { name: answer }).click();
    await expect.poll(() => session.group.recovered).toBe(times);
  }
});

test(
  'among three hundred rows, a click or a booking decision redraws only its own row',
  { tags: 'rest' },
  async () => {
    session.valuesOf(sheetId).transact(document => {
      for (let n = 1; n <= 300; n++)
        addSlotNode(document, { title: `Hour ${String(n)}`, kind: 'slot', places: 1 });
    });
    open();
    const book = page.getByRole('button', { name: 'Book Hour 7', exact: true });
    await expect.element(book).toBeVisible();
    const lines = vi.spyOn(WsMenu.prototype, 'render');
    await book.click();
    await expect.element(page.getByText('Requesting…')).toBeVisible();
    expect(lines).toHaveBeenCalledTimes(1);
    const hers = requestOf(device(1), 'Ana', 2, 12, 1);
    owns(12, 1, hers);
    session.group.show(view(3));
    await expect.element(page.getByText('Ana', { exact: true })).toBeVisible();
    expect(lines).toHaveBeenCalledTimes(2);
    lines.mockRestore();
  },
);

test(
  'a space at its limit of bookable resources says so, and takes no request that could not be decided',
  { tags: 'rest' },
  async () => {
    requestOf(session.deviceId, 'Yoko', 1, 0, 1);
    session.group.isFull = true;
    open();
    await expect
      .element(page.getByText('This space has reached its limit of 1,024 different things'))
      .toBeVisible();
    await expect.element(page.getByText('Requesting…')).toBeVisible();
    await expect.element(page.getByText('Limit reached', { exact: true }).first()).toBeVisible();
    await expect.element(page.getByRole('button', { name: 'Book Saturday 12:00' })).toBeDisabled();
    (page.getByRole('button', { name: 'Seat 1, free' }).element() as HTMLElement).click();
    expect(readBookings(session.valuesOf(sheetId).document, sheetId).requests).toHaveLength(1);
    expect(await accessibilityFaults()).toEqual([]);
  },
);

test(
  'by keyboard: a slot and a seat are booked together, confirmed only as a whole, and cancelled together',
  { tags: 'slow' },
  async () => {
    open();
    const press = async (role: 'button' | 'checkbox', name: string): Promise<void> => {
      const control = page.getByRole(role, { name });
      await expect.element(control).toBeEnabled();
      (control.element() as HTMLElement).focus();
      await userEvent.keyboard(' ');
    };
    const requests = () => readBookings(session.valuesOf(sheetId).document, sheetId).requests;
    await press('button', 'Choose several…');
    await press('checkbox', 'Select Saturday 10:00');
    await expect.element(page.getByRole('button', { name: 'Book together' })).toBeDisabled();
    await press('button', 'Seat 3, free');
    await expect.element(page.getByText('Saturday 10:00 and Supper (Seat 3). You get all')).toBeVisible();
    expect([requests(), await accessibilityFaults()]).toEqual([[], []]);
    await press('button', 'Book together');
    await expect.element(page.getByText('Together with Supper (Seat 3)')).toBeVisible();
    expect(requests().map(({ isHeld, parts }) => [isHeld, parts.length])).toEqual([
      [true, 2],
      [true, 2],
    ]);

    const confirm = (place: number): void => {
      session.group.requests.set(requests().find(request => request.place === place)!.name, {
        type: 'confirmed',
        place,
      });
    };
    confirm(1);
    session.group.show(view(1));
    await expect.element(page.getByText(/^Requested\. Waiting for /)).toBeVisible();
    confirm(3);
    session.group.show(view(3));
    await expect.element(page.getByText('Confirmed', { exact: true })).toBeVisible();
    await page.viewport(390, 780);
    expect(await accessibilityFaults()).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
    await press('button', 'Cancel all: Saturday 10:00');
    expect(requests().map(({ isWithdrawn }) => isWithdrawn)).toEqual([true, true]);
  },
);

test('a request that was never decided stays in sight after its date', async () => {
  const when = { startMs: 3.6e6, endMs: 7.2e6, zone: 'UTC', isAllDay: false, label: 'Regatta' };
  const values = session.valuesOf(sheetId);
  values.transact(
    document => void addSlotNode(document, { title: datedTitle(when), kind: 'slot', places: 1, when }),
  );
  const which = readBookings(values.document, sheetId).slots.findIndex(one => one.when);
  const name = requestOf(session.deviceId, 'Yoko', 1, which, 1);
  open();
  await expect.element(page.getByRole('button', { name: /^Cancel request: Regatta/ })).toBeVisible();
  session.group.requests.set(name, { type: 'taken' });
  session.group.show(view(2));
  await expect.element(page.getByText('Past (1)')).toBeVisible();
});

test('[BOOK6] [GUEST21] a closed sheet marks a late request, and takes a caller’s booking, which can be undone', async () => {
  const values = session.valuesOf(sheetId);
  values.transact(document => {
    document.root.set('question', 'What for?');
    document.root.set(closingKey, closingValue(document, 1));
  });
  requestOf(device(1), 'Bo', 2, 1, 1);
  open();
  await expect.element(page.getByRole('button', { name: 'Book Saturday 10:00' })).toBeDisabled();
  await page.getByRole('button', { name: 'Saturday 10:00: more' }).click();
  await page.getByRole('menuitem', { name: 'Book for someone…' }).click();
  await page.getByLabelText('Their name').fill('Leo');
  await page.getByLabelText('What for?').fill('<b>Rowing</b>');
  await userEvent.keyboard('{Enter}');
  await expect.element(page.getByText(/^Leo \(guest\) asked first.*: “<b>Rowing<\/b>”$/)).toBeVisible();
  await expect.element(page.getByText(/^Late:/)).toMatchTextContent('Bo');
  expect(
    asPaper(session, sheetId, 'Boats', 'name')
      .split(/^# /m)
      .filter(one => one.includes('Leo')),
  ).toEqual([expect.stringMatching(/^Saturday 10/)]);
  await userEvent.keyboard('{Control>}z{/Control}');
  await expect.element(page.getByText(/Rowing/)).not.toBeInTheDocument();
});

test(
  '[GUEST29] a waiting member’s reply can be changed, and stays with its question',
  { tags: 'rest' },
  async () => {
    const values = session.valuesOf(sheetId);
    const { document } = values;
    const ask = (question: string, isCorrection: boolean): void =>
      values.transact(({ root }) => {
        for (const [key, value] of Object.entries(
          questionValues(document, { question, isShared: true, isCorrection }),
        ))
          root.set(key, value);
      });
    ask('Phoen?', false);
    const requestId = requestOf(device(1), 'Bo', 1, 0, 1);
    owns(0, 1, requestId);
    session.group.requests.set(requestId, { type: 'confirmed', place: 1 });
    open();
    const choose = async (name: string): Promise<void> => {
      await page.getByRole('button', { name: 'Saturday 10:00: more' }).click();
      await page.getByRole('menuitem', { name }).click();
    };
    await page.getByRole('button', { name: 'Join waiting list: Saturday 10:00' }).click();
    await page.getByLabelText('Phoen?').fill('555 01');
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByText(/“555 01”$/)).toBeVisible();
    ask('Phone?', true);
    await choose('Change your reply…');
    await expect.element(page.getByLabelText('Phone?')).toHaveValue('555 01');
    await page.getByLabelText('Phone?').fill('555 02');
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByText(/“555 02”$/)).toBeVisible();
    expect([document.map('wishes').keys(), document.root.get('sharedQuestion')]).toEqual([
      [requestId],
      'Phone?',
    ]);
    ask('Allergies?', false);
    await expect.element(page.getByText(/“555 02” \(to “Phone\?”\)$/)).toBeVisible();
    expect([sharesReplies(document), document.root.get('sharedQuestion')]).toEqual([true, 'Allergies?']);
  },
);

test('the CSV has a row for each confirmed booking, and replies stay text', () => {
  const values = session.valuesOf(sheetId);
  const sheet = () => readBookings(values.document, sheetId);
  values.transact(document => void addSlotNode(document, { title: 'Bus', kind: 'seats', places: 3 }));
  const bus = sheet().slots.findIndex(({ title }) => title === 'Bus');
  for (const [place, who, reply] of [
    [1, 'Bo', '=1+1'],
    [2, 'Cy', 'Tea, cake'],
  ] as const) {
    const requestId = requestOf(device(place), who, place, bus, place);
    values.transact(document => setMemberReply(document, requestId, { text: reply, isShared: false }));
    owns(bus, place, requestId);
    session.group.requests.set(requestId, { type: 'confirmed', place });
  }
  requestOf(device(3), 'Di', 3, bus, 3);
  expect(
    csvOf(bookingsTable(values.document, sheet(), session.group))
      .trim()
      .split(/\r?\n/),
  ).toEqual([
    'Date,Start,End,Slot,Person,Answer,Seat',
    expect.stringMatching(/^,,,Bus,Bo,"?'=1\+1"?,1$/),
    ',,,Bus,Cy,"Tea, cake",2',
  ]);
  expect(asPaper(session, sheetId, 'Boats')).toMatch(/\| Replies +\|.*Bo: “=1\+1”; Cy: “Tea, cake”/s);
});

test(
  'a member is asked before a second place in one slot, and before one at the same time',
  { tags: 'rest' },
  async () => {
    const values = session.valuesOf(sheetId);
    const requests = () => readBookings(values.document, sheetId).requests;
    for (const [label, startMs] of [
      ['Bar', 4e12],
      ['Gate', 4e12 + 1e6],
    ] as const) {
      const when = { label, startMs, endMs: startMs + 2e6, zone: 'UTC', isAllDay: false };
      values.transact(
        document => void addSlotNode(document, { title: datedTitle(when), kind: 'slot', places: 1, when }),
      );
    }
    const { slots } = readBookings(values.document, sheetId);
    requestOf(
      session.deviceId,
      'Yoko',
      1,
      slots.findIndex(({ when }) => when?.label === 'Bar'),
      1,
    );
    open();
    await page.getByRole('button', { name: /^Book Gate/ }).click();
    await expect.element(page.getByRole('dialog')).toMatchTextContent('a place at that time: Bar');
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'Seat 1, free' }).click();
    await page.getByRole('button', { name: 'Seat 2, free' }).click();
    await expect
      .element(page.getByRole('dialog'))
      .toMatchTextContent('already asked for a place in “Supper”');
    expect(requests()).toHaveLength(2);
    await page.getByRole('button', { name: 'Book anyway' }).click();
    await expect.poll(requests).toHaveLength(3);
  },
);

/** Adds tickets for two at these hours of one day, in the viewer's zone. Returns the first slot's index. */
function addShifts(labels: readonly string[], hours: readonly number[]): number {
  const values = session.valuesOf(sheetId);
  const at = (hour: number): number => new Date(2038, 6, 9, hour).getTime();
  for (const hour of hours)
    for (const label of labels) {
      const when = { label, startMs: at(hour), endMs: at(hour + 4), zone: viewerZone(), isAllDay: false };
      values.transact(
        document => void addSlotNode(document, { title: datedTitle(when), kind: 'tickets', places: 2, when }),
      );
    }
  return readBookings(values.document, sheetId).slots.findIndex(({ when }) => when);
}
/** Device `n` gets the first place if `n` is odd, and otherwise the second. */
function confirmFor(n: number, who: string, which: number, reply = ''): void {
  const values = session.valuesOf(sheetId);
  const requestId = requestOf(device(n), who, n, which, 0);
  const place = 1 + ((n - 1) % 2);
  values.transact(document => setMemberReply(document, requestId, { text: reply, isShared: false }));
  owns(which, place, requestId);
  session.group.requests.set(requestId, { type: 'confirmed', place });
}
const tileOf = (control: Element): HTMLElement => control.closest('li')!;
const textOf = (element: Element): string => (element as HTMLElement).innerText.replace(/\s+/g, ' ').trim();

test('times are equal buttons below their name, two in a row on a phone, and a night shift is short', async () => {
  addShifts(['Gate', 'Bar'], [14, 18, 22]);
  await page.viewport(360, 1600);
  open();
  const buttons = page.getByRole('button', { name: /^Sign up: (Bar|Gate)/ });
  await expect.element(buttons.first()).toBeVisible();
  expect(page.getByRole('heading', { level: 3 }).elements().map(textOf)).toEqual(['Bar', 'Gate']);
  const boxes = buttons.elements().map(button => button.getBoundingClientRect());
  expect(boxes).toHaveLength(6);
  for (const { width } of boxes) expect(Math.abs(width - boxes[0]!.width)).toBeLessThan(1);
  expect(Math.min(...boxes.map(({ height }) => height))).toBeGreaterThanOrEqual(44);
  expect([boxes[1]?.top, boxes[1]?.height]).toEqual([boxes[0]?.top, boxes[0]?.height]);
  expect(textOf(tileOf(buttons.last().element()))).toBe('22:00–02:00 next day Gate 2 of 2 free · Sign up');
});

test('a full slot has one action, and names each person once, with their reply', async () => {
  const bar = addShifts(['Bar'], [14]);
  session.valuesOf(sheetId).transact(({ root }) => root.set('question', 'Phone?'));
  confirmFor(1, 'Bo', bar, '555 01');
  confirmFor(2, 'Cy', bar);
  open();
  const actions = page.getByRole('button', { name: /: Bar, / });
  await expect.element(actions).toHaveAccessibleName(/^Join waiting list: /);
  const tile = tileOf(actions.element());
  await actions.click();
  await page.getByLabelText('Phone?').fill('555 03');
  await userEvent.keyboard('{Enter}');
  await expect.element(actions).toHaveAccessibleName(/^Leave waiting list: /);
  expect(textOf(tile)).toBe(
    '14:00–18:00 Bar Full Bo: “555 01” Cy Waiting list: 1. you: “555 03” Leave waiting list',
  );
});

test('the week names who has each time, and each column once', async () => {
  const bar = addShifts(['Bar', 'Gate'], [18, 22]);
  confirmFor(1, 'Bo', bar);
  confirmFor(2, 'Cy', bar);
  confirmFor(3, 'Di', bar + 2);
  open();
  await page.getByRole('button', { name: 'Week', exact: true }).click();
  const day = page.getByRole('group', { name: /9 Jul 2038/ });
  await expect.element(day).toBeVisible();
  expect(day.getByRole('button').elements().map(textOf)).toEqual([
    '18:00 Bar Bo, Cy',
    '18:00 Gate 2 of 2 free',
    '22:00 Bar Di 1 of 2 free',
    '22:00 Gate 2 of 2 free',
  ]);
  const isDrawn = (element: Element): boolean => element.getBoundingClientRect().width > 1;
  expect(day.getByText('Gate', { exact: true }).elements().filter(isDrawn)).toHaveLength(1);
});

test(
  '[GUEST29] whoever changes a question says whether it is a new one or a correction',
  { tags: 'rest' },
  async () => {
    session.valuesOf(sheetId).transact(({ root }) => root.set('question', 'Phoen?'));
    confirmFor(1, 'Bo', 3, '555 01');
    open();
    const correction = page.getByRole('radio', { name: /^Only a correction/ });
    const changeTo = async (question: string): Promise<void> => {
      await page.getByRole('button', { name: 'Sheet options' }).click();
      await page.getByRole('menuitem', { name: 'Ask a question…' }).click();
      await expect.element(page.getByRole('dialog')).toBeVisible();
      await expect.element(correction).not.toBeInTheDocument();
      await page.getByLabelText('Question', { exact: true }).fill(question);
      await expect.element(page.getByRole('radio', { name: /^A new question/ })).toBeChecked();
    };
    await changeTo('Phone?');
    expect(await accessibilityFaults()).toEqual([]);
    await correction.click();
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await changeTo('Allergies?');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect.element(page.getByText('Bo: “555 01” (to “Phone?”)')).toBeVisible();
  },
);
