/** The collaborators that the classes of a group share. */
import type { ReplicaId } from '../../base/ids.ts';
import { Attention } from './attention.ts';
import { groupTuningDefault, type GroupConfig, type GroupHost, type GroupTuning } from './config.ts';
import { Doubles } from './doubles.ts';
import { FirstSeat, firstSeat } from './primary-tab.ts';
import { Relay } from './relay.ts';
import { GroupSender } from './sender.ts';
import { KnownMembers } from './known-members.ts';
import { amongWriters } from './writers.ts';

export interface GroupParts {
  readonly host: GroupHost;
  readonly config: GroupConfig;
  readonly tuning: GroupTuning;
  readonly knownMembers: KnownMembers;
  readonly attention: Attention;
  readonly relay: Relay;
  readonly doubles: Doubles;
  readonly sender: GroupSender;
  /** Set in the one tab that acts for the whole device. */
  readonly firstSeat: FirstSeat | undefined;
}

export function groupPartsOf(
  replica: GroupHost,
  config: GroupConfig,
  onRelayed: (from: ReplicaId, bytes: Uint8Array) => void,
): GroupParts {
  const host = amongWriters(replica);
  const tuning = config.tuning ?? groupTuningDefault;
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
    sender: new GroupSender(host, knownMembers, relay),
    firstSeat: config.seat === firstSeat ? new FirstSeat(host, config.stored, config.random) : undefined,
  };
}
