/** Stories of other ways to agree, read from where they lie and never copied. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { play as playCasPaxos } from './caspaxos/play.ts';
import { play as playLateJoiner } from './late-joiner/play.ts';
import { play as playIntervalTreeClocks } from './interval-tree-clocks/play.ts';
import { compareCommit } from './spec-graphs/commit.ts';
import { compareWithSpec } from './spec-graphs/paxos.ts';
import { play as playTendermint } from './tendermint/play.ts';
import { play as playZab } from './zab/play.ts';
import { conformanceData as data, describeWithData } from './data.ts';

test('a script whose output differs is reported, with its line', () => {
  const quorums = { role: 'quorum', acceptors: 4, classic: 3, fast: 3 };
  expect(playCasPaxos(JSON.stringify(quorums))).toBeUndefined();
  expect(playCasPaxos(JSON.stringify({ ...quorums, fast: 4 }))).toEqual({
    line: 1,
    expected: '[3,4]',
    actual: '[3,3]',
  });
  const vote = { vote: 'prevote', round: 0, value: 1, by: 'v1' };
  const votes = (reaches: string | null) =>
    `{"members": {"v1": 1}, "round": 0, "votes": [\n${JSON.stringify({ ...vote, reaches })}\n]}`;
  expect(playTendermint(votes('PolkaValue'))).toBeUndefined();
  expect(playTendermint(votes(null))).toEqual({ line: 2, expected: 'null', actual: '"PolkaValue"' });
  const step = { now: 3, height: 2, time: 2, voters: [1], next: [1], signed: [1], verdict: 'INVALID' };
  const trusted = { height: 1, time: 1, next: [1] };
  expect(playLateJoiner(JSON.stringify({ trusted, trustingPeriod: 9, steps: [step] }))).toMatchObject({
    actual: '"SUCCESS"',
  });
  const forks = [
    ['seed', '>', 's'],
    ['fork', 's', '>', 'a', 'b'],
  ];
  const overlap = (...pair: string[]) => JSON.stringify({ kind: 'story', steps: forks, joinFails: [pair] });
  expect(playIntervalTreeClocks(overlap('s', 'a'))).toBeUndefined();
  expect(playIntervalTreeClocks(overlap('a', 'b'))).toMatchObject({ expected: 'null' });
  const table = (name: string) => JSON.stringify({ kind: 'function', function: name, cases: [[[1, 1], 1]] });
  expect(playIntervalTreeClocks(table('normal-id'))).toBeUndefined();
  expect(playIntervalTreeClocks(table('dance'))?.actual).toBe('there is no function called dance');
  const alone = { up: true, role: 'leading', phase: 'broadcast', log: ['1.1'], committed: 1, delivered: 1 };
  const begins = (state: object) =>
    JSON.stringify({
      servers: ['s0'],
      steps: [{ do: 'SetInitState', at: 's0', after: { s0: { ...alone, acceptedEpoch: 1, ...state } } }],
    });
  expect(playZab(begins({ currentEpoch: 1 }))).toBeUndefined();
  expect(playZab(begins({ currentEpoch: 2 }))).toMatchObject({ line: 1 });
  const start = 's0 leads in epoch 1; 1.1 is committed everywhere';
  const schedule = (...steps: readonly string[][]) =>
    JSON.stringify({ breaks: 'order', start, schedule: steps });
  expect(playZab(schedule(['crash', 's0'], ['start', 's0']))).toBeUndefined();
  expect(playZab(schedule(['leads', 's0'], ['dances', 's0']))).toMatchObject({ expected: 'order' });
});

describeWithData('the stories of others', 'caspaxos', () => {
  const suites = {
    caspaxos: playCasPaxos,
    tendermint: playTendermint,
    'late-joiner': playLateJoiner,
    zab: playZab,
    'interval-tree-clocks': playIntervalTreeClocks,
  };
  const stories = Object.entries(suites).flatMap(([suite, play]) =>
    readdirSync(join(data, suite), { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith('.json'))
      .map(name => ({ name: join(suite, name), play })),
  );
  test.each(stories)('$name goes as expected', ({ name, play }) => {
    expect(play(readFileSync(join(data, name), 'utf8'))).toBeUndefined();
  });

  test.each(['two-phase-commit-3.json.gz', 'transaction-commit-3.json'])(
    'atomic commit takes exactly the steps of %s',
    { tags: 'rest' },
    name => {
      const file = readFileSync(join(data, 'spec-graphs', name));
      const graph = JSON.parse((name.endsWith('.gz') ? gunzipSync(file) : file).toString());
      expect(compareCommit(graph)).toMatchObject({ differences: [], states: graph.states.length });
      expect(compareCommit({ ...graph, edges: graph.edges.slice(1) }).differences).not.toEqual([]);
    },
  );

  test(
    'every state and step of Paxos with three acceptors is that of its specification',
    { tags: 'slow' },
    () => {
      const file = readFileSync(join(data, 'spec-graphs', 'paxos-two-ballots-two-values.json.gz'));
      const graph = JSON.parse(gunzipSync(file).toString());
      const { differences, states } = compareWithSpec(graph);
      expect(differences).toEqual([]);
      expect(states).toBe(graph.states.length);
      const [removed, ...edges] = graph.edges.filter(([from, , to]: readonly unknown[]) => from !== to);
      expect(removed).toBeDefined();
      expect(compareWithSpec({ ...graph, edges }).differences).toHaveLength(1);
    },
  );
});
