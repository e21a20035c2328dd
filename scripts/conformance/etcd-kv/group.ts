/**
 * Three members that agree through Raft, as their only client sees them. Nothing is lost between
 * them, and their disks write at once.
 */
import { Drivers } from '../../../src/consensus/driver/drivers.testing.ts';
import type { Command, Result } from '../../../src/consensus/machine/commands.ts';
import type { Machine } from '../../../src/consensus/machine/machine.ts';
import { foundingLog, type Driver, type DriverEffect } from '../../../src/consensus/raft/driver.ts';
import type { StoredLog } from '../../../src/consensus/raft/log-storage.ts';

const ids = [1, 2, 3];
/** So few that a copy starts from a snapshot and not from the log alone. */
const snapshotEveryEntries = 8;

export class Group {
  readonly #drivers = new Drivers([], { snapshotEveryEntries });
  /** Of its members: how often they have been started from the disks of others. */
  readonly #life: number;
  readonly #leader: Driver;

  private constructor(stored: (id: number) => StoredLog, life: number) {
    this.#life = life;
    for (const id of ids) this.#drivers.start(id, stored(id), life);
    this.#leader = this.#drivers.elect();
  }
  static found(): Group {
    return new Group(() => foundingLog(ids), 0);
  }
  /** Another group, whose members start from what is on the disks of these. */
  copy(): Group {
    return new Group(id => this.#drivers.stored(id), this.#life + 1);
  }

  ask(command: Command): Result {
    const { request, effects } = this.#leader.request(command);
    const told = this.#await(effects, effect => effect.type === 'answered' && effect.request === request);
    if (told.type !== 'answered' || !told.outcome.ok) throw new Error(`no answer to ${command.type}`);
    return told.outcome.result;
  }
  /** All that was agreed on before this was called. */
  read(): Machine {
    const { read, effects } = this.#leader.read();
    this.#await(effects, effect => effect.type === 'readable' && effect.read === read);
    return this.#leader.machine;
  }
  #await(effects: readonly DriverEffect[], isIt: (effect: DriverEffect) => boolean): DriverEffect {
    const drivers = this.#drivers;
    drivers.do(this.#leader.id, effects);
    for (let tries = 0; tries < 100; tries++) {
      drivers.deliver();
      const found = drivers.told.splice(0).find(effect => effect.by === this.#leader.id && isIt(effect));
      if (found !== undefined) return found;
      drivers.pass(50);
    }
    throw new Error('the group does not answer');
  }
}
