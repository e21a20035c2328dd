/**
 * Orchestrated sagas and try-confirm-cancel across three spaces. The first holds the sagas, and each
 * trip needs a place in both others. Every device orchestrates.
 */
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { BarrierPhase } from '../../replica/store/barrier.ts';
import { systemPrefix } from '../../replica/store/keys.ts';
import { expireReservations, participate, type Resource } from '../../replica/store/participant.ts';
import {
  orchestrate,
  sagasIn,
  startSaga,
  tccSteps,
  type SagaPlan,
  type StepAction,
} from '../../replica/store/saga.ts';
import { hasEnded, type SagaRecord } from '../../replica/store/saga-state.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { storedIn } from '../../replica/store/watch.ts';
import { must } from '../checker.ts';
import type { Plan } from '../generic/plan.ts';
import { fromSeeds, planned, type Scenario } from '../scenario.ts';
import { storeWorld, type StoreDevice } from './process.ts';
import { add, pickTripPlan, hasPlace, leaseMs, places, readAll, Trips } from './trips.ts';

const invariant = 'all is done, all is undone, or the saga has visibly failed';
const [home, boat, cabin] = [0, 1, 2];
const reservedForMs = 8000;
const isSoldOut = (space: number, trip: number): boolean => trip % 7 === space;

function runTrips(plan: Plan, kind: 'saga' | 'tcc', trace?: (line: string) => void) {
  const resourceIn = (space: number): Resource =>
    places(trip => isSoldOut(space, trip), kind === 'tcc' ? reservedForMs : undefined);
  /** By space and trip: when its first try was called, and whether its cancel was acknowledged. */
  const triedAtMs = new Map<string, number>();
  const cancelled = new Set<string>();
  const mailed = new Set<number>();
  const remote =
    (
      device: StoreDevice,
      space: number,
      run: (tx: StoreTransaction, key: string, trip: number) => boolean,
    ): StepAction =>
    ({ key, saga }, done) =>
      trips.call(
        device,
        space,
        tx => run(tx, key, Number(saga.input)),
        isAccepted => {
          world.say(
            device,
            () => `trip ${Number(saga.input)}, ${saga.status} step ${saga.step}: ${String(isAccepted)}`,
          );
          done(
            isAccepted === true
              ? { type: 'done', result: null }
              : { type: isAccepted === false ? 'refused' : 'error', message: 'no' },
          );
        },
      );
  const phaseIn =
    (device: StoreDevice, space: number, phase: BarrierPhase): StepAction =>
    (call, done) => {
      const trip = Number(call.saga.input);
      const name = `${space}/${trip}`;
      if (phase === 'try' && !triedAtMs.has(name)) triedAtMs.set(name, world.nowMs);
      const isInOrder =
        phase !== 'cancel' ||
        space === cabin ||
        !triedAtMs.has(`${cabin}/${trip}`) ||
        cancelled.has(`${cabin}/${trip}`);
      must(isInOrder, 'steps are undone last first', () => `trip ${trip}`);
      remote(device, space, (tx, id, input) =>
        participate(tx, 'places', resourceIn(space), { id, phase, input }),
      )(call, answer => {
        if (phase === 'cancel' && answer.type === 'done') cancelled.add(name);
        if (phase === 'confirm' && answer.type === 'refused') {
          counts.expired++;
          const ageMs = world.nowMs - (triedAtMs.get(name) ?? 0);
          must(
            ageMs > 0.99 * reservedForMs,
            'a confirm within its time is accepted',
            () => `trip ${trip} after ${ageMs} ms`,
          );
        }
        done(answer);
      });
    };
  const stepsOn = (device: StoreDevice): SagaPlan['steps'] =>
    kind === 'tcc'
      ? tccSteps([boat, cabin].map(String), (space, phase, ...rest) =>
          phaseIn(device, Number(space), phase)(...rest),
        )
      : [
          ...[boat, cabin].map(space => ({
            name: `book ${space}`,
            run: phaseIn(device, space, 'try'),
            undo: phaseIn(device, space, 'cancel'),
          })),
          { name: 'pay', pivot: true, run: remote(device, home, pay) },
          { name: 'mail', run: remote(device, home, (_, __, trip) => mailed.add(trip).has(trip)) },
        ];
  const world = storeWorld(plan, 3, { trace }, device => {
    const { process } = device;
    if (process === undefined) return;
    orchestrate(process.transactor, {
      name: 'trip',
      steps: stepsOn(device),
      attempts: 2 + (Number(plan.seed) % 4),
      ttlMs: leaseMs,
    });
    for (const space of kind === 'tcc' ? [boat, cabin] : [])
      expireReservations(process.in(space), 'places', resourceIn(space), { ttlMs: leaseMs });
    // Every other record lacks its steps' names, as those of earlier versions do.
    const names = stepsOn(device).map(({ name }) => name);
    trips.start(device, (tx, trip) =>
      startSaga(tx, 'trip', String(trip), trip, trip % 2 === 0 ? names : undefined),
    );
  });
  const trips = new Trips(world);
  const counts = Object.assign(trips.counts, { completed: 0, compensated: 0, failed: 0, expired: 0 });
  const isReserved = (machine: Machine): boolean =>
    storedIn(machine, prefixRange(systemPrefix('reservation', 'places'))).size > 0;
  return world.outcomeOf(() => {
    world.run(plan.safetyMs);
    const machines = trips.settle(all =>
      all.every(
        machine =>
          [...sagasIn(machine, 'trip').values()].every(hasEnded) && !(kind === 'tcc' && isReserved(machine)),
      ),
    );
    const sagas = machines.flatMap(machine => [...sagasIn(machine, 'trip').values()]);
    for (const { status } of sagas) counts[status as 'completed' | 'compensated' | 'failed']++;
    audit(kind, sagas, machines, mailed);
  }, counts);
}

