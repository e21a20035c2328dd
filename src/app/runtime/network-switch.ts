/** A tab's network switch outlives a reload. Otherwise a reload would heal a partition unasked. */
import type { SpaceId } from '../../base/ids.ts';

const keyOf = (spaceId: SpaceId): string => `peerloom/off/${spaceId}`;

export function isSwitchedOff(spaceId: SpaceId): boolean {
  try {
    return sessionStorage.getItem(keyOf(spaceId)) !== null;
  } catch {
    // The browser has no storage, so no switch was stored.
    return false;
  }
}

export function storeSwitch(spaceId: SpaceId, isOn: boolean): void {
  try {
    if (isOn) sessionStorage.removeItem(keyOf(spaceId));
    else sessionStorage.setItem(keyOf(spaceId), '');
  } catch {
    // Without storage, the switch lasts until a reload.
  }
}
