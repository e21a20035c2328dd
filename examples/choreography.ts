// A saga without an orchestrator: two spaces answer each other through their outboxes.
import { openSpace, type Space, type StoreTransaction } from 'peerloom/space';

const club = await openSpace({ folder: 'club', name: 'club', store: true });
const cabin = await openSpace({ folder: 'cabin', name: 'cabin', store: true });

/** Each message has its effect once, in one transaction with whatever it publishes in turn. */
function connect(from: Space, topic: string, to: Space, react: (tx: StoreTransaction, day: string) => void) {
  from.store.relay(topic, ({ id, body }, { signal }) =>
    to.store.transact(tx => tx.once(id) && react(tx, body as string), { signal }),
  );
}
connect(club, 'boat booked', cabin, (tx, day) => {
  const isFree = tx.get(day) === undefined;
  if (isFree) tx.put(day, 'Ana');
  tx.publish(isFree ? 'cabin booked' : 'cabin refused', day);
});
connect(cabin, 'cabin booked', club, (tx, day) => tx.put(day, 'Ana'));
connect(cabin, 'cabin refused', club, (tx, day) => tx.delete(day));

await cabin.store.transact(tx => tx.put('Sunday', 'Cleo'));
await club.store.transact(tx => {
  for (const day of ['Saturday', 'Sunday']) {
    tx.put(day, 'pending');
    tx.publish('boat booked', day);
  }
});
await new Promise<void>(resolve => {
  club.store.watch('', days => [...days.values()].includes('pending') || resolve());
});
console.log(JSON.stringify([...(await club.store.list())]));
// [["Saturday","Ana"]]

await Promise.all([club.close(), cabin.close()]);
