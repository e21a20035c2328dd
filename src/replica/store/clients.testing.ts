/** Clients of the store on real groups in virtual time. */
import { SeededRandom } from '../../base/random.ts';
import { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { Groups, stepMs, type Tab } from '../../sim/raft-group/groups.ts';
import { groupBackend } from './backend.ts';
import { acquireLock, type LockLease } from './lock.ts';
import type { Done, StoreOutcome } from './outcome.ts';
import { StoreSession, type ReadConsistency } from './session.ts';
import { StoreTransaction } from './transaction.ts';
import { Transactor, type TransactConfig } from './transactor.ts';

export class Client {
  readonly session: StoreSession;
  readonly transactor: Transactor;
  readonly #world: Groups;

  constructor(tab: Tab) {
    const { world } = tab;
    const clock = { monotonicMs: () => world.nowMs, wallMs: () => world.nowMs };
    this.#world = world;
    const backend = groupBackend(tab.client, () => tab.group);
    this.session = new StoreSession(backend, clock);
    this.transactor = new Transactor(this.session, new SeededRandom(tab.index));
    const { group } = tab;
    const poll = (): void => {
      if (!tab.isUp || tab.group !== group) return;
      this.session.poll();
      world.at(stepMs, poll);
    };
    poll();
  }
  wait<T>(start: (done: Done<T>) => unknown): StoreOutcome<T> {
    let outcome: StoreOutcome<T> | undefined;
    start(ended => (outcome = ended));
    this.#world.until(() => outcome !== undefined);
    return outcome!;
  }
  transact<T>(run: (tx: StoreTransaction) => T, config: TransactConfig = {}): StoreOutcome<T> {
    return this.wait<T>(done => this.transactor.transact(run, config, done));
  }
  keys(consistency: ReadConsistency = 'linearizable') {
    const read = (machine: Machine) =>
      StoreTransaction.run(new ClientTransaction(machine, 'snapshot'), tx => tx.list());
    return this.wait(done =>
      this.session.read(consistency, ({ machine }) => [...read(machine).keys()], done),
    );
  }
  lock(name: string): LockLease {
    const outcome = this.wait<LockLease>(done => acquireLock(this.session, name, 2000, done));
    if (!outcome.ok) throw new Error(outcome.reason);
    return outcome.value;
  }
}

/** Ana decides alone: two tabs of one other device never make three voters. */
export async function oneDecider() {
  const world = new Groups();
  const tabs = [
    await world.add({ isFounder: true }),
    await world.add({ device: 1 }),
    await world.add({ device: 1, tabIndex: 1 }),
  ];
  world.until(() => tabs.every(({ group }) => group.view().decides));
  return {
    world,
    tabs: tabs as [Tab, Tab, Tab],
    clients: tabs.map(tab => new Client(tab)) as [Client, Client, Client],
  };
}
