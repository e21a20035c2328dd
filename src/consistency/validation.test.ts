import { expect, test } from 'vitest';
import {
  casModel,
  checkLevel,
  checkLinearizable,
  checkTransactions,
  registerModel,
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
  ['invokedAt is not read', { invokedAt: 1 }],
  ['session is not read', { session: 1 }],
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
