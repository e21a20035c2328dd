/** The command line of `peerloom check`. Flags that Maelstrom has keep its names and units. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, extname } from 'node:path';
import { parseArgs } from 'node:util';
import { levelRules, type IsolationLevel } from '../consistency/transactions/check.ts';
import { runNodesMax } from '../../recording/node-run.ts';
import type { Command } from './node-process.ts';
import { distributions, topologies, type Settings } from './plan.ts';
import { show } from './protocol.ts';
import { workloads } from './workloads/workloads.ts';

const namesOf = (table: object): string => Object.keys(table).join(', ');
const seedsDefault = 20;
const requestsMax = 100_000;
export const defaultOut = 'peerloom-run.json';

export const usage = `peerloom check FILE.js --workload NAME [options]
peerloom check --bin COMMAND --workload NAME [options] [-- ARGUMENTS]
peerloom check test ...     with the defaults and the stricter rules of "maelstrom test"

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
  --nemesis-interval SECONDS  the mean length of a partition, and of the pause after it (10, less in some seeds)
  --availability SHARE      the share of requests that must succeed: 0 to 1, or total (0)
  --consistency-models A,B  what transactions must satisfy, such as read-committed (strict-serializable)
  --key-count N             keys in use at a time (10 for transactions, 4 for kafka)
  --max-writes-per-key N    writes until a key is replaced (16 for transactions, 128 for kafka)
  --max-txn-length N        operations in a transaction (4)
  --test-count N            how many runs, also with --bin
  --seeds N                 how many seeds to run (20; 100 for lin-kv in partitions; 1 with --seed)
  --seed N                  the first seed (1)
  --message-limit N         more messages from a node in a second are a flood (10000)
  --step-timeout SECONDS    a longer computation in virtual time is an endless loop (3)
  --out FILE                record the run here, even if it passes (${defaultOut}, if it fails)
  --log-stderr              print the nodes' logs of the recorded run
  --log-net-send, --log-net-recv  print its messages, as sent or as received
  --json                    print the report as JSON

Exit status: 0 passed, 1 failed, 2 no verdict.`;

export interface Options {
  readonly program:
    | { readonly type: 'script'; readonly file: string }
    | ({ readonly type: 'command' } & Command);
  readonly settings: Settings;
  readonly seed: number;
  readonly seeds: number;
  /** How many of the seeds also run their mild schedule, if they have one: see `drawPlans`. */
  readonly mildSeeds: number;
  readonly stepTimeoutMs: number;
  readonly out: string | undefined;
  readonly prints: { readonly stderr: boolean; readonly sent: boolean; readonly received: boolean };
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
  'consistency-models': text,
  'key-count': text,
  'max-writes-per-key': text,
  'max-txn-length': text,
  'test-count': text,
  seeds: text,
  seed: text,
  'message-limit': text,
  'step-timeout': text,
  out: text,
  'log-stderr': { type: 'boolean' },
  'log-net-send': { type: 'boolean' },
  'log-net-recv': { type: 'boolean' },
  json: { type: 'boolean' },
} as const;
type Flag = keyof typeof flags;

const ownDefaults = { workload: '', concurrency: '2n', rate: 10, seconds: 20, messageLimit: 10_000 };
/** Maelstrom has no limit on messages. This one only keeps a flood from filling the memory. */
const maelstromDefaults = {
  workload: 'lin-kv',
  concurrency: '1n',
  rate: 5,
  seconds: 60,
  messageLimit: 100_000,
};

