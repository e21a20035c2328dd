/**
 * Keeps the evidence that a request's author was shown *Confirmed* (BOOK7). The leader's record of its
 * decisions is not enough: a key rotation that removes the leader cuts off its last entries, and a member's
 * own state is not applied again without a leader. So the author's device notes the place in the request.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import type { Decisions, BookingRequest } from './booking-sheet.ts';

/** In one transaction. The next pass notes the rest. */
const notesMax = 200;

export interface Confirmation {
  readonly requestId: string;
  readonly place: number;
}

export class SeenConfirmations {
  readonly #deviceId: DeviceId;
  /** This device's requests that have no note, and may yet be confirmed. */
  readonly #unnoted = new Set<string>();
  /** Anybody's requests with a note, until this epoch has confirmed them too. */
  readonly #noted = new Map<string, BookingRequest>();

  constructor(deviceId: DeviceId) {
    this.#deviceId = deviceId;
  }

  /** Call it with each request that has changed, and with all of them in a new epoch. */
  read(requests: readonly BookingRequest[]): void {
    for (const request of requests) {
      this.#unnoted.delete(request.name);
      this.#noted.delete(request.name);
      if (request.isWithdrawn || request.isPutAway) continue;
      if (request.seenPlace !== undefined) this.#noted.set(request.name, request);
      else if ([request.deviceId, request.enteredBy].includes(this.#deviceId))
        this.#unnoted.add(request.name);
    }
  }

  /** Drains the confirmations that are to be noted. */
  drainDue(stateOf: Decisions['decisionOf']): Confirmation[] {
    const due: Confirmation[] = [];
    for (const requestId of this.#unnoted) {
      const state = stateOf(requestId);
      if (state === undefined || state.type === 'reserved') continue;
      this.#unnoted.delete(requestId);
      if (state.type === 'confirmed') due.push({ requestId, place: state.place });
      if (due.length === notesMax) break;
    }
    return due;
  }

  /** The noted places that the Raft group has given to somebody else. */
  conflicts(group: Decisions): RaftGroupView['conflicts'] {
    const found = [];
    for (const { name: requestId, resource, seenPlace: place = 0 } of this.#noted.values()) {
      const type = group.decisionOf(requestId)?.type;
      if (type === 'taken')
        found.push({ wish: requestId, resource, place, owner: group.owners(resource).get(place) });
      if (type !== undefined && type !== 'reserved') this.#noted.delete(requestId);
    }
    return found;
  }
}

export function noteSeen(document: Document, confirmations: readonly Confirmation[]): void {
  for (const { requestId, place } of confirmations) document.map('wishes').map(requestId).set('seen', place);
}
