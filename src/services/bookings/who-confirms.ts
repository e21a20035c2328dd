/**
 * The setting for who confirms a space's bookings, that is, which devices vote in its Raft group (VOTE11,
 * VOTE12). It is in the catalogue, the space's root document, so it can be changed offline.
 */
import { isId, type DeviceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';

/** A device stands for its person. */
export type ConfirmerChoice = DeviceId | 'majority';

const choiceKey = 'confirmer';
/** By device: the choice that it has last followed as the leader. Versions before 1.3 follow none. */
const followedMap = 'confirmerFollowed';

export function choiceIn({ root }: Document): ConfirmerChoice | undefined {
  const choice = root.get(choiceKey);
  const isValid = typeof choice === 'string' && (choice === 'majority' || isId(choice));
  return isValid ? (choice as ConfirmerChoice) : undefined;
}
export function setChoice({ root }: Document, choice: ConfirmerChoice): void {
  root.set(choiceKey, choice);
}

export const hasFollowed = (catalogue: Document, device: DeviceId): boolean =>
  catalogue.map(followedMap).get(device) === choiceIn(catalogue);
export function markFollowed(catalogue: Document, device: DeviceId): void {
  catalogue.map(followedMap).set(device, choiceIn(catalogue) ?? null);
}

export interface Confirmers {
  /** What was chosen, or else the default. Undefined if that is one person, who is not known here. */
  readonly choice: ConfirmerChoice | undefined;
  /** The devices that vote now, as far as this one knows. */
  readonly voters: readonly DeviceId[];
  /**
   * Why a choice is not in effect. `leader`: the deciding device has not seen it, or runs an older version.
   * `meeting`: the devices have yet to be online together.
   */
  readonly pending: 'leader' | 'meeting' | undefined;
}
