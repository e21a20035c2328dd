/** Collects the facts from which a replica's status is derived. */
import type { Wiring } from './wiring.ts';
import type { StatusFacts } from './status.ts';

export function statusFactsOf(
  wiring: Wiring,
  own: Pick<StatusFacts, 'online' | 'signaling' | 'forked' | 'verification'> & {
    readonly isBatching: boolean;
  },
): StatusFacts {
  const { config, commits, devices, freshBatches, log, peerNetwork, writeQueue } = wiring;
  const { isBatching, online, signaling, forked, verification } = own;
  const refusal = wiring.ownLog.isShutOut && isBatching ? 'crowded' : writeQueue.failure;
  return {
    online,
    signaling,
    forked,
    verification,
    isLocalOnly: wiring.connection.isLocalOnly,
    nearby: wiring.connection.nearby,
    replicaId: config.replicaId,
    deviceId: devices.ownId,
    nowMs: config.clock.monotonicMs(),
    failure: wiring.isDiskCleared ? 'cleared' : refusal,
    unkept: writeQueue.ownUnstored + Number(isBatching),
    beyond: clock => log.countBeyond(clock),
    areFresh: (lacks, clock) => freshBatches.areAll(lacks, clock),
    ahead: clock => log.countLacked(clock),
    durable: writeQueue.durable,
    isHeld: writeQueue.unstoredCount === 0 && !wiring.isDiskCleared,
    settled: devices.settled,
    lost: commits.scrubber.lost.length + (wiring.history?.lostCount ?? 0),
    takenBack: config.takenBack ?? 0,
    devices: devices.owners,
    otherDevices: devices.others,
    ownReplicas: devices.ownReplicas,
    ackedByDevice: devices.ackedByDevice,
    peerNetwork,
  };
}
