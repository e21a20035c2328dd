/** Runs a solution or a mutant of it with the default options and partitions, seed by seed. */
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../../base/assert.ts';
import type { Note } from '../../../recording/node-run.ts';
import { parseOptions } from '../options.ts';
import { drawPlan } from '../plan.ts';
import type { VirtualRunner } from '../virtual/runner.ts';
import type { Edit, Subject } from './mutants.testing.ts';

const effect = `function effect(condition = true) { if (condition) console.error('effect'); return condition; }`;

export function sourceOf({ solution, probes = [] }: Subject, edits: readonly Edit[]): string {
  let source = readFileSync(`examples/coursework/solutions/${solution}.mjs`, 'utf8');
  if (edits.length === 0) return source;
  for (const [correct, wrong] of [...edits, ...probes]) {
    assert(source.split(correct).length === 2, `${solution}.mjs must contain this once: ${correct}`);
    source = source.replace(correct, () => wrong);
  }
  return source + effect;
}

/** By Raft's probes: an acknowledged update is not in the log of the leader that served the last read. */
function hasLostWrite(logs: readonly Note[]): boolean {
  const lines = logs.map(({ text }) => text.split(' '));
  const last = lines.findLastIndex(([word]) => word === 'holds');
  const held = new Set(lines[last]);
  return lines.some(([word, id = ''], at) => at < last && word === 'acknowledged' && !held.has(id));
}

export async function* runSeeds(
  runner: VirtualRunner,
  subject: Subject,
  edits: readonly Edit[],
  seeds?: number,
) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-mutant-'));
  try {
    const file = join(folder, 'solutions', 'main.mjs');
    mkdirSync(join(folder, 'solutions'));
    copyFileSync('examples/coursework/node.mjs', join(folder, 'node.mjs'));
    writeFileSync(file, sourceOf(subject, edits));
    const options = parseOptions([file, ...`-w ${subject.workload} --nemesis partition`.split(' ')]);
    for (let seed = 1; seed <= (seeds ?? options.seeds); seed++) {
      const { failure, logs } = (await runner.run(file, drawPlan(options.settings, seed), edits.length > 0))
        .run;
      yield {
        seed,
        failure,
        tookEffect: logs.some(({ text }) => text === 'effect'),
        hasLostWrite: hasLostWrite(logs),
      };
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}
