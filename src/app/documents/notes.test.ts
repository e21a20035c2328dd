import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { entriesFor } from '../merge/own-entries.ts';
import type { ContentSession } from '../session/space-session.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { addCard, addColumn, boardTree, readBoard } from '../../workspace/model/board.ts';
import { contextOf } from './board/items.ts';
import { Note } from '../../workspace/model/notes.ts';

const boardId = 'b0'.repeat(16) as DocumentId;

/** A card whose note a released version stored, on two devices. */
function withOldNote(stored: string) {
  const { ana, bo, meet } = twoDevices();
  ana.catalogue.transact(catalogue => catalogue.map('documents').map(boardId).set('kind', 'board'));
  ana.valuesOf(boardId).transact(document => addCard(document, addColumn(document, 'To do'), 'Shed'));
  const cardOf = (session: ContentSession) =>
    readBoard(session.valuesOf(boardId).document, contextOf(session, boardId)).columns[0]!.cards[0]!;
  const { id } = cardOf(ana);
  const treeOf = (session: ContentSession) => session.valuesOf(boardId).document.tree(boardTree);
  const asOlderTab = (session: ContentSession, note: string) =>
    session.valuesOf(boardId).transact(() => treeOf(session).set(id, 'note', note));
  if (stored !== '') asOlderTab(ana, stored);
  meet();
  const noteOf = (session: ContentSession) => new Note(session, boardId, boardTree, id);
  return {
    ana,
    bo,
    meet,
    noteOf,
    asOlderTab,
    storedOn: (session: ContentSession) => treeOf(session).get(id, 'note'),
    shownOn: (session: ContentSession) => cardOf(session).note,
    edit: (session: ContentSession, from: number, to: number, insert: string) => {
      noteOf(session).settle();
      noteOf(session).page.edit([{ from, to, insert }]);
      noteOf(session).settle();
    },
    /** Both open the card, at once. */
    bothOpen: () => {
      // An open editor settles again after each change.
      for (let round = 0; round < 2; round++) {
        for (const session of [ana, bo]) noteOf(session).settle();
        meet();
      }
      return [ana, bo].map(session => noteOf(session).page.text());
    },
  };
}

test('an old note shows without being opened, and undo does not remove it afterwards', () => {
  const { ana, noteOf, shownOn, edit } = withOldNote('Green.');
  expect(shownOn(ana)).toBe('Green.');
  edit(ana, 6, 6, ' Two tins.');
  for (let n = 0; n < 3; n++) noteOf(ana).page.revert('undo');
  expect(shownOn(ana)).toBe('Green.');
});

test('two devices that convert an old note apart have it once, with both additions', () => {
  const { ana, bo, meet, edit, shownOn, bothOpen } = withOldNote('Green.');
  edit(ana, 6, 6, ' Two tins.');
  edit(bo, 6, 6, ' A ladder.');
  meet();
  const shown = shownOn(ana);
  expect(['Green. Two tins. A ladder.', 'Green. A ladder. Two tins.']).toContain(shown);
  expect([shownOn(bo), ...bothOpen()]).toEqual([shown, shown, shown]);
  expect(entriesFor(ana)).toEqual([]);
});

test(
  'edits inside an old note that two devices converted apart end up where they were made',
  { tags: 'rest' },
  async () => {
    const words = ['one', 'two', 'three', 'four', 'five', 'six'];
    const place = fc.integer({ min: 1, max: words.length - 1 });
    await fc.assert(
      fc.property(
        fc.uniqueArray(place, { minLength: 2, maxLength: 2 }),
        fc.tuple(fc.boolean(), fc.boolean()),
        (places, removes) => {
          const { ana, bo, meet, edit, bothOpen } = withOldNote(words.join(' '));
          const expected = [...words];
          for (const [n, session] of [ana, bo].entries()) {
            const at = places[n]!;
            const from = words.slice(0, at).join(' ').length + 1;
            if (removes[n]!) edit(session, from, from + words[at]!.length, '');
            else edit(session, from, from, `NEW${String(n)}`);
            expected[at] = removes[n]! ? '' : `NEW${String(n)}${words[at]!}`;
          }
          meet();
          expect(bothOpen()).toEqual([expected.join(' '), expected.join(' ')]);
        },
      ),
      { numRuns: 20 },
    );
  },
);

test('a note is stored once, and what a tab of 0.1 has added to its value arrives once', () => {
  const { ana, bo, meet, edit, asOlderTab, storedOn, shownOn, bothOpen } = withOldNote('');
  edit(ana, 0, 0, 'Green.');
  meet();
  expect([storedOn(bo), shownOn(bo)]).toEqual([undefined, 'Green.']);
  asOlderTab(bo, 'Green. A ladder.');
  meet();
  expect([shownOn(ana), ...bothOpen()]).toEqual(Array(3).fill('Green. A ladder.'));
});

test('an older tab that wins against a concurrent edit deletes nothing', () => {
  const { ana, bo, meet, edit, asOlderTab, shownOn } = withOldNote('Green.');
  edit(ana, 6, 6, ' Two tins.');
  for (const note of ['1', '2', 'Green. A ladder.']) asOlderTab(bo, note);
  meet();
  expect(shownOn(ana)).toBe('Green. Two tins.\n\nA ladder.');
});

test('an older tab’s note that loses a merge conflict is offered in Review', () => {
  const { ana, bo, meet, asOlderTab, noteOf, shownOn } = withOldNote('Green.');
  for (const note of ['1', '2', 'Green. Two tins.']) asOlderTab(ana, note);
  asOlderTab(bo, 'Green. A ladder.');
  meet();
  expect(entriesFor(ana)).toMatchObject([{ type: 'note', text: 'Green. A ladder.' }]);
  noteOf(ana).restore('Green. A ladder.');
  meet();
  expect([shownOn(bo), entriesFor(bo)]).toEqual(['Green. Two tins.\n\nA ladder.', []]);
});
