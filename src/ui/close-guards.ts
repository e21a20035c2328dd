/**
 * What closing the tab would lose or hold up. A browser asks before it closes. iOS never fires `beforeunload`, so
 * `app/status/ws-keep-open.ts` shows the same there. Every guard is registered here, and nothing else listens to that event.
 */
export type CloseRisk = 'unsaved' | 'unsent' | 'files' | 'guests';

export interface CloseGuard {
  readonly risk: CloseRisk;
  readonly isAtRisk: () => boolean;
  /** Called when the tab is about to close. False lets it close without a question. */
  readonly closing?: () => boolean;
}

const guards = new Set<CloseGuard>();

export function guardClosing(guard: CloseGuard, signal: AbortSignal): void {
  if (signal.aborted) return;
  guards.add(guard);
  signal.addEventListener('abort', () => guards.delete(guard));
  const unloading = (event: Event): void => {
    if (guard.isAtRisk() && guard.closing?.() !== false) event.preventDefault();
  };
  addEventListener('beforeunload', unloading, { signal });
}

export const closeRisks = (): CloseRisk[] =>
  [...guards].flatMap(({ risk, isAtRisk }) => (isAtRisk() ? risk : []));
