// A trip booked across two spaces, the sailing club's and the cabin's: both places, or neither.
import { openSpace, type Space } from 'peerloom/space';

// No signaling server is named, so this device decides both spaces alone.
const club = await openSpace({ folder: 'club', name: 'club', store: true });
const cabin = await openSpace({ folder: 'cabin', name: 'cabin', store: true });

/** One place for each day. A reservation that nobody confirms ends after a minute. */
const calendar = ({ store }: Space) =>
  store.participant<{ day: string; who: string }>('days', {
    ttlMs: 60_000,
    try(tx, { day }) {
      if (tx.get(day) !== undefined) return false;
      tx.put(day, 'held');
      return true;
    },
    confirm: (tx, { day, who }) => tx.put(day, who),
    cancel: (tx, { day }) => tx.delete(day),
  });

// Every device that runs this line resumes trips that another has left unfinished.
const trips = club.store.tcc('trip', { boat: calendar(club), cabin: calendar(cabin) });

await cabin.store.transact(tx => tx.put('Sunday', 'Cleo'));
for (const day of ['Saturday', 'Sunday']) {
  await trips.start(`Ana on ${day}`, { day, who: 'Ana' });
  const trip = await trips.result(`Ana on ${day}`);
  console.log(day, trip?.status, (await club.store.get(day)) ?? 'free');
}
// Saturday completed Ana
// Sunday compensated free

await Promise.all([club.close(), cabin.close()]);
