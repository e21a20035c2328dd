/**
 * Shows Vitest's progress in whole lines, which also suit a log file, and writes its results for
 * scripts/test.mjs. Vitest's own JSON omits why a test was skipped.
 */
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import process from 'node:process';
import { tierInVitest } from './tiers.mjs';

const PROGRESS_MS = 15_000;

const titlesOf = task => (task.type === 'module' ? [] : [...titlesOf(task.parent), task.name]);
const messageOf = errors => errors.map(({ message, stack }) => stack ?? message).join('\n');

function resultsOf(module) {
  const file = module.relativeModuleId;
  // A file that does not load, or a hook that throws, fails no test of its own.
  const broken = [module, ...module.children.allSuites()]
    .filter(suite => suite.errors().length > 0)
    .map(suite => ({ name: file, state: 'failed', detail: messageOf(suite.errors()) }));
  const tests = [...module.children.allTests()].map(test => {
    const { state, errors = [], note } = test.result();
    const hasRun = state === 'passed' || state === 'failed';
    return {
      name: `${file} ${test.fullName}`,
      file,
      titles: titlesOf(test),
      tier: tierInVitest(test.tags),
      state: hasRun ? state : 'skipped',
      detail: hasRun ? messageOf(errors) : (note ?? 'no reason given'),
      durationMs: test.diagnostic()?.duration,
    };
  });
  return [...broken, ...tests];
}

/**
 * A test that blocks its thread cannot time out, and Vitest would wait for it for ever. So when no
 * test has ended for longer than any may take, the unfinished files are reported as hung.
 */
const silenceMsMax = Number(process.env.PEERLOOM_SILENCE_MS) || 330_000;

const write = results => writeFileSync(process.env.PEERLOOM_REPORT, JSON.stringify(results));

export default class Reporter {
  #finished = [];
  #unfinished = new Set();
  #timer;
  #progress;
  #counts = { passed: 0, failed: 0, skipped: 0 };

  onTestRunStart(specifications) {
    this.#unfinished = new Set(specifications.map(({ moduleId }) => moduleId));
    const files = this.#unfinished.size;
    this.#progress = setInterval(() => {
      const { passed, failed } = this.#counts;
      const done = `${files - this.#unfinished.size} of ${files} files`;
      process.stdout.write(`  ${process.env.PEERLOOM_PART}: ${done}, ${passed} passed, ${failed} failed\n`);
    }, PROGRESS_MS).unref();
  }
  onTestModuleQueued() {
    this.#watch();
  }
  onTestCaseResult(test) {
    this.#counts[test.result().state]++;
    this.#watch();
  }
  onTestModuleEnd(module) {
    this.#unfinished.delete(module.moduleId);
    this.#finished.push(...resultsOf(module));
  }
  onTestRunEnd(modules) {
    clearTimeout(this.#timer);
    clearInterval(this.#progress);
    write(modules.flatMap(resultsOf));
  }

  #watch() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const detail = `It hung: no test ended for ${silenceMsMax / 1000} s.`;
      const hung = [...this.#unfinished].map(path => relative(process.cwd(), path));
      write([...this.#finished, ...hung.map(name => ({ name, state: 'failed', detail, isHung: true }))]);
      process.exit(1);
    }, silenceMsMax).unref();
  }
}
