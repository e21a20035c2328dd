/** A Raft member with a client of `space.store` on it, as a process of the generic world. */
import type { Clock, Random } from '../../base/ports.ts';
import type { Command, Result } from '../../consensus/machine/commands.ts';
import type { MemberId } from '../../consensus/member.ts';
import { Driver, type DriverEffect } from '../../consensus/raft/driver.ts';
import type { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import type { Answer } from '../../replica/group/client.ts';
import { groupTuningDefault } from '../../replica/group/config.ts';
import type { StoreBackend } from '../../replica/store/backend.ts';
import { StoreSession } from '../../replica/store/session.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import type { Device } from '../generic/device.ts';
import type { World } from '../generic/world.ts';

export type StoreWorld = World<StoreProcess, MemoryLogStorage>;
export type StoreDevice = Device<StoreProcess, MemoryLogStorage>;

/** One answer in this many is lost, as when a tab changes its seat or a client session expires. */
const lostAnswerOneIn = 40;
const snapshotEveryEntries = 100;

export class StoreProcess {
  readonly session: StoreSession;
  readonly transactor: Transactor;
  readonly #driver: Driver;
  readonly #waiting = new Map<string, (answer: Answer<never>) => void>();
  readonly #defer: (run: () => void) => void;

  constructor(world: StoreWorld, device: StoreDevice, random: Random) {
    const { tickMs, electionTicks } = groupTuningDefault;
    const config = { id: device.member, random, tickMs, electionTicks, snapshotEveryEntries };
    const clock: Clock = device.clock;
    const driver = new Driver(config, device.disk.stored(), clock.monotonicMs());
    const begin = (
      name: string | undefined,
      effects: readonly DriverEffect[],
      done: (answer: Answer<never>) => void,
    ): void => {
      if (name === undefined) done({ ok: false, reason: 'unavailable' });
      else this.#waiting.set(name, done);
      world.input(device, () => this.#answer(effects));
    };
    const backend: StoreBackend = {
      state: () => ({ machine: driver.machine, charterId: 'first', rank: '0' }),
      canDecide: () => driver.leaderId !== 0,
      ask(command: Command, done: (answer: Answer<Result>) => void) {
        const { request, effects } = driver.request(command);
        const isLost = !world.isCalm && random.below(lostAnswerOneIn) === 0;
        const name = request === undefined ? undefined : `request ${request}`;
        begin(name, effects, answer =>
          done(isLost && answer.ok ? { ok: false, reason: 'in-doubt' } : answer),
        );
      },
      catchUp(done) {
        const { read, effects } = driver.read();
        begin(read === undefined ? undefined : `read ${read}`, effects, done);
      },
    };
    this.#driver = driver;
    this.#defer = run => world.later(device, 0, run);
    this.session = new StoreSession(backend, clock);
    this.transactor = new Transactor(this.session);
  }

  get nextTickMs(): number {
    return this.#driver.nextTickMs;
  }
  /** Clients use `session` and `transactor` instead. */
  ask(): readonly DriverEffect[] {
    return [];
  }
  receive(from: MemberId, bytes: Uint8Array): readonly DriverEffect[] {
    return this.#answer(this.#driver.receive(from, bytes));
  }
  persisted(token: number): readonly DriverEffect[] {
    return this.#answer(this.#driver.persisted(token));
  }
  pass(nowMs: number): readonly DriverEffect[] {
    this.#defer(() => this.session.poll());
    return this.#answer(this.#driver.pass(nowMs));
  }

  /** As in a tab, callbacks run after the step that brought their answers. */
  #answer(effects: readonly DriverEffect[]): readonly DriverEffect[] {
    for (const effect of effects) {
      if (effect.type !== 'answered' && effect.type !== 'readable') continue;
      const name = effect.type === 'answered' ? `request ${effect.request}` : `read ${effect.read}`;
      const outcome =
        effect.type === 'answered' ? effect.outcome : ({ ok: true, result: undefined } as const);
      const done = this.#waiting.get(name);
      this.#waiting.delete(name);
      this.#defer(() => done?.(outcome.ok ? { ok: true, value: outcome.result as never } : outcome));
    }
    return effects;
  }
}
