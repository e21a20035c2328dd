/** Clients of the store on real groups in virtual time, of this version or of a released one. */
import { releasedUrl } from '../../../e2e/released/unpack.ts';
import { SeededRandom } from '../../base/random.ts';
import { ClientTransaction } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { RaftGroup } from '../raft-group/raft-group.ts';
import { Groups, stepMs, type Tab } from '../raft-group/groups.testing.ts';
import { withCurrentNames } from '../raft-group/released.testing.ts';
import { groupBackend } from './backend.ts';
import { acquireLock, type LockLease } from './lock.ts';
import type { Done, StoreOutcome } from './outcome.ts';
import { orchestrate, startSaga, tccSteps } from './saga.ts';
import { StoreSession, type ReadConsistency } from './session.ts';
import { StoreTransaction } from './transaction.ts';
import { Transactor, type TransactConfig } from './transactor.ts';

export const current = {
  Group: RaftGroup,
  StoreSession,
  Transactor,
  acquireLock,
  orchestrate,
  startSaga,
  tccSteps,
};
const releasedModule = await import(/* @vite-ignore */ releasedUrl('c81ba9bf', 'store.mjs'));
export const released: typeof current = { ...releasedModule, Group: withCurrentNames(releasedModule.Group) };

export class Client {
  readonly session: StoreSession;
  readonly transactor: Transactor;
  readonly version: typeof current;
  readonly #world: Groups;

  constructor(tab: Tab, version = current) {
    this.version = version;
    const { world } = tab;
    const clock = { monotonicMs: () => world.nowMs, wallMs: () => world.nowMs };
    this.#world = world;
    const backend = groupBackend(tab.client, () => tab.group);
    // The released session reads the epoch id under its old name.
    const state = () => {
      const now = backend.state();
      return now && { ...now, charterId: now.epochId };
    };
    this.session = new version.StoreSession(version === released ? { ...backend, state } : backend, clock);
    this.transactor = new version.Transactor(this.session, new SeededRandom(tab.index));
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
    const outcome = this.wait<LockLease>(done => this.version.acquireLock(this.session, name, 2000, done));
    if (!outcome.ok) throw new Error(outcome.reason);
    return outcome.value;
  }
}

/** Ana decides alone: two tabs of one other device never make three voters. */
export async function oneDecider(versions: readonly (typeof current)[] = []) {
  const world = new Groups();
  const groupAt = (at: number) => ({ Group: (versions[at] ?? current).Group });
  const tabs = [
    await world.add({ isFounder: true, ...groupAt(0) }),
    await world.add({ device: 1, ...groupAt(1) }),
    await world.add({ device: 1, tabIndex: 1, ...groupAt(2) }),
  ];
  world.until(() => tabs.every(({ group }) => group.view().decides));
  return {
    world,
    tabs: tabs as [Tab, Tab, Tab],
    clients: tabs.map((tab, at) => new Client(tab, versions[at])) as [Client, Client, Client],
  };
}
