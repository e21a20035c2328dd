/** A space's map as nested plain objects, and random edits of it. */
import * as fc from 'fast-check';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { Value } from '../../crdt/value.ts';

export type Model = Readonly<Record<string, Value>>;
export interface Action {
  readonly type: 'set' | 'delete' | 'add' | 'push';
  readonly path: readonly string[];
  readonly value: Value;
}

const values: Value[] = [
  0,
  7,
  'x',
  null,
  [],
  [1],
  {},
  { a: 1 },
  { a: { b: 2 }, b: [] },
  { b: { a: { a: 3 } } },
];
export const action: fc.Arbitrary<Action> = fc.record({
  type: fc.constantFrom('set', 'set', 'set', 'delete', 'delete', 'add', 'push'),
  path: fc.array(fc.constantFrom('a', 'a', 'b'), { minLength: 1, maxLength: 3 }),
  value: fc.constantFrom(...values),
});

export function perform(root: DocumentMap, { type, path, value }: Action): void {
  const map = path.slice(0, -1).reduce((outer, name) => outer.map(name), root);
  const key = path.at(-1) ?? '';
  if (type === 'set') map.set(key, value);
  else if (type === 'delete') map.delete(key);
  else if (type === 'add') map.counter(key).add(1);
  else map.list(key).push(value);
}

const isObject = (value: Value | undefined): value is Model =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const valueAt = (model: Model, path: readonly string[]): Value | undefined =>
  path.reduce((value: Value | undefined, key) => (isObject(value) ? value[key] : undefined), model);

function withValue(model: Model, [key = '', ...rest]: readonly string[], value: Value | undefined): Model {
  const { [key]: inner = {}, ...others } = model;
  const next = rest.length === 0 ? value : withValue(inner as Model, rest, value);
  return next === undefined ? others : { ...others, [key]: next };
}

/** Undefined if the edit is refused. `kinds` is updated: it has the paths of arrays that are lists. */
export function predict(
  model: Model,
  { type, path, value }: Action,
  kinds: Map<string, string>,
): Model | undefined {
  const held = valueAt(model, path);
  const name = path.join('');
  if (type === 'delete' && held === undefined) return model;
  const around = path.slice(1).map((_, at) => valueAt(model, path.slice(0, at + 1)));
  if (around.some(one => one !== undefined && !isObject(one))) return undefined;
  if (type === 'add')
    return held === undefined || typeof held === 'number'
      ? withValue(model, path, (held ?? 0) + 1)
      : undefined;
  if (type === 'push') {
    const isList = Array.isArray(held) && (held.length === 0 || kinds.has(name));
    if (held !== undefined && !isList) return undefined;
    kinds.set(name, 'list');
    return withValue(model, path, [...((held ?? []) as Value[]), value]);
  }
  for (const below of kinds.keys()) if (below.startsWith(name)) kinds.delete(below);
  return withValue(model, path, type === 'set' ? value : undefined);
}
