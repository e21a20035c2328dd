/** The command `peerloom check` (docs/check.md). */
import { writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { errorMessage } from '../../base/errors.ts';
import { check } from './check.ts';
import { isInconclusive } from './failure.ts';
import { defaultOut, parseOptions, usage } from './options.ts';
import { formatLogs, formatReport, reportOf, toJson } from './report.ts';
import { VirtualRunner } from './virtual/runner.ts';

const statuses = { passed: 0, failed: 1, error: 2 };
const args = process.argv.slice(3);
const isJson = args.includes('--json');

/** Returns `file`, or null if it cannot be written: a read-only folder must not cost the verdict. */
function save(file: string, json: string): string | null {
  try {
    writeFileSync(file, `${json}\n`);
    return file;
  } catch (error) {
    process.stderr.write(`The run could not be saved: ${errorMessage(error)}\n`);
    return null;
  }
}

async function main(): Promise<void> {
  const options = parseOptions(args);
  const runner = new VirtualRunner(options.stepTimeoutMs);
  const result = await check(options, runner).finally(() => runner.close());
  const { run } = result;
  const out = options.out ?? (run.failure === null || isInconclusive(run.failure) ? undefined : defaultOut);
  const report = reportOf(result, out === undefined ? null : save(out, toJson(run)));
  process.stderr.write(formatLogs(run, options.prints));
  process.stdout.write(`${isJson ? toJson(report) : formatReport(report)}\n`);
  process.exitCode = statuses[report.verdict];
}

// Unlike death by a signal, an exit also ends the nodes' processes.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

if (args.includes('--help') || args.includes('-h')) process.stdout.write(`${usage}\n`);
else
  await main().catch((error: unknown) => {
    const text = errorMessage(error);
    if (isJson) process.stdout.write(`${toJson({ verdict: 'error', failure: { kind: 'not-run', text } })}\n`);
    process.stderr.write(`${text}\n`);
    process.exitCode = statuses.error;
  });
