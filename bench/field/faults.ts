/** What happens to a line in the field, and what is measured of two ends meanwhile. */
import { setTimeout as wait } from 'node:timers/promises';
import { SeededRandom } from '../../src/base/random.ts';
import type { Line, LineSpeed } from '../lines/line.ts';

export const speeds = {
  good: { roundTripMs: 20, bitsPerSecond: 1e8 },
  mobile: { roundTripMs: 100, bitsPerSecond: 4e6 },
  slow: { roundTripMs: 400, bitsPerSecond: 320_000 },
} as const satisfies Record<string, LineSpeed>;

export const transferLines = ['good', 'slow', 'slow with resets'] as const;
export type TransferLine = (typeof transferLines)[number];
export const speedOf = (name: TransferLine): LineSpeed => (name === 'good' ? speeds.good : speeds.slow);

const resetEveryMs = 10_000;
/** Four times what 1.5 MB take on the slow line. */
export const transferMsMax = 200_000;
export const recoveryMsMax = 60_000;
const portalMs = 25_000;
/** A shorter window need not carry an edit. */
const windowMsMin = 3000;

/** Two ends, of which one is behind `line`. */
export interface Pair {
  readonly line: Line;
  /** Both write. Resolves with the time of day at which each had the other's word. */
  exchangeWords(): Promise<number>;
}

/** Infinite if `work` takes longer. It goes on until its page or program is closed, and may then fail. */
export async function orInfinity(ms: number, work: Promise<number>): Promise<number> {
  const expiry = new AbortController();
  return Promise.race([work, wait(ms, Infinity, { signal: expiry.signal })]).finally(() => expiry.abort());
}

/** The time that `transfer` takes, and the bytes that the line has carried in both directions. */
export async function timeTransfer(line: Line, name: TransferLine, transfer: () => Promise<unknown>) {
  const bytesNow = (): number => line.downloadedBytes + line.uploadedBytes;
  const [beganMs, before] = [Date.now(), bytesNow()];
  const resets = name === 'slow with resets' ? setInterval(() => line.reset(), resetEveryMs) : undefined;
  const ended = transfer().then(() => Date.now() - beganMs);
  const ms = await orInfinity(transferMsMax, ended).finally(() => clearInterval(resets));
  return { ms, bytes: bytesNow() - before };
}

/** New connections are accepted and never answered for `forMs`. Returns how soon edits flow afterwards. */
export async function afterSilence(
  pair: Pair,
  forMs: number,
  back?: () => Promise<unknown>,
): Promise<number> {
  pair.line.disconnect({ isSilent: true });
  await wait(forMs);
  pair.line.reconnect();
  const backMs = Date.now();
  await back?.();
  return (await orInfinity(recoveryMsMax, pair.exchangeWords())) - backMs;
}

/** A portal ends the open connections, and swallows new ones until the user has signed in. */
export function afterPortal(pair: Pair, run: number): Promise<number> {
  pair.line.reset();
  // Each run ends at another moment between two attempts.
  return afterSilence(pair, portalMs + 700 * run);
}

/**
 * The network is silent for 2 to 8 s, and then up for 2 to 20 s with another address, without any event. Returns, for
 * each window of 3 s or more, how long the edits of the silence took to cross; infinite if they did not.
 */
export async function flap(pair: Pair, seed: number, windows: number): Promise<number[]> {
  const random = new SeededRandom(`field ${String(seed)}`);
  const delaysMs: number[] = [];
  while (delaysMs.length < windows) {
    pair.line.disconnect({ isSilent: true });
    const crossed = pair.exchangeWords();
    // Short windows are the hard ones, so they are drawn more often.
    const [silentMs, upMs] = [2000 + random.below(6000), 2000 + 18_000 * random.fraction() ** 3];
    await Promise.race([wait(silentMs), crossed.then(() => wait(silentMs))]);
    pair.line.reconnect();
    const backMs = Date.now();
    const [atMs] = await Promise.all([orInfinity(upMs, crossed), wait(upMs)]);
    if (upMs >= windowMsMin) delaysMs.push(atMs - backMs);
  }
  return delaysMs;
}
