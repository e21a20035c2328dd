/**
 * Waiting lists. The Raft group knows nothing of them: an entry is a value in the sheet, outside the map of
 * booking requests (stored as `wishes`), which are submitted at once. When a place is free, the decider
 * turns the first entry into a request.
 *
 * That request's id is derived from the entry, and the group decides an id once. So two tabs that promote one
 * entry make one booking. If someone else was quicker, the request is *taken* for good; the entry keeps its
 * position, and its next **attempt** has the next id.
 *
 * A guest's entry has a single attempt, under the id that their request has anyway (BOOK8).
 */
import { toHex } from '../../base/bytes.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import {
  deviceOf,
  ownersOf,
  profileOf,
  readSlots,
  resourceIn,
  wallMsOf,
  type SheetSlot,
  type Decisions,
} from './booking-sheet.ts';
import { addRequest, dismissRequest, markWithdrawn } from './sheet-edits.ts';

export interface Waiter {
  /** The id of its first attempt, or `singleEntryOf` its only one. */
  readonly name: string;
  readonly deviceId: DeviceId;
  readonly resource: string;
  readonly who: string;
  readonly colour: number;
  readonly wallMs: number;
  readonly hasLeft: boolean;
  /** The ids of the requests that were already in line when it joined. All others come after it (BOOK8). */
  readonly after: readonly string[];
}

/** The last two digits of an id count the attempts. */
const attemptsMax = 256;
const attemptName = (name: string, attempt: number): string =>
  name.slice(0, -2) + attempt.toString(16).padStart(2, '0');

const singleSuffix = '.single';
export const singleEntryOf = (requestId: string): string => requestId + singleSuffix;
/** Undefined for an entry with several attempts. */
export const singleAttemptOf = (entry: string): string | undefined =>
  entry.endsWith(singleSuffix) ? entry.slice(0, -singleSuffix.length) : undefined;

function* attemptsOf({ name }: Waiter): Iterable<string> {
  const single = singleAttemptOf(name);
  if (single !== undefined) yield single;
  else for (let attempt = 0; attempt < attemptsMax; attempt++) yield attemptName(name, attempt);
}

const entries = (document: Document) => document.map('waiting');

/**
 * `random`: 7 bytes, or the id of the request that is its single attempt. With `group`, it comes
 * after the requests that are undecided. Returns the entry's id.
 */
export function joinWaitingList(
  document: Document,
  { key, pool }: SheetSlot,
  { deviceId, who, colour, wallMs }: Pick<Waiter, 'deviceId' | 'who' | 'colour' | 'wallMs'>,
  random: Uint8Array | string,
  group?: Pick<Decisions, 'decisionOf'>,
): string {
  const name =
    typeof random === 'string' ? singleEntryOf(random) : `${deviceId}.${toHex(random.subarray(0, 7))}00`;
  // After everyone who is known to wait, even if this clock is slow.
  const last = entries(document)
    .keys()
    .reduce((most, other) => Math.max(most, wallMsOf(entries(document).map(other).get('at')) ?? 0), 0);
  const entry = entries(document).map(name);
  entry.set('for', key);
  entry.set('who', [who, colour]);
  entry.set('at', Math.max(wallMs, last + 1));
  const requests = document.map('wishes');
  const after = requests.keys().filter(id => {
    const request = requests.map(id);
    const isForSlot =
      request.get('for') === (pool?.key ?? key) && (!pool || request.get('place') === pool.place);
    return isForSlot && request.get('withdrawn') !== true && group !== undefined && !group.decisionOf(id);
  });
  if (after.length > 0) entry.set('after', after);
  return name;
}

export function leaveWaitingList(document: Document, name: string): void {
  entries(document).map(name).set('left', true);
}

/** Somebody else does that. The mark shows in the log that a person did, and no device by itself. */
export function takeOffWaitingList(document: Document, name: string): void {
  leaveWaitingList(document, name);
  entries(document).map(name).set('cancelledFor', true);
}

/** Every entry there ever was, the earliest first. */
export function readWaiters(document: Document, documentId: DocumentId): readonly Waiter[] {
  return entries(document)
    .keys()
    .flatMap((name): Waiter[] => {
      const entry = entries(document).map(name);
      const [deviceId, key] = [deviceOf(name), entry.get('for')];
      if (deviceId === undefined || typeof key !== 'string') return [];
      if (!name.endsWith('00') && !name.endsWith(singleSuffix)) return [];
      const [who, colour] = profileOf(entry.get('who'));
      const [wallMs = 0, hasLeft] = [wallMsOf(entry.get('at')), entry.get('left') === true];
      const after = [entry.get('after') as unknown].flat().filter(id => typeof id === 'string');
      return [
        {
          name,
          deviceId,
          resource: resourceIn(document, documentId, key),
          who,
          colour,
          wallMs,
          hasLeft,
          after,
        },
      ];
    })
    .sort((a, b) => a.wallMs - b.wallMs || (a.name < b.name ? -1 : 1));
}

