/** What the suites about transactions share: finding their files, and reporting on each. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { errorMessage } from '../../../src/base/errors.ts';

export interface Judged {
  /** One line for each expectation that was not met. */
  readonly wrong: readonly string[];
  /** Summed over all files. */
  readonly counts?: Readonly<Record<string, number>>;
}
/** Returns a reason in place of a judgement if the file does not apply. */
export type JudgeFile = (path: string) => Judged | { readonly notApplicable: string };

export function readText(path: string): string {
  const bytes = readFileSync(path);
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
}
export const readJson = (path: string): unknown => JSON.parse(readText(path));
export const readVerdictOf = (path: string): unknown =>
  readJson(path.replace(/\.jsonl(\.gz)?$/, '.verdict.json'));

export function judgeFolder(suite: string, folder: string, judge: JudgeFile) {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(name => /\.jsonl?(\.gz)?$/.test(name) && !name.endsWith('.verdict.json'))
    .sort();
  if (files.length === 0) throw new Error(`There is no *.json or *.jsonl in ${folder}.`);
  const failed: { file: string; wrong: readonly string[] }[] = [];
  const notApplicable: { file: string; reason: string }[] = [];
  const counts: Record<string, number> = {};
  for (const file of files) {
    try {
      const judged = judge(join(folder, file));
      if ('notApplicable' in judged) notApplicable.push({ file, reason: judged.notApplicable });
      else {
        if (judged.wrong.length > 0) failed.push({ file, wrong: judged.wrong });
        for (const [name, count] of Object.entries(judged.counts ?? {}))
          counts[name] = (counts[name] ?? 0) + count;
      }
    } catch (error) {
      failed.push({ file, wrong: [`cannot be judged: ${errorMessage(error)}`] });
    }
  }
  const cases = files.length - notApplicable.length;
  return { suite, cases, passed: cases - failed.length, failed, notApplicable, counts };
}

/** `npm run conformance -- SUITE [DIR] [--json]` */
export function runSuite(suite: string, judge: JudgeFile): void {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { json: { type: 'boolean' } },
    });
    if (positionals.length > 1) throw new Error('One folder at a time.');
    const data = process.env.PEERLOOM_CONFORMANCE ?? '../shared/conformance';
    const report = judgeFolder(suite, positionals[0] ?? join(data, suite), judge);
    const lines = [
      ...report.failed.flatMap(({ file, wrong }) => wrong.map(line => `WRONG ${file}: ${line}`)),
      ...report.notApplicable.map(({ file, reason }) => `n/a   ${file}: ${reason}`),
      ...Object.entries(report.counts).map(([name, count]) => `${name}: ${count}`),
      `${report.passed} of ${report.cases} files went as expected.`,
    ];
    process.stdout.write(`${values.json === true ? JSON.stringify(report) : lines.join('\n')}\n`);
    process.exitCode = report.failed.length === 0 ? 0 : 1;
  } catch (error) {
    process.stderr.write(`${errorMessage(error)}\n`);
    process.exitCode = 1;
  }
}
