/**
 * A saga without an orchestrator: two spaces answer each other through their outboxes. The first
 * books a boat and asks the second for a cabin; if that is refused, it gives the boat back.
 */
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import { relay } from '../../replica/store/outbox.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { storedIn } from '../../replica/store/watch.ts';
import { must } from '../checker.ts';
import type { Plan } from '../generic/plan.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { storeWorld } from './process.ts';
import { add, pickTripPlan, hasPlace, leaseMs, places, readAll, Trips } from './trips.ts';

const invariant = 'all is done or all is undone';
const boats = places(() => false);
const cabins = places(trip => trip % 4 === 0);

type TripEvent = readonly [type: 'created' | 'boat booked' | 'cabin booked' | 'cabin refused', trip: number];

/** Each space numbers what it publishes, so that the other can tell a gap or a wrong order. */
function publish(tx: StoreTransaction, ...event: TripEvent): void {
  add(tx, 'published', 1);
  tx.publish('events', [...event, Number(tx.get('published'))]);
}
function react(tx: StoreTransaction, body: Value): void {
  const [type, trip, number] = body as readonly [...TripEvent, number];
  add(tx, 'received', 1);
  if (tx.get('received') !== number) tx.put('out of order', number);
  if (type === 'boat booked') publish(tx, cabins.try(tx, trip) ? 'cabin booked' : 'cabin refused', trip);
  else if (type === 'cabin booked') boats.confirm?.(tx, trip);
  else if (type === 'cabin refused') boats.cancel(tx, trip);
}

function runChoreography(plan: Plan, trace?: (line: string) => void) {
  const world = storeWorld(plan, 2, { trace }, device => {
    const { process } = device;
    if (process === undefined) return;
    for (const space of [0, 1])
      relay(process.in(space), 'events', leaseMs, ({ id, body }, _, done) => {
        const receive = (tx: StoreTransaction): boolean => {
          const isNew = tx.once(id);
          if (isNew) react(tx, body);
          return isNew;
        };
        trips.call(device, 1 - space, receive, isNew => {
          world.say(device, () => `${id} ${JSON.stringify(body)}: ${String(isNew)}`);
          if (isNew === false) counts.duplicates++;
          done(isNew !== undefined);
        });
      });
    trips.start(device, (tx, trip) => {
      boats.try(tx, trip);
      publish(tx, 'created', trip);
      publish(tx, 'boat booked', trip);
    });
  });
  const trips = new Trips(world);
  const counts = Object.assign(trips.counts, { completed: 0, compensated: 0, duplicates: 0 });
  return world.outcomeOf(() => {
    world.run(plan.safetyMs);
    const spaces = trips
      .settle(all => all.every(machine => storedIn(machine, prefixRange('store/outbox/')).size === 0))
      .map(readAll);
    for (const [space, data] of spaces.entries()) {
      const [published, received] = [spaces[1 - space]?.get('published'), data.get('received')];
      must(
        published === received,
        'each message has its effect once',
        () => `${Number(received)} of ${Number(published)}`,
      );
      must(
        !data.has('out of order'),
        'messages arrive in order',
        () => `not number ${Number(data.get('out of order'))}`,
      );
    }
    for (let trip = 0; trip < trips.begun; trip++) {
      const [hasBoat, hasCabin] = spaces.map(data => hasPlace(data, trip));
      must(
        hasBoat === hasCabin,
        invariant,
        () => `trip ${trip} has only a ${hasBoat === true ? 'boat' : 'cabin'}`,
      );
      if (spaces[0]?.has(`tried/${trip}`) === true) counts[hasBoat === true ? 'completed' : 'compensated']++;
    }
    for (const data of spaces)
      must(
        (data.get('taken') ?? 0) === counts.completed,
        'totals are constant',
        () => `${counts.completed} trips have a place`,
      );
  }, counts);
}

export const choreographyScenario: Scenario = {
  name: 'choreography',
  plays: 'a saga on two outboxes that answer each other, with lost answers and late calls',
  invariant,
  needs: { ...fromSeeds(0, 'messages'), ...fromSeeds(5, 'completed', 'compensated', 'duplicates', 'faults') },
  swarm: { seeds: 12, minutes: 2 },
  ...planned(pickTripPlan, runChoreography),
};
