/** A register for each key: a read gives the value written last, null before the first. */
import { isFields, type Fields } from '../../fields.ts';
import type { Model } from '../operation.ts';
import { validatorOf } from '../validate.ts';

/** Compared by content. `undefined` is the same as null. */
export type Value = number | string | boolean | object | null | undefined;

/** Unless a program names the type of its values, it may write any and read them as what it wrote. */
// oxlint-disable-next-line typescript/no-explicit-any
export type AnyValue = any;

/** An invocation of `registerModel`. */
export type RegisterInput<V = AnyValue> =
  | { readonly type: 'read'; readonly key: string }
  | { readonly type: 'write'; readonly key: string; readonly value: V };

/** A response of `registerModel`. */
export type RegisterOutput<V = AnyValue> =
  | { readonly type: 'value'; readonly value: V }
  | { readonly type: 'written' };

const model: Model<Value, RegisterInput<Value>, RegisterOutput<Value>> = {
  name: 'register',
  initial: null,
  validate: /* @__PURE__ */ validatorOf(
    { read: { key: 'string' }, write: { key: 'string', value: 'data' } },
    { value: { value: 'data' }, written: {} },
  ),
  objectOf: input => input.key,
  step(state, input, output) {
    if (input.type === 'write')
      return output === undefined || output.type === 'written' ? (input.value ?? null) : undefined;
    if (output === undefined) return state;
    return output.type === 'value' && isSameValue(output.value, state) ? state : undefined;
  },
  stateKey: keyOfValue,
  isReadOnly: input => input.type === 'read',
  foresight: {
    mayComeFrom: (state, { output }) => output?.type !== 'value' || isSameValue(output.value, state),
    needs: ({ output }, open) => [
      indexesOf(
        open,
        by => by.type === 'write' && output?.type === 'value' && isSameValue(by.value, output.value),
      ),
    ],
  },
  inputText: input =>
    input.type === 'read' ? `read${at(input.key)}` : `write${at(input.key)} ${JSON.stringify(input.value)}`,
  outputText: output => (output.type === 'value' ? JSON.stringify(output.value ?? null) : 'ok'),
  shows: ({ output }, { input: by }) =>
    output?.type === 'value' && by.type === 'write' && isSameValue(by.value, output.value)
      ? 'value'
      : undefined,
};

/** The sequential specification of read-write registers. */
export const registerModel: Model<AnyValue, RegisterInput, RegisterOutput> = model;

/** A number and the text that looks like it are two values. */
export function keyOfValue(value: Value): string | number {
  return typeof value === 'number' ? value : JSON.stringify(value ?? null, withSortedFields);
}
function withSortedFields(this: Fields, name: string): unknown {
  // Not the replacer's argument: `toJSON` would make a Buffer differ from equal bytes.
  const value = this[name];
  return isFields(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;
}

export function isSameValue(a: Value = null, b: Value = null): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && keyOfValue(a) === keyOfValue(b));
}

export function indexesOf<Item>(items: readonly Item[], isMeant: (item: Item) => boolean): number[] {
  return [...items.keys()].filter(index => isMeant(items[index] as Item));
}

/** The key as a part of a label; a history of one register names none. */
export function at(key: string): string {
  return key === '' ? '' : ` ${JSON.stringify(key)}`;
}
