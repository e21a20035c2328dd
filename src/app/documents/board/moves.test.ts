import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../../base/ids.ts';
import { entriesFor } from '../../merge/own-entries.ts';
import { sentenceOf } from '../../merge/ws-review-list.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { twoDevices } from '../../testing/two-devices.ts';
import { editingOf } from '../editing.ts';
import { Note, noteLengthMax } from '../../../workspace/model/notes.ts';
import {
  addCard,
  beginBoard,
  boardTree,
  fillCard,
  moveCard,
  readBoard,
  setCardValue,
} from '../../../workspace/model/board.ts';
import { addComment, readComments } from '../../../workspace/model/card-comments.ts';
import { indexAmongAll } from './filter.ts';
import { contextOf, items } from './items.ts';
import { moveToBoard } from './move-to-board.ts';

const boards = ['a', 'b', 'c'].map(digit => digit.repeat(32) as DocumentId);
const boardOf = (session: ContentSession, id: DocumentId) =>
  readBoard(session.valuesOf(id).document, contextOf(session, id));
const cardsOf = (session: ContentSession) =>
  boards.flatMap(documentId =>
    boardOf(session, documentId).columns.flatMap(({ cards }) => cards.map(card => ({ ...card, documentId }))),
  );
const cardOf = (session: ContentSession) => cardsOf(session)[0]!;
const editing = (session: ContentSession) => editingOf(session, cardOf(session).documentId, items);

const move = (session: ContentSession, to: number) => moveToBoard(session, cardOf(session), boards[to]!);
const comment = (session: ContentSession, text: string) =>
  editing(session).apply(addComment(cardOf(session).id, { by: selfOf(session), wallMs: 1, text }));
function drag(session: ContentSession): void {
  const { id, key, documentId } = cardOf(session);
  const other = boardOf(session, documentId).columns.find(({ cards }) =>
    cards.every(card => card.key !== key),
  );
  editing(session).apply(moveCard(id, other!.id, 0));
}
/** On the card, and in what Review shows. */
function commentsFound(session: ContentSession): string {
  const { documentId, id } = cardOf(session);
  const reviewed = entriesFor(session).flatMap(({ target }) =>
    items.contents(session, target.documentId!, target.node!.id),
  );
  return [
    ...readComments(session.valuesOf(documentId).document, id, new Directory()).map(({ text }) => text),
    ...reviewed,
  ].join();
}

function withCard() {
  const devices = twoDevices();
  for (const id of boards)
    devices.ana.valuesOf(id).transact(document => beginBoard(document, ['To do', 'Done']));
  devices.ana.valuesOf(boards[0]!).transact(document => {
    const id = addCard(document, document.tree(boardTree).children()[1]!, 'Oars')!;
    fillCard(document, id, { note: 'Two', tags: ['boat'], people: [selfOf(devices.bo)], due: '2027-01-02' });
  });
  devices.meet();
  return devices;
}

test('a card moves with all it has, into the column of the same name', () => {
  const { ana, bo, meet } = withCard();
  comment(ana, 'Long ones');
  const note = new Note(ana, boards[0]!, boardTree, cardOf(ana).id);
  note.settle();
  note.page.replace(3, 3, 'x'.repeat(noteLengthMax));
  move(ana, 1);
  meet();
  expect(boardOf(bo, boards[1]!).columns[1]?.cards).toMatchObject([
    { title: 'Oars', tags: ['boat'], people: [{ name: 'Bo' }], due: '2027-01-02', commentCount: 1 },
  ]);
  expect([cardsOf(bo).length, cardOf(bo).note.length, entriesFor(bo)]).toEqual([1, noteLengthMax + 3, []]);
});

test('two people who move a card while apart leave one card, and nothing to review', () => {
  const { ana, bo, meet } = withCard();
  move(ana, 1);
  move(bo, 2);
  meet();
  expect([cardsOf(ana).length, cardsOf(bo).length, entriesFor(ana)]).toEqual([1, 1, []]);
});

test('an edit that races with a move reaches Review, and the card that is restored from there stays', () => {
  const { ana, bo, meet } = withCard();
  const { id } = cardOf(ana);
  move(ana, 1);
  comment(bo, 'Wait');
  meet();
  expect(entriesFor(bo).map(entry => sentenceOf(bo, entry))).toEqual([
    expect.stringContaining('moved it to another board'),
  ]);
  expect(commentsFound(bo)).toContain('Wait');
  editingOf(bo, boards[0]!, items).restore(id);
  meet();
  expect(cardsOf(ana)).toHaveLength(2);
});

test(
  'whatever two people do to a card while apart, there is one card and no comment is lost',
  { tags: 'rest' },
  async () => {
    const step = fc.tuple(
      fc.constantFrom('move', 'move', 'drag', 'comment', 'comment', 'meet'),
      fc.boolean(),
      fc.integer({ min: 1, max: 2 }),
    );
    await fc.assert(
      fc.property(fc.array(step, { minLength: 4, maxLength: 12 }), steps => {
        const { ana, bo, meet } = withCard();
        const said: string[] = [];
        for (const [what, isAna, by] of steps) {
          const session = isAna ? ana : bo;
          if (what === 'move') move(session, (boards.indexOf(cardOf(session).documentId) + by) % 3);
          else if (what === 'comment') comment(session, said[said.push(`w${String(said.length)}x`) - 1]!);
          else ({ drag, meet })[what](session);
        }
        meet();
        for (const session of [ana, bo]) {
          expect(cardsOf(session)).toHaveLength(1);
          expect(said.filter(word => !commentsFound(session).includes(word))).toEqual([]);
        }
      }),
      { numRuns: 25 },
    );
  },
);

test('a due date, archiving and comments made while apart all stay', () => {
  const { ana, bo, meet } = withCard();
  editing(ana).apply(setCardValue(cardOf(ana).id, 'archived', true));
  editing(bo).apply(setCardValue(cardOf(bo).id, 'due', '2027-02-03'));
  for (const session of [ana, bo]) comment(session, 'Hi');
  meet();
  expect(cardOf(ana)).toMatchObject({ isArchived: true, due: '2027-02-03', commentCount: 2 });
});

test('a card dropped among filtered cards lands before the same card among all', () => {
  const { ana } = withCard();
  const column = boardOf(ana, boards[0]!).columns[1]!;
  for (const title of ['Hidden', 'Shown']) editing(ana).add(document => addCard(document, column.id, title));
  const all = boardOf(ana, boards[0]!);
  const shown = {
    columns: all.columns.map(one => ({ ...one, cards: one.cards.filter(({ title }) => title !== 'Hidden') })),
  };
  expect([0, 1].map(index => indexAmongAll(all, shown, cardOf(ana).id, column.id, index))).toEqual([1, 2]);
});
