import { expect, test } from 'vitest';
import { FileNames, cleanPath, isHidden, titleOfFile } from './file-names.ts';

test('a path never leaves its folder, and has whole letters', () => {
  expect(cleanPath('../../etc/./passwd')).toBe('etc/passwd');
  expect(cleanPath('C:\\notes\\a\\..\\Plan.md')).toBe('C:/notes/Plan.md');
  expect(cleanPath('Cafe\u0301.md')).toBe('Café.md');
});

test('a file is called as people know it', () => {
  expect(titleOfFile('Trip/Packing list 1f2e3d4c5b6a79880123456789abcdef.md')).toBe('Packing list');
  expect(titleOfFile('Tasks 1f2e3d4c5b6a79880123456789abcdef_all.csv')).toBe('Tasks');
  expect(titleOfFile('v1.2 notes.md')).toBe('v1.2 notes');
});

test('what systems and programs keep for themselves is known', () => {
  expect(
    ['.obsidian/app.json', 'a/.DS_Store', '__MACOSX/._a.md', 'Thumbs.db', 'a/b.md', 'a.b/c.md'].filter(
      isHidden,
    ),
  ).toEqual(['.obsidian/app.json', 'a/.DS_Store', '__MACOSX/._a.md', 'Thumbs.db']);
});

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