/** The first attempt that was not taken. Undefined: all were. */
function attemptOf(waiter: Waiter, group: Decisions): string | undefined {
  for (const attempt of attemptsOf(waiter)) if (group.decisionOf(attempt)?.type !== 'taken') return attempt;
  return undefined;
}

/** Whether the entry is still in line: it has not left, and no attempt of it is under way or has won. */
export function isWaiting(document: Document, waiter: Waiter, group: Decisions): boolean {
  const attempt = attemptOf(waiter, group);
  if (waiter.hasLeft || attempt === undefined) return false;
  return group.decisionOf(attempt) === undefined && !document.map('wishes').has(attempt);
}

/** The entry of a member's request, if it came from a waiting list or still waits there. */
export function memberEntryOf(document: Document, requestId: string): DocumentMap | undefined {
  const name = attemptName(requestId, 0);
  return entries(document).has(name) ? entries(document).map(name) : undefined;
}

/** Whether this request came from a waiting list. */
export const isPromoted = (document: Document, requestId: string): boolean =>
  entries(document).has(attemptName(requestId, 0)) || entries(document).has(singleEntryOf(requestId));

export interface Circumstances {
  /** The owner of this device is no longer a member. */
  readonly isRemoved?: (device: DeviceId) => boolean;
  /** This request has been submitted. */
  readonly isInFlight?: (requestId: string) => boolean;
}

/**
 * The transactions that promote the first entries of a sheet's lists to requests. None once they have been
 * applied.
 */
export function moveUp(
  document: Document,
  documentId: DocumentId,
  group: Decisions,
  wallMs: number,
  { isRemoved = () => false, isInFlight = () => false }: Circumstances = {},
): ((document: Document) => void)[] {
  const waiters = readWaiters(document, documentId);
  const steps: ((document: Document) => void)[] = [];
  const requests = document.map('wishes');
  const lacks = (name: string, flag: string): boolean =>
    requests.has(name) && requests.map(name).get(flag) !== true;
  for (const waiter of waiters) {
    const current = attemptOf(waiter, group);
    if (
      !waiter.hasLeft &&
      current !== undefined &&
      group.decisionOf(current) === undefined &&
      isRemoved(waiter.deviceId)
    ) {
      steps.push(edited => leaveWaitingList(edited, waiter.name));
      if (requests.has(current)) steps.push(edited => markWithdrawn(edited, current));
    }
    // It left while another tab promoted it.
    if (waiter.hasLeft && current !== undefined && lacks(current, 'withdrawn'))
      steps.push(edited => markWithdrawn(edited, current));
    for (const lost of attemptsOf(waiter)) {
      if (lost === current) break;
      if (lacks(lost, 'away')) steps.push(edited => dismissRequest(edited, lost));
    }
  }
  const waiting = waiters.filter(waiter => isWaiting(document, waiter, group) && !isRemoved(waiter.deviceId));
  if (waiting.length === 0) return steps;
  const sheet = readSlots(document, documentId);
  const awaited = new Set(waiting.map(({ resource }) => resource));
  for (const slot of sheet.slots) {
    const { resource, places, kind, when } = slot;
    if (!awaited.has(resource) || (when?.endMs ?? Infinity) < wallMs) continue;
    const undecided = sheet.requests.filter(
      request => request.resource === resource && group.decisionOf(request.name) === undefined,
    );
    const free = places - ownersOf(group, slot).size;
    for (const [promoted, waiter] of waiting.filter(one => one.resource === resource).entries()) {
      // A request that was made offline comes after the list, however early it was made (BOOK8).
      const ahead = undecided.filter(
        ({ name, isWithdrawn, isHeld }) =>
          isInFlight(name) ||
          (!isWithdrawn && (isPromoted(document, name) || (!isHeld && waiter.after.includes(name)))),
      );
      if (promoted + ahead.length >= free) break;
      const random = attemptOf(waiter, group) ?? waiter.name;
      const place = kind === 'slot' ? 1 : 0;
      steps.push(
        edited => void addRequest(edited, { ...waiter, slot, random, place, waitsForTickets: true }),
      );
    }
  }
  return steps;
}
