/**
 * Seeds and run counts of randomized tests. The seed is fixed, so that no run fails by chance.
 * `PEERLOOM_SEED=commit` takes it from the commit's hash, and `PEERLOOM_SEED=NUMBER` sets it.
 */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { ROOT } from './run.mjs';

const FIXED_SEED = 1;

/** @type {number | undefined} */
let ofCommit;

/**
 * The seed of this run: a whole number from 0. The commit's is 0 where there is no repository.
 * @returns {number}
 */
export function commitSeed(env = process.env) {
  const { PEERLOOM_SEED: given } = env;
  if (given === undefined) return FIXED_SEED;
  if (given === 'commit') return (ofCommit ??= parseInt(commitHash().slice(0, 8), 16));
  const seed = Number(given);
  if (!Number.isSafeInteger(seed))
    throw new Error(
      `PEERLOOM_SEED takes a whole number or "commit"; got "${given}". To run everything: npm run test:all`,
    );
  // fast-check reports seeds as signed 32-bit numbers.
  return seed < 0 ? seed >>> 0 : seed;
}

/** By how much `PEERLOOM_RUNS` multiplies the run count of each property and fuzzer. */
export function runsFactor(env = process.env) {
  const { PEERLOOM_RUNS: given = '1' } = env;
  const factor = Number(given);
  if (!Number.isSafeInteger(factor) || factor < 1)
    throw new Error(`PEERLOOM_RUNS takes a whole number from 1; got "${given}".`);
  return factor;
}

function commitHash() {
  // The folder may be another user's, as in a container.
  const args = ['-c', 'safe.directory=*', 'rev-parse', 'HEAD'];
  try {
    return execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  } catch {
    return '0';
  }
}

/** Set by `npm run test:all`. */
const isFullRun = process.env.PEERLOOM_FULL_RUN !== undefined;

/**
 * How many of a randomized test's `runs` to do: all in a full run, otherwise a quarter.
 * @param {number} runs
 */
export const share = runs => (isFullRun ? runs : Math.ceil(runs / 4));

/**
 * `share` for a fuzzer with its own loop, multiplied by `PEERLOOM_RUNS` as fast-check's counts are.
 * @param {number} runs
 */
export const fuzzRuns = runs => share(runs) * runsFactor();

/**
 * Scales a minimum `count` of occurrences like `share`, and halves it again in a short run, where
 * chance varies more.
 * @param {number} count
 */
export const atLeast = count => (isFullRun ? count : share(count) / 2);
