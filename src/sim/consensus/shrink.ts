/**
 * Shrinks a failing plan: the horizon is bisected, then faults are left out in halves, quarters and so on
 * (ddmin, Zeller & Hildebrandt 2002), then the network's own loss and delay. Every random stream belongs to
 * one concern, so what stays happens much as before.
 */
import type { Plan } from '../generic/plan.ts';

const runsMax = 300;

export function shrinkGroupPlan<P extends Plan>(
  plan: P,
  breaks: (candidate: P) => boolean,
): { readonly plan: P; readonly played: number } {
  let least = plan;
  let played = 0;
  const accept = (candidate: P): boolean => {
    if (played >= runsMax) return false;
    played++;
    if (!breaks(candidate)) return false;
    least = candidate;
    return true;
  };
  for (let tries = 0; tries < 8; tries++) {
    const safetyMs = Math.round(least.safetyMs / 2);
    if (!accept({ ...least, safetyMs, faults: least.faults.filter(({ atMs }) => atMs < safetyMs) })) break;
  }
  for (let size = Math.ceil(least.faults.length / 2); size > 0; size = size > 1 ? Math.ceil(size / 2) : 0)
    for (let from = 0; from < least.faults.length;)
      if (!accept({ ...least, faults: [...least.faults.slice(0, from), ...least.faults.slice(from + size)] }))
        from += size;
  for (const calm of [{ late: 0 }, { duplicates: 0 }, { loss: 0 }]) accept({ ...least, ...calm });
  return { plan: least, played };
}
