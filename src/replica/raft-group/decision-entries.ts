/**
 * The values in the decision record, the document into which the Raft group's booking decisions are copied
 * (docs/protocols/agreement.md). Each names its epoch (one life of the group) and its log index.
 */
import { isId, type DeviceId } from '../../base/ids.ts';
import { counterMax, placesMax } from '../../base/limits.ts';
import type { Decision } from '../../consensus/machine/bookings.ts';
import type { WishState } from '../../consensus/machine/commands.ts';
import type { Value } from '../../crdt/value.ts';

/** Where in the history of a space's groups a state was read. */
export interface Position {
  /** The hash of the epoch record's access lists; empty before the first key rotation. */
  readonly accessHash: string;
  /** See mandate.ts. */
  readonly authority: number;
  readonly epoch: number;
  /** The first digits of the key that signed the epoch record. */
  readonly signer: string;
  readonly member: number;
  readonly index: number;
}
export interface Entry extends Decision, Position {}
/** The devices that vote. */
export interface Deciders extends Position {
  readonly devices: readonly DeviceId[];
}

/** UTF-16 units of a request id or a resource's name; those of sheets have fewer than 150. */
export const nameLengthMax = 200;

export const placeIn = (state: WishState): number => ('place' in state ? state.place : 0);
const outcomeOf = (state: WishState): string => (state.type === 'refused' ? state.reason : state.type);
export const isSame = (a: WishState, b: WishState): boolean =>
  outcomeOf(a) === outcomeOf(b) && placeIn(a) === placeIn(b);

const version = 1;

export function encodeEntry({ state, resource, ...position }: Entry): Value {
  return [version, outcomeOf(state), resource, placeIn(state), ...positionValues(position)];
}
/** The null is where version 1.5 has the leader's wall time. */
function positionValues({ accessHash, authority, epoch, signer, member, index }: Position): Value[] {
  return [accessHash, epoch, signer, member, index, ...(authority === 0 ? [] : [null, authority])];
}

/** Any writer can put anything there. */
export function decodeEntry(requestId: string, value: Value): Entry | undefined {
  if (!Array.isArray(value) || value[0] !== version || !isName(requestId)) return undefined;
  const [, type, resource, place, accessHash, epoch, signer, member, index, , authority = 0] =
    value as readonly unknown[];
  if (!isName(resource) || !isName(accessHash) || !isName(signer)) return undefined;
  if (!isCount(place) || !isCount(epoch) || !isCount(member) || !isCount(index)) return undefined;
  if (!isCount(authority) || authority > epoch) return undefined;
  const entry = {
    wish: requestId,
    resource,
    accessHash,
    authority,
    epoch,
    signer,
    member,
    index,
  };
  if (type === 'taken' || type === 'cancelled' || type === 'expired') return { ...entry, state: { type } };
  if (type === 'limit' || type === 'places') return { ...entry, state: { type: 'refused', reason: type } };
  const isPlace = place >= 1 && place <= placesMax;
  return type === 'confirmed' && isPlace ? { ...entry, state: { type, place } } : undefined;
}

export function encodeDeciders({ devices, ...position }: Deciders): Value {
  return [version, 'deciders', devices.join(' '), 0, ...positionValues(position)];
}
/** It has the form of an entry, with a type of its own. */
export function decodeDeciders(value: Value): Deciders | undefined {
  if (!Array.isArray(value) || value[1] !== 'deciders') return undefined;
  const entry = decodeEntry('', (value as Value[]).with(1, 'taken'));
  return entry && { ...entry, devices: entry.resource.split(' ').filter(isId) as DeviceId[] };
}

const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= nameLengthMax;
const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= counterMax;