function programOf(words: readonly string[], command = ''): Options['program'] {
  if (command !== '') return { type: 'command', command, args: words };
  const [file, ...others] = words;
  if (file === undefined || others.length > 0)
    throw new Error('Name one JavaScript file, or a command in quotes: --bin "python3 node.py". See --help.');
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new Error(`There is no file ${file}.`);
  if (!['.js', '.mjs', '.cjs'].includes(extname(file)) && !/^#!.*\bnode\b/.test(readFileSync(file, 'latin1')))
    throw new Error(`${file} is not JavaScript. Run it in real time with --bin COMMAND.`);
  return { type: 'script', file: realpathSync(file) };
}

/** Throws an error that names the wrong argument. */
export function parseOptions(args: readonly string[]): Options {
  // The last of the Gossip Glomers challenges prints its flag with an en dash.
  const config = {
    args: args.map(arg => (arg === '–-nemesis' ? '--nemesis' : arg)),
    options: flags,
    allowPositionals: true,
  } as const;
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

  function levels(): IsolationLevel[] {
    const given = values['consistency-models'] ?? 'strict-serializable';
    return given
      .split(',')
      .map(name => name.trim().replace(/^strong-serializable$/, 'strict-serializable'))
      .map(name =>
        Object.hasOwn(levelRules, name)
          ? (name as IsolationLevel)
          : refuse('consistency-models', `some of ${namesOf(levelRules)}`),
      );
  }
  const optional = (flag: Flag, max: number) =>
    values[flag] === undefined ? undefined : integer(flag, 1, 1, max);

  // Where nothing else names the node, `test` is the name of its file.
  const isMaelstrom = args[0] === 'test' && (values.bin !== undefined || positionals.length > 1);
  const defaults = isMaelstrom ? maelstromDefaults : ownDefaults;
  const program = programOf(positionals.slice(isMaelstrom ? 1 : 0), values.bin);
  if (isMaelstrom) {
    if (values['node-count'] === undefined) values.nodes ??= 'n1,n2,n3,n4,n5';
    else delete values.nodes;
  }
  const names =
    values.nodes === undefined || /^\d+$/.test(values.nodes) ? undefined : values.nodes.split(/\s*,\s*/);
  const count = integer(
    names === undefined && values.nodes !== undefined ? 'nodes' : 'node-count',
    5,
    1,
    runNodesMax,
  );
  const { concurrency = defaults.concurrency, nemesis, out } = values;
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
    throw new Error('A run of --bin cannot be repeated, so it takes no --seeds. Use --test-count.');
  const availability = values.availability === 'total' ? 1 : number('availability', 0, 0, 1);
  const settings: Settings = {
    isMaelstrom,
    workload: choice('workload', workloads, defaults.workload),
    nodes,
    clients:
      integer('concurrency', 2, 1, 1000, concurrency.replace(/n$/, '')) *
      (concurrency.endsWith('n') ? nodes.length : 1),
    rate: number('rate', defaults.rate, 0, 10_000),
    durationMs: 1000 * number('time-limit', defaults.seconds, 0.1, 3600),
    recoveryMs: 1000 * number('recovery-time', 10, 0, 3600),
    latencyMs: number('latency', 0, 0, 10_000),
    distribution: choice('latency-dist', distributions, 'constant'),
    topology: choice('topology', topologies, 'grid'),
    nemesis:
      nemesis === undefined
        ? undefined
        : {
            intervalMs: 1000 * number('nemesis-interval', 10, 0.1, 3600),
            hasStorms: !isMaelstrom && values['nemesis-interval'] === undefined,
            hasRings: true,
          },
    availability,
    messageLimit: integer('message-limit', defaults.messageLimit, 1, 1e7),
    keyCount: optional('key-count', 10_000),
    writesPerKeyMax: optional('max-writes-per-key', 1e9),
    transactionLengthMax: integer('max-txn-length', 4, 1, 100),
    levels: levels(),
  };
  if (settings.rate * settings.durationMs > 1000 * requestsMax)
    throw new Error(`--rate times --time-limit must be at most ${requestsMax} requests.`);
  // Some classic bugs of consensus show in only a few of a hundred seeds.
  const seeds = settings.workload === 'lin-kv' && settings.nemesis?.hasStorms === true ? 100 : seedsDefault;
  const chosenSeeds =
    optional('seeds', 100_000) ??
    optional('test-count', 100_000) ??
    (values.seed === undefined && program.type === 'script' ? undefined : 1);
  return {
    program,
    settings,
    seed: integer('seed', 1, 0, 1e15),
    seeds: chosenSeeds ?? seeds,
    mildSeeds: chosenSeeds ?? seedsDefault,
    stepTimeoutMs: 1000 * number('step-timeout', 3, 0.1, 3600),
    out,
    prints: {
      stderr: values['log-stderr'] === true,
      sent: values['log-net-send'] === true,
      received: values['log-net-recv'] === true,
    },
  };
}
