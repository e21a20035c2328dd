/** Keeps the status pill from flickering: a worse status (a "dip") is shown only if it lasts. Pure. */
import type { SyncStatus } from '../../replica/status.ts';

/**
 * A shorter dip is no news: the pill does not change for someone who types a word now and then.
 */
export const dipMs = 900;

/**
 * Whether `next` is only a brief dip below `shown`: a keystroke is on just one device for the moment that it
 * takes to reach the others. The pill and the count of copies wait `dipMs` before they show such a dip.
 * Unverified text is never a dip: the pill says so for as long as that text is shown.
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
