/**
 * Injects the faults of a plan, each only where it is tolerable: a fault that no protocol survives, such as
 * losing a majority of stores, shows nothing.
 */
import type { GroupFault } from './plan.ts';
import type { GroupWorld } from './world.ts';

export function scheduleFaults(world: GroupWorld): void {
  for (const fault of world.plan.faults)
    world.schedule(fault.atMs, () => {
      if (world.isCalm) return;
      world.counts.faults++;
      inflict(world, fault);
    });
}

function inflict(world: GroupWorld, fault: GroupFault): void {
  if (fault.type === 'cut') {
    const untilMs = world.nowMs + fault.forMs;
    world.say(undefined, () => `cuts ${fault.side.join()} ${fault.way}`);
    for (const { index } of world.devices) {
      if (fault.side.includes(index)) continue;
      for (const one of fault.side) {
        if (fault.way !== 'in') world.cut(one, index, untilMs);
        if (fault.way !== 'out') world.cut(index, one, untilMs);
      }
    }
    return;
  }
  const device = world.devices[fault.device];
  if (device === undefined) return;
  switch (fault.type) {
    case 'crash':
      if (!device.isUp) return;
      world.kill(device, fault.keepsWrite);
      world.schedule(fault.downMs, () => world.start(device));
      return;
    case 'sleep':
      world.sleep(device, fault.forMs, fault.stops);
      return;
    case 'slow-disk':
      world.say(device, () => `writes slowly for ${fault.forMs}`);
      device.slowDiskUntilMs = world.nowMs + fault.forMs;
      return;
    case 'hidden':
      world.say(device, () => `is hidden for ${fault.forMs}`);
      device.hiddenUntilMs = world.nowMs + fault.forMs;
      return;
    case 'set-wall':
      world.say(device, () => `has its wall clock set by ${fault.byMs}`);
      device.clock.setWall(fault.byMs);
      return;
    case 'lose-store':
      if (!world.mayLose(device)) return;
      world.loseStore(device);
      world.schedule(500, () => world.start(device));
      return;
    case 'copy-store':
      if (fault.of === fault.device || !world.mayLose(device)) return;
      world.loseStore(device, world.devices[fault.of]);
      world.schedule(500, () => world.start(device));
      return;
    default:
      world.inflict(fault, device);
  }
}

/**
 * A leader is cut off with entries that it alone has accepted, and the next one is cut off as the first
 * returns. The remaining members then have different entries at the same log indexes.
 */
export function leadersGo(world: GroupWorld): void {
  const { leader, electionMs } = world;
  if (leader === undefined) return;
  world.say(leader, () => 'is cut off, and so is the next leader');
  for (const { index } of world.devices) {
    if (index === leader.index) continue;
    world.cut(leader.index, index, world.nowMs + 4 * electionMs);
    world.cut(index, leader.index, world.nowMs + 4 * electionMs);
  }
  world.schedule(4 * electionMs, () => {
    const next = world.leader;
    if (next !== undefined && next !== leader && !world.isCalm) world.sleep(next, 4 * electionMs, false);
  });
}
