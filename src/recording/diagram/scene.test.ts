import { expect, test } from 'vitest';
import { rowGapOf, rowOf, smallRowOf } from './scene.ts';
import type { Timeline } from './timeline.ts';

/** The height of the diagram on a projector. */
const sceneOf = (devices: number, height = 127) => ({
  timeline: { devices: Array(devices).fill('') } as unknown as Timeline,
  height,
});

test('a small event is nearer to its own row than to the next', () => {
  for (let devices = 2; devices <= 9; devices++)
    for (const scene of [sceneOf(devices), sceneOf(devices, 200)])
      expect(smallRowOf(0, scene) - rowOf(0, scene)).toBeLessThan(rowGapOf(scene) / 2);
});

test('seven names have a line each on a projector', () => {
  expect(rowGapOf(sceneOf(7))).toBeGreaterThanOrEqual(12);
});
