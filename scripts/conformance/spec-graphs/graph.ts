/** The state graph of a specification, and the result of walking an implementation through it. */
export interface SpecGraph<State> {
  readonly states: readonly State[];
  readonly edges: readonly (readonly [from: number, label: string, to: number])[];
}
export interface Difference {
  readonly expected: string;
  readonly actual: string;
}
export interface Comparison {
  readonly differences: readonly Difference[];
  readonly states: number;
  /** Without those that change nothing. */
  readonly steps: number;
}

export function isGraph(file: unknown): file is SpecGraph<unknown> {
  const { states, edges } = (file ?? {}) as Partial<SpecGraph<unknown>>;
  return Array.isArray(states) && states.length > 0 && Array.isArray(edges);
}
