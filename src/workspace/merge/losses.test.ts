/** What a merge hides is found in the log of two real replicas, and reaches Review on both. */
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { addCard, addColumn, boardTree, changeTags, moveCard, readBoard } from '../model/board.ts';
import { items } from '../../app/documents/board/items.ts';
import { addDocument, removeDocument } from '../model/catalogue.ts';
import { editingOf } from '../../app/documents/editing.ts';
import { Note } from '../model/notes.ts';
import { items as pollItems } from '../../app/documents/poll/items.ts';
import { addAnswer, readPoll, vote } from '../model/poll.ts';
import { setValue } from '../model/edits.ts';
import { addToReview, closeEntry, type ReviewEntry, type Target } from '../model/review.ts';
import { storedTitle } from '../model/stored-title.ts';
import { selfOf } from '../../app/people/directory.ts';
import type { ContentSession } from '../../app/session/space-session.ts';
import { twoDevices } from '../../app/testing/two-devices.ts';
import { untypedKeyOf } from './losses.ts';
import { entriesFor } from '../../app/merge/own-entries.ts';

const documentId = 'b0'.repeat(16) as DocumentId;

function board() {
  const { ana, bo, meet } = twoDevices();
  ana.catalogue.transact(catalogue => addDocument(catalogue, documentId, 'board', 'Jobs'));
  ana.valuesOf(documentId).transact(document => {
    addCard(document, addColumn(document, 'To do'), 'Shed');
    addCard(document, addColumn(document, 'Done'), 'Gate');
  });
  meet();
  const [toDo, done] = readBoard(ana.valuesOf(documentId).document).columns;
  const review = () => {
    meet();
    expect(entriesFor(bo)).toEqual(entriesFor(ana));
    return entriesFor(ana);
  };
  const [toDoId, doneId] = [toDo!.id, done!.id];
  return {
    ana,
    bo,
    meet,
    review,
    toDo: toDoId,
    done: doneId,
    shed: toDo!.cards[0]!.id,
    gate: done!.cards[0]!.id,
  };
}
type Board = ReturnType<typeof board>;
const on = (session: ContentSession) => editingOf(session, documentId, items);

/** One write for each keystroke. */
function type(session: ContentSession, target: Target, more: string): string {
  const title = storedTitle(session, target);
  const before = title.read();
  for (let n = 1; n <= more.length; n++) title.write(before + more.slice(0, n), { before, previous: before });
  return title.read();
}

test.each<[string, (board: Board) => Target]>([
  ['a card', ({ shed }) => ({ documentId, node: { tree: boardTree, id: shed } })],
  ['a document', () => ({ documentId })],
  ['the space', () => ({})],
])('of two concurrent titles of %s, the loser stays in Review until someone decides', (_name, targetOf) => {
  const all = board();
  const { ana, bo, review } = all;
  const target = targetOf(all);
  const titles = [type(ana, target, 'green'), type(bo, target, 'red')];
  const [entry, ...others] = review();
  expect([[entry?.text, storedTitle(ana, target).read()].sort(), others]).toEqual([titles, []]);
  type(bo, target, ' later');
  expect(review()).toEqual([entry]);
  ana.catalogue.transact(catalogue => closeEntry(catalogue, entry!));
  localStorage.clear();
  expect(review()).toEqual([]);
});

const setDescription = (session: ContentSession, text: string) =>
  on(session).apply(setValue(undefined, 'description', text));
const inCatalogue = {
  title: ({ ana, bo }: Board) => {
    type(bo, { documentId }, '!');
    type(ana, { documentId }, ' for May');
  },
  deletion: ({ ana, bo }: Board) => {
    bo.catalogue.transact(catalogue => removeDocument(catalogue, documentId, { name: 'Bo', wallMs: 1 }));
    ana.pageOf(documentId).replace(0, 0, 'Unseen');
  },
};

test.each([
  ['title', 2],
  ['deletion', 3],
] as const)(
  'a description that lost a conflict hides no %s whose operation has the same id, also once it is closed',
  (kind, keystrokes) => {
    const all = board();
    const { ana, bo, review } = all;
    for (let n = 1; n <= keystrokes; n++) setDescription(bo, 'Red'.slice(0, n));
    for (let n = 1; n <= 5; n++) setDescription(ana, 'Green'.slice(0, n));
    const [lost] = review();
    expect(lost).toMatchObject({ type: 'value', author: bo.deviceId });
    ana.catalogue.transact(catalogue => closeEntry(catalogue, lost!));
    inCatalogue[kind](all);
    expect(review()).toMatchObject([{ type: kind }]);
    expect(untypedKeyOf(review()[0]!)).toBe(untypedKeyOf(lost!));
  },
);

