/**
 * A device of the generic world that has one or more spaces open: for each a Raft member, and a
 * client of `space.store` on it. Every device votes in every space.
 */
import { concatBytes } from '../../base/bytes.ts';
import type { Random } from '../../base/ports.ts';
import type { EngineDriverEffect } from '../../consensus/driver/effects.ts';
import type { MemberId } from '../../consensus/member.ts';
import { Driver, raft, type DriverEffect } from '../../consensus/raft/driver.ts';
import type { LogChange } from '../../consensus/raft/log-change.ts';
import type { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import type { Answer } from '../../replica/raft-group/client.ts';
import { raftGroupTuningDefault } from '../../replica/raft-group/config.ts';
import type { StoreBackend } from '../../replica/store/backend.ts';
import { StoreSession } from '../../replica/store/session.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import type { Device } from '../generic/device.ts';
import type { Plan } from '../generic/plan.ts';
import type { WorldOptions } from '../generic/protocol.ts';
import { World } from '../generic/world.ts';

type Disk = readonly MemoryLogStorage[];
export type StoreWorld = World<StoreProcess, Disk>;
export type StoreDevice = Device<StoreProcess, Disk>;
type Effect = EngineDriverEffect<{ readonly space: number; readonly change: LogChange }>;
type Answered = (answer: Answer<never>) => void;

/** One answer in this many is lost, as when a tab changes its Raft member or a client session expires. */
const lostAnswerOneIn = 40;
const snapshotEveryEntries = 100;

/** `started` starts the clients of a device, in each of its lives. */
export function storeWorld(
  plan: Plan,
  spaces: number,
  options: WorldOptions,
  started: (device: StoreDevice) => void,
): StoreWorld {
  const members = Array.from({ length: plan.devices }, (_, index) => index + 1);
  const world: StoreWorld = new World<StoreProcess, Disk>(
    plan,
    {
      name: 'store',
      newDisk: () => Array.from({ length: spaces }, () => raft.founded(members)),
      start: (device, random) => new StoreProcess(world, device, random),
      write: ({ disk }, { space, change }) => raft.write(disk[space] as MemoryLogStorage, change),
      started,
    },
    options,
  );
  return world;
}

export class StoreProcess {
  readonly #world: StoreWorld;
  readonly #device: StoreDevice;
  readonly #drivers: readonly Driver[];
  readonly #transactors: readonly Transactor[];
  readonly #waiting = new Map<string, Answered>();

  constructor(world: StoreWorld, device: StoreDevice, random: Random) {
    const { tickMs, electionTicks } = raftGroupTuningDefault;
    const config = { id: device.member, random, tickMs, electionTicks, snapshotEveryEntries };
    const nowMs = device.clock.monotonicMs();
    this.#world = world;
    this.#device = device;
    this.#drivers = device.disk.map(log => new Driver(config, log.stored(), nowMs));
    this.#transactors = this.#drivers.map(
      (driver, space) =>
        new Transactor(new StoreSession(this.#backendOf(driver, space, random), device.clock), random),
    );
  }
  #backendOf(driver: Driver, space: number, random: Random): StoreBackend {
    const begin = (
      kind: string,
      number: number | undefined,
      effects: readonly DriverEffect[],
      done: Answered,
    ): void => {
      if (number === undefined) done({ ok: false, reason: 'unavailable' });
      else this.#waiting.set(`${space} ${kind} ${number}`, done);
      this.#world.input(this.#device, () => this.#effectsOf(space, effects));
    };
    return {
      state: () => ({ machine: driver.machine, epochId: `space${space}`, rank: '0' }),
      canDecide: () => driver.leaderId !== 0,
      ask: (command, done) => {
        const { request, effects } = driver.request(command);
        const isLost = !this.#world.isCalm && random.below(lostAnswerOneIn) === 0;
        begin('request', request, effects, answer =>
          done(isLost && answer.ok ? { ok: false, reason: 'in-doubt' } : answer),
        );
      },
      catchUp(done) {
        const { read, effects } = driver.read();
        begin('read', read, effects, done);
      },
    };
  }

  /** The client in one of the spaces. */
  in(space: number): Transactor {
    return this.#transactors[space] as Transactor;
  }
  get transactor(): Transactor {
    return this.in(0);
  }
  get session(): StoreSession {
    return this.transactor.session;
  }

  get nextTickMs(): number {
    return Math.min(...this.#drivers.map(({ nextTickMs }) => nextTickMs));
  }
  /** Clients use `in` instead. */
  ask(): readonly Effect[] {
    return [];
  }
  /** The first byte names the space. */
  receive(from: MemberId, bytes: Uint8Array): readonly Effect[] {
    const [space = 0] = bytes;
    return this.#effectsOf(space, this.#drivers[space]?.receive(from, bytes.subarray(1)) ?? []);
  }
  persisted(token: number): readonly Effect[] {
    const space = token % this.#drivers.length;
    return this.#effectsOf(
      space,
      this.#drivers[space]?.persisted((token - space) / this.#drivers.length) ?? [],
    );
  }
  pass(nowMs: number): readonly Effect[] {
    this.#world.later(this.#device, 0, () => {
      for (const { session } of this.#transactors) session.poll();
    });
    return this.#drivers.flatMap((driver, space) => this.#effectsOf(space, driver.pass(nowMs)));
  }

  #effectsOf(space: number, effects: readonly DriverEffect[]): readonly Effect[] {
    return effects.map((effect): Effect => {
      if (effect.type === 'send')
        return { ...effect, bytes: concatBytes(Uint8Array.of(space), effect.bytes) };
      if (effect.type === 'persist') {
        const changes = effect.changes.map(change => ({ space, change }));
        return { ...effect, changes, token: effect.token * this.#drivers.length + space };
      }
      if (effect.type === 'readable')
        this.#answer(`${space} read ${effect.read}`, { ok: true, value: undefined });
      else if (effect.type === 'answered') {
        const { request, outcome } = effect;
        this.#answer(
          `${space} request ${request}`,
          outcome.ok ? { ok: true, value: outcome.result } : outcome,
        );
      }
      return effect;
    });
  }
  /** As in a tab, a callback runs after the step that brought its answer. */
  #answer(name: string, answer: Answer<unknown>): void {
    const done = this.#waiting.get(name);
    this.#waiting.delete(name);
    this.#world.later(this.#device, 0, () => done?.(answer as Answer<never>));
  }
}
