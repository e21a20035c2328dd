/** The laws that every CRDT here keeps, as one property for fast-check with any number of runs. */
import * as fc from 'fast-check';
import type { OpId } from '../context.ts';
import { plans, type Plan } from './plan.testing.ts';
import { playWorld, type Kind } from './world.testing.ts';

export interface Law {
  readonly name: string;
  readonly property: fc.Property<[Plan<unknown>]>;
}

/**
 * `edit`: one random local edit of the kind. Plans have two to `peersMax` replicas and at most
 * `stepsMax` steps.
 */
export function lawOf<X, Op extends { readonly id: OpId }, Change, Edit, View>(
  name: string,
  kind: Kind<X, Op, Change, Edit, View>,
  edit: fc.Arbitrary<Edit>,
  size?: { readonly peersMax?: number; readonly stepsMax?: number },
): Law {
  const property = fc.property(plans(edit, size), plan => {
    playWorld(kind, plan);
  });
  return { name, property };
}
