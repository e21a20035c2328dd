/** Both replication engines as protocols of the generic world, for scenarios, tests, benchmarks and the Lab. */
import type { MemberId } from '../../consensus/member.ts';
import type { PrimaryBackupConfig } from '../../toolkit/replication/primary-backup/config.ts';
import type { ReplicaRequest, ReplicaEffect } from '../../toolkit/replication/primary-backup/host.ts';
import { ViewMaster, type MasterEffect } from '../../toolkit/replication/primary-backup/master.ts';
import { PrimaryBackup } from '../../toolkit/replication/primary-backup/primary-backup.ts';
import { MemoryReplicaStorage, type StoredView } from '../../toolkit/replication/primary-backup/storage.ts';
import type { View } from '../../toolkit/replication/primary-backup/view.ts';
import type { QuorumConfig } from '../../toolkit/replication/quorum/config.ts';
import { QuorumStore } from '../../toolkit/replication/quorum/quorum-store.ts';
import { MemoryQuorumStorage } from '../../toolkit/replication/quorum/storage.ts';
import type { Protocol } from '../generic/protocol.ts';
import type { World } from '../generic/world.ts';

export const membersUpTo = (count: number): MemberId[] => Array.from({ length: count }, (_, at) => at + 1);

export type QuorumWorld = World<QuorumStore, MemoryQuorumStorage>;
export type QuorumSetup = Omit<QuorumConfig, 'id' | 'clock'>;

export function quorumProtocol(setup: QuorumSetup): Protocol<QuorumStore, MemoryQuorumStorage> {
  return {
    name: 'quorum',
    newDisk: () => new MemoryQuorumStorage(),
    start: ({ member, clock, disk }) => new QuorumStore({ ...setup, id: member, clock }, disk),
    write: ({ disk }, change) => disk.change(change),
  };
}

type GroupEffects = readonly (ReplicaEffect | MasterEffect)[];

/** A replica or the master. */
export interface GroupProcess {
  readonly view: View;
  readonly isServing?: boolean;
  readonly nextTickMs: number;
  ask(request: number, ask: ReplicaRequest): GroupEffects;
  receive(from: MemberId, bytes: Uint8Array): GroupEffects;
  persisted(token: number): GroupEffects;
  pass(): GroupEffects;
}
export class GroupDisk extends MemoryReplicaStorage {
  /** Only on the master's. */
  view: StoredView | undefined = undefined;
}
export type PrimaryBackupWorld = World<GroupProcess, GroupDisk>;
export type GroupSetup = Omit<PrimaryBackupConfig, 'id' | 'clock' | 'master' | 'replicas'>;

class Master extends ViewMaster {
  ask(): never {
    throw new Error('the master takes no requests');
  }
}

/** The world needs `count + 1` devices: the replicas from head to tail, then the master. */
export function primaryBackupProtocol(count: number, setup: GroupSetup): Protocol<GroupProcess, GroupDisk> {
  const group = { ...setup, replicas: membersUpTo(count), master: count + 1 };
  return {
    name: 'primary-backup',
    newDisk: () => new GroupDisk(),
    start: ({ member, clock, disk }) =>
      member === group.master
        ? new Master({ ...group, clock }, disk.view)
        : new PrimaryBackup({ ...group, id: member, clock }, disk),
    write({ disk }, change) {
      if ('type' in change) disk.change(change);
      else disk.view = change;
    },
  };
}
