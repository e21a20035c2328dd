/** Catalogue, board and poll of two people who edit apart, and then meet again. */
import { describe, expect, test } from 'vitest';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import type { Document } from '../../crdt/document/document.ts';
import { decodeDocument, encodeDocument } from '../../crdt/document/state-codec.ts';
import { documentOf, syncAll } from '../../crdt/document/shared.testing.ts';
import {
  addCard,
  beginBoard,
  boardTree,
  changeTags,
  moveCard,
  readBoard,
  type Column,
} from '../../workspace/model/board.ts';
import {
  addDocument,
  nameSpace,
  placeDocument,
  readCatalogue,
  removeDocument,
  renameDocument,
  restoreDocument,
} from '../../workspace/model/catalogue.ts';
import { BoardView, modelShape } from '../../workspace/model/board-view.ts';
import { Directory } from '../../workspace/model/people.ts';
import { boardAsMarkdown } from '../../workspace/export/board-export.ts';
import { cleanText, fileNameOf } from './markdown-files.ts';
import { pollAsMarkdown } from '../../workspace/export/poll-export.ts';
import { beginPoll, count, readPoll, setSeveral, vote } from '../../workspace/model/poll.ts';
import { cleanTitle, titleLengthMax } from '../../base/values.ts';
import { trashNode } from '../../workspace/model/edits.ts';

const id = (n: number) => n.toString(16).padStart(32, '0') as DocumentId;
const device = (n: number) => n.toString(16).padStart(32, '0') as DeviceId;
const first = id(0xf);

function pair(): [Document, Document] {
  return [documentOf('a1'), documentOf('b2')];
}
function bothRead<T>(ana: Document, bo: Document, read: (document: Document) => T): T {
  syncAll(ana, bo);
  expect(read(ana)).toEqual(read(bo));
  return read(ana);
}

