import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { actsOf, otherName } from './merge-acts.ts';
import {
  doing,
  isWhole,
  piecesOf,
  sitesOf,
  stands,
  undoing,
  type MergeSite,
  type MergeSide,
} from './merges.ts';
import { writtenApart, type ApartEdit } from '../testing/apart.ts';
import type { PlainPage } from '../testing/plain-page.ts';

const add = (at: number, insert: string): ApartEdit => ({ at, remove: 0, insert });
const labels = (place: MergeSite, page: PlainPage): string[] =>
  actsOf(place, page, 'Ana', false).map(({ status: said, label }) => [said, label].join(' ').trim());

/** The only merge site, the page, and functions that revert or restore one side there. */
function onePlace(before: string, ...edits: readonly (readonly ApartEdit[])[]) {
  const { page, text } = writtenApart(before, ...edits);
  const [place, ...more] = sitesOf(text);
  expect(more).toEqual([]);
  const editOf = (side: MergeSide) => place!.sides.get(side)!;
  return { page, place: place!, editOf };
}

describe('merged passages', () => {
  test('both sides’ insertions at one position are one passage that shows who wrote what', () => {
    const { page, place } = onePlace('holds the table', [add(10, 'round ')], [add(10, 'long ')]);
    const pieces = piecesOf(place, page, true);
    expect(pieces.map(({ text }) => text).join('')).toBe(page.text());
    expect(pieces.find(({ type }) => type === 'mine')?.text).toBe('round ');
    expect(pieces.find(({ type }) => type === 'theirs')?.text).toBe('long ');
    expect(labels(place, page)).toEqual(['Keep both', 'Keep only mine', 'Keep only Ana’s']);
  });

  test('one side’s edit far from the other’s is a separate passage, and its button says whose words it removes', () => {
    const { page, text } = writtenApart(
      'supper at eight, call Mika',
      [add(26, ' before nine')],
      [{ at: 10, remove: 5, insert: 'half past seven' }],
    );
    expect(sitesOf(text).map(place => labels(place, page))).toEqual([
      ['Keep', 'Remove Ana’s change'],
      ['Keep', 'Remove my words'],
    ]);
  });

  test('what only one side deleted can be brought back, and what both did too', () => {
    const cut = [{ at: 3, remove: 4, insert: '' }];
    const theirs = onePlace('one two three', [], cut);
    expect(labels(theirs.place, theirs.page)).toEqual(['Keep it deleted', 'Bring back what Ana deleted']);
    const both = onePlace('one two three', cut, cut);
    expect(labels(both.place, both.page)).toEqual(['Keep it deleted', 'Bring back what you both deleted']);
    expect(piecesOf(both.place, both.page, true)).toContainEqual({ type: 'removed', text: ' two' });
    both.page.revertEdit(doing(both.editOf('together')), true);
    expect(both.page.text()).toBe('one two three');
    expect(labels(both.place, both.page)).toEqual(['What you both deleted is back. Undo']);
    both.page.revertEdit(undoing(both.editOf('together')), true);
    expect(both.page.text()).toBe('one three');
  });

  test('the others are called by a name only if it belongs to one person, and is not our own', () => {
    const [yoko, ana, bo] = ['Yoko', 'Ana', 'Bo'].map(name => ({ name, colour: 1 }));
    expect(otherName([ana!], yoko!)).toBe('Ana');
    expect(otherName([ana!, ana!], yoko!)).toBe('Ana');
    for (const writers of [[ana!, bo!], [yoko!], [{ name: ' ', colour: 2 }], []])
      expect(otherName(writers, yoko!)).toBeUndefined();
  });

  test('with three people, each passage names those who wrote there', () => {
    const { text } = writtenApart(
      'one two three four',
      [add(0, 'a')],
      [add(8, 'b')],
      [{ at: 14, remove: 4, insert: '' }],
    );
    const { page: everyone } = writtenApart('x', [], [add(1, '1')], [add(1, '2')]);
    expect(everyone.text()).toHaveLength(3);
    expect(sitesOf(text).map(({ writers }) => writers.length)).toEqual([0, 1, 1]);
    expect(sitesOf(text)[1]?.writers).not.toEqual(sitesOf(text)[2]?.writers);
  });
});

