/** What a leading `test` changes, and the command lines of Maelstrom's tutorials. */
import { expect, test } from 'vitest';
import { useChecker } from './check.testing.ts';
import { parseOptions } from './options.ts';
import { separates } from './partitions.ts';
import { formatLogs } from './report.ts';

const { nodeOf, run } = useChecker();
const parse = (line: string) => parseOptions(line.split(' '));
const proxy = (before = ''): string =>
  `for (const type of ['read', 'write', 'cas']) on(type, async body => { ${before}; return call('lin-kv', body); });`;

test('the defaults are Maelstrom’s only with the `test` subcommand', () => {
  expect(parse('test --bin x').settings).toMatchObject({
    workload: 'lin-kv',
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    clients: 5,
    rate: 5,
    durationMs: 60_000,
  });
  expect(parse('--bin x -w echo').settings).toMatchObject({ clients: 10, rate: 10, durationMs: 20_000 });
  expect(parse('test --bin x --nodes a --node-count 2').settings.nodes).toEqual(['n0', 'n1']);
  expect(parse('--bin x -w echo --nodes a --node-count 2').settings.nodes).toEqual(['a']);
  expect(() => parse('test -w echo')).toThrow('There is no file test');
  expect(parse('test --bin x –-nemesis partition').settings.nemesis).toBeDefined();
});

// prettier-ignore
test.each([
  ['an extra field', 'echo', `on('echo', ({ echo }) => ({ echo, by: node.id }));`, /must have no field "by"/],
  ['an answer after 2 s', 'lin-kv --concurrency 30', proxy('await new Promise(done => setTimeout(done, 2000))'), /not one \w+ request succeeded/],
  ['error 20', 'lin-kv --availability total', proxy(), /fewer than --availability/],
  ['refusing a second topology', 'broadcast --concurrency 2', `let n = 0; const messages = []; on('topology', () => n++ && error(10)); on('broadcast', ({ message }) => void messages.push(message)); on('read', () => ({ messages }));`, /did not acknowledge topology/],
  ['creating a key of lww-kv by cas', 'echo', `on('echo', async ({ echo }) => (await call('lww-kv', { type: 'cas', key: echo, create_if_not_exists: true })).code ? error(11) : { echo });`, /not one echo/],
])('%s fails only with the `test` subcommand', { tags: 'rest' }, async (_, workload, code, explanation) => {
  const flags = `--node-count 1 --time-limit 3 --seed 1 -w ${workload}`;
  expect((await run(nodeOf(code), flags)).text).toMatch(/^PASSED/);
  expect((await run(['test', nodeOf(code)], flags)).text).toMatch(explanation);
});

test('--log-net-send and --log-net-recv print the messages', async () => {
  const flags = '-w echo --nodes n1 --rate 0 --test-count 1 --log-net-send --log-net-recv';
  const report = await run('examples/coursework/solutions/echo.mjs', flags);
  expect(formatLogs(report.run, parse(`--bin x ${flags}`).prints)).toMatch(
    /c0 {2}sends to n1: .*init.*\n.*n1 {2}receives from c0/,
  );
});

test.each([
  ['a b c', 'ac ab bc'],
  ['a b c d e', 'abe abc bcd cde ade'],
])('in the ring %s, each node reaches a different majority', (nodes, heard) => {
  const ring = nodes.split(' ');
  const partition = { fromMs: 0, untilMs: 1, side: [], ring };
  expect(ring.map(to => ring.filter(from => !separates(partition, from, to)).join('')).join(' ')).toBe(heard);
});

// prettier-ignore
const challenges = [
  ['1', 'echo', '-w echo --node-count 1 --time-limit 10'],
  ['2', 'ids', '-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition'],
  ['3a', 'gossip', '-w broadcast --node-count 1 --time-limit 20 --rate 10'],
  ['3b', 'gossip', '-w broadcast --node-count 5 --time-limit 20 --rate 10'],
  ['3c', 'gossip', '-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition'],
  ['3d and 3e', 'hub', '-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100'],
  ['4', 'counter', '-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition'],
  ['5a', 'kafka', '-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000'],
  ['5b and 5c', 'kafka', '-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000'],
  ['6a', 'read-committed', '-w txn-rw-register --node-count 1 --time-limit 20 --rate 1000 --concurrency 2n --consistency-models read-uncommitted --availability total'],
  ['6b', 'read-committed', '-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models read-uncommitted'],
  ['6b, partitioned', 'read-committed', '-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models read-uncommitted --availability total --nemesis partition'],
  ['6c', 'read-committed', '-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models read-committed --availability total –-nemesis partition'],
] as const;
const solution = (name: string): string => `examples/coursework/solutions/${name}.mjs`;

test.for(challenges)(
  'Gossip Glomers %s passes in real time',
  { tags: 'slow', timeout: 600_000 },
  async ([, name, flags]) => {
    expect((await run(['test', '--bin', process.execPath, solution(name)], flags)).text).toMatch(/^PASSED/);
  },
);

test('the hub meets the targets of challenges 3d and 3e', { tags: 'slow' }, async () => {
  const report = await run(['test', solution('hub')], `${challenges[5][2]} --seed 1`);
  expect(report.verdict).toBe('passed');
  expect(report.messagesPerOperation.servers).toBeLessThan(20);
  expect(report.stableLatencyMs?.median).toBeLessThan(400);
  expect(report.stableLatencyMs?.max).toBeLessThan(600);
});

// prettier-ignore
test.for([
  ['serializable', '-w txn-list-append --time-limit 10 --node-count 2 --rate 100 --consistency-models serializable --test-count 2'],
  ['raft', '-w lin-kv --time-limit 10 --node-count 3 --concurrency 2n --rate 0'],
  ['raft', '-w lin-kv --time-limit 60 --node-count 3 --concurrency 10n --rate 100 --nemesis partition --nemesis-interval 3 --test-count 5'],
  ['raft', '-w lin-kv --time-limit 30 --node-count 3 --concurrency 2n --rate 1 --nemesis partition --nemesis-interval 10'],
] as const)('%s passes %s', { tags: 'slow', timeout: 600_000 }, async ([name, flags]) => {
  expect((await run(['test', solution(name)], flags)).text).toMatch(/^PASSED/);
});
