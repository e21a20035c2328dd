/**
 * Books a resource that has fewer places in its sheet than the Raft group has offered. The group never lowers
 * that number. So a request for any place counts the
 * owners first, under a lock that keeps other devices from counting at the same time.
 */
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';

const lockMs = 15_000;

/**
 * Like `client.book`, but never for more than `places` owners.
 * With `wait` it always counts first, and fails instead of being refused.
 */
export function bookWithinPlaces(
  client: RaftGroupClient,
  ifFull: 'refuse' | 'wait',
  ...[name, request, done]: Parameters<RaftGroupClient['book']>
): void {
  const { resource, places, place } = request;
  if (place !== 0 || (ifFull === 'refuse' && client.offered(resource) <= places)) {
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
    if (ifFull === 'wait' && owned.length >= places) {
      lock.release();
      done({ ok: false, reason: 'unavailable' });
      return;
    }
    // A request for an owned place is decided as taken.
    client.book(name, { ...request, place: owned.length < places ? 0 : Math.min(...owned) }, answer => {
      lock.release();
      done(answer);
    });
  });
}
