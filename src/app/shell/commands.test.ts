import { expect, test } from 'vitest';
import { commands, localKeys, rankOf } from './commands.ts';
import { isFormer, keyNames } from '../../ui/keys.ts';
import { isLetter } from '../../ui/letter-key.ts';

test('no two commands have one key or one name', () => {
  const keys = commands.flatMap(({ keys }) => keys ?? []);
  expect(new Set(keys).size).toBe(keys.length);
  expect(new Set(commands.map(({ label }) => label)).size).toBe(commands.length);
});

test('keys are named as they stand on the keyboard', () => {
  expect(keyNames('?')).toEqual([['?']]);
  expect(keyNames('$mod+Shift+F')[0]?.at(-1)).toBe('F');
  expect(keyNames('Alt+ArrowUp Alt+ArrowDown').map(press => press.at(-1))).toEqual(['↑', '↓']);
});

test('no shortcut is a combination that types a letter somewhere', () => {
  const presses = [
    ...commands.flatMap(({ keys }) => keys ?? []),
    ...localKeys.flatMap(({ keys }) => keys.map(one => one.keys)),
  ].flatMap(keys => keys.split(' '));
  expect(presses.length).toBeGreaterThan(20);
  // That one is taken only where it types nothing (editor/style-keys.ts).
  expect(presses.filter(press => /Alt\+(?:Key)?.$/.test(press))).toEqual(['$mod+Alt+1']);
});

/** An event as a browser reports it. */
const pressed = (key: string, code: string, held: KeyboardEventInit = {}): KeyboardEvent =>
  new KeyboardEvent('keydown', { key, code, ...held });

test('a letter is the one that is typed, or if none is Latin, the key at its place', () => {
  expect(isLetter(pressed('k', 'KeyK'), 'K')).toBe(true);
  expect(isLetter(pressed('k', 'KeyV'), 'K'), 'Dvorak').toBe(true);
  expect(isLetter(pressed('t', 'KeyK'), 'K'), 'Dvorak').toBe(false);
  expect(isLetter(pressed('л', 'KeyK'), 'K'), 'Russian').toBe(true);
  expect(isLetter(pressed('κ', 'KeyK'), 'K'), 'Greek').toBe(true);
});

test('a former shortcut works only if it types nothing', () => {
  const both = { ctrlKey: true, altKey: true };
  expect(isFormer(pressed('m', 'KeyM', both), 'M')).toBe(true);
  expect(isFormer(pressed('µ', 'KeyM', { metaKey: true, altKey: true }), 'M'), 'Mac').toBe(true);
  expect(isFormer(pressed('µ', 'KeyM', { modifierAltGraph: true }), 'M'), 'German').toBe(false);
  expect(isFormer(pressed('µ', 'KeyM', { ...both, modifierAltGraph: true }), 'M')).toBe(false);
  expect(isFormer(pressed('ś', 'KeyS', both), 'S'), 'Polish').toBe(false);
  expect(isFormer(pressed('µ', 'KeyM', { altKey: true }), 'M'), 'Mac').toBe(false);
});

test('a command is found by the beginnings of its words, before one that has it elsewhere', () => {
  expect(rankOf('new p', 'New page')).toBe(0);
  expect(rankOf('page new', 'New page')).toBe(0);
  expect(rankOf('kanban', 'New board', 'create kanban')).toBe(1);
  expect(rankOf('etwork', 'Network on or off')).toBe(2);
  expect(rankOf('parametres', 'Paramètres')).toBe(-1);
  expect(rankOf('zebra', 'New page')).toBeUndefined();
});
