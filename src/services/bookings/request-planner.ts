/**
 * Chooses which open requests of a sheet to submit to the Raft group now. It is pure: `SheetSubmitter`
 * gathers the facts and carries out the plan. The rules are BOOK1 to BOOK4 in SPEC.md.
 */
import type { WishState } from '../../replica/raft-group/client.ts';
import type { BookingRequest } from './booking-sheet.ts';

export interface OpenRequest {
  /** With the resource and the place to ask for. */
  readonly request: BookingRequest;
  /** Undefined while it is undecided. Otherwise it is to be confirmed or cancelled. */
  readonly state: WishState | undefined;
  /** An earlier epoch (life of the Raft group) confirmed it, and this one does not know it yet. */
  readonly isInherited: boolean;
  /** Only a `ready` one is submitted. One that is `backing-off` gives up its turn meanwhile. */
  readonly progress: 'ready' | 'in-flight' | 'left-to-author' | 'backing-off';
}

/** What a request for any place of a resource depends on. */
export interface Supply {
  readonly free: number;
  /** The Raft group has the same number of places as the sheet. */
  readonly isOffered: boolean;
  /** Places that devices have booked ahead as tickets for offline sign-up. */
  readonly held: number;
  /** An online device is about to return some of them. */
  readonly isReturning: boolean;
  /** How many devices may be submitting at once; at least 1. */
  readonly devices: number;
}

const placeKeyOf = (resource: string, place: number): string => `${resource} ${String(place)}`;

/** How many requests for any place may be undecided at once. With 0, `request` waits. */
function windowOf(request: BookingRequest, supply: Supply, isBeingFreed: boolean): number {
  const { free, isOffered, held, isReturning, devices } = supply;
  // A refusal is final, so nobody risks one while places are about to come back.
  if (isReturning || (isBeingFreed && free < devices)) return 0;
  if (held > 0 && request.waitsForTickets) return Math.min(1, free);
  if (!isOffered) return 1;
  if (free === 0) return Infinity;
  // Other devices may be submitting requests that this sheet does not have yet.
  return held > 0 || isBeingFreed ? Math.max(1, Math.floor(free / devices)) : free;
}

/** `requests`: the earliest first. */
export function planSubmissions(
  requests: readonly OpenRequest[],
  supplyOf: (resource: string) => Supply,
): OpenRequest[] {
  const inherited = new Set(
    requests.flatMap(({ request, isInherited }) => (isInherited ? request.resource : [])),
  );
  const beingFreed = new Set(
    requests.flatMap(({ request, state }) =>
      request.isWithdrawn && state !== undefined && 'place' in state
        ? [placeKeyOf(request.resource, state.place), placeKeyOf(request.resource, 0)]
        : [],
    ),
  );
  const supplies = new Map<string, Supply>();
  const windowFor = (request: BookingRequest, key: string): number => {
    if (request.place !== 0) return beingFreed.has(key) ? 0 : 1;
    const supply = supplies.get(key) ?? supplyOf(request.resource);
    supplies.set(key, supply);
    return windowOf(request, supply, beingFreed.has(key));
  };
  const rivals = new Map<string, number>();
  const hasTurn = ({ request, state, isInherited, progress }: OpenRequest): boolean => {
    if (state !== undefined) return true;
    const key = placeKeyOf(request.resource, request.place);
    const window = windowFor(request, key);
    if (window === 0 || progress === 'backing-off') return false;
    const ahead = rivals.get(key) ?? 0;
    rivals.set(key, ahead + 1);
    return isInherited || (ahead < window && !inherited.has(request.resource));
  };
  return requests.filter(request => hasTurn(request) && request.progress === 'ready');
}
