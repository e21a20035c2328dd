/**
 * Counts and prints test results.
 * @typedef {{ name: string, state: 'passed' | 'failed' | 'skipped', detail?: string, isHung?: boolean }} Result
 *   `detail` is the error of a failed test, or the reason for a skipped one. A hung result stands
 *   for a whole file.
 */
import { stripVTControlCharacters } from 'node:util';

const DETAIL_CHARS_MAX = 1_500;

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
 * For `--strict`: only slow tests and those on absent conformance data may be skipped.
 * @param {Result} result
 */
export function strictly(result) {
  if (result.state !== 'skipped' || /^(?:slow$|no conformance data)/.test(result.detail)) return result;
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
    return `${String(names.length).padStart(5)}  ${reason} (${reason === 'slow' ? '`npm run test:all` runs them' : files})`;
  });
}
