/**
 * A register that can also be set on a condition: `cas` writes `to` if the value is `from`, and
 * says whether it did. A refusal says something too: that at that instant the value was another.
 */
import type { Model } from '../operation.ts';
import { validatorOf } from '../validate.ts';
import {
  at,
  indexesOf,
  isSameValue,
  registerModel,
  type AnyValue,
  type RegisterInput,
  type RegisterOutput,
  type Value,
} from './register.ts';

/** An invocation of `casModel`. */
export type CasInput<V = AnyValue> =
  | RegisterInput<V>
  | { readonly type: 'cas'; readonly key: string; readonly from: V; readonly to: V };

/** A response of `casModel`. */
export type CasOutput<V = AnyValue> =
  | RegisterOutput<V>
  | { readonly type: 'swapped' }
  | { readonly type: 'refused' };

const model: Model<Value, CasInput<Value>, CasOutput<Value>> = {
  name: 'compare-and-set',
  initial: null,
  validate: /* @__PURE__ */ validatorOf(
    {
      read: { key: 'string' },
      write: { key: 'string', value: 'data' },
      cas: { key: 'string', from: 'data', to: 'data' },
    },
    { value: { value: 'data' }, written: {}, swapped: {}, refused: {} },
  ),
  objectOf: input => input.key,
  step(state, input, output) {
    if (input.type !== 'cas') {
      if (output?.type === 'swapped' || output?.type === 'refused') return undefined;
      return registerModel.step(state, input, output) as Value;
    }
    const swaps = isSameValue(state, input.from);
    if (output !== undefined && output.type !== (swaps ? 'swapped' : 'refused')) return undefined;
    return swaps ? (input.to ?? null) : state;
  },
  stateKey: state => registerModel.stateKey(state),
  isReadOnly: (input, output) =>
    input.type === 'cas'
      ? output?.type === 'refused' || isSameValue(input.from, input.to)
      : input.type === 'read',
  foresight: {
    mayComeFrom: (state, { output }) => output?.type !== 'value' || isSameValue(output.value, state),
    needs: ({ output }, open) => [
      indexesOf(open, by => {
        if (by.type === 'read' || output?.type !== 'value') return false;
        return isSameValue(output.value, by.type === 'cas' ? by.to : by.value);
      }),
    ],
  },
  inputText: input =>
    input.type === 'cas'
      ? `cas${at(input.key)} ${JSON.stringify(input.from)} → ${JSON.stringify(input.to)}`
      : registerModel.inputText(input),
  outputText(output) {
    if (output.type === 'swapped') return 'ok';
    return output.type === 'refused' ? 'refused' : registerModel.outputText(output);
  },
  shows({ input, output }, by) {
    if (this.isReadOnly(by.input, by.output)) return undefined;
    if (by.input.type === 'read') return undefined;
    const left = by.input.type === 'cas' ? by.input.to : by.input.value;
    // A refusal shows only that something else stood there.
    if (output?.type === 'refused')
      return input.type === 'cas' && !isSameValue(left, input.from) ? 'another' : undefined;
    if (output?.type === 'value') return isSameValue(left, output.value) ? 'value' : undefined;
    // One that nobody was told of explains others only where it can have swapped.
    return input.type === 'cas' && isSameValue(left, input.from) ? 'value' : undefined;
  },
};

/** The sequential specification of registers with compare-and-set. */
export const casModel: Model<AnyValue, CasInput, CasOutput> = model;
