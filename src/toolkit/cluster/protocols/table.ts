/**
 * The table of the protocols that a cluster can run. A new protocol needs a line here and one in `Stores`.
 */
import type { EngineKind } from '../../../consensus/driver/driver.ts';
import { multiPaxos } from '../../../consensus/multi-paxos/driver.ts';
import { MemorySlots } from '../../../consensus/multi-paxos/slots.ts';
import { pbft } from '../../../consensus/pbft/driver.ts';
import { PbftLog } from '../../../consensus/pbft/log.ts';
import { raft } from '../../../consensus/raft/driver.ts';
import { MemoryLogStorage } from '../../../consensus/raft/log-storage.ts';
import { MemoryChain } from '../../../consensus/tendermint/chain.ts';
import { tendermint } from '../../../consensus/tendermint/driver.ts';
import { zab } from '../../../consensus/zab/driver.ts';
import { History } from '../../../consensus/zab/history.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import type { ConsensusStore, ProtocolName, Stores } from '../api.ts';
import { decisionFormat } from '../disk/decision-format.ts';
import type { Running } from '../handle.ts';
import type { Host } from '../host.ts';
import { commitStore } from './commit.ts';
import { casPaxos, replicatedLog, type LogDriver } from './consensus.ts';
import { primaryBackup, quorumStore } from './replication.ts';

const hash = (bytes: Uint8Array): Uint8Array => nobleCrypto.sha256(bytes);

/** Members compare the digests of their snapshots, so this is part of the protocol. */
const byzantineSnapshotEvery = 1000;

function logFormat<Change, Saved, Disk extends { stored(): Saved }>(
  host: Host,
  kind: EngineKind<Change, Disk, unknown>,
  disks: { restored(saved: Saved): Disk },
  compactedTo: (disk: Disk) => number,
) {
  return {
    restore: (saved: Saved | undefined) => (saved ? disks.restored(saved) : kind.founded(host.members)),
    apply: (disk: Disk, change: Change) => kind.write(disk, change),
    save: (disk: Disk) => disk.stored(),
    compactedTo,
  };
}

function withLeader<Change, Saved, Disk extends { stored(): Saved }>(
  host: Host,
  kind: EngineKind<Change, Disk, LogDriver<Change>>,
  disks: { restored(saved: Saved): Disk },
  snapshotOf: (disk: Disk) => { readonly index: number } | undefined,
): Running<ConsensusStore> {
  return replicatedLog(host, {
    kind,
    format: logFormat(host, kind, disks, disk => snapshotOf(disk)?.index ?? 0),
    snapshotEveryEntries: 256,
    roleOf: core => (core.isLeader ? 'leader' : 'follower'),
  });
}

export const protocols: { readonly [Name in ProtocolName]: (host: Host) => Running<Stores[Name]> } = {
  raft: host => withLeader(host, raft, MemoryLogStorage, log => log.snapshot()),
  'multi-paxos': host => withLeader(host, multiPaxos(), MemorySlots, slots => slots.snapshot),
  zab: host => withLeader(host, zab, History, history => history.snapshot),
  caspaxos: casPaxos,
  tendermint(host) {
    const kind = tendermint(hash, () => host.members);
    return replicatedLog(host, {
      kind,
      format: decisionFormat(logFormat(host, kind, MemoryChain, chain => chain.snapshot?.height ?? 0)),
      snapshotEveryEntries: byzantineSnapshotEvery,
      roleOf: () => 'peer',
    });
  },
  pbft(host) {
    const kind = pbft(hash, host.members);
    const stableHeight = (log: PbftLog) => Math.min(log.snapshot?.height ?? 0, log.stable.sequence);
    return replicatedLog(host, {
      kind,
      format: decisionFormat(logFormat(host, kind, PbftLog, stableHeight)),
      snapshotEveryEntries: byzantineSnapshotEvery,
      roleOf: core => (core.primary === core.id ? 'primary' : 'backup'),
    });
  },
  quorum: quorumStore,
  async: host => primaryBackup(host, 'async'),
  'primary-backup': host => primaryBackup(host, 'sync'),
  chain: host => primaryBackup(host, 'chain'),
  craq: host => primaryBackup(host, 'craq'),
  '2pc': host => commitStore(host, 2),
  '3pc': host => commitStore(host, 3),
};
