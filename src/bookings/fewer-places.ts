/**
 * Books a resource that has fewer places in its sheet than the group has offered. The group never
 * lowers that number, and released members would refuse a command that does. So a request for any
 * place counts the owners first, under a lock that keeps other devices from counting at the same time.
 */
import type { GroupClient } from '../replica/group/client.ts';

const lockMs = 15_000;

/** Like `client.book`, but never for more than `places` owners. */
export function bookWithinPlaces(
  client: GroupClient,
  ...[name, request, done]: Parameters<GroupClient['book']>
): void {
  const { resource, places, place } = request;
  if (place !== 0 || client.offered(resource) <= places) {
    client.book(name, request, done);
    return;
  }
  client.lock(`peerloom/places/${resource}`, lockMs, locked => {
    if (!locked.ok || locked.value.type !== 'acquired') {
      done({ ok: false, reason: 'unavailable' });
      return;
    }
    const { lock } = locked.value;
    const owned = [...client.owners(resource).keys()];
    // A request for an owned place is decided as taken.
    client.book(name, { ...request, place: owned.length < places ? 0 : Math.min(...owned) }, answer => {
      lock.release();
      done(answer);
    });
  });
}
