/** What the store needs of a Raft group. The simulator and the Lab supply their own. */
import type { Command, Result } from '../../consensus/machine/commands.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Answer, RaftGroupClient } from '../raft-group/client.ts';
import type { RaftGroup } from '../raft-group/raft-group.ts';

export interface StoreState {
  readonly machine: Machine;
  /** Changes with a takeover. Revisions, leases and log indexes mean something only within one. */
  readonly epochId: string;
  /** Sorts as epoch records rank. */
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

export function groupBackend(client: RaftGroupClient, group: () => RaftGroup | undefined): StoreBackend {
  return {
    state() {
      const { machine, epochId, rank, lacksStore } = group() ?? {};
      if (machine === undefined || epochId === undefined || rank === undefined) return undefined;
      return machine.index === 0 || lacksStore === true ? undefined : { machine, epochId, rank };
    },
    canDecide: () => group()?.view().decides === true,
    ask: (command, done) => client.ask(command, done),
    catchUp: done => client.catchUp(done),
  };
}
