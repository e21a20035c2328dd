/**
 * Steals a Web Lock from a frozen tab, which would otherwise hold it for days (AGREE35 in
 * src/replica/raft-group/SPEC.md).
 */
import { RecurringJob, Jobs, type JobSystem } from './jobs.ts';
import type { TabLock, TabLocks } from './tab-locks.ts';

/** Several, since a single timeout may be a stall of the tab that asks. */
const pingsMax = 3;
const probeEveryMs = 2000;

export type Holder = 'none' | 'running' | 'frozen';

export async function holderOf(locks: TabLocks, name: string): Promise<Holder> {
  if (!(await locks.isHeld(name))) return 'none';
  for (let pings = 0; pings < pingsMax; pings++) if (await locks.ping(name)) return 'running';
  return 'frozen';
}

export interface Contender extends JobSystem {
  readonly locks: TabLocks;
  readonly isVisible: () => boolean;
  /** Awaited after each probe, and so before a theft. If it rejects, nothing is stolen. */
  readonly probed?: (holder: Holder) => Promise<void>;
}

/** Waits for a lock or steals it, and holds it until `signal` aborts. Rejects if that happens first. */
export async function acquire(
  contender: Contender,
  name: string,
  signal: AbortSignal,
): Promise<TabLock & { readonly isTheft: boolean }> {
  const { locks } = contender;
  const waiting = new Jobs(contender, signal);
  const queued = locks.request(name, { signal: waiting.signal });
  let theft: Promise<TabLock | undefined> | undefined;
  const probe = new RecurringJob(waiting, 'looking for a frozen tab', async ended => {
    const holder = contender.isVisible() ? await holderOf(locks, name) : 'running';
    ended.throwIfAborted();
    await contender.probed?.(holder);
    ended.throwIfAborted();
    probe.runIn(probeEveryMs);
    if (holder !== 'frozen') return;
    theft = locks.request(name, { steal: true });
    waiting.cancel();
  });
  void probe.run();
  const granted = await queued.finally(() => waiting.cancel());
  const lock = (await theft) ?? granted;
  if (lock === undefined || signal.aborted) {
    lock?.release();
    throw signal.reason;
  }
  signal.addEventListener('abort', () => lock.release());
  return { ...lock, isTheft: theft !== undefined };
}

/** Runs `work` unless another tab is at it. A tab that thaws finishes its own, so it must be safe to run twice. */
export async function inOneTab(locks: TabLocks, name: string, work: () => Promise<unknown>): Promise<void> {
  let lock = await locks.request(name, { ifAvailable: true });
  if (lock === undefined && (await holderOf(locks, name)) === 'frozen')
    lock = await locks.request(name, { steal: true });
  if (lock !== undefined) await work().finally(() => lock.release());
}

export const aborted = (signal: AbortSignal): Promise<unknown> =>
  signal.aborted ? Promise.resolve() : new Promise(resolve => signal.addEventListener('abort', resolve));
