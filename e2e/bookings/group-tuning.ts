/** Voters are chosen sooner than people would want it, and the rest is as it ships. */
import type { BrowserContext } from '@playwright/test';
import type { RaftGroupTuning } from '../../src/replica/raft-group/config.ts';

declare global {
  var peerloomGroupTuning: ((tuning: RaftGroupTuning) => RaftGroupTuning) | undefined;
}

export async function soonStable(context: BrowserContext): Promise<BrowserContext> {
  await context.addInitScript(() => {
    globalThis.peerloomGroupTuning = tuning => ({
      ...tuning,
      holdMs: 8000,
      bounds: { ...tuning.bounds, stableMs: 1500 },
    });
  });
  return context;
}

/** The founder's device stays the only voter, however long a test takes. */
export async function neverStable(context: BrowserContext): Promise<BrowserContext> {
  await context.addInitScript(() => {
    globalThis.peerloomGroupTuning = tuning => ({ ...tuning, bounds: { ...tuning.bounds, stableMs: 1e9 } });
  });
  return context;
}
