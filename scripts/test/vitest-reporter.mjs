/** Writes Vitest's results for scripts/test.mjs. Vitest's own JSON omits why a test was skipped. */
import { writeFileSync } from 'node:fs';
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

export default class Reporter {
  onTestRunEnd(modules) {
    writeFileSync(process.env.PEERLOOM_REPORT, JSON.stringify(modules.flatMap(resultsOf)));
  }
}
