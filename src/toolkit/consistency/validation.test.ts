import { expect, test } from 'vitest';
import {
  casModel,
  checkLevel,
  checkLinearizable,
  checkTransactions,
  registerModel,
  shrinkHistory,
  violations,
  type RecordedTransaction,
} from './index.ts';

const write = (value: unknown) => ({
  process: 1,
  input: { type: 'write', key: 'x', value },
  output: { type: 'written' },
  invokedAt: 0,
  returnedAt: 1,
});
const asked = { process: 2, input: { type: 'read', key: 'x' }, invokedAt: 2, returnedAt: 3 };
const read = (value: unknown) => ({ ...asked, output: { type: 'value', value } });

test.each([
  [{ a: 1, b: [2] }, { b: [2], a: 1 }, 'linearizable'],
  [{ a: 1 }, { a: 2 }, 'not-linearizable'],
  [undefined, null, 'linearizable'],
  [1, undefined, 'not-linearizable'],
  [1, '1', 'not-linearizable'],
  [Buffer.of(1), Uint8Array.of(1), 'linearizable'],
])('writing %j and reading %j is %s', (written, seen, verdict) => {
  const history = [write(written), read(seen)] as never;
  expect(checkLinearizable(registerModel, history).type).toBe(verdict);
  expect(checkLinearizable(casModel, history).type).toBe(verdict);
});

test.each([
  ['invokedAt', { ...read(1), invokedAt: '2027-01-01T00:00:00Z' }],
  ['returnedAt', { ...read(1), returnedAt: null }],
  ['output is missing', { ...asked, result: 2 }],
  ['output must', { ...asked, output: 2 }],
  ['output.value is missing', { ...asked, output: { type: 'value', val: 2 } }],
  ['output.value must', read(new Map())],
  ['input.type', { ...read(1), input: { type: 'get', key: 'x' } }],
  ['input.key', { ...read(1), input: { type: 'read', key: ['x'] } }],
])('an unreadable operation is named: %s', (field, operation) => {
  expect(() => checkLinearizable(registerModel, [write(1), operation] as never)).toThrow(
    `operation 1: ${field}`,
  );
});

const ana: RecordedTransaction = { id: 'Ana', status: 'ok', ops: [['w', 7, 1]] };
const bo: RecordedTransaction = { id: 'Bo', status: 'ok', ops: [['r', 7, 1]] };

test.each([
  ['status', { status: 'committed' }],
  ['the type of ops[0]', { ops: [['read', 7, 1]] }],
  ['the key of ops[0]', { ops: [['r', '7', 1]] }],
  ['the value of ops[0]', { ops: [['r', 7, undefined]] }],
  ['ops[0] uses a list', { ops: [['append', 8, 1]] }],
  ['ops[0] must', { ops: ['r', 7, 1] }],
  ['invoked must', { invoked: '10:00', returned: '10:01' }],
])('an unreadable transaction is named: %s', (field, slip) => {
  const history = [ana, { ...bo, ...slip }] as never;
  expect(() => checkTransactions(history)).toThrow(`transaction 1 (Bo): ${field}`);
  expect(() => checkLevel(history, 'causal')).toThrow(`transaction 1 (Bo): ${field}`);
});

test('unknown levels and assumptions are refused', () => {
  expect(() => checkLevel([], 'strong' as never)).toThrow('level must be one of');
  expect(() => violations(checkTransactions([]), 'causal' as never)).toThrow('level must be one of');
  expect(() => checkTransactions([], { assume: ['wfr' as never] })).toThrow('assume');
});

test('no level allows a read of an aborted, intermediate or invented value', () => {
  const verdictOf = (...history: RecordedTransaction[]) => checkLevel(history, 'read-committed').type;
  expect(verdictOf({ ...ana, status: 'info' }, bo)).toBe('holds');
  expect(verdictOf({ ...ana, status: 'fail' }, bo)).toBe('violated');
  expect(verdictOf({ ...ana, ops: [...ana.ops, ['w', 7, 2]] }, bo)).toBe('violated');
  expect(verdictOf({ ...ana, ops: [...ana.ops, ['r', 7, null]] })).toBe('violated');
  expect(verdictOf({ ...ana, ops: [['r', 7, null]] }, bo)).toBe('violated');
});

test.each([
  { endpoint: '/pay' },
  { caller: 'shop' },
  { clientVersion: '2.1' },
  { completed: true },
  { startedAt: 5 },
  { returned: 5 },
])('transactions with %j are judged', own => {
  const skew: RecordedTransaction[] = [
    {
      ...ana,
      ...own,
      ops: [
        ['r', 8, null],
        ['w', 7, 1],
      ],
    },
    {
      ...bo,
      ...own,
      ops: [
        ['r', 7, null],
        ['w', 8, 1],
      ],
    },
  ];
  expect(violations(checkTransactions(skew), 'serializable')).toMatchObject([{ type: 'G2-item' }]);
  expect(checkLevel(skew, 'snapshot-isolation').type).toBe('holds');
});

test.each([
  ['session is not read', { session: 1 }, { session: 1 }],
  ['invokedAt is not read', { invokedAt: 0, returnedAt: 1 }, { invokedAt: 2, returnedAt: 3 }],
])('a misnamed field is refused only if it hides a stale read: %s', (message, first, second) => {
  const reading = (value: number | null): RecordedTransaction[] => [
    { ...ana, ...first },
    { ...bo, ...second, ops: [['r', 7, value]] },
  ];
  expect(checkTransactions(reading(1)).anomalies).toEqual([]);
  expect(checkLevel(reading(1), 'strict-serializable').type).toBe('holds');
  expect(() => checkTransactions(reading(null))).toThrow(message);
  expect(() => checkLevel(reading(null), 'strict-serializable')).toThrow(message);
});

test.each([{ returnedAt: 1 }, { returnedAt: undefined, host: 'a' }])(
  'an operation without an answer survives JSON: %j',
  fields => {
    const verdictOf = (seen: number) =>
      checkLinearizable(
        registerModel,
        JSON.parse(JSON.stringify([{ ...write(1), ...fields, output: undefined }, read(seen)])) as never,
      ).type;
    expect([verdictOf(1), verdictOf(2)]).toEqual(['linearizable', 'not-linearizable']);
  },
);

test('a model may start from undefined, unless the verdict depends on what that means', () => {
  const model = { ...registerModel, initial: undefined };
  expect(checkLinearizable(model, [write(1), read(1)] as never).type).toBe('linearizable');
  const stale = [write(1), read(null)] as never;
  const verdict = checkLinearizable(model, stale);
  expect(verdict.type).toBe('not-linearizable');
  expect(shrinkHistory(model, stale, verdict as never).indexes).toEqual([0, 1]);
  expect(() => checkLinearizable(model, [read(null)] as never)).toThrow('model.initial');
});
