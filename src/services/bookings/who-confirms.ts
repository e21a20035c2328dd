/**
 * The setting for who confirms a space's bookings, that is, which devices vote in its Raft group (VOTE11,
 * VOTE12). It is in the catalogue, the space's root document, so it can be changed offline.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { isId, type DeviceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';

/** A device stands for its person. */
export type ConfirmerChoice = DeviceId | 'majority';

const choiceKey = 'confirmer' satisfies StoredKey<'catalogue'>;
/** By device: the choice that it has last followed as the leader. Versions before 1.3 follow none. */
const followedMap = 'confirmerFollowed' satisfies StoredKey<'catalogue'>;
/** Beside `majority`, since versions before 1.5 read any other value of `confirmer` as no choice. */
const countKey = 'confirmerVoters' satisfies StoredKey<'catalogue'>;
/** By device: the count that it has last followed as the leader. Versions before 1.5 follow none. */
const countFollowedMap = 'confirmerVotersFollowed' satisfies StoredKey<'catalogue'>;

export type VoterCount = 3 | 5;

export function choiceIn({ root }: Document): ConfirmerChoice | undefined {
  const choice = root.get(choiceKey);
  const isValid = typeof choice === 'string' && (choice === 'majority' || isId(choice));
  return isValid ? (choice as ConfirmerChoice) : undefined;
}
/** Undefined unless a majority was chosen with version 1.5 or later. */
export function voterCountIn(catalogue: Document): VoterCount | undefined {
  const count = catalogue.root.get(countKey);
  return choiceIn(catalogue) === 'majority' && (count === 3 || count === 5) ? count : undefined;
}
export function setChoice({ root }: Document, choice: ConfirmerChoice, count: VoterCount = 3): void {
  root.set(choiceKey, choice);
  if (choice === 'majority') root.set(countKey, count);
  else if (root.has(countKey)) root.delete(countKey);
}

export function hasFollowed(catalogue: Document, device: DeviceId): boolean {
  const count = voterCountIn(catalogue);
  if (count !== undefined && catalogue.map(countFollowedMap).get(device) !== count) return false;
  return catalogue.map(followedMap).get(device) === choiceIn(catalogue);
}
export function markFollowed(catalogue: Document, device: DeviceId): void {
  const count = voterCountIn(catalogue);
  catalogue.map(followedMap).set(device, choiceIn(catalogue) ?? null);
  if (count !== undefined) catalogue.map(countFollowedMap).set(device, count);
}

export interface Confirmers {
  /** What was chosen, or else the default. Undefined if that is one person, who is not known here. */
  readonly choice: ConfirmerChoice | undefined;
  /** How many vote under a majority, while that many devices are there. */
  readonly count: VoterCount;
  /** The devices that vote now, as far as this one knows. */
  readonly voters: readonly DeviceId[];
  /**
   * Why a choice is not in effect. `leader`: the deciding device has not seen it.
   * `meeting`: the devices have yet to be online together.
   */
  readonly pending: 'leader' | 'meeting' | undefined;
}
