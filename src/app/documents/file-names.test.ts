import { expect, test } from 'vitest';
import { cleanPath, isHidden, titleOfFile } from './file-names.ts';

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

test('hidden and system files are recognised', () => {
  expect(
    ['.obsidian/app.json', 'a/.DS_Store', '__MACOSX/._a.md', 'Thumbs.db', 'a/b.md', 'a.b/c.md'].filter(
      isHidden,
    ),
  ).toEqual(['.obsidian/app.json', 'a/.DS_Store', '__MACOSX/._a.md', 'Thumbs.db']);
});
