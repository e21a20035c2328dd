/**
 * `npm run bench -- replication [--runs N] [--requests N] [--json]`: latency, messages and the load
 * on the busiest replica for each mode of src/toolkit/replication, beside Raft. Time is virtual, so the
 * figures do not depend on the machine.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';
import { conclude, median, rowOf, wholeOption, type Row, type Target } from '../report.ts';
import { measure } from './measure.ts';
import { subjects } from './subjects.ts';

const craqShareMax = 0.4;

function main(): void {
  const { values } = parseArgs({
    options: {
      json: { type: 'boolean', default: false },
      runs: { type: 'string', default: '5' },
      requests: { type: 'string', default: '600' },
    },
  });
  const [runs, requests] = [wholeOption('runs', values.runs), wholeOption('requests', values.requests, 15)];
  const rows: Row[] = [];
  const targets: Target[] = [];
  for (const subject of subjects) {
    const results = Array.from({ length: runs }, (_, seed) => measure(subject, String(seed), requests));
    for (const name of Object.keys(results[0] ?? {}) as (keyof (typeof results)[number])[]) {
      const unit = name.endsWith('latency') ? 'ms' : 'count';
      const cell = {
        subject: `${subject.replicas} replicas`,
        measure: name,
        library: subject.name,
        unit,
      } as const;
      const figures = results.map(result => result[name]);
      rows.push(rowOf(cell, figures, undefined));
    }
    if (subject.name !== 'craq' || subject.replicas !== 3) continue;
    const value = Math.round(median(results.map(result => result['busiest replica, % of reads']))) / 100;
    const name = "share of reads at CRAQ's busiest replica of three";
    targets.push({ name, value, limit: craqShareMax, holds: value <= craqShareMax });
  }
  conclude({ suite: 'replication', rows, targets }, values.json);
}

try {
  main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
