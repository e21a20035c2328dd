/** The collaborators that the classes of a group share. */
import type { ReplicaId } from '../../base/ids.ts';
import { Attention } from './attention.ts';
import {
  raftGroupTuningDefault,
  type RaftGroupConfig,
  type RaftGroupHost,
  type RaftGroupTuning,
} from './config.ts';
import { Doubles } from './doubles.ts';
import { PrimaryTab, primaryTab } from './primary-tab.ts';
import { Relay } from './relay.ts';
import { RaftGroupSender } from './sender.ts';
import { KnownMembers } from './known-members.ts';
import { amongWriters } from './writers.ts';

export interface RaftGroupContext {
  readonly host: RaftGroupHost;
  readonly config: RaftGroupConfig;
  readonly tuning: RaftGroupTuning;
  readonly knownMembers: KnownMembers;
  readonly attention: Attention;
  readonly relay: Relay;
  readonly doubles: Doubles;
  readonly sender: RaftGroupSender;
  /** Set in the one tab that acts for the whole device. */
  readonly primaryTab: PrimaryTab | undefined;
}

export function raftGroupContextOf(
  replica: RaftGroupHost,
  config: RaftGroupConfig,
  onRelayed: (from: ReplicaId, bytes: Uint8Array) => void,
): RaftGroupContext {
  const host = amongWriters(replica);
  const tuning = config.tuning ?? raftGroupTuningDefault;
  const knownMembers = new KnownMembers(host);
  const relay = new Relay(host, onRelayed);
  return {
    host,
    config,
    tuning,
    knownMembers,
    relay,
    attention: new Attention(config, tuning.hiddenMs, knownMembers),
    doubles: new Doubles(host, config.isTakenOver === true),
    sender: new RaftGroupSender(host, knownMembers, relay),
    primaryTab:
      config.tabIndex === primaryTab ? new PrimaryTab(host, config.stored, config.random) : undefined,
  };
}
