import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../run.mjs';

const read = path => readFileSync(join(ROOT, path), 'utf8');

test('the GitHub workflow has the steps of .ci/run, with every shard', () => {
  const steps = [...read('.ci/run').matchAll(/^npm (?:run )?(.*)/gm)].map(([, script]) => script);
  const jobs = parse(read('.github/workflows/ci.yml')).jobs.ci.strategy.matrix.script;
  expect(['test:programs', ...new Set(jobs.map(job => job.replace(/ --shard.*/, '')))]).toEqual(steps);
  const shards = jobs.flatMap(job => job.match(/\d+\/\d+/) ?? []);
  expect(shards).toEqual(shards.map((_, at) => `${at + 1}/${shards.length}`));
});