test('a lost value that version 1.0 also stores shows once, and one that it closed is not added by a newcomer', () => {
  const { ana, bo, review } = board();
  const asInVersion1 = (entry: ReviewEntry) => ({ ...entry, key: untypedKeyOf(entry) });
  type(ana, { documentId }, 'green');
  type(bo, { documentId }, 'red');
  const [entry] = review();
  // Without this, the entry would look closed by this version too.
  ana.catalogue.transact(catalogue => void catalogue.map('review').delete(entry!.key));
  ana.catalogue.transact(catalogue => closeEntry(catalogue, asInVersion1(entry!)));
  localStorage.clear();
  expect(review()).toEqual([]);

  type(ana, { documentId }, 'one');
  type(bo, { documentId }, 'two');
  const [next] = review();
  ana.catalogue.transact(catalogue => addToReview(catalogue, asInVersion1(next!)));
  expect(review()).toEqual([asInVersion1(next!)]);
});

test('a losing title stays in Review although a later title has its letters around others', () => {
  const { ana, bo, review } = board();
  const write = (session: ContentSession, ...titles: string[]) => {
    for (const title of titles)
      storedTitle(session, { documentId }).write(title, { before: '', previous: '' });
  };
  write(ana, 'Green');
  write(bo, 'R', 'Re', 'Red');
  review();
  write(bo, 'Grey seen');
  expect(review()).toMatchObject([{ text: 'Green' }]);
});

test('titles written one after the other, or to the same words, or on different cards need no review', () => {
  const { ana, bo, review, shed, gate } = board();
  const targetOf = (id: typeof shed) => ({ documentId, node: { tree: boardTree, id } });
  type(ana, targetOf(shed), 'one');
  type(bo, targetOf(gate), 'two');
  expect(review()).toEqual([]);
  storedTitle(bo, targetOf(shed)).write('Barn', { before: '', previous: '' });
  for (const session of [ana, bo]) type(session, targetOf(gate), '!');
  expect(review()).toEqual([]);
});

test.each<[string, (board: Board) => void]>([
  ['adds a card', ({ bo, toDo }) => on(bo).add(document => addCard(document, toDo, 'Roof'))],
  ['moves a card in', ({ bo, gate, toDo }) => on(bo).apply(moveCard(gate, toDo, 0))],
  ['renames a card', ({ bo, shed }) => type(bo, { documentId, node: { tree: boardTree, id: shed } }, '!')],
  ['tags a card', ({ bo, shed }) => on(bo).apply(changeTags(shed, [], ['paint']))],
  ['writes a note', ({ bo, shed }) => new Note(bo, documentId, boardTree, shed).page.replace(0, 0, 'Green')],
])('a column that is deleted while someone %s is offered in Review', async (_name, work) => {
  const all = board();
  const { ana, bo, toDo, review } = all;
  await on(ana).delete(toDo);
  work(all);
  expect(review()).toMatchObject([{ type: 'deletion', target: { node: { id: toDo } }, author: bo.deviceId }]);
  on(bo).restore(toDo);
  expect(review()).toEqual([]);
});

test('a deletion that saw everything, or that two people made, or that races with other work needs no review', async () => {
  const { ana, bo, meet, review, toDo, done, shed } = board();
  on(bo).apply(changeTags(shed, [], ['paint']));
  meet();
  await on(ana).delete(toDo);
  await on(bo).delete(toDo);
  on(bo).add(document => addCard(document, done, 'Roof'));
  expect(review()).toEqual([]);
});

test('a card that is moved and deleted at once is on the board or in Review', async () => {
  const { ana, bo, review, done, shed } = board();
  on(bo).apply(moveCard(shed, done, 0));
  await on(ana).delete(shed);
  const entries = review();
  expect(entries.length).toBe(ana.valuesOf(documentId).document.tree(boardTree).isDeleted(shed) ? 1 : 0);
});

test('a vote for an answer that is deleted meanwhile is offered in Review', async () => {
  const { ana, bo, review } = board();
  ana.valuesOf(documentId).transact(document => addAnswer(document, 'North'));
  review();
  const [north] = readPoll(bo.valuesOf(documentId).document).answers;
  await editingOf(ana, documentId, pollItems).delete(north!.id);
  bo.valuesOf(documentId).transact(vote(selfOf(bo), north!.key));
  expect(review()).toMatchObject([{ type: 'deletion', target: { node: { id: north!.id } } }]);
});

test('a document that is deleted while someone writes in it is offered in Review', () => {
  const { ana, bo, review } = board();
  ana.catalogue.transact(catalogue => removeDocument(catalogue, documentId, { name: 'Ana', wallMs: 1 }));
  bo.pageOf(documentId).replace(0, 0, 'Unseen');
  expect(review()).toMatchObject([{ type: 'deletion', target: { documentId } }]);
});
