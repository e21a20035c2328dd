/** The Prometheus text format 0.0.4. */

/** One number, or a number for each value of a label. */
export type Samples =
  | number
  | { readonly label: string; readonly values: Iterable<readonly [labelValue: string, value: number]> };

/** The lines of one metric: HELP, TYPE, and its samples. */
export function metricLines(
  name: string,
  type: 'counter' | 'gauge',
  help: string,
  samples: Samples,
): string[] {
  const lines =
    typeof samples === 'number'
      ? [`${name} ${samples}`]
      : Array.from(samples.values, ([key, value]) => `${name}{${samples.label}="${escaped(key)}"} ${value}`);
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines];
}

/** Label values may hold anything; these three characters would end or break them. */
const escaped = (value: string): string =>
  value.replace(/[\\"\n]/g, found => (found === '\n' ? String.raw`\n` : `\\${found}`));
