/** A new protocol is a line here and in `Stores`. */
import { multiPaxos } from '../../consensus/multi-paxos/driver.ts';
import { MemorySlots } from '../../consensus/multi-paxos/slots.ts';
import { pbft } from '../../consensus/pbft/driver.ts';
import { PbftLog } from '../../consensus/pbft/log.ts';
import { raft } from '../../consensus/raft/driver.ts';
import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import { MemoryChain } from '../../consensus/tendermint/chain.ts';
import { tendermint } from '../../consensus/tendermint/driver.ts';
import { zab } from '../../consensus/zab/driver.ts';
import { History } from '../../consensus/zab/history.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { ProtocolName, Stores } from '../api.ts';
import type { Host } from '../host.ts';
import { commitStore } from './commit.ts';
import { casPaxos, replicatedLog } from './consensus.ts';
import { primaryBackup, quorumStore } from './replication.ts';

const hash = (bytes: Uint8Array): Uint8Array => nobleCrypto.sha256(bytes);
const signedRequests = { version: 2 } as const;

export const protocols: { readonly [Name in ProtocolName]: (host: Host) => Stores[Name] } = {
  raft: host => replicatedLog(host, raft, MemoryLogStorage),
  'multi-paxos': host => replicatedLog(host, multiPaxos(), MemorySlots),
  zab: host => replicatedLog(host, zab, History),
  caspaxos: casPaxos,
  tendermint: host =>
    replicatedLog(
      host,
      tendermint(hash, () => host.members, signedRequests),
      MemoryChain,
    ),
  pbft: host => replicatedLog(host, pbft(hash, host.members, signedRequests), PbftLog),
  quorum: quorumStore,
  async: host => primaryBackup(host, 'async'),
  'primary-backup': host => primaryBackup(host, 'sync'),
  chain: host => primaryBackup(host, 'chain'),
  craq: host => primaryBackup(host, 'craq'),
  '2pc': host => commitStore(host, 2),
  '3pc': host => commitStore(host, 3),
};
