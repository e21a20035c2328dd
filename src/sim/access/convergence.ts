/** Whether tabs have the same log, on their disks too. */
import { equalBytes, toHex } from '../../base/bytes.ts';
import { covers } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';
import { nameOf } from '../sync/checkers/causality.ts';
import type { AccessNode, AccessWorld } from './access-world.ts';

/** A replica that must reopen for its fork has done so by then. */
const reopenedWithinMs = 5000;
const turnMs = 30_000;

const replicaOf = (node: AccessNode | undefined) => node?.process?.view?.replica;

export function hasConverged(nodes: readonly AccessNode[]): boolean {
  const first = replicaOf(nodes[0]);
  return (
    first !== undefined &&
    nodes
      .map(replicaOf)
      .every(
        replica =>
          replica?.verification.type === 'verified' &&
          !replica.isBatching &&
          covers(replica.clock, first.clock) &&
          covers(first.clock, replica.clock) &&
          covers(replica.durableClock, replica.clock) &&
          replica.status().keeping.type === 'kept' &&
          equalBytes(replica.fingerprint(), first.fingerprint()) &&
          (acceptsRoot(replica, first) || acceptsRoot(first, replica)),
      )
  );
}

/**
 * A long log announces one of two root hashes (PACK8). It announces zeros while its history is
 * unverified. A reader's tree lacks the ids below the floor.
 */
function acceptsRoot(replica: Replica, { durableRoot, gate }: Replica): boolean {
  return (
    gate?.isAboveFloor === true ||
    durableRoot.every(byte => byte === 0) ||
    equalBytes(replica.durableRoot, durableRoot) ||
    replica.history?.summary.isRoot(durableRoot) === true
  );
}

export function describe(nodes: readonly AccessNode[]): string {
  const lines = nodes.map(({ index, process }) => {
    if (process?.view === undefined) return `node ${String(index)} is down`;
    const { replica } = process.view;
    const clock = [...replica.clock].map(([id, count]) => `${id.slice(0, 4)}:${String(count)}`).sort();
    return `${nameOf(process.view)} ${replica.status().keeping.type} ${toHex(replica.durableRoot).slice(0, 8)} ${clock.join(' ')}`;
  });
  return lines.join('; ');
}

/**
 * Lets copies take turns. Peers link to only one of two copies with the same name, so each gets a turn alone.
 */
export async function takeTurns(world: AccessWorld, nodes: readonly AccessNode[]): Promise<void> {
  await world.virtual.sleep(reopenedWithinMs);
  const names = nodes.map(node => replicaOf(node)?.replicaId);
  for (const name of new Set(names)) {
    const copies = nodes.filter((_, at) => names[at] === name);
    if (name === undefined || copies.length < 2) continue;
    for (const alone of copies) {
      for (const node of copies) if (node !== alone) world.stop(node, 'close');
      world.open(alone);
      // A copy that has learnt of the fork takes another name.
      const isRenamed = (): boolean => (replicaOf(alone)?.replicaId ?? name) !== name;
      for (let ms = 0; ms < turnMs && !isRenamed(); ms += 1000) await world.virtual.sleep(1000);
    }
    for (const node of copies) world.open(node);
  }
}
