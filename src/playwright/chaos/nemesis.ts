/** Makes the faults of a schedule, and ends them. The name is Jepsen's. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NetworkFault } from '../network-faults.ts';
import type { Peer } from '../peer.ts';
import type { Testbed } from '../testbed.ts';
import type { PlannedFault } from './schedule.ts';

const slowMs = 800;

export interface NemesisHost {
  readonly testbed: Testbed;
  /** Runs `work` after everything that the peer was given before. */
  inTurn(peer: Peer, work: () => Promise<void>): Promise<void>;
}

function networkFaultOf(
  { kind, peers, bridge }: PlannedFault,
  all: readonly Peer[],
): NetworkFault | undefined {
  if (kind === 'offline' || kind === 'one-way') return { kind, peers };
  if (kind === 'slow') return { kind, peers, delayMs: slowMs };
  if (kind === 'partition') return { kind, groups: [peers] };
  if (bridge === undefined) return undefined;
  const others = all.map(({ index }) => index).filter(index => !peers.includes(index));
  return { kind: 'partition', groups: [[...peers, bridge], others] };
}

/** Resolves when the fault has ended. `began` is called once it is in effect. */
export async function inflict(host: NemesisHost, fault: PlannedFault, began: () => void): Promise<void> {
  const { testbed } = host;
  const last = (): Promise<void> => {
    began();
    return sleep(fault.toMs - fault.fromMs);
  };
  const network = networkFaultOf(fault, testbed.peers);
  const peer = testbed.peers[fault.peers[0] ?? -1];
  if (network !== undefined) {
    await testbed.changeFaults([network]);
    await last();
    await testbed.changeFaults([], [network]);
  } else if (peer === undefined) {
    await testbed.setServerDead(true);
    await last();
    await testbed.setServerDead(false);
  } else
    // A peer that is away does nothing else meanwhile.
    await host.inTurn(peer, async () => {
      if (fault.kind === 'crash') await peer.crash();
      if (fault.kind === 'freeze') await peer.freeze();
      await last();
      await (fault.kind === 'reload' ? peer.reload() : testbed.revive(peer));
    });
}
