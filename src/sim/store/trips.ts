/** What the scenarios across spaces share: trips that need a place in other spaces, and calls that go wrong. */
import type { SeededRandom } from '../../base/random.ts';
import { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Value } from '../../crdt/value.ts';
import type { Resource } from '../../replica/store/participant.ts';
import { StoreTransaction } from '../../replica/store/transaction.ts';
import { must } from '../checker.ts';
import { generatePlan, type Plan } from '../generic/plan.ts';
import type { StoreDevice, StoreWorld } from './process.ts';

export const leaseMs = 2000;
const callTimeoutMs = 3000;
const settledWithinMs = 600_000;

export const pickTripPlan = (seed: string, minutes: number): Plan =>
  generatePlan(seed, minutes, { devices: 3 });

export const add = (tx: StoreTransaction, key: string, amount: number): void =>
  tx.put(key, Number(tx.get(key) ?? 0) + amount);
export const readAll = (machine: Machine): Map<string, Value> =>
  StoreTransaction.run(new ClientTransaction(machine, 'snapshot'), tx => tx.list());

/** The input is a trip's number. Every effect counts itself, so that one that happens twice shows. */
export function places(isSoldOut: (trip: number) => boolean, ttlMs?: number): Resource<number> {
  return {
    ttlMs,
    try(tx, trip) {
      if (isSoldOut(trip)) return false;
      add(tx, 'taken', 1);
      add(tx, `tried/${trip}`, 1);
      return true;
    },
    confirm: (tx, trip) => add(tx, `confirmed/${trip}`, 1),
    cancel(tx, trip) {
      add(tx, 'taken', -1);
      add(tx, `cancelled/${trip}`, 1);
    },
  };
}

/** Whether a trip has its place. Checks that none of its effects happened twice. */
export function hasPlace(data: ReadonlyMap<string, Value>, trip: number): boolean {
  const [tried = 0, confirmed = 0, cancelled = 0] = ['tried', 'confirmed', 'cancelled'].map(effect =>
    Number(data.get(`${effect}/${trip}`) ?? 0),
  );
  const counts = (): string => `trip ${trip}: tried ${tried}, confirmed ${confirmed}, cancelled ${cancelled}`;
  must(tried <= 1 && confirmed + cancelled <= tried, 'each effect happens once', counts);
  return tried > cancelled;
}

export class Trips {
  /** Trips are numbered from 0. Some of these were never stored. */
  begun = 0;
  readonly counts = { timeouts: 0, lateCalls: 0 };
  readonly #world: StoreWorld;
  readonly #random: SeededRandom;

  constructor(world: StoreWorld) {
    this.#world = world;
    this.#random = world.random.split('trips');
  }

  /** Begins trips in the first space, for this life of the device. */
  start(device: StoreDevice, begin: (tx: StoreTransaction, trip: number) => void): void {
    this.#world.later(device, this.#random.below(20_000), () => {
      if (this.#world.isCalm) return;
      const trip = this.begun++;
      device.process?.transactor.transact(
        tx => begin(tx, trip),
        {},
        () => this.start(device, begin),
      );
    });
  }

  /**
   * Runs a transaction in another space, as a remote call would. It may arrive long after its caller
   * has given up or crashed. `done` gets undefined if the outcome is unknown.
   */
  call<T>(
    from: StoreDevice,
    space: number,
    run: (tx: StoreTransaction) => T,
    done: (value: T | undefined) => void,
  ): void {
    const world = this.#world;
    let isAnswered = false;
    const answer = (value: T | undefined): void => {
      if (isAnswered) return;
      isAnswered = true;
      if (value === undefined) this.counts.timeouts++;
      done(value);
    };
    const { life } = from;
    const isLate = !world.isCalm && this.#random.below(6) === 0;
    if (isLate) this.counts.lateCalls++;
    world.later(from, callTimeoutMs, () => answer(undefined));
    world.schedule(isLate ? this.#random.below(10 * callTimeoutMs) : 0, () => {
      const to = isLate ? (world.devices[this.#random.below(world.devices.length)] ?? from) : from;
      world.later(to, 0, () =>
        to.process?.in(space).transact(run, {}, outcome => {
          if (from.life === life) world.later(from, 0, () => answer(outcome.ok ? outcome.value : undefined));
        }),
      );
    });
  }

  /** Heals the world and runs it until `isSettled` has held for longer than any call is late. */
  settle(isSettled: (machines: readonly Machine[]) => boolean): readonly Machine[] {
    const world = this.#world;
    const [device] = world.devices;
    world.heal();
    const [healedMs, lateUntilMs] = [world.nowMs, world.nowMs + 11 * callTimeoutMs];
    let settledSinceMs = healedMs;
    for (;;) {
      world.run(world.nowMs + 1000);
      const machines =
        device?.disk.flatMap((_, space) => device.process?.in(space).session.state?.machine ?? []) ?? [];
      if (!isSettled(machines)) settledSinceMs = world.nowMs;
      else if (world.nowMs > Math.max(lateUntilMs, settledSinceMs + 3000)) return machines;
      must(world.nowMs < healedMs + settledWithinMs, 'everything ends after healing', () => 'work is left');
    }
  }
}
