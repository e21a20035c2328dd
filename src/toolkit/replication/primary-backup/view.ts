/**
 * Who serves, in which order, and how that changes when replicas fail and return. The states and
 * rules are those of 3FS, a file system on CRAQ (SPEC.md, PB2).
 */
import type { MemberId } from '../../../consensus/member.ts';

/** In the order in which they stand in a chain. */
export const replicaStates = [
  /** Has every committed write, and takes part in reads and writes. */
  'serving',
  /** Failed as the last one serving. Only it may start the chain again. */
  'last-serving',
  /** Receives new writes while it catches up. */
  'syncing',
  /** Alive and behind, and waiting for its turn to catch up. */
  'waiting',
  'offline',
] as const;
/** Whether a replica serves, catches up or is out. */
export type ReplicaState = (typeof replicaStates)[number];

/** What the master knows of a replica. `online`: alive, but its copy may lack something. */
export type Health = 'offline' | 'online' | 'up-to-date';

/** A replica and its state in a view. */
export interface ChainMember {
  readonly id: MemberId;
  readonly state: ReplicaState;
}

/** A numbered order of the replicas. */
export interface View {
  /** Rises with each change of the chain, and each restart of a replica. */
  readonly number: number;
  /** From head to tail. The head is the primary. */
  readonly chain: readonly ChainMember[];
}

export function nextChain(chain: readonly ChainMember[], healthOf: (id: MemberId) => Health): ChainMember[] {
  const wasComplete = ({ state }: ChainMember): boolean => state === 'serving' || state === 'last-serving';
  const isOffline = ({ id }: ChainMember): boolean => healthOf(id) === 'offline';
  const serves = (member: ChainMember): boolean =>
    wasComplete(member)
      ? !isOffline(member)
      : member.state === 'syncing' && healthOf(member.id) === 'up-to-date';
  const anyServes = chain.some(serves);
  const lastServing = anyServes ? undefined : chain.find(wasComplete);
  const syncing = anyServes
    ? chain.find(member => !serves(member) && healthOf(member.id) === 'online')
    : undefined;
  const stateOf = (member: ChainMember): ReplicaState => {
    if (serves(member)) return 'serving';
    if (isOffline(member)) return member === lastServing ? 'last-serving' : 'offline';
    return member === syncing ? 'syncing' : 'waiting';
  };
  const failed = anyServes
    ? chain.find(member => member.state === 'serving' && isOffline(member))
    : undefined;
  const rankOf = (member: ChainMember): number =>
    member === failed ? replicaStates.length : replicaStates.indexOf(stateOf(member));
  return chain
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(member => ({ id: member.id, state: stateOf(member) }));
}

/** How `PrimaryBackup` replicates writes and serves reads. */
export type Mode = 'async' | 'sync' | 'chain' | 'craq';
export const modes: readonly Mode[] = ['async', 'sync', 'chain', 'craq'];
export const isChained = (mode: Mode): boolean => mode === 'chain' || mode === 'craq';

/** What a view means for one replica. */
export interface Role {
  readonly state: ReplicaState;
  /** Orders the writes. Undefined while nobody serves. */
  readonly head: MemberId | undefined;
  /** Answers reads that a replica cannot answer itself: the tail of a chain, or else the primary. */
  readonly reader: MemberId | undefined;
  /** Sends writes to this replica. */
  readonly upstream: MemberId | undefined;
  /** This replica sends writes to them. */
  readonly downstream: readonly MemberId[];
}

export function roleIn({ chain }: View, id: MemberId, mode: Mode): Role {
  const idsIn = (wanted: ReplicaState) =>
    chain.filter(({ state }) => state === wanted).map(member => member.id);
  const serving = idsIn('serving');
  const path = [...serving, ...idsIn('syncing')];
  const at = path.indexOf(id);
  const [head] = serving;
  const state = chain.find(member => member.id === id)?.state ?? 'offline';
  if (at < 0 || isChained(mode)) {
    const reader = isChained(mode) ? serving.at(-1) : head;
    return {
      state,
      head,
      reader,
      upstream: path[at - 1],
      downstream: at < 0 ? [] : path.slice(at + 1, at + 2),
    };
  }
  return {
    state,
    head,
    reader: head,
    upstream: at > 0 ? head : undefined,
    downstream: at > 0 ? [] : path.slice(1),
  };
}
