/**
 * Offline sign-up: whether devices hold some of a sheet's tickets, and how an organiser releases them
 * (BOOK4). A held ticket is a place that a device has booked ahead, so that it can assign it while offline.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { Document } from '../../crdt/document/document.ts';

/** True unless it was turned off, as for the sheets of earlier versions. */
export const hasOfflineSignUp = (document: Document): boolean => document.root.get('offlineSignUp') !== false;

/** True in a sheet with a guest link. Its tickets are handed back, or guests would be refused while some are left. */
export const hasGuestsKey = 'hasGuests' satisfies StoredKey<'bookings'>;

export const mayHoldTickets = (document: Document): boolean =>
  hasOfflineSignUp(document) && document.root.get(hasGuestsKey) !== true;

export function setOfflineSignUp(document: Document, isOn: boolean): void {
  if (hasOfflineSignUp(document) !== isOn) document.root.set('offlineSignUp', isOn);
}

/** Any member then cancels those of `tickets` that the sheet still has no request for. */
export function releaseTickets(document: Document, tickets: readonly string[]): void {
  for (const name of tickets) document.map('releasedTickets').set(name, true);
}

export const releasedTickets = (document: Document): readonly string[] =>
  document.map('releasedTickets').keys();
