import { expect, test } from 'vitest';
import { initialsAmong, initialsOf } from './names.ts';

test('initials are whole characters', () => {
  expect(['Ana', 'bo berg', '', '𝒜na'].map(initialsOf)).toEqual(['An', 'BB', 'So', '𝒜n']);
});

test('people whose first two letters are the same have a third', () => {
  const among = initialsAmong(['Ana', 'Andy', 'Anna', 'Bo Berg', 'Bea Brandt', 'Mika', 'Mika']);
  expect(['Ana', 'Andy', 'Anna', 'Bo Berg', 'Bea Brandt', 'Mika'].map(among)).toEqual([
    'Ana',
    'And',
    'Ann',
    'BBe',
    'BBr',
    'Mi',
  ]);
});
