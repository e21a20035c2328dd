/** What the store needs of a group. The simulator and the Lab supply their own. */
import type { Command, Result } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Answer, GroupClient } from '../raft-group/client.ts';
import type { Group } from '../raft-group/raft-group.ts';

export interface StoreState {
  readonly machine: Machine;
  /** Changes with a takeover. Revisions, leases and log indexes mean something only within one. */
  readonly charterId: string;
  /** Sorts as charters rank. */
  readonly rank: string;
}

export interface StoreBackend {
  /** Undefined while this member has no state. */
  state(): StoreState | undefined;
  /** Whether a majority seems reachable. A command that is sent without one would be in doubt. */
  canDecide(): boolean;
  ask(command: Command, done: (answer: Answer<Result>) => void): void;
  /** ReadIndex. */
  catchUp(done: (answer: Answer<undefined>) => void): void;
}

export function groupBackend(client: GroupClient, group: () => Group | undefined): StoreBackend {
  return {
    state() {
      const { machine, charterId, rank } = group() ?? {};
      if (machine === undefined || charterId === undefined || rank === undefined) return undefined;
      return machine.index === 0 ? undefined : { machine, charterId, rank };
    },
    canDecide: () => group()?.view().decides === true,
    ask: (command, done) => client.ask(command, done),
    catchUp: done => client.catchUp(done),
  };
}