describe('catalogue', () => {
  const titles = (document: Document) =>
    readCatalogue(document, first).documents.map(({ documentId, title }) => title || documentId);

  test('the first page exists before anybody has written anything, and only once', () => {
    const [ana, bo] = pair();
    expect(titles(ana)).toEqual([first]);
    ana.transact(() => renameDocument(ana, first, 'Plan'));
    bo.transact(() => placeDocument(bo, first, first, undefined));
    ana.transact(() => placeDocument(ana, first, first, undefined));
    expect(bothRead(ana, bo, titles)).toEqual(['Plan']);
  });

  test('two documents made at once are two; the later of two names counts', () => {
    const [ana, bo] = pair();
    ana.transact(() => addDocument(ana, id(1), 'board', 'Packing'));
    bo.transact(() => addDocument(bo, id(2), 'poll', 'Which harbour?'));
    expect(bothRead(ana, bo, titles).toSorted()).toEqual([first, 'Packing', 'Which harbour?'].toSorted());
    ana.transact(() => renameDocument(ana, id(1), 'Bags'));
    syncAll(ana, bo);
    bo.transact(() => renameDocument(bo, id(1), 'Boxes'));
    expect(bothRead(ana, bo, titles)).toContain('Boxes');
  });

  test('a document that two people move concurrently ends in one position; people choose the order', () => {
    const [ana, bo] = pair();
    ana.transact(() => [1, 2, 3].forEach(n => addDocument(ana, id(n), 'page', String(n))));
    expect(bothRead(ana, bo, titles)).toEqual([first, '1', '2', '3']);
    ana.transact(() => placeDocument(ana, first, id(3), id(1)));
    bo.transact(() => placeDocument(bo, first, id(3), undefined));
    expect(bothRead(ana, bo, titles).toSorted()).toEqual(['1', '2', '3', first].toSorted());
    ana.transact(() => placeDocument(ana, first, first, undefined));
    expect(titles(ana).at(-1)).toBe(first);
    ana.transact(() => placeDocument(ana, first, id(2), id(1)));
    expect(titles(ana).indexOf('2')).toBe(titles(ana).indexOf('1') - 1);
  });

  test('a deleted document goes to the trash, and is restored as it was', () => {
    const [ana, bo] = pair();
    ana.transact(() => addDocument(ana, id(1), 'board', 'Packing'));
    syncAll(ana, bo);
    const remover = { name: 'Ana', wallMs: 5 };
    ana.transact(() => removeDocument(ana, id(1), remover));
    bo.transact(() => renameDocument(bo, id(1), 'Bags'));
    const catalogue = bothRead(ana, bo, document => readCatalogue(document, first));
    expect(catalogue.documents.map(entry => entry.documentId)).toEqual([first]);
    expect(catalogue.removed).toEqual([{ documentId: id(1), kind: 'board', title: 'Bags', remover }]);
    bo.transact(() => restoreDocument(bo, id(1)));
    expect(bothRead(ana, bo, titles)).toEqual([first, 'Bags']);
  });

  test('reading it incrementally equals reading it whole, and unchanged parts stay the same objects', () => {
    const random = new SeededRandom('catalogue');
    const [ana, bo] = pair();
    const readWhole = () => {
      const copy = decodeDocument(encodeDocument(ana), documentOf('c3').context);
      return copy.ok && readCatalogue(copy.value, first);
    };
    const some = () => id(1 + random.below(12));
    const edits: readonly ((document: Document) => void)[] = [
      document => addDocument(document, some(), 'page', 'New'),
      document => renameDocument(document, some(), String(random.below(100))),
      document => removeDocument(document, some(), { name: 'Ana', wallMs: random.below(100) }),
      document => restoreDocument(document, some()),
      document => placeDocument(document, first, some(), some()),
      document => nameSpace(document, String(random.below(100))),
      document => document.map('documents').delete(some()),
      document => document.root.delete('documents'),
    ];
    for (let step = 0; step < 400; step++) {
      const [document, edit] = [random.below(2) === 0 ? ana : bo, edits[random.below(edits.length)]];
      document.transact(() => edit?.(document));
      if (random.below(4) === 0) syncAll(ana, bo);
      expect(readCatalogue(ana, first)).toEqual(readWhole());
    }
    ana.transact(() => [21, 22].forEach(n => addDocument(ana, id(n), 'page', String(n))));
    const before = readCatalogue(ana, first);
    expect(readCatalogue(ana, first)).toBe(before);
    ana.transact(() => renameDocument(ana, id(22), 'Twenty-two'));
    expect(readCatalogue(ana, first).documents.at(-2)).toBe(before.documents.at(-2));
    expect(readCatalogue(ana, first).documents.at(-1)).toEqual({
      documentId: id(22),
      kind: 'page',
      title: 'Twenty-two',
    });
  });

  test('arbitrary entries from peers are listed safely or ignored', () => {
    const [ana] = pair();
    ana.transact(() => {
      ana.map('documents').map(id(2)).set('kind', 'page');
      ana.map('documents').map(id(2)).set('removed', true);
      ana.map('documents').map(id(2)).set('remover', 'nobody');
      ana.map('documents').map('no id').set('kind', 'page');
      ana.map('documents').map(id(1)).set('kind', 'hologram');
      ana.map('documents').map(id(1)).set('title', { not: 'a title' });
      ana.list('order').push(null, 7, 'no id', id(1), id(1), id(9));
    });
    const { documents, removed } = readCatalogue(ana, first);
    expect(documents).toEqual([
      { documentId: first, kind: 'page', title: '' },
      { documentId: id(1), kind: 'unknown', title: '' },
    ]);
    expect(removed).toEqual([{ documentId: id(2), kind: 'page', title: '' }]);
    expect(cleanTitle('a\u202eb\u0000\nc')).toBe('ab c');
    expect(cleanTitle('x'.repeat(1000)).length).toBe(titleLengthMax);
  });
});

