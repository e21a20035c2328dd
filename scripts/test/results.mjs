/**
 * Counts and prints test results.
 * @typedef {object} Result
 * @property {string} name
 * @property {'passed' | 'failed' | 'skipped' | 'unselected'} state `unselected`: in another tier or shard
 * @property {string} [detail] the error of a failed test, or the reason for a skipped one
 * @property {import('./tiers.mjs').Tier} [tier] absent for checks and builds, which belong to `core`
 * @property {string} [file]
 * @property {string[]} [titles] in Vitest: of its groups, then its own
 * @property {string} [part]
 * @property {number} [durationMs]
 * @property {boolean} [isHung] such a result stands for a whole file
 */
import { stripVTControlCharacters } from 'node:util';
import { inSeconds } from '../run.mjs';
import { TIERS } from './tiers.mjs';

const DETAIL_CHARS_MAX = 1_500;
const LONGEST_TESTS_MAX = 20;

/** @param {readonly Result[]} results */
export function countLine(results) {
  return ['passed', 'failed', 'skipped']
    .map(state => `${results.filter(result => result.state === state).length} ${state}`)
    .join(', ');
}

/**
 * Adds a failure if a runner found no test, or exited with an error that no failed test explains.
 * @param {readonly Result[]} results
 */
export function checkedAgainst(exit, runner, results) {
  const failure = detail => [...results, { name: runner, state: 'failed', detail }];
  if (results.length === 0) return failure('It ran no test.');
  if (exit.ok || results.some(({ state }) => state === 'failed')) return results;
  return failure(`It ended with status ${exit.code} although no test failed.`);
}

/**
 * For `--strict`: only tests on absent conformance data may be skipped.
 * @param {Result} result
 */
export function strictly(result) {
  if (result.state !== 'skipped' || result.detail?.startsWith('no conformance data')) return result;
  return { ...result, state: 'failed', detail: `Skipped, which --strict does not allow: ${result.detail}` };
}

/** @param {Result} result */
export function describeFailure({ name, detail = '' }) {
  const text = stripVTControlCharacters(detail).trimEnd().slice(0, DETAIL_CHARS_MAX);
  return `${name}\n${text.replace(/^(?=.)/gm, '    ')}`;
}

/**
 * One line for each reason, with the files that it applies to.
 * @param {readonly Result[]} results
 */
export function skipLines(results) {
  const skipped = results.filter(({ state }) => state === 'skipped');
  return [...new Set(skipped.map(({ detail }) => detail))].map(reason => {
    const names = skipped.filter(({ detail }) => detail === reason).map(({ name }) => name);
    const files = [...new Set(names.map(name => name.split(/[ :]/)[0]))].join(', ');
    return `${String(names.length).padStart(5)}  ${reason} (${files})`;
  });
}

/**
 * How many of the tests that were found each tier has, whether or not they ran.
 * @param {readonly Result[]} results
 */
export function tierLines(results) {
  return Object.entries(TIERS).map(([name, { command }]) => {
    const { length } = results.filter(({ tier = 'core' }) => tier === name);
    return `${String(length).padStart(5)}  ${command}`;
  });
}

/**
 * The longest of the tests that took a second or more.
 * @param {readonly Result[]} results
 */
export function longestLines(results) {
  return results
    .map(({ name, durationMs = 0 }) => ({ name, seconds: durationMs / 1000 }))
    .filter(({ seconds }) => seconds >= 1)
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, LONGEST_TESTS_MAX)
    .map(({ name, seconds }) => `${inSeconds(seconds).padStart(9)}  ${name.slice(0, 140)}`);
}
