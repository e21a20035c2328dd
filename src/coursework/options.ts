/** The command line of `peerloom check`. Flags that Maelstrom has keep its names and units. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, extname } from 'node:path';
import { parseArgs } from 'node:util';
import { runNodesMax } from '../experiment/node-run.ts';
import { distributions, topologies, type Settings } from './plan.ts';
import { show } from './protocol.ts';
import { workloads } from './workloads/workloads.ts';

const namesOf = (table: object): string => Object.keys(table).join(', ');
const requestsMax = 100_000;
export const defaultOut = 'peerloom-run.json';

export const usage = `peerloom check FILE.js --workload NAME [options]
peerloom check --bin COMMAND --workload NAME [options]

Tests a node that speaks Maelstrom's protocol. A JavaScript file runs in virtual time, over many seeds.
A command runs once, in real time. This is no sandbox: the node can do whatever you can.

  -w, --workload NAME       ${namesOf(workloads)}
  --node-count N            how many nodes (5); or name them: --nodes n1,n2,n3
  --concurrency N           how many clients; 2n means two for each node (2n)
  --rate N                  requests a second, in all (10)
  --time-limit SECONDS      how long clients make requests (20)
  --recovery-time SECONDS   the quiet time before the final reads (10)
  --latency MS              the mean delay between nodes (0)
  --latency-dist NAME       ${namesOf(distributions)} (constant)
  --topology NAME           ${namesOf(topologies)} (grid)
  --nemesis partition       partition the network from time to time
  --nemesis-interval SECONDS  the mean length of a partition, and of the pause after it (10)
  --availability SHARE      the share of requests that must succeed: 0 to 1, or total (0)
  --seeds N                 how many seeds to run (20, or 1 with --seed)
  --seed N                  the first seed (1)
  --message-limit N         more messages from a node in a second are a flood (10000)
  --step-timeout SECONDS    a longer computation in virtual time is an endless loop (3)
  --out FILE                record the run here, even if it passes (${defaultOut}, if it fails)
  --log-stderr              print the nodes' logs of the recorded run
  --json                    print the report as JSON

Exit status: 0 passed, 1 failed, 2 no verdict.`;

export interface Options {
  readonly program:
    | { readonly type: 'script'; readonly file: string }
    | { readonly type: 'command'; readonly command: string };
  readonly settings: Settings;
  readonly seed: number;
  readonly seeds: number;
  readonly stepTimeoutMs: number;
  readonly out: string | undefined;
  readonly printsLogs: boolean;
}

const text = { type: 'string' } as const;
const flags = {
  workload: { ...text, short: 'w' },
  bin: text,
  'node-count': text,
  nodes: text,
  concurrency: text,
  rate: text,
  'time-limit': text,
  'recovery-time': text,
  latency: text,
  'latency-dist': text,
  topology: text,
  nemesis: text,
  'nemesis-interval': text,
  availability: text,
  seeds: text,
  seed: text,
  'message-limit': text,
  'step-timeout': text,
  out: text,
  'log-stderr': { type: 'boolean' },
  json: { type: 'boolean' },
} as const;
type Flag = keyof typeof flags;

function programOf([file, ...others]: readonly string[], command = ''): Options['program'] {
  if (command !== '' && file === undefined) return { type: 'command', command };
  if (command !== '' || file === undefined || others.length > 0)
    throw new Error('Name one JavaScript file, or a command in quotes: --bin "python3 node.py". See --help.');
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new Error(`There is no file ${file}.`);
  if (!['.js', '.mjs', '.cjs'].includes(extname(file)) && !/^#!.*\bnode\b/.test(readFileSync(file, 'latin1')))
    throw new Error(`${file} is not JavaScript. Run it in real time with --bin COMMAND.`);
  return { type: 'script', file: realpathSync(file) };
}

/** Throws an error that names the wrong argument. */
export function parseOptions(args: readonly string[]): Options {
  const config = { args: [...args], options: flags, allowPositionals: true } as const;
  for (const token of parseArgs({ ...config, strict: false, tokens: true }).tokens)
    if (token.kind === 'option' && !Object.hasOwn(flags, token.name))
      throw new Error(`${token.rawName} is not an option. See --help.`);
  const { values, positionals } = parseArgs(config);
  function refuse(flag: Flag, expected: string): never {
    throw new Error(`--${flag} takes ${expected}; got ${show(values[flag])}.`);
  }
  function number(flag: Flag, fallback: number, min: number, max: number, given = values[flag]): number {
    const value = Number(given ?? fallback);
    return given !== '' && value >= min && value <= max
      ? value
      : refuse(flag, `a number from ${min} to ${max}`);
  }
  function integer(...range: Parameters<typeof number>): number {
    const value = number(...range);
    return Number.isInteger(value) ? value : refuse(range[0], 'a whole number');
  }
  function choice<Name extends string>(flag: Flag, table: Record<Name, unknown>, fallback = ''): Name {
    const name = String(values[flag] ?? fallback);
    return Object.hasOwn(table, name) ? (name as Name) : refuse(flag, `one of ${namesOf(table)}`);
  }

  const program = programOf(positionals, values.bin);
  const names =
    values.nodes === undefined || /^\d+$/.test(values.nodes) ? undefined : values.nodes.split(/\s*,\s*/);
  const count = integer(
    names === undefined && values.nodes !== undefined ? 'nodes' : 'node-count',
    5,
    1,
    runNodesMax,
  );
  const { concurrency = '2n', nemesis, out } = values;
  const nodes = names ?? Array.from({ length: count }, (_, at) => `n${at}`);
  if (
    nodes.length > Math.min(runNodesMax, new Set(nodes).size) ||
    !nodes.every(node => /^(?!c\d+$)[a-z]\w{0,20}$/i.test(node))
  )
    refuse('nodes', 'a number, or distinct names such as n1,n2,n3');
  if (nemesis !== undefined && nemesis !== 'partition') refuse('nemesis', 'only "partition"');
  if (out !== undefined && statSync(dirname(out), { throwIfNoEntry: false })?.isDirectory() !== true)
    refuse('out', 'a file in a folder that exists');
  if (program.type === 'command' && values.seeds !== undefined)
    throw new Error('--bin runs once, so it takes no --seeds.');
  const settings: Settings = {
    workload: choice('workload', workloads),
    nodes,
    clients:
      integer('concurrency', 2, 1, 1000, concurrency.replace(/n$/, '')) *
      (concurrency.endsWith('n') ? nodes.length : 1),
    rate: number('rate', 10, 0.01, 10_000),
    durationMs: 1000 * number('time-limit', 20, 0.1, 3600),
    recoveryMs: 1000 * number('recovery-time', 10, 0, 3600),
    latencyMs: number('latency', 0, 0, 10_000),
    distribution: choice('latency-dist', distributions, 'constant'),
    topology: choice('topology', topologies, 'grid'),
    partitionMs: nemesis === undefined ? undefined : 1000 * number('nemesis-interval', 10, 0.1, 3600),
    availability: values.availability === 'total' ? 1 : number('availability', 0, 0, 1),
    messageLimit: integer('message-limit', 10_000, 1, 1e7),
  };
  if (settings.rate * settings.durationMs > 1000 * requestsMax)
    throw new Error(`--rate times --time-limit must be at most ${requestsMax} requests.`);
  return {
    program,
    settings,
    seed: integer('seed', 1, 0, 1e15),
    seeds: integer('seeds', values.seed === undefined ? 20 : 1, 1, 100_000),
    stepTimeoutMs: 1000 * number('step-timeout', 3, 0.1, 3600),
    out,
    printsLogs: values['log-stderr'] === true,
  };
}