describe('keeping only one side of a merge', () => {
  const before = 'Supper.';
  const mine = [add(7, ' Yoko brings the table.')];
  const theirs = [add(7, ' Ana brings the lanterns.')];

  test('removes nothing that was written since, and its undo restores exactly what was removed', () => {
    const { page, place, editOf } = onePlace(before, mine, theirs);
    const at = page.text().indexOf('lanterns');
    page.receive([{ from: at, to: at, insert: 'GREEN ' }], { name: 'Bo', colour: 3 });
    // Someone had already taken a word out of the sentence: it stays away.
    const gone = page.text().indexOf(' brings the GREEN');
    page.receive([{ from: gone, to: gone + 7, insert: '' }]);
    const whole = page.text();
    const back = page.revertEdit(doing(editOf('theirs')), true)!;
    expect(page.text()).toContain('Yoko brings the table.');
    expect(page.text()).toContain('GREEN');
    expect(page.text()).not.toMatch(/Ana|lanterns/);
    expect(stands(editOf('theirs'), page)).toBe(false);
    expect(isWhole(editOf('theirs'), page)).toBe(false);
    expect(labels(place, page)).toEqual(['Ana’s sentence removed. Undo']);
    expect(
      piecesOf(place, page, false)
        .map(({ text }) => text)
        .join(''),
    ).toBe(page.text());
    const end = page.text().length;
    page.receive([{ from: end, to: end, insert: ' More.' }]);
    page.revertEdit(back, false);
    expect(page.text()).toBe(`${whole} More.`);
  });

  test('when each side took out the other, both are said to be gone, and both come back', () => {
    const { page, place, editOf } = onePlace(before, mine, theirs);
    const whole = page.text();
    for (const side of ['theirs', 'mine'] as const) page.revertEdit(doing(editOf(side)), true);
    expect(page.text()).toBe(before);
    expect(labels(place, page).toSorted()).toEqual([
      'Ana’s sentence removed. Undo',
      'Your sentence removed. Undo',
    ]);
    for (const side of ['theirs', 'mine'] as const) page.revertEdit(undoing(editOf(side)), true);
    // Doing it twice changes nothing more.
    page.revertEdit(undoing(editOf('mine')), true);
    expect(page.text()).toBe(whole);
    expect(isWhole(editOf('mine'), page) && isWhole(editOf('theirs'), page)).toBe(true);
  });

  test('the editor’s own undo restores the removed side too, and skips what the button has restored', () => {
    const { page, editOf } = onePlace(before, mine, theirs);
    const whole = page.text();
    page.edit([{ from: 0, to: 0, insert: '!' }]);
    page.revertEdit(doing(editOf('theirs')), true);
    page.revert('undo');
    expect(page.text()).toBe(`!${whole}`);
    const back = page.revertEdit(doing(editOf('theirs')), true)!;
    page.revertEdit(back, false);
    page.revert('undo');
    expect(page.text()).toBe(whole);
  });
});

const someEdits = fc.array(
  fc.record({
    at: fc.nat(60),
    remove: fc.nat(6),
    insert: fc.string({ unit: fc.constantFrom('x', 'y', ' ', '\n', '😀'), maxLength: 5 }),
  }),
  { maxLength: 5 },
);

test(
  'three people write apart: taking back what the others did leaves one’s own text, and everything can come back',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(
        fc.string({ maxLength: 40, unit: 'grapheme-ascii' }),
        someEdits,
        someEdits,
        someEdits,
        (before, mine, ana, bo) => {
          const { page, text, alone } = writtenApart(before, mine, ana, bo);
          const joined = page.text();
          const places = sitesOf(text);
          const backs = places.flatMap(({ sides }) =>
            [...sides].flatMap(([side, edit]) =>
              side === 'theirs' ? (page.revertEdit(doing(edit), true) ?? []) : [],
            ),
          );
          expect(page.text()).toBe(alone[0]);
          for (const back of backs.reverse()) page.revertEdit(back, false);
          expect(page.text()).toBe(joined);
        },
      ),
      { numRuns: 300 },
    );
  },
);
