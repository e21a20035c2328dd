/**
 * `npm run conformance -- spec-graphs [DIR] [--json]`: walks our Paxos and our atomic commit through
 * the state graphs of their specifications. Other files are reported as not applicable.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { compareCommit, isCommit } from './spec-graphs/commit.ts';
import { isGraph, type Comparison } from './spec-graphs/graph.ts';
import { compareWithSpec, isPaxos } from './spec-graphs/paxos.ts';
import { errorMessage } from '../../src/base/errors.ts';

/** Undefined: the file is no graph of a protocol that is here. */
function compareFile(path: string): Comparison | undefined {
  const bytes = readFileSync(path);
  const graph: unknown = JSON.parse((path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString());
  if (!isGraph(graph)) return undefined;
  if (isPaxos(graph)) return compareWithSpec(graph);
  return isCommit(graph) ? compareCommit(graph) : undefined;
}

function main(): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { json: { type: 'boolean' } },
  });
  if (positionals.length > 1) throw new Error('One folder at a time.');
  const data = process.env.PEERLOOM_CONFORMANCE ?? '../shared/conformance';
  const folder = positionals[0] ?? join(data, 'spec-graphs');
  const say = (line: string): void => {
    if (values.json !== true) process.stdout.write(`${line}\n`);
  };
  const failed = [];
  const notApplicable = [];
  let cases = 0;
  for (const file of readdirSync(folder).sort()) {
    if (!/\.json(\.gz)?$/.test(file)) continue;
    const comparison = compareFile(join(folder, file));
    if (comparison === undefined) {
      notApplicable.push(file);
      say(`-     ${file}: not applicable`);
      continue;
    }
    cases++;
    const { differences, states, steps } = comparison;
    const [first] = differences;
    if (first !== undefined)
      failed.push({ file, line: 1, expected: first.expected, actual: first.actual, all: differences.length });
    say(
      first === undefined
        ? `ok    ${file}: ${states} states, ${steps} steps`
        : `WRONG ${file}: ${first.actual}, but expected ${first.expected} (${differences.length} such)`,
    );
  }
  if (cases === 0) throw new Error(`There is no graph of Paxos or atomic commit in ${folder}.`);
  if (values.json === true)
    process.stdout.write(
      `${JSON.stringify({ suite: 'spec-graphs', cases, passed: cases - failed.length, failed, notApplicable })}\n`,
    );
  process.exitCode = failed.length === 0 ? 0 : 1;
}

try {
  main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
