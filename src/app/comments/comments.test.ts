/**
 * Comments of two people who write and talk apart, and what each reads after they have met again.
 */
import { expect, test } from 'vitest';
import type { Document } from '../../crdt/document/document.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import { Text } from '../../crdt/text/text.ts';
import { replicaId } from '../../crdt/text/text.model.ts';
import { TextUndo } from '../../crdt/undo/text-undo.ts';
import { beginThread, deleteComment, readThreads, reply, setResolved, type NewComment } from './comments.ts';

const words = (text: string, name = 'Ana'): NewComment => ({ name, colour: 2, wallMs: 1000, text });
const id = (n: number) => n.toString(16).padStart(32, '0');
const anchorIn = (text: Text, from: number, to: number) => ({
  start: text.relativePosition(from, 1),
  end: text.relativePosition(to, -1),
});
const placeIn = (text: Text, document: Document) => {
  const [thread] = readThreads(document);
  if (thread === undefined) throw new Error('no thread');
  const [from, to] = [text.indexOf(thread.anchor.start), text.indexOf(thread.anchor.end)];
  return text.toString().slice(from, to);
};

test('a thread stays with its words through edits of both sides, and an undone deletion brings it back to them', () => {
  const [ana, bo] = [documentOf('a1'), documentOf('b2')];
  const text = new Text(replicaId('a1'), { next: 0 });
  const theirs = new Text(replicaId('b2'), { next: 0 });
  const undo = new TextUndo(theirs);
  theirs.apply(text.localInsert(0, 'The ferry leaves at nine.'));
  ana.transact(() =>
    beginThread(ana, id(1), { anchor: anchorIn(text, 4, 9), quote: 'ferry' }, words('Which?')),
  );
  syncAll(ana, bo);
  text.apply(undo.localInsert(0, 'Well: ', 0));
  theirs.apply(text.localInsert(text.length, ' Sharp.'));
  expect([placeIn(text, ana), placeIn(theirs, bo)]).toEqual(['ferry', 'ferry']);
  text.apply(undo.localDelete(6, 16, 10_000));
  expect([text.toString(), placeIn(text, ana), placeIn(theirs, bo)]).toEqual([
    'Well:  at nine. Sharp.',
    '',
    '',
  ]);
  const undone = undo.undo();
  text.apply(undone?.ops ?? []);
  expect([placeIn(text, ana), placeIn(theirs, bo)]).toEqual(['ferry', 'ferry']);
  expect(text.toString()).toBe('Well: The ferry leaves at nine. Sharp.');
});

test('replies, resolutions and deletions made while partitioned converge, and keep their authors', () => {
  const [ana, bo] = [documentOf('a1'), documentOf('b2')];
  const anchor = { start: { id: null, assoc: 1 }, end: { id: null, assoc: -1 } } as const;
  ana.transact(() => beginThread(ana, id(1), { anchor, quote: 'x' }, words('Which?')));
  syncAll(ana, bo);
  bo.transact(() => reply(bo, id(1), words('The first.', 'Bo, or so he says')));
  ana.transact(() => setResolved(ana, id(1), true));
  ana.transact(() => reply(ana, id(1), words('Found it.')));
  syncAll(ana, bo);
  const [mine] = readThreads(ana);
  expect(readThreads(bo)).toEqual(readThreads(ana));
  expect(mine?.comments.map(({ text }) => text).toSorted()).toEqual(['Found it.', 'The first.', 'Which?']);
  expect(mine?.comments.find(({ text }) => text === 'The first.')?.author).toBe(replicaId('b2'));
  // An answer opens the thread again.
  expect(mine?.resolved).toBe(false);
  bo.transact(() => setResolved(bo, id(1), true));
  for (const { id: comment } of mine?.comments ?? []) ana.transact(() => deleteComment(ana, id(1), comment));
  syncAll(ana, bo);
  expect([...readThreads(ana), ...readThreads(bo)]).toEqual([]);
});

test('arbitrary comment data from peers is read safely or ignored', () => {
  const ana = documentOf('a1');
  ana.transact(() => {
    const comments = ana.map('comments');
    comments.map('no id').set('anchor', [null, null]);
    comments.map(id(1)).set('anchor', [['x', 1], null]);
    comments.map(id(1)).list('words').push(['Ana', 1, 0, 'no place']);
    comments.map(id(2)).set('anchor', [[id(9), -1], null]);
    comments.map(id(2)).list('words').push(['Ana', 1, 0, 'no place']);
    comments.map(id(3)).set('anchor', [[id(9), 4], null]);
    comments.map(id(3)).set('quote', 7);
    comments.map(id(3)).list('words').push(7, null, [], ['‮Ana', 99, 'late', 'a word'], ['Bo', 1, 0, ' ']);
  });
  expect(readThreads(ana)).toMatchObject([
    { id: id(3), quote: '', comments: [{ profile: { name: 'Ana', colour: 1 }, wallMs: 0, text: 'a word' }] },
  ]);
});
