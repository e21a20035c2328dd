/** The pill does not flicker: it waits before it shows less than it did. Pure. */
import type { SyncStatus } from '../../replica/status.ts';

/**
 * A shorter dip is no news: the pill does not change for someone who types a word now and then.
 */
export const dipMs = 900;

/**
 * Whether `next` is only a passing dip below what `shown` says: a keystroke is on one device only
 * for the blink that it takes to reach the others. The pill and the copies wait `dipMs` before they
 * show such a dip, so that they do not flicker. Unverified words are never a blink: the pill says
 * so for as long as they are shown.
 */
export function isDip(shown: SyncStatus, next: SyncStatus): boolean {
  if (next.verification.type === 'promised') return false;
  const [a, b] = [shown.pill, next.pill];
  if (a.type === 'together' && b.type === 'together') {
    return (b.keeping && !a.keeping) || (b.holding < a.holding && b.known === a.known);
  }
  if (a.type === 'only-here' && b.type === 'only-here') return b.keeping && !a.keeping;
  if (a.type === 'alone' && b.type === 'alone') {
    return next.keeping.type === 'keeping' && shown.keeping.type !== 'keeping';
  }
  return false;
}
