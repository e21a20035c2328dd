/**
 * A space in which many devices have been: logs of which most have one batch, a certificate.
 * Replicas of the simulator, so the time until something shows is virtual, a line of 20 to 30 ms;
 * what it takes of a processor is this machine's.
 */
import process from 'node:process';
import { assert } from '../../src/base/assert.ts';
import { Author } from '../../src/replica/lone.testing.ts';
import { Scene } from '../../src/sim/sync/scene.ts';
import type { Batch } from '../../src/sync/batch.ts';
import { rowOf, type Row } from '../report.ts';

const page = 'What everybody comes for.';
const library = 'peerloom';
const edits = 20;

/** Two members who have known each other for long, and as many who came once. */
function settled(visitors: readonly Batch[]): Scene {
  const scene = new Scene({ replicas: 2, isUnwatched: true });
  for (const { index } of scene.peers) scene.stock(index, visitors);
  scene.type(0, page);
  assert(scene.converge(120_000) !== undefined, 'two members agree');
  return scene;
}

const cpuMs = (since?: NodeJS.CpuUsage): number => {
  const { user, system } = process.cpuUsage(since);
  return (user + system) / 1000;
};

interface Figures {
  readonly words: number;
  readonly all: number;
  readonly allCpu: number;
  readonly edit: number;
  readonly editCpu: number;
}

function measure(visitors: readonly Batch[]): Figures {
  const scene = settled(visitors);
  const shown = (index: number, text: string): number => {
    const ms = scene.runUntil(() => scene.textOf(index) === text, 120_000);
    assert(ms !== undefined, 'it comes');
    return ms;
  };
  const before = process.cpuUsage();
  const guest = scene.add({ device: 2 });
  const words = shown(guest.index, page);
  const rest = scene.converge(300_000);
  assert(rest !== undefined, 'a newcomer has all in the end');
  const allCpu = cpuMs(before);
  scene.run(5000);
  const from = process.cpuUsage();
  let edit = 0;
  for (let n = 0; n < edits; n++) {
    scene.type(0, '.');
    edit += shown(1, scene.textOf(0));
  }
  return { words, all: words + rest, allCpu, edit: edit / edits, editCpu: cpuMs(from) / edits };
}

/** `sizes`: how many logs. */
export function logs(sizes: readonly number[], runs: number): Row[] {
  const rows: Row[] = [];
  for (const size of sizes) {
    const visitors = Array.from({ length: size }, (_, n) => new Author(100 + n).certificate());
    const all = Array.from({ length: runs }, () => measure(visitors));
    const row = (measured: string, of: (figures: Figures) => number): void => {
      const subject = { subject: `${String(size)} logs`, measure: measured, library, unit: 'ms' as const };
      rows.push(rowOf(subject, all.map(of), undefined));
    };
    row("a newcomer's first words", ({ words }) => words);
    row('all of it there', ({ all: there }) => there);
    row('all of it there, processor', ({ allCpu }) => allCpu);
    row('an edit, until the other sees it', ({ edit }) => edit);
    row('an edit, processor', ({ editCpu }) => editCpu);
  }
  return rows;
}
