import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as testing from '../../src/space/testing.ts';
import * as workspace from '../../src/workspace/index.ts';
import { measure } from './measure.ts';
import { exempt, subjects } from './subjects.ts';

/** Base classes, whose members the exported ones inherit. */
const inherited = ['Handle', 'ReadableSet'];
/** The interfaces that the library implements. A program implements the others, or they repeat a class. */
const implemented = ['Locks', 'Mailbox'];

/** The functions, methods and getters in a report of `npm run api`. */
function callsIn(file: string): string[] {
  const lines = readFileSync(new URL(`../../api/${file}`, import.meta.url), 'utf8').split('\n');
  const exported = new Set([...inherited, ...lines.flatMap(line => /^export (\w+)/.exec(line)?.[1] ?? [])]);
  let owner: string | undefined;
  return lines.flatMap(line => {
    const [, kind, name = ''] = /^(?:abstract )?(class|interface|function|type) (\w+)/.exec(line) ?? [];
    if (kind !== undefined) {
      owner = exported.has(name) && (kind === 'class' || implemented.includes(name)) ? name : undefined;
      return kind === 'function' ? name : [];
    }
    const member = /^ {2}(?:abstract |static )?(?:get )?(\w+)[<(]/.exec(line)?.[1];
    return owner === undefined || member === undefined || member === 'constructor'
      ? []
      : `${owner}.${member}`;
  });
}

test('every public call of a space and of a workspace is timed, or exempt by name', () => {
  const calls = new Set(['space.txt', 'space-node.txt', 'workspace.txt'].flatMap(callsIn));
  const timed = new Set(
    subjects.flatMap(
      one =>
        Object.keys(one.calls)
          .join(' ')
          .match(/[A-Z]\w+\.\w+/g) ?? [],
    ),
  );
  const excused = Object.values(exempt).flatMap(names => names.trim().split(/\s+/));
  expect(calls.size).toBeGreaterThan(200);
  expect([...calls].filter(call => !timed.has(call) && !excused.includes(call))).toEqual([]);
  expect(excused.filter(call => !calls.has(call) || timed.has(call))).toEqual([]);
});

test.for(subjects)('each call of $name runs, and both devices end alike', { tags: 'rest' }, async subject => {
  const measured: string[] = [];
  const options = { size: 10, runs: 1, isBeside: false };
  await measure({ ...testing, ...workspace }, subject, options, ({ call }) => measured.push(call));
  expect(measured).toEqual(expect.arrayContaining(Object.keys(subject.calls)));
});
