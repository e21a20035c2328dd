import { ChangeSet, Text } from '@codemirror/state';
import { expect, test } from 'vitest';
import { nested } from './list-nesting.ts';

/** `→` marks the selected lines. */
function after(marked: string, deeper: boolean): string | undefined {
  const lines = marked.split('\n');
  const doc = Text.of(lines.map(line => line.replace('→', '')));
  const chosen = lines.flatMap((line, n) => (line.includes('→') ? [n + 1] : []));
  const changes = nested(doc, chosen[0]!, chosen.at(-1)!, deeper);
  return changes && ChangeSet.of(changes, doc.length).apply(doc).toString();
}

test.each([
  ['bullets', '- a\n→- b', '- a\n  - b'],
  ['numbers, from their text on', '1. a\n→2. b', '1. a\n   1. b'],
  ['numbers of two digits', '10. a\n→11. b', '10. a\n    1. b'],
  ['after items that are there', '1. a\n   1. b\n→2. c', '1. a\n   1. b\n   2. c'],
  ['a bullet in a number', '1) a\n→- b', '1) a\n   - b'],
  ['tasks', '- [x] a\n→- [ ] b', '- [x] a\n  - [ ] b'],
  ['an empty item', '- a\n→- ', '- a\n  - '],
  ['in a quote', '> - a\n→> - b', '> - a\n>   - b'],
  ['with what stands in it', '- a\n→- b\n  - c\n\n    d\n- e', '- a\n  - b\n    - c\n\n      d\n- e'],
  ['several', '- a\n→- b\n→- c\n- d', '- a\n  - b\n  - c\n- d'],
  ['a second level', '- a\n  - b\n→  - c', '- a\n  - b\n    - c'],
  ['with empty lines between', '- a\n\n→- b', '- a\n\n  - b'],
  ['by a line of its text', '- a\n- b\n→  more', '- a\n  - b\n    more'],
])('indent and outdent: %s', (_, before, deeper) => {
  expect(after(before, true)).toBe(deeper);
  const chosen = before.split('\n').map(line => line.includes('→'));
  const marked = deeper.split('\n').map((line, n) => (chosen[n] === true ? `→${line}` : line));
  const back = after(marked.join('\n'), false);
  expect(back?.replace(/\d+/g, '1')).toBe(before.replaceAll('→', '').replace(/\d+/g, '1'));
});

test('an item that can go no further stays as it is', () => {
  expect(after('→- a\n- b', true)).toBe('- a\n- b');
  expect(after('- a\n→  - b', true)).toBe('- a\n  - b');
  expect(after('- a\n→- b', false)).toBe('- a\n- b');
  expect(after('- a\n\nwords\n\n→- b', true)).toBe('- a\n\nwords\n\n- b');
});

test('tabs are as wide as Markdown has them', () => {
  expect(after('- a\n\t- b\n→\t- c', true)).toBe('- a\n\t- b\n      - c');
  expect(after('- a\n→\t- b', false)).toBe('- a\n- b');
});

test('indenting does nothing outside a list', () => {
  expect(after('→words', true)).toBeUndefined();
  expect(after('- a\n\n→words', true)).toBeUndefined();
  expect(after('→-5 degrees', true)).toBeUndefined();
});
