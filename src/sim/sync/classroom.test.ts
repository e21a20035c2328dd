import { expect, test } from 'vitest';
import { Classroom } from './classroom.testing.ts';

test('[SYNC70] among twelve with six typing, 95 of 100 keys are seen within 150 ms of virtual time', () => {
  const classroom = new Classroom({ present: 12, typing: 6 });
  const { scene } = classroom;
  const pushes = () => scene.peers.reduce((sum, { batchesSent }) => sum + batchesSent.length, 0);
  scene.run(1000);
  const before = { pushes: pushes(), keys: classroom.keyCount };
  scene.run(4000);
  classroom.finish();
  expect(classroom.delayMs(0.95)).toBeLessThan(150);
  // Flooding would be as fast.
  expect((pushes() - before.pushes) / (classroom.keyCount - before.keys)).toBeLessThan(1.2 * 11);
});

test(
  '[SYNC71] with thirty typing while a tenth leave and return, keystrokes are seen within 400 ms',
  { tags: 'slow' },
  () => {
    const classroom = new Classroom({ present: 30, typing: 30 });
    classroom.runWithChurn(10_000);
    classroom.finish();
    expect(classroom.delayMs(0.95)).toBeLessThan(400);
  },
);
