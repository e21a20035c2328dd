/**
 * The command on stories written here, and on those of etcd (etcd-io/etcd, Apache 2.0), which are
 * read from where they lie and never copied.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { describe, expect, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { play } from './etcd-kv/play.ts';
import { describeWithData } from './data.ts';

/** One step a line, as [what is done, the answer, whether it is possible]. */
const story = (...steps: (readonly [request: object, answer: object, possible?: boolean])[]): string => {
  const lines = steps.map(([request, answer, possible = true]) =>
    JSON.stringify({ do: request, answer, possible }),
  );
  return `{"steps": [\n${lines.join(',\n')}\n]}`;
};
const put = (value: string, lease?: number) => ({ put: { key: 'a', value, lease } });
const get = { get: { key: 'a' } };
const unknown = { unknown: true };

describe('stories on one store', () => {
  test('an answer that is not as expected fails, at its line', () => {
    const text = story([put('1'), { revision: 2 }], [get, { count: 0 }]);
    expect(play(text)).toEqual({
      line: 3,
      expected: '{"count":0}',
      actual: '{"values":[{"key":"a","value":"1","modified":2,"version":1}],"count":1,"revision":2}',
    });
    expect(play(story([put('1'), { revision: 2 }, false]))).toMatchObject({
      line: 2,
      expected: 'not {"revision":2}',
    });
  });

  test('of two outcomes both may be, until an answer tells', { tags: 'rest' }, () => {
    const both = [[put('1'), unknown] as const, [put('2'), unknown] as const];
    const list = { list: { prefix: '' } };
    const one = (value: string) => ({ values: [{ key: 'a', value, modified: 2, version: 1 }], revision: 2 });
    expect(play(story(...both, [list, one('1')], [list, one('2'), false]))).toBeUndefined();
    expect(play(story(...both, [list, one('2')], [list, one('1'), false]))).toBeUndefined();
    expect(play(story(...both, [list, { count: 0 }], [list, { revision: 3 }, false]))).toBeUndefined();
    // Nor does an impossible answer rule anything out.
    expect(play(story(...both, [list, { revision: 4 }, false], [list, { revision: 3 }]))).toBeUndefined();
  });

  test('a lease that is granted anew has none of the keys that went with the last one', () => {
    const grant = [{ grant: { lease: 1 } }, { revision: 2 }] as const;
    const text = story(
      [{ grant: { lease: 1 } }, { revision: 1 }],
      [put('1', 1), { revision: 2 }],
      grant,
      [{ revoke: { lease: 1 } }, { revision: 2 }],
      [get, { count: 1 }],
    );
    expect(play(text)).toBeUndefined();
  });

  test('transactions compare revisions and versions; none was written by the first revision', () => {
    const txn = (condition: object) => ({
      txn: { if: [{ key: 'a', ...condition }], then: [get, { delete: { key: 'a' } }], else: [] },
    });
    const no = { succeeded: false, results: 0 };
    const text = story(
      [txn({ revision: 1 }), no],
      [put('1'), { revision: 2 }],
      [put('2'), { revision: 3 }],
      [txn({ version: 1 }), no],
      [txn({ version: 2 }), { succeeded: true, results: 2, revision: 4 }],
      [{ get: { key: 'a', revision: 5 } }, {}, false],
    );
    expect(play(text)).toBeUndefined();
  });

  test.each([
    ['', 'SyntaxError'],
    ['null', 'TypeError'],
    ['{}', 'neither'],
    ['{"steps": []}', 'no step in it'],
    [story([{ frobnicate: {} }, {}]), 'unknown request {"frobnicate":{}}'],
  ])('what it does not know fails with a clear line: %s', (text, reason) => {
    expect(play(text)?.actual).toContain(reason);
  });
});

test('the command reports each failing script with its line, as one JSON object', { tags: 'slow' }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-kv-'));
  writeFileSync(join(folder, 'good.json'), story([put('1'), { revision: 2 }]));
  writeFileSync(join(folder, 'bad.json'), '{"log": [], "watches": [],\n"breaks": "Ordered"}');
  const run = (...args: string[]) =>
    spawnSync(process.execPath, ['scripts/conformance.mjs', 'etcd-kv', ...args], {
      cwd: ROOT,
      encoding: 'utf8',
    });
  const { status, stdout } = run(folder, '--json');
  expect(JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')).toEqual({
    suite: 'etcd-kv',
    cases: 2,
    passed: 1,
    failed: [{ file: 'bad.json', line: 2, expected: 'Ordered', actual: 'null' }],
  });
  expect(status).toBe(1);
  rmSync(join(folder, 'bad.json'));
  expect(run(folder)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('1 of 1 stories went as expected'),
  });
  rmSync(join(folder, 'good.json'));
  expect(run(folder)).toMatchObject({ status: 1, stderr: expect.stringContaining('There is no story') });
  rmSync(folder, { recursive: true });
});

describeWithData('the stories of etcd', 'etcd-kv', data => {
  const files = readdirSync(data, { recursive: true, encoding: 'utf8' }).filter(name =>
    name.endsWith('.json'),
  );
  test.each(files)('%s goes as expected, and not otherwise', file => {
    const text = readFileSync(join(data, file), 'utf8');
    expect(play(text)).toBeUndefined();
    const told = JSON.parse(text) as { steps?: { possible: boolean }[]; breaks?: string | null };
    const last = told.steps?.at(-1);
    if (last === undefined) told.breaks = told.breaks === null ? 'Ordered' : null;
    else last.possible = !last.possible;
    expect(play(JSON.stringify(told))).toBeDefined();
  });
});
