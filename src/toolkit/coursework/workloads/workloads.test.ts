/** The workloads of logs and of transactions. */
import { expect, test } from 'vitest';
import { decodeRun } from '../../../recording/node-run.ts';
import { useChecker } from '../check.testing.ts';
import { toJson } from '../report.ts';

const { nodeOf, run } = useChecker();
const small = '--node-count 1 --time-limit 4 --key-count 2 --seeds 2';

/** Correct for one node, with gaps between its offsets. */
const kafka = `let logs = {}, commits = {}, next = 1000;
  on('send', ({ key, msg }) => { next += 2; (logs[key] ??= []).push([next, msg]); return { offset: next }; });
  on('poll', ({ offsets }) => ({ msgs: Object.fromEntries(Object.entries(offsets).map(([key, from]) =>
    [key, logs[key]?.filter(([offset]) => offset >= from).slice(0, 3) ?? null])) }));
  on('commit_offsets', ({ offsets }) => void Object.assign(commits, offsets));
  on('list_committed_offsets', () => ({ offsets: commits }));`;
const store = `let data = {};
  on('txn', ({ txn }) => ({ txn: txn.map(([type, key, value]) => {
    if (type !== 'r') data[key] = type === 'w' ? value : [...data[key] ?? [], value];
    return [type, key, value ?? data[key] ?? null];
  }) }));`;
const forgetting = (code: string, name: string): string => `${code} setTimeout(() => ${name} = {}, 5000);`;

test.each([
  ['kafka', kafka],
  ['txn-rw-register', store],
  [
    'txn-list-append --consistency-models serializable,strong-serializable --max-txn-length 8 --max-writes-per-key 3',
    store,
  ],
  ['txn-rw-register --node-count 2 --consistency-models read-committed', store],
])('a correct node passes %s', { tags: 'rest' }, async (workload, code) => {
  expect((await run(nodeOf(code), `${small} -w ${workload}`)).text).toMatch(/^PASSED/);
});

// prettier-ignore
test.each([
  ['Offset used twice', 'kafka', kafka.replace('next += 2', '')],
  ['Duplicate message', 'kafka', kafka.replace('[next, msg]', '[next, msg], [next + 1, msg]')],
  ['Offsets go back: two sends', 'kafka --concurrency 1', kafka.replace('next += 2', 'next -= 2').replace('push', 'unshift')],
  ['Offsets go back: a poll', 'kafka', kafka.replace('slice(0, 3)', 'reverse()')],
  ['Skipped message', 'kafka', kafka.replace('slice(0, 3)', 'slice(-1)')],
  ['Unexpected message', 'kafka', kafka.replace('return { offset: next }', 'return error(11)')],
  ['Unexpected commit', 'kafka', kafka.replace('next += 2', 'commits[key] = next += 2')],
  ['Lost message', 'kafka', forgetting(kafka, 'logs')],
  ['Lost commit', 'kafka', forgetting(kafka, 'commits')],
  ['Malformed reply', 'kafka', kafka.replace('[next, msg]', '[next]')],
  ['Lost write', 'txn-rw-register --consistency-models read-uncommitted', forgetting(store, 'data')],
  ['Lost append', 'txn-list-append --consistency-models serializable', forgetting(store, 'data')],
  ['Not strict-serializable. G', 'txn-rw-register --node-count 2', store],
  ['Not read-committed. incompatible-order', 'txn-list-append --node-count 2 --consistency-models read-committed', store],
  ['Malformed reply', 'txn-list-append', store.replace('txn.map', 'txn.slice(1).map')],
])('%s is found in %s, shrunk, and recorded for the Lab', async (explanation, workload, code) => {
  const report = await run(nodeOf(code), `${small} -w ${workload}`);
  expect(report.failure?.text).toContain(explanation);
  expect(report.shrunk?.to).toBeLessThan(5);
  expect(decodeRun(toJson(report.run)).ok).toBe(true);
});

test('a store that aborts every write does not pass', async () => {
  const code = `on('txn', ({ txn }) => txn.every(([type]) => type === 'r') ? { txn } : error(30));`;
  expect((await run(nodeOf(code), `${small} -w txn-list-append`)).text).toContain('not one writing txn');
});