describe('board', () => {
  const shape = (document: Document) =>
    readBoard(document).columns.map(
      ({ title, cards }) => `${title}: ${cards.map(card => card.title).join(', ')}`,
    );
  function packing(): { ana: Document; bo: Document; columns: readonly Column[] } {
    const [ana, bo] = pair();
    ana.transact(() => {
      beginBoard(ana, ['To find', 'On it', 'Packed']);
      const [toFind] = readBoard(ana).columns;
      for (const title of ['cloth', 'lanterns', 'charts']) if (toFind) addCard(ana, toFind.id, title);
    });
    syncAll(ana, bo);
    return { ana, bo, columns: readBoard(ana).columns };
  }

  test('a card moved to two columns at once is in one of them, and once', () => {
    const { ana, bo, columns } = packing();
    const [toFind, onIt, packed] = columns;
    const cloth = toFind?.cards[0];
    if (!cloth || !onIt || !packed) throw new Error('the board is not as it was begun');
    ana.transact(() => moveCard(cloth.id, onIt.id, 0)(ana));
    bo.transact(() => moveCard(cloth.id, packed.id, 0)(bo));
    const all = bothRead(ana, bo, shape);
    expect(all.filter(column => column.includes('cloth')).length).toBe(1);
    expect(all.join().split('cloth').length).toBe(2);
  });

  test('after a second reading, unchanged parts are the same objects, so that they are not drawn again', () => {
    const { ana, bo, columns } = packing();
    const [toFind, onIt] = columns;
    const cloth = toFind?.cards[0];
    if (!cloth || !onIt) throw new Error('the board is not as it was begun');
    const values = { document: ana, transact: () => undefined };
    const session = {
      catalogue: values,
      valuesOf: () => values,
      pageOf: () => expect.unreachable(),
      subscribeDocuments: () => () => undefined,
    };
    const view = new BoardView(session, id(1), modelShape);
    const read = () => ({ columns: view.read(new Directory()) });
    const before = read().columns;
    expect(read().columns).toBe(before);
    bo.transact(() => moveCard(cloth.id, onIt.id, 0)(bo));
    syncAll(ana, bo);
    const moved = read();
    expect(moved.columns.map((column, at) => column === before[at])).toEqual([false, false, true]);
    expect(moved.columns[1]?.cards[0]).toBe(before[0]?.cards[0]);
    ana.transact(() => changeTags(cloth.id, [], ['house'])(ana));
    const tagged = read();
    expect(tagged.columns[1]?.cards[0]?.tags).toEqual(['house']);
    expect(tagged).toEqual(readBoard(ana));
  });

  test('moves within a column count places without the card itself; one to where it is changes nothing', () => {
    const { ana, columns } = packing();
    const [toFind] = columns;
    const cloth = toFind?.cards[0];
    if (!toFind || !cloth) throw new Error('the board is not as it was begun');
    expect(ana.transact(() => moveCard(cloth.id, toFind.id, 0)(ana))).toBeUndefined();
    ana.transact(() => moveCard(cloth.id, toFind.id, 1)(ana));
    expect(shape(ana)[0]).toBe('To find: lanterns, cloth, charts');
    ana.transact(() => moveCard(cloth.id, toFind.id, 99)(ana));
    expect(shape(ana)[0]).toBe('To find: lanterns, charts, cloth');
  });

  test('a card moved out of a column that is deleted at the same time stays or goes, the same for both, and never twice', () => {
    const { ana, bo, columns } = packing();
    const [toFind, onIt] = columns;
    const cloth = toFind?.cards[0];
    if (!toFind || !onIt || !cloth) throw new Error('the board is not as it was begun');
    ana.transact(() =>
      trashNode(ana.tree(boardTree), toFind.id, { deviceId: device(1), name: 'Ana', colour: 1 }),
    );
    bo.transact(() => moveCard(cloth.id, onIt.id, 0)(bo));
    expect(bothRead(ana, bo, shape)).toEqual(['On it: cloth', 'Packed: ']);
    // Deleted cards do not move, and nothing goes into deleted columns.
    expect(ana.transact(() => void addCard(ana, toFind.id, 'rope'))).toBeUndefined();
    expect(ana.transact(() => moveCard(cloth.id, toFind.id, 0)(ana))).toBeUndefined();
  });

  test('tags added at once are all there; one removed while another adds it again stays', () => {
    const { ana, bo, columns } = packing();
    const cloth = columns[0]?.cards[0];
    if (!cloth) throw new Error('the board is not as it was begun');
    ana.transact(() => changeTags(cloth.id, [], ['house'])(ana));
    bo.transact(() => changeTags(cloth.id, [], ['food'])(bo));
    const tags = (document: Document) => readBoard(document).columns[0]?.cards[0]?.tags;
    expect(bothRead(ana, bo, tags)).toEqual(['food', 'house']);
    ana.transact(() => changeTags(cloth.id, ['food', 'house'], ['house'])(ana));
    expect(bothRead(ana, bo, tags)).toEqual(['house']);
  });
});

