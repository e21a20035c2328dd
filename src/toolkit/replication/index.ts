/**
 * The library `peerloom/replication`: replicated key-value stores as pure cores. Begin with
 * README.md beside this file. Code in this repository imports the defining modules, never this file.
 */
export { QuorumStore } from './quorum/quorum-store.ts';
export { quorumPerRegion, quorumPresets } from './quorum/config.ts';
export type { Quorum, QuorumConfig } from './quorum/config.ts';
export type { CausalContext, QuorumRequest, QuorumEffect, QuorumOutcome } from './quorum/host.ts';
export { MemoryQuorumStorage } from './quorum/storage.ts';
export type { QuorumChange, StoredQuorum } from './quorum/storage.ts';
export type { Version } from './quorum/versions.ts';
export { estimateStaleness } from './quorum/staleness.ts';
export type { ReplicaDelays, Staleness } from './quorum/staleness.ts';

export { PrimaryBackup } from './primary-backup/primary-backup.ts';
export { ViewMaster } from './primary-backup/master.ts';
export type { MasterEffect } from './primary-backup/master.ts';
export type { MasterConfig, PrimaryBackupConfig } from './primary-backup/config.ts';
export type { ReplicaRequest, ReplicaEffect, ReplicaOutcome } from './primary-backup/host.ts';
export { MemoryReplicaStorage } from './primary-backup/storage.ts';
export type { Entry, ReplicaChange, StoredReplica, StoredView } from './primary-backup/storage.ts';
export type { ChainMember, Mode, ReplicaState, View } from './primary-backup/view.ts';

export type { Effect } from './outbox.ts';
export type { MemberId } from '../../consensus/member.ts';
export type { Clock } from '../../base/ports.ts';
