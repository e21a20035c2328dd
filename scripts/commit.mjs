/**
 * Seeds and run counts of randomized tests. The commit's hash is the seed, so a failure repeats on
 * the same commit and each commit tries new inputs. `PEERLOOM_SEED=NUMBER` overrides it.
 */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { ROOT } from './run.mjs';

let ofCommit;

/** A whole number below 2 ** 32; 0 where there is no repository. */
export function commitSeed(env = process.env) {
  const { PEERLOOM_SEED: given } = env;
  if (given === undefined) return (ofCommit ??= parseInt(commitHash().slice(0, 8), 16));
  const seed = Number(given);
  if (!Number.isSafeInteger(seed) || seed < 0)
    throw new Error(
      `PEERLOOM_SEED takes a whole number; got "${given}". To run everything: npm run test:all`,
    );
  return seed;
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
 * Scales a minimum `count` of occurrences like `share`, and halves it again in a short run, where
 * chance varies more.
 * @param {number} count
 */
export const atLeast = count => (isFullRun ? count : share(count) / 2);
