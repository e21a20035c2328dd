/**
 * The view of a replica for the checkers that `sync` and `locks` share: one runs bare replicas, the other
 * whole runtimes.
 */
import type { Session } from '../../network.ts';
import type { AnyNode } from '../../node.ts';
import type { ReplicaProcess } from '../replica-process.ts';
import type { World } from '../world.ts';

export interface CheckedReplica extends Pick<
  ReplicaProcess,
  'replica' | 'mirrors' | 'alive' | 'seen' | 'confirmed' | 'seenKey' | 'changed'
> {
  readonly node: AnyNode;
  readonly session: Session | undefined;
}

export type CheckedWorld = Pick<World, 'plan' | 'documents' | 'ledger' | 'forked' | 'counts'>;
