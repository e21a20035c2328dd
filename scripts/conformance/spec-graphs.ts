/**
 * `npm run conformance -- spec-graphs [DIR] [--json]`: walks every state that our acceptors and
 * proposers can be in, and compares the steps with those of the specification of Paxos. Graphs of
 * protocols that are not here are named and left out.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { compareWithSpec, isPaxos, type SpecGraph } from './spec-graphs/paxos.ts';
import { errorMessage } from '../../src/base/errors.ts';

function read(path: string): Partial<SpecGraph> {
  const bytes = readFileSync(path);
  return JSON.parse((path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString()) as Partial<SpecGraph>;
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
  let cases = 0;
  for (const file of readdirSync(folder).sort()) {
    if (!/\.json(\.gz)?$/.test(file)) continue;
    const graph = read(join(folder, file));
    if (!isPaxos(graph)) {
      say(`-     ${file} is of another protocol`);
      continue;
    }
    cases++;
    const { differences, states, steps } = compareWithSpec(graph);
    const [first] = differences;
    if (first !== undefined)
      failed.push({ file, line: 1, expected: first.expected, actual: first.actual, all: differences.length });
    say(
      first === undefined
        ? `ok    ${file}: ${states} states, ${steps} steps`
        : `WRONG ${file}: ${first.actual}, but expected ${first.expected} (${differences.length} such)`,
    );
  }
  if (cases === 0) throw new Error(`There is no graph of Paxos in ${folder}.`);
  if (values.json === true)
    process.stdout.write(
      `${JSON.stringify({ suite: 'spec-graphs', cases, passed: cases - failed.length, failed })}\n`,
    );
  process.exitCode = failed.length === 0 ? 0 : 1;
}

try {
  main();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
