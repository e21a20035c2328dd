/**
 * What a run of the first tier leaves for later runs in the same checkout. Vitest learns a test's tier only by
 * loading its file, which for all files takes minutes. With this list, a run loads only the files that it needs.
 */
import { readFileSync, writeFileSync } from 'node:fs';

/**
 * @param {string} path
 * @param {number} commit the seed of the checkout's commit
 * @param {readonly import('./results.mjs').Result[]} results of every tier, as a whole run reports them
 */
export function saveRun(path, commit, results) {
  const tests = results
    .filter(({ tier }) => tier !== undefined)
    .map(({ name, file, titles, tier, part }) => ({ name, file, titles, tier, part, state: 'unselected' }));
  writeFileSync(path, JSON.stringify({ commit, tests }));
}

/**
 * Returns the saved tests. Throws unless they are this commit's, since a stale list would leave tests out.
 * @param {string} path
 * @param {number} commit
 */
export function readRun(path, commit) {
  let saved;
  try {
    saved = JSON.parse(readFileSync(path, 'utf8'));
  } catch (cause) {
    throw new Error(`--reuse takes a file that --save wrote; cannot read ${path}.`, { cause });
  }
  if (saved?.commit !== commit) throw new Error(`--reuse: ${path} was not saved at this commit.`);
  return saved.tests;
}

/** The files that have a test of one of `tiers`, and the tests of all other files. */
export function splitByFile(tests, tiers) {
  const files = new Set(tests.filter(({ tier }) => tiers.includes(tier)).map(({ file }) => file));
  return { files: [...files], others: tests.filter(({ file }) => !files.has(file)) };
}