describe('poll', () => {
  const ana1 = { deviceId: device(1), name: 'Ana', colour: 2 };
  const bo1 = { deviceId: device(2), name: 'Bo', colour: 3 };
  const votes = (document: Document) =>
    readPoll(document).answers.map(
      ({ title, voters }) => `${title}: ${voters.map(voter => voter.name).join(' ')}`,
    );
  function harbours(): { ana: Document; bo: Document; keys: readonly string[] } {
    const [ana, bo] = pair();
    ana.transact(() => beginPoll(ana, 'votes', ['North', 'South']));
    syncAll(ana, bo);
    return { ana, bo, keys: readPoll(ana).answers.map(answer => answer.key) };
  }

  test('a ballot each: voting twice is one vote, and a changed mind is not two', () => {
    const { ana, bo, keys } = harbours();
    const [north = '', south = ''] = keys;
    ana.transact(() => vote(ana1, north)(ana));
    bo.transact(() => vote(bo1, north)(bo));
    expect(bothRead(ana, bo, votes)).toEqual(['North: Ana Bo', 'South: ']);
    bo.transact(() => vote(bo1, south)(bo));
    expect(bothRead(ana, bo, votes)).toEqual(['North: Ana', 'South: Bo']);
    bo.transact(() => vote(bo1, south)(bo));
    expect(bothRead(ana, bo, document => readPoll(document).voted)).toBe(1);
  });

  test('two tabs of a device that voted differently while apart have no vote until they choose again', () => {
    const { ana, bo, keys } = harbours();
    const [north = '', south = ''] = keys;
    ana.transact(() => vote(ana1, north)(ana));
    bo.transact(() => vote(ana1, south)(bo));
    expect(bothRead(ana, bo, document => readPoll(document).undecided.map(({ voter }) => voter))).toEqual([
      ana1,
    ]);
    ana.transact(() => vote(ana1, south)(ana));
    expect(bothRead(ana, bo, votes)).toEqual(['North: ', 'South: Ana']);
    ana.transact(() => setSeveral(ana, true));
    ana.transact(() => vote(ana1, north)(ana));
    expect(bothRead(ana, bo, votes)).toEqual(['North: Ana', 'South: Ana']);
  });

  test('a tally loses no concurrent increment', () => {
    const { ana, bo, keys } = harbours();
    const [north = ''] = keys;
    for (let n = 0; n < 3; n++) ana.transact(() => count(north, 1)(ana));
    bo.transact(() => count(north, 1)(bo));
    bo.transact(() => count(north, -1)(bo));
    bo.transact(() => count(north, -1)(bo));
    expect(bothRead(ana, bo, document => readPoll(document).answers[0]?.count)).toBe(2);
  });
});

describe('Markdown files', () => {
  test('a board and a poll are exported as lists in which user text never becomes Markdown syntax', () => {
    const document = documentOf('a1');
    document.transact(() => {
      beginBoard(document, ['To *do*']);
      const [column] = readBoard(document).columns;
      const card = column && addCard(document, column.id, '<b> [x](javascript:y)');
      if (card) changeTags(card, [], ['food'])(document);
      beginPoll(document, 'votes', ['North']);
    });
    expect(boardAsMarkdown('Who # brings', { ...readBoard(document), fields: [], isTable: false })).toBe(
      '# Who \\# brings\n\n## To \\*do\\*\n\n- \\<b> \\[x\\](javascript:y) (food)\n',
    );
    const [north] = readPoll(document).answers;
    document.transact(() => {
      if (north) vote({ deviceId: device(1), name: 'Ana', colour: 2 }, north.key)(document);
    });
    expect(pollAsMarkdown('Where?', readPoll(document))).toBe('# Where?\n\n- North: 1 (Ana)\n');
  });

  test('file names are valid on every file system; imported text has whole lines and characters', () => {
    expect(fileNameOf('../Plan: für <Samstag>?', 'md')).toBe('Plan für Samstag.md');
    expect(fileNameOf('///', 'md')).toBe('document.md');
    expect(cleanText('a\r\nb\rc\ud800')).toBe('a\nb\nc\ufffd');
  });
});
