import { expect, test } from 'vitest';
import type { RunMessage } from '../../recording/node-run.ts';
import { useChecker } from './check.testing.ts';
import { withContext } from './evidence.ts';
import { sourceOf } from './mutants/measure.testing.ts';
import { subjects } from './mutants/mutants.testing.ts';
import { parseOptions } from './options.ts';
import { drawPlan, drawPlans } from './plan.ts';

const { nodeOf, run, write } = useChecker();

/** A register that stores every update, and answers the one that `lies` with the error `code`. */
const lyingRegister = (lies: string, code: number): string => `
  const values = new Map();
  on('read', ({ key }) => (values.has(key) ? { value: values.get(key) } : error(20)));
  const store = (body, value) => {
    values.set(body.key, value);
    console.error('stored', value);
    return ${lies} ? error(${code}) : {};
  };
  on('write', body => store(body, body.value));
  on('cas', body => !values.has(body.key) ? error(20) : values.get(body.key) === body.from ? store(body, body.to) : error(22));`;

test.each([
  ['write', 'body.value === 7', 11, /write key=\d+ value=7 → error code=11/],
  ['cas', `body.type === 'cas'`, 22, /cas key=\d+ from=\d+ to=\d+ → error code=22/],
])(
  'a %s that failed and took effect is in the evidence, with the node’s log',
  async (_, lies, code, line) => {
    const { text } = await run(nodeOf(lyingRegister(lies, code)), '-w lin-kv --node-count 1');
    expect(text).toMatch(/Not linearizable/);
    expect(text).toMatch(line);
    expect(text).toMatch(/n0 {2}logs: stored \d/);
  },
);

test('the losses and log lines are those near the violation, and heartbeats give way', () => {
  const lost = (sentMs: number, body: string): RunMessage => ({
    ...{ from: 'n0', to: 'n1', sentMs, dueMs: sentMs + 1, isLost: true, type: 'append' },
    body,
  });
  const heartbeats = Array.from({ length: 900 }, (_, at) => lost(10 * at, `{"entries":[],"msg_id":${at}}`));
  const read = { atMs: 9000, node: 'n1', text: 'read' };
  const { evidence } = withContext(
    { ...read, kind: 'not-linearizable', evidence: [{ atMs: 5000, node: 'n0', text: 'write' }, read] },
    [...heartbeats, lost(100, '{"entries":[1]}'), lost(4995, '{"entries":[7]}')],
    [
      { atMs: 10, node: 'n1', text: 'started' },
      { atMs: 7000, node: 'n2', text: 'voted for n1' },
      { atMs: 9500, node: 'n1', text: 'later' },
    ],
  );
  expect(evidence.map(({ text }) => text)).toEqual([
    'a partition drops its message to n1: {"entries":[7]}',
    'write',
    'logs: voted for n1',
    'read',
  ]);
});

test('--availability adds a mild schedule to each seed, and leaves the harsh one as it is', () => {
  const settingsOf = (flags: string) =>
    parseOptions(`examples/coursework/solutions/raft.mjs -w lin-kv --nemesis partition${flags}`.split(' '))
      .settings;
  for (let seed = 1; seed <= 30; seed++) {
    const [harsh, mild] = drawPlans(settingsOf(' --availability 0.6'), seed);
    expect(harsh).toEqual(drawPlan(settingsOf(''), seed));
    expect(mild?.availability).toBe(0.6);
    expect(mild?.partitions.filter(({ ring, isAimed, isChase }) => ring ?? isAimed ?? isChase)).toEqual([]);
  }
});

test.for(['compares only the lengths of logs', 'votes twice in a term', 'keeps conflicting entries'])(
  'the third assignment’s command fails a Raft that %s',
  { tags: 'slow', timeout: 900_000 },
  async mutant => {
    const raft = subjects[0]!;
    const file = write({ 'main.mjs': sourceOf(raft, raft.mutants[mutant]!) });
    const { failure } = await run(file, '-w lin-kv --nemesis partition --availability 0.6');
    expect(failure?.kind).toBe('not-linearizable');
  },
);
