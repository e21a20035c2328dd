/** A row of the table in scenarios.ts, and helpers to write one. */
import type { Outcome } from './checker.ts';
import { shrinkGroupPlan } from './consensus/shrink.ts';
import type { Plan } from './generic/plan.ts';

type Trace = (line: string) => void;

export interface Scenario {
  readonly name: string;
  /** What it runs, in a line. */
  readonly plays: string;
  /** Its main invariant. */
  readonly invariant: string;
  /** The protocol does not promise `invariant`: a run succeeds if some seed breaks it, and no other. */
  readonly mustBreak?: boolean;
  /** Counts that must be above zero, or the run showed nothing; each from this many seeds on. */
  readonly needs: Readonly<Record<string, number>>;
  /** What the tests run of it: `npm test` one seed, and CI seeds that change with each commit. */
  readonly swarm?: { readonly seeds: number; readonly minutes: number };
  run(seed: string, minutes: number, trace?: Trace): Outcome;
  /** Returns undefined if the seed breaks nothing. */
  shrink?(seed: string, minutes: number): Shrunk | undefined;
}

/** A scenario of code that uses promises. It runs in Node only. */
export interface AsyncScenario extends Omit<Scenario, 'run' | 'shrink'> {
  run(...args: Parameters<Scenario['run']>): Promise<Outcome>;
  shrink?(seed: string): Promise<Shrunk | undefined>;
}

/** Each pair is the size before and after shrinking. */
export interface Shrunk {
  readonly invariant: string;
  readonly message: string;
  readonly played: number;
  readonly faults: readonly [number, number];
  readonly nodes: readonly [number, number];
  readonly safetyMs: readonly [number, number];
  readonly test: string;
}

/** Entries for `Scenario.needs`. */
export function fromSeeds(seeds: number, ...counts: readonly string[]): Record<string, number> {
  return Object.fromEntries(counts.map(name => [name, seeds]));
}

/** `run` and `shrink` of a scenario whose seed generates a plan of a generic world or a consensus group. */
export function planned<P extends Plan>(
  draw: (seed: string, minutes: number) => P,
  run: (plan: P, trace?: Trace) => Outcome,
): Required<Pick<Scenario, 'run' | 'shrink'>> {
  return {
    run: (seed, minutes, trace) => run(draw(seed, minutes), trace),
    shrink: shrinker({
      draw,
      run,
      shrink: shrinkGroupPlan,
      nodes: plan => plan.devices,
      asTest: plan => JSON.stringify(plan),
    }),
  };
}

/** Shrinks a seed's plan as long as it breaks the same invariant. */
export function shrinker<P extends { readonly faults: readonly unknown[]; readonly safetyMs: number }>(kind: {
  draw(seed: string, minutes: number): P;
  run(plan: P): Outcome;
  shrink(plan: P, breaks: (candidate: P) => boolean): { readonly plan: P; readonly played: number };
  nodes(plan: P): number;
  asTest(plan: P, invariant: string, seed: string): string;
}): (seed: string, minutes: number) => Shrunk | undefined {
  return (seed, minutes) => {
    const plan = kind.draw(seed, minutes);
    const { violation } = kind.run(plan);
    if (violation === undefined) return undefined;
    const { invariant, message } = violation;
    const { plan: least, played } = kind.shrink(
      plan,
      one => kind.run(one).violation?.invariant === invariant,
    );
    return {
      invariant,
      message,
      played,
      faults: [plan.faults.length, least.faults.length],
      nodes: [kind.nodes(plan), kind.nodes(least)],
      safetyMs: [plan.safetyMs, least.safetyMs],
      test: kind.asTest(least, invariant, seed),
    };
  };
}