function pay(tx: StoreTransaction, key: string, trip: number): boolean {
  if (isSoldOut(home, trip)) return false;
  if (tx.once(key)) add(tx, `tried/${trip}`, 1);
  return true;
}

function audit(
  kind: 'saga' | 'tcc',
  sagas: readonly SagaRecord[],
  machines: readonly Machine[],
  mailed: ReadonlySet<number>,
): void {
  const spaces = machines.map(readAll);
  for (const { status, input } of sagas) {
    const trip = Number(input);
    const effects = (kind === 'tcc' ? spaces.slice(boat) : spaces).map(data => hasPlace(data, trip));
    if (kind === 'saga') effects.push(mailed.has(trip));
    const isWhole = status === 'failed' || effects.every(isDone => isDone === (status === 'completed'));
    must(isWhole, invariant, () => `trip ${trip} is ${status}, with the effects ${effects.join()}`);
  }
  for (const data of spaces.slice(boat)) {
    const held = sagas.filter(({ input }) => hasPlace(data, Number(input))).length;
    must(Number(data.get('taken') ?? 0) === held, 'totals are constant', () => `${held} trips have a place`);
  }
}

const needs = {
  ...fromSeeds(0, 'messages'),
  ...fromSeeds(5, 'completed', 'compensated', 'timeouts', 'lateCalls', 'faults'),
};

export const sagaScenarios: readonly Scenario[] = [
  {
    name: 'saga',
    plays: 'sagas with compensations and a pivot across three spaces, with lost answers and late calls',
    invariant,
    needs: { ...needs, ...fromSeeds(50, 'failed') },
    swarm: { seeds: 12, minutes: 2 },
    ...planned(pickTripPlan, (plan, trace) => runTrips(plan, 'saga', trace)),
  },
  {
    name: 'tcc',
    plays: 'try-confirm-cancel in the same world, with reservations that expire',
    invariant,
    needs: { ...needs, ...fromSeeds(50, 'expired') },
    swarm: { seeds: 12, minutes: 2 },
    ...planned(pickTripPlan, (plan, trace) => runTrips(plan, 'tcc', trace)),
  },
];
