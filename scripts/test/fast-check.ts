/**
 * fast-check as every test gets it (see `seeded-properties.ts`): with the run's seed, and with each
 * run count multiplied by `PEERLOOM_RUNS`. Global configuration alone cannot do the second, because
 * a property's own `numRuns` overrides it.
 */
import * as fc from 'fast-check';
import { inject } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    readonly properties: { readonly seed: number; readonly runsFactor: number };
  }
}

const DEFAULT_RUNS = 100;
const { seed, runsFactor } = inject('properties');

fc.configureGlobal({ seed });

function multiplied<T>(parameters: fc.Parameters<T> = {}): fc.Parameters<T> {
  return { ...parameters, numRuns: (parameters.numRuns ?? DEFAULT_RUNS) * runsFactor };
}

export function assert<T>(property: fc.IRawProperty<T>, parameters?: fc.Parameters<T>): Promise<void> | void {
  return fc.assert(property, multiplied(parameters));
}

export function sample<T>(arbitrary: fc.Arbitrary<T>, parameters?: fc.Parameters<T> | number): T[] {
  return fc.sample(
    arbitrary,
    multiplied(typeof parameters === 'number' ? { numRuns: parameters } : parameters),
  );
}

export * from 'fast-check';
export default { ...fc, assert, sample };
