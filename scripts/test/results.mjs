/**
 * Reads the JSON reports of Vitest and Playwright into one list.
 * @typedef {object} Result
 * @property {string} name
 * @property {'passed' | 'failed' | 'skipped'} state
 * @property {string} [detail] the error of a failed test
 * @property {readonly string[]} [tags]
 */
import { relative, sep } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ROOT } from '../run.mjs';

const DETAIL_CHARS_MAX = 1_500;

/** @returns {Result[]} with the tests of other tiers, which Vitest lists as skipped */
export function fromVitest({ testResults }) {
  return testResults.flatMap(({ name: path, message, assertionResults }) => {
    const file = relative(ROOT, path).replaceAll(sep, '/');
    const tests = assertionResults.map(({ ancestorTitles, title, status, failureMessages, tags }) => ({
      name: `${file} ${[...ancestorTitles, title].join(' > ')}`,
      state: status === 'passed' || status === 'failed' ? status : 'skipped',
      detail: failureMessages.join('\n'),
      tags,
    }));
    // A file that does not load fails no test of its own.
    return message ? [{ name: file, state: 'failed', detail: message }, ...tests] : tests;
  });
}

/** @returns {Result[]} */
export function fromPlaywright({ suites = [], specs = [] }, titles = []) {
  const own = specs.flatMap(({ title, tags, tests }) =>
    tests.map(({ status, results }) => ({
      name: `e2e/${[...titles, title].filter(Boolean).join(' › ')}`,
      state: { expected: 'passed', skipped: 'skipped' }[status] ?? 'failed',
      detail: results[0]?.error?.message,
      tags,
    })),
  );
  return [...own, ...suites.flatMap(suite => fromPlaywright(suite, [...titles, suite.title]))];
}

/** @param {readonly Result[]} results */
export function countLine(results) {
  return ['passed', 'failed', 'skipped']
    .map(state => `${results.filter(result => result.state === state).length} ${state}`)
    .join(', ');
}

/**
 * Adds a failure if a runner exited with an error that no failed test explains, such as an uncaught one.
 * @param {readonly Result[]} results
 */
export function checkedAgainst(exit, runner, results) {
  if (exit.ok || results.some(({ state }) => state === 'failed')) return results;
  const detail = `It ended with status ${exit.code} although no test failed.`;
  return [...results, { name: runner, state: 'failed', detail }];
}

/**
 * For `--strict`: only tests on absent conformance data may be skipped.
 * @param {Result} result
 */
export function strictly(result) {
  if (result.state !== 'skipped' || result.tags?.includes('no-data')) return result;
  return { ...result, state: 'failed', detail: 'It was skipped, which --strict does not allow.' };
}

/** @param {Result} result */
export function describeFailure({ name, detail = '' }) {
  const text = stripVTControlCharacters(detail).trimEnd().slice(0, DETAIL_CHARS_MAX);
  return `${name}\n${text.replace(/^(?=.)/gm, '    ')}`;
}
