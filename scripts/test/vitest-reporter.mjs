/** Writes Vitest's results for scripts/test.mjs. Vitest's own JSON omits why a test was skipped. */
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import process from 'node:process';

const messageOf = errors => errors.map(({ message, stack }) => stack ?? message).join('\n');

function resultsOf(module) {
  const file = module.relativeModuleId;
  // A file that does not load, or a hook that throws, fails no test of its own.
  const broken = [module, ...module.children.allSuites()]
    .filter(suite => suite.errors().length > 0)
    .map(suite => ({ name: file, state: 'failed', detail: messageOf(suite.errors()) }));
  const tests = [...module.children.allTests()].map(test => {
    const { state, errors = [], note } = test.result();
    const name = `${file} ${test.fullName}`;
    if (state === 'passed' || state === 'failed') return { name, state, detail: messageOf(errors) };
    const isLeftOut = test.tags.includes('slow') && process.env.PEERLOOM_FULL_RUN === undefined;
    return { name, state: 'skipped', detail: isLeftOut ? 'slow' : (note ?? 'no reason given') };
  });
  return [...broken, ...tests];
}

/**
 * A test that blocks its thread cannot time out, and Vitest would wait for it for ever. So when no
 * test has ended for longer than any may take, the unfinished files are reported as hung.
 */
const silenceMsMax =
  Number(process.env.PEERLOOM_SILENCE_MS) ||
  (process.env.PEERLOOM_FULL_RUN === undefined ? 330_000 : 1_830_000);

const write = results => writeFileSync(process.env.PEERLOOM_REPORT, JSON.stringify(results));

export default class Reporter {
  #finished = [];
  #unfinished = new Set();
  #timer;

  onTestRunStart(specifications) {
    this.#unfinished = new Set(specifications.map(({ moduleId }) => moduleId));
  }
  onTestModuleQueued() {
    this.#watch();
  }
  onTestCaseResult() {
    this.#watch();
  }
  onTestModuleEnd(module) {
    this.#unfinished.delete(module.moduleId);
    this.#finished.push(...resultsOf(module));
  }
  onTestRunEnd(modules) {
    clearTimeout(this.#timer);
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
