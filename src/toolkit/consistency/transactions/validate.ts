/** Checks the form of a history of transactions before it is judged. */
import { checkEach, checkOneOf, fieldError, isFields, isName, isTime, type Fields } from '../fields.ts';
import type { RecordedTransaction } from './history.ts';
import { assumptions, type VersionKnowledge } from './registers.ts';

type DataKind = 'list' | 'register';

/** Returns what the keys hold, which is `expected` if that is given. */
export function validateTransactions(history: readonly RecordedTransaction[], expected?: DataKind): DataKind {
  let kind = expected;
  const spellings = new Map<string, unknown>();
  checkEach(history, 'transaction', transaction => {
    const { id, status, ops } = transaction;
    if (!isName(id)) throw fieldError('id', 'a string', id);
    checkOneOf('status', status, ['ok', 'fail', 'info']);
    checkOrder(transaction);
    if (!Array.isArray(ops)) throw fieldError('ops', 'an array', ops);
    for (const [at, op] of (ops as unknown[]).entries()) {
      if (!Array.isArray(op) || op.length !== 3) throw fieldError(`ops[${at}]`, '[type, key, value]', op);
      const [type, key, value] = op as unknown[];
      checkOneOf(`the type of ops[${at}]`, type, ['r', 'w', 'append']);
      if (!isName(key)) throw fieldError(`the key of ops[${at}]`, 'a string or a number', key);
      if ((spellings.get(String(key)) ?? key) !== key)
        throw fieldError(`the key of ops[${at}]`, 'of the same type as where it was used before', key);
      spellings.set(String(key), key);
      const used = kindOf(type, value, at);
      kind ??= used;
      if (used && used !== kind)
        throw new TypeError(`ops[${at}] uses a ${used}, where only ${kind}s can be checked`);
    }
  });
  return kind ?? 'register';
}

function kindOf(type: unknown, value: unknown, at: number): DataKind | undefined {
  if (isName(value)) return type === 'append' ? 'list' : 'register';
  if (type !== 'r') throw fieldError(`the value of ops[${at}]`, 'a string or a number', value);
  if (value === null) return undefined;
  if (Array.isArray(value) && value.every(isName)) return 'list';
  throw fieldError(
    `the value of ops[${at}]`,
    'a string, a number, a list of these, or null for nothing',
    value,
  );
}

function checkOrder(transaction: Fields): void {
  const { process, invoked, returned } = transaction;
  if (process !== undefined && !isName(process)) throw fieldError('process', 'a string or a number', process);
  if (invoked !== undefined && !isTime(invoked)) throw fieldError('invoked', 'a number', invoked);
  if (returned !== undefined && !isTime(returned)) throw fieldError('returned', 'a number', returned);
  if (invoked !== undefined && returned !== undefined && returned < invoked)
    throw fieldError('returned', `a number from ${invoked} on`, returned);
}

export function validateKnowledge(
  history: readonly RecordedTransaction[],
  knowledge: VersionKnowledge,
): void {
  const { assume = [], commitOrder = [] } = knowledge;
  if (!isFields(knowledge)) throw fieldError('the second argument', '{ assume, commitOrder }', knowledge);
  for (const assumption of assume) checkOneOf('each of assume', assumption, assumptions);
  const ids = new Set(history.map(({ id }) => id));
  for (const id of commitOrder)
    if (!ids.has(id)) throw fieldError('each of commitOrder', 'the id of a transaction', id);
}
