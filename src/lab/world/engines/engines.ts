/** The consensus engines that the Lab can run. */
import type { EngineName } from '../../../recording/engine-rules.ts';
import { caspaxos } from './caspaxos.ts';
import type { LabEngine } from './member.ts';
import { multiPaxos } from './multi-paxos.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';
import { tendermint } from './tendermint.ts';
import { zab } from './zab.ts';

export const engines: Readonly<Record<EngineName, LabEngine>> = {
  raft,
  'multi-paxos': multiPaxos,
  zab,
  tendermint,
  caspaxos,
  pbft,
};
