import type { Replica } from '../replica.ts';

/** For a search that goes backwards through the log: asks for twice as much as memory has, and returns from where. */
export function readFurther(replica: Pick<Replica, 'delivered' | 'past'>): number {
  const { heldFrom = 0, length } = replica.delivered;
  const from = Math.max(0, heldFrom - Math.max(1024, length - heldFrom));
  replica.past(from);
  return from;
}
