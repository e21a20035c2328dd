/** Collects the facts from which a replica's status is derived. */
import type { Parts } from './wiring.ts';
import type { StatusFacts } from './status.ts';

export function statusFactsOf(
  parts: Parts,
  own: Pick<StatusFacts, 'online' | 'signaling' | 'forked' | 'verification'> & {
    readonly isBatching: boolean;
  },
): StatusFacts {
  const { config, commits, devices, fresh, loader, peerNetwork, writeQueue } = parts;
  const { isBatching, ...facts } = own;
  return {
    ...facts,
    replicaId: config.replicaId,
    deviceId: devices.ownId,
    nowMs: config.clock.monotonicMs(),
    failure: parts.own.isShutOut && isBatching ? 'crowded' : writeQueue.failure,
    unkept: writeQueue.ownUnkept + Number(isBatching),
    beyond: clock => loader.ends.countBeyond(clock),
    areFresh: (lacks, clock) => fresh.areAll(lacks, clock),
    ahead: clock => loader.ends.countLacked(clock),
    durable: writeQueue.durable,
    isHeld: writeQueue.unkeptCount === 0,
    settled: devices.settled,
    lost: commits.scrubber.lost.length + (parts.history?.lostCount ?? 0),
    takenBack: config.takenBack ?? 0,
    devices: devices.owners,
    otherDevices: devices.others,
    ownReplicas: devices.ownReplicas,
    ackedByDevice: devices.ackedByDevice,
    peerNetwork,
  };
}
