/**
 * What suites of stories have in common: `npm run conformance -- SUITE [DIR] [--json]` plays each
 * `*.json` below a folder, and says where one did not go as it was told.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { errorMessage } from '../../src/base/errors.ts';

export interface Difference {
  readonly line: number;
  readonly expected: string;
  readonly actual: string;
}
/** Undefined: all went as told. */
export type PlayStory = (text: string) => Difference | undefined;

function findStories(folder: string): readonly { readonly file: string; readonly text: string }[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && entry.name.endsWith('.json'))
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
    .map(path => ({ file: relative(folder, path), text: readFileSync(path, 'utf8') }));
}

function playAll(suite: string, play: PlayStory): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { json: { type: 'boolean' } },
  });
  if (positionals.length > 1) throw new Error('One folder at a time.');
  const data = process.env.PEERLOOM_CONFORMANCE ?? '../shared/conformance';
  const folder = positionals[0] ?? join(data, suite);
  const stories = findStories(folder);
  if (stories.length === 0) throw new Error(`There is no story (*.json) in ${folder}.`);
  const failed = [];
  for (const { file, text } of stories) {
    const difference = play(text);
    if (difference !== undefined) failed.push({ file, ...difference });
    if (values.json === true) continue;
    const told =
      difference === undefined
        ? `ok    ${file}`
        : `WRONG ${file}:${difference.line}  ${difference.actual}, but expected ${difference.expected}`;
    process.stdout.write(`${told}\n`);
  }
  const passed = stories.length - failed.length;
  if (values.json === true)
    process.stdout.write(`${JSON.stringify({ suite, cases: stories.length, passed, failed })}\n`);
  else process.stdout.write(`${passed} of ${stories.length} stories went as expected.\n`);
  process.exitCode = failed.length === 0 ? 0 : 1;
}

export function runStories(suite: string, play: PlayStory): void {
  try {
    playAll(suite, play);
  } catch (error) {
    process.stderr.write(`${errorMessage(error)}\n`);
    process.exitCode = 1;
  }
}

/** Where in the text a value stands that was read from it: steps are told one a line. */
export function lineOf(text: string, part: unknown): number {
  const flat = (some: string): string => some.replaceAll(/\s/g, '');
  const wanted = flat(JSON.stringify(part));
  const lines = text.split('\n');
  return (
    1 +
    Math.max(
      0,
      lines.findIndex(line => flat(line).includes(wanted)),
    )
  );
}

/** Fields in any order, and one that is null says as little as one that is missing. */
export function compare(
  text: string,
  part: unknown,
  expected: unknown,
  actual: unknown,
): Difference | undefined {
  const [wanted, got] = [JSON.stringify(sorted(expected)), JSON.stringify(sorted(actual))];
  return wanted === got ? undefined : { line: lineOf(text, part), expected: wanted, actual: got };
}
function sorted(told: unknown): unknown {
  if (Array.isArray(told)) return told.map(sorted);
  if (typeof told !== 'object' || told === null) return told ?? null;
  return Object.fromEntries(
    Object.entries(told)
      .filter(([, value]) => value !== undefined && value !== null)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, value]) => [name, sorted(value)]),
  );
}
