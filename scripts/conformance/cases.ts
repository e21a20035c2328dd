/**
 * What suites of tables have in common: `npm run conformance -- SUITE [DIR] [--json]` judges every
 * case of every data file below a folder.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { errorMessage } from '../../src/base/errors.ts';
import { conformanceFolder, type Difference } from './stories.ts';

/** One result for each case of a file: undefined if it passed. Throws if the format is unknown. */
export type JudgeFile = (file: string, text: string) => readonly (Difference | undefined)[];

export function judgeFolder(folder: string, judge: JudgeFile) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && /\.jsonl?(\.gz)?$/.test(entry.name))
    .map(entry => join(entry.parentPath, entry.name))
    .sort();
  if (files.length === 0) throw new Error(`There is no data file (*.json, *.jsonl.gz) in ${folder}.`);
  return files.map(path => {
    const file = relative(folder, path);
    let results: ReturnType<JudgeFile>;
    try {
      const bytes = readFileSync(path);
      results = judge(file, (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8'));
    } catch (error) {
      results = [{ line: 1, expected: 'a file of this suite', actual: errorMessage(error) }];
    }
    const failed = results.flatMap(difference => (difference === undefined ? [] : [{ file, ...difference }]));
    return { file, cases: results.length, failed };
  });
}

function report(suite: string, judge: JudgeFile): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { json: { type: 'boolean' } },
  });
  const files = judgeFolder(conformanceFolder(suite, positionals), judge);
  const failed = files.flatMap(file => file.failed);
  const cases = files.reduce((sum, file) => sum + file.cases, 0);
  const passed = cases - failed.length;
  const lines = [
    ...files.map(one => `${one.failed.length === 0 ? 'ok   ' : 'WRONG'} ${one.file} (${one.cases})`),
    ...failed.map(
      ({ file, line, actual, expected }) => `${file}:${line}  ${actual}, but expected ${expected}`,
    ),
    `${passed} of ${cases} cases passed.`,
  ];
  process.stdout.write(
    `${values.json === true ? JSON.stringify({ suite, cases, passed, failed }) : lines.join('\n')}\n`,
  );
  process.exitCode = failed.length === 0 ? 0 : 1;
}

export function runCases(suite: string, judge: JudgeFile): void {
  try {
    report(suite, judge);
  } catch (error) {
    process.stderr.write(`${errorMessage(error)}\n`);
    process.exitCode = 1;
  }
}
