import { expect, test } from 'vitest';
import { FileNames } from './file-names.ts';

test('a link finds its file by its place, or by the end of its path, the nearest first', () => {
  const names = new FileNames(['Trips/Lake.md', 'Trips/pictures/Map 1.png', 'Old/Lake.md', 'Plan.md']);
  const from = 'Trips/Summer.md';
  expect(names.linked('Lake.md', from)).toBe('Trips/Lake.md');
  expect(names.linked('../Old/Lake.md#shore', from)).toBe('Old/Lake.md');
  expect(names.linked('pictures/Map%201.png', from)).toBe('Trips/pictures/Map 1.png');
  expect(names.linked('<pictures/map 1.png>', from)).toBe('Trips/pictures/Map 1.png');
  expect(names.named('Lake', from)).toBe('Trips/Lake.md');
  expect(names.named('Old/Lake', from)).toBe('Old/Lake.md');
  expect(names.named('Map 1.png', 'Plan.md')).toBe('Trips/pictures/Map 1.png');
  expect(names.named('Sea', from)).toBeUndefined();
  expect(names.linked('%E0%A4%A', from)).toBeUndefined();
});
