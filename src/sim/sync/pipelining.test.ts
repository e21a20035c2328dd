/** Tabs hand a batch to the disk before the one before it is answered. */
import { expect, test } from 'vitest';
import { runPlan } from './run.ts';
import { scenarioOf } from './scenarios.ts';
import { Scene } from './scene.ts';

/** Ana's disk takes 300 ms, so that three keys are under way at once. */
function slowDisk() {
  const scene = new Scene({ replicas: 2, pipelines: true });
  scene.run(5000);
  const ana = scene.peer(0);
  ana.disk.strictMs = 300;
  const type = (text: string, everyMs = 100): void => {
    for (const letter of text) {
      scene.type(0, letter);
      scene.run(everyMs);
    }
  };
  return { scene, ana, type, written: () => ana.replica.clock.get(ana.replicaId)! };
}

test('[SYNC132] each keystroke gets its own batch while the previous commit is pending, but a burst shares one', () => {
  const { scene, type, written } = slowDisk();
  const before = written();
  type('ab');
  type('cdef', 5);
  expect(written() - before).toBe(3);
  expect(scene.textOf(1)).toBe('');
  expect(scene.converge()).toBeDefined();
  expect([scene.textOf(1), written() - before]).toEqual(['abcdef', 4]);
});

test('[SYNC132] if the first of several commits fails, none is stored or sent until all are tried again', () => {
  const { scene, ana, type } = slowDisk();
  const sent = ana.batchesSent.length;
  ana.disk.failure = 'full';
  type('abc');
  scene.runUntil(() => ana.replica.status().keeping.type === 'not-kept', 1000);
  ana.disk.failure = undefined;
  scene.run(1000);
  expect(ana.replica.status().keeping).toEqual({ type: 'not-kept', reason: 'full', changes: 3 });
  expect(ana.batchesSent).toHaveLength(sent);
  expect(scene.converge()).toBeDefined();
  scene.crash(0);
  scene.open(0);
  expect([scene.textOf(0), scene.textOf(1)]).toEqual(['abc', 'abc']);
});

test('[SYNC132] no edit is committed behind a non-edit record until that record’s commit has completed', () => {
  const { scene, ana, type, written } = slowDisk();
  const before = written();
  ana.process.act(() => ana.replica.record({ type: 'record', kind: 200, bytes: Uint8Array.of(1) }));
  scene.run(100);
  type('a');
  expect(written() - before).toBe(1);
  expect(scene.converge()).toBeDefined();
  expect(scene.textOf(1)).toBe('a');
});

test.each(
  ['sync', 'busy', 'crash-recovery'].flatMap(name => ['1', '2', '3'].map(seed => [name, seed] as const)),
)(
  '[SYNC132] every invariant holds with pipelined commits on slow disks: %s %s',
  { tags: 'slow' },
  (name, seed) => {
    const plan = scenarioOf(name)!.plan(seed, 0.5);
    const { violation } = runPlan({ ...plan, disk: { ...plan.disk, strictMs: 90 } }, { pipelines: true });
    if (violation !== undefined) throw violation;
  },
);
