/** Who submits which booking request, and when. The Raft group here is a list of what it was asked. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { openSession, type TestSession } from '../../app/testing/session.ts';
import { device } from '../../app/testing/plain-status.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { readBookings } from './booking-sheet.ts';
import { addSlotNode, addRequest, markWithdrawn } from './sheet-edits.ts';
import { sheetsOf } from '../../space/services/bookings.ts';
import { isAmong, RequestSubmitter } from './request-submitter.ts';

const sheetId = 'e'.repeat(32) as DocumentId;
let session: TestSession;
let submitter: RequestSubmitter;
let asked: string[];
let answers: (() => void)[];
let noted: string[];
/** What the decider's record has of earlier epochs. */
const placesBefore = new Map<string, number>();

const lead = (isReachable: boolean): void => {
  session.group.show({ state: 'member', epoch: 1, leader: { isReachable } } as never);
  submitter.schedule();
};
const request = (deviceId: DeviceId, who: string, wallMs: number, isHeld = false): string => {
  const { document } = session.valuesOf(sheetId);
  const [slot] = readBookings(document, sheetId).slots;
  let name = '';
  session.valuesOf(sheetId).transact(() => {
    const random = new Uint8Array(8).fill(wallMs);
    name = addRequest(document, {
      deviceId,
      who,
      colour: 1,
      slot: slot!,
      place: 1,
      isHeld,
      wallMs,
      random,
    });
  });
  return name;
};

beforeEach(async () => {
  vi.useFakeTimers();
  session = await openSession();
  session.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Court'));
  session
    .valuesOf(sheetId)
    .transact(document => void addSlotNode(document, { title: 'Monday', kind: 'slot', places: 1 }));
  [asked, answers] = [[], []];
  const { requests } = session.group;
  const decide = (
    name: string,
    type: 'confirmed' | 'taken' | 'cancelled',
    done: (answer: unknown) => void,
  ) => {
    asked.push(name);
    answers.push(() => {
      requests.set(name, type === 'confirmed' ? { type, place: 1 } : { type });
      done({ ok: true, value: { type: 'decided' } });
      submitter.schedule();
    });
  };
  const isTaken = () => [...requests.values()].some(({ type }) => type === 'confirmed');
  noted = [];
  const client = {
    peek: (key: string) => (noted.includes(key) ? {} : undefined),
    put: (key: string) => noted.push(key),
    decisionOf: (name: string) => requests.get(name),
    hasRoom: () => true,
    owners: () => new Map(),
    offered: () => 0,
    setAlike: () => undefined,
    unsettled: () => [],
    book: (name: string, _: unknown, done: () => void) =>
      decide(name, isTaken() ? 'taken' : 'confirmed', done),
    cancel: (name: string, done: () => void) => decide(name, 'cancelled', done),
  };
  submitter = new RequestSubmitter(
    sheetsOf(session.catalogue, session),
    {
      deviceId: session.deviceId,
      group: session.group,
      holdMs: 1000,
      wallMs: Date.now,
      isHere: id => isAmong(session.status().peers, id),
      placeBefore: name => placesBefore.get(name),
    },
    () => client as never,
    { nowMs: () => performance.now(), after: (ms, run) => void setTimeout(run, ms) },
  );
});
afterEach(() => {
  placesBefore.clear();
  submitter.close();
  vi.useRealTimers();
});

test('a device that reaches the Raft leader submits all requests, earliest first, each after the previous one is decided', () => {
  lead(false);
  const cleo = request(session.deviceId, 'Cleo', 20);
  const bo = request(device(2), 'Bo', 10);
  vi.advanceTimersByTime(10_000);
  expect(asked).toEqual([]);
  lead(true);
  vi.advanceTimersByTime(10);
  expect(asked).toEqual([bo]);
  answers[0]?.();
  vi.advanceTimersByTime(10);
  expect(asked).toEqual([bo, cleo]);
  answers[1]?.();
  vi.advanceTimersByTime(10_000);
  expect(asked).toHaveLength(2);
  expect(session.group.requests.get(bo)).toEqual({ type: 'confirmed', place: 1 });
});

test('[AGREE25] an answer that version 1.5 copied into the sheet counts in its epoch', () => {
  lead(true);
  const bo = request(device(2), 'Bo', 10);
  const cleo = request(session.deviceId, 'Cleo', 20);
  const { epoch, founderKey = '' } = session.group.view()!;
  const stored = [`${String(epoch)} ${founderKey.slice(0, 16)}`, 'confirmed', 1];
  session.valuesOf(sheetId).transact(document => document.map('answers').set(bo, stored));
  vi.advanceTimersByTime(10);
  expect(submitter.answer(bo)).toEqual({ type: 'confirmed', place: 1 });
  expect(submitter.answer(cleo)).toBeUndefined();
  session.group.show({ state: 'member', epoch: 2, leader: undefined } as never);
  expect(submitter.answer(bo)).toBeUndefined();
});

test('online devices submit their own requests; their withdrawals are submitted for them later, and their holds never', () => {
  lead(true);
  const bo = request(device(2), 'Bo', 10);
  request(device(3), 'Dev', 5, true);
  vi.advanceTimersByTime(1000);
  expect(asked).toEqual([]);
  session.group.requests.set(bo, { type: 'confirmed', place: 1 });
  submitter.schedule();
  vi.advanceTimersByTime(10_000);
  expect(asked).toEqual([]);
  session.valuesOf(sheetId).transact(document => markWithdrawn(document, bo));
  vi.advanceTimersByTime(1000);
  expect(asked).toEqual([]);
  vi.advanceTimersByTime(10_000);
  expect(asked).toEqual([bo]);
});

test('[AGREE24] who released another’s booking is recorded before the release, even if it was already cancelled', () => {
  lead(true);
  const [bo, dev] = [request(device(2), 'Bo', 10), request(device(3), 'Dev', 20)];
  session.group.requests.set(bo, { type: 'confirmed', place: 1 });
  session.group.requests.set(dev, { type: 'cancelled' });
  session.valuesOf(sheetId).transact(document => {
    for (const name of [bo, dev]) markWithdrawn(document, name, Uint8Array.of(1));
  });
  vi.advanceTimersByTime(10_000);
  expect(noted).toEqual([bo, dev].map(name => `peerloom/person/released/${name}`));
  expect(asked).toEqual([bo, dev]);
});

test('[AGREE32] bookings that an earlier epoch confirmed are submitted first, even if another request is older', () => {
  const older = request(session.deviceId, 'Ana', 1);
  const confirmed = request(device(2), 'Bo', 2);
  placesBefore.set(confirmed, 1);
  lead(true);
  vi.advanceTimersByTime(1000);
  expect(asked).toEqual([confirmed]);
  answers.shift()?.();
  vi.advanceTimersByTime(1000);
  expect(asked).toEqual([confirmed, older]);
});
