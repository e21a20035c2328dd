/**
 * `npm run bench -- class`: how soon a key is seen while many type, and what that asks of a relay.
 * It runs in virtual time, so a busy machine changes nothing. See bench/README.md.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { defaultLimits } from '../../signaling-server/limits/limits.mjs';
import { errorMessage } from '../../src/base/errors.ts';
import { Classroom, type ClassroomOptions } from '../../src/sim/sync/classroom.testing.ts';
import { conclude, limitOf, Samples, wholeOption, type Target } from '../report.ts';
import { RelayLoad } from './school.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '10' },
  },
});

/** An author's first key floods the overlay. It counts for the delays, but not for the lasting traffic. */
const formingMs = 2000;
const p95 = 'key seen, p95';
const heldUp = 'frames held up in an hour';
const library = 'peerloom';
const samples = new Samples();

interface Case extends ClassroomOptions {
  readonly churns?: true;
  readonly isRelayed?: true;
}

/** Returns a function that finds its rows. */
function measure({ churns, isRelayed, ...options }: Case) {
  const runs = wholeOption('runs', values.runs);
  const forMs = 1000 * wholeOption('seconds', values.seconds, 3);
  const subject = `${options.present} present, ${options.typing} typing${churns ? ', a tenth come and go' : ''}`;
  const row = { subject, library };
  for (let seed = 1; seed <= runs; seed++) {
    const classroom = new Classroom({ ...options, seed });
    if (churns) classroom.runWithChurn(forMs);
    else if (isRelayed) {
      classroom.scene.run(formingMs);
      const load = new RelayLoad(classroom.scene, forMs - formingMs);
      samples.add({ ...row, measure: 'relayed a second', unit: 'bytes' }, load.bytesPerSecond);
      samples.add({ ...row, measure: heldUp, unit: 'count' }, load.heldUpInAnHour(defaultLimits));
    } else classroom.scene.run(forMs);
    samples.add({ ...row, measure: 'converged', unit: 'ms' }, classroom.finish());
    samples.add({ ...row, measure: 'key seen, median', unit: 'ms' }, classroom.delayMs(0.5));
    samples.add({ ...row, measure: p95, unit: 'ms' }, classroom.delayMs(0.95));
    process.stderr.write(
      `${seed}/${runs} ${subject}, ${library}: p95 ${classroom.delayMs(0.95).toFixed(0)}\n`,
    );
  }
  return (name: string) => samples.row(subject, name, library);
}

function measureAll(): (Target | undefined)[] {
  const school = measure({ present: 30, typing: 30, isRelayed: true });
  return [
    limitOf(school(heldUp), 0),
    limitOf(school(p95), 150),
    limitOf(measure({ present: 30, typing: 5 })(p95), 150),
    limitOf(measure({ present: 30, typing: 30, churns: true })(p95), 400),
    limitOf(measure({ present: 100, typing: 20 })(p95), 250),
  ];
}

try {
  const targets = measureAll();
  conclude(
    { suite: 'class', rows: samples.rows(), targets: targets.filter(one => one !== undefined) },
    values.json,
  );
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
