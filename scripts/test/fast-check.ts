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

const multiplied = (numRuns = DEFAULT_RUNS): number => numRuns * runsFactor;

export function assert<T>(property: fc.Property<T>, parameters?: fc.Parameters<T>): Promise<void> {
  return fc.assert(property, { ...parameters, numRuns: multiplied(parameters?.numRuns) });
}

export function sample<T>(
  arbitrary: fc.Arbitrary<T>,
  parameters?: fc.SampleParameters<T, 'arbitrary'>,
): Promise<T[]> {
  return fc.sample(arbitrary, { ...parameters, numRuns: multiplied(parameters?.numRuns) });
}

export * from 'fast-check';
