import { expect, test } from 'vitest';
import { isInOtherLanguage } from './notes.ts';

test('prepared push notifications are outdated once the language differs, and those of 1.2 are English', () => {
  const note = { endpoint: '', audience: '', isWritten: true, atMs: 1 };
  expect(isInOtherLanguage(note, 'en')).toBe(false);
  expect(isInOtherLanguage(note, 'de')).toBe(true);
  expect(isInOtherLanguage({ ...note, language: 'de' }, 'de')).toBe(false);
  expect(isInOtherLanguage({ ...note, isWritten: false }, 'de')).toBe(false);
});
