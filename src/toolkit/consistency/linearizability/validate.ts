/** Checks the form of a history before it is searched. */
import { checkEach, checkOneOf, fieldError, isFields, isTime } from '../fields.ts';
import type { History, Model } from './operation.ts';

const outputAliases =
  /^(?:out|outputs?|res|results?|resp|response|reply|answer|ret|return(?:ed|_?value)?|value|got)$/i;

export function validateHistory<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): void {
  if (typeof (model as Partial<typeof model> | undefined)?.step !== 'function')
    throw fieldError('the first argument', 'a model', model);
  checkEach(history, 'operation', operation => {
    const { input, output, invokedAt, returnedAt } = operation;
    if (!isTime(invokedAt)) throw fieldError('invokedAt', 'a number', invokedAt);
    if (returnedAt !== undefined && !(isTime(returnedAt) && returnedAt >= invokedAt))
      throw fieldError(
        'returnedAt',
        `a number from ${invokedAt} on, since an operation returns after its invocation`,
        returnedAt,
      );
    if (returnedAt === undefined && output !== undefined)
      throw new TypeError('it has an output and no returnedAt, but what never returned has no answer');
    // JSON drops an undefined output. But an answer under another name would count as none, which is always right.
    const isAnswer = ([name, value]: [string, unknown]): boolean =>
      outputAliases.test(name) && (returnedAt !== undefined || isFields(value));
    const alias = 'output' in operation ? undefined : Object.entries(operation).find(isAnswer)?.[0];
    if (alias !== undefined)
      throw new TypeError(
        `output is missing, and ${alias} is not read; set output to undefined if there was no answer`,
      );
    model.validate?.(input, output);
  });
}

const kinds = {
  string: { expected: 'a string', fits: (value: unknown) => typeof value === 'string' },
  number: { expected: 'a number', fits: (value: unknown) => Number.isFinite(value) },
  data: { expected: 'JSON data or a Uint8Array', fits: isData },
};
/** For each `type`, its other fields. */
type Shapes = Readonly<Record<string, Readonly<Record<string, keyof typeof kinds>>>>;

/** A model's `validate`. */
export function validatorOf(inputs: Shapes, outputs: Shapes): (input: unknown, output: unknown) => void {
  return (input, output) => {
    checkShape('input', input, inputs);
    if (output !== undefined) checkShape('output', output, outputs);
  };
}

function checkShape(name: string, value: unknown, shapes: Shapes): void {
  if (!isFields(value)) throw fieldError(name, 'an object with a type', value);
  const { type } = value;
  checkOneOf(`${name}.type`, type, Object.keys(shapes));
  for (const [field, kind] of Object.entries(shapes[type as string] ?? {})) {
    if (!(field in value)) throw new TypeError(`${name}.${field} is missing`);
    if (!kinds[kind].fits(value[field]))
      throw fieldError(`${name}.${field}`, kinds[kind].expected, value[field]);
  }
}

/** Deeper values are taken for cycles. */
const depthMax = 64;

function isData(value: unknown, depth = 0): boolean {
  if (value === null || value instanceof Uint8Array || Number.isFinite(value)) return true;
  if (typeof value !== 'object') return ['undefined', 'boolean', 'string'].includes(typeof value);
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
  return isPlain && depth < depthMax && Object.values(value).every(item => isData(item, depth + 1));
}
