import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { catalogueIdOf, type DocumentId, type ReplicaId } from '../../../base/ids.ts';
import { nobleCrypto } from '../../../base/crypto.ts';
import type { PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import { textOfPieces } from '../../../workspace/changes/pages/passages.ts';
import type { Replica } from '../../../replica/replica.ts';
import { LogReader } from '../../../space/reading/log-reader.ts';
import {
  readCardHistory,
  readFacts,
  readPageChanges,
  withFormerValues,
} from '../../../workspace/changes/read-changes.ts';
import { SpaceLayout } from '../../../workspace/changes/space-layout.ts';
import { addCard, addColumn, boardTree, moveCard, setCardValue } from '../../../workspace/model/board.ts';
import { keyOf } from '../../../base/values.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { addDocument, removeDocument } from '../../../workspace/model/catalogue.ts';
import { trashNode } from '../../../workspace/model/edits.ts';
import { factSentence } from '../../documents/change-sentences.ts';
import { countedInChanges } from '../../history/written.ts';
import { selfOf } from '../../people/directory.ts';
import { peer, status } from '../../testing/plain-status.ts';
import { twoDevices } from '../../testing/two-devices.ts';
import { News } from '../news.ts';
import { LiveLogs, settleMs } from './live-logs.ts';
import { putBack } from '../../../workspace/changes/pages/put-back.ts';

const [pageId, boardId] = ['a', 'b'].map(digit => digit.repeat(32)) as [DocumentId, DocumentId];

/** Bo has seen a page with this text. */
function returning(text: string) {
  const { ana, bo, meet, exchange } = twoDevices();
  const reader = new LogReader(bo.replica as Replica);
  const [anas, bos] = [ana.pageOf(pageId), bo.pageOf(pageId)];
  /** Each is Bo's news after a reload. */
  const news = (): News => {
    const reloaded = new News(bo);
    reloaded.scan();
    return reloaded;
  };
  const see = (id = pageId): void => news().see(id, news().unseenIn(id));
  const passages = () => readPageChanges(reader, pageId, news().unseenIn(pageId));
  const told = async () =>
    (await passages())
      .flatMap(change => change.passages)
      .map(({ removed, added }) => [removed, added].map(textOfPieces));
  news();
  anas.replace(0, 0, text);
  meet();
  see();
  return { ana, bo, anas, bos, meet, exchange, reader, news, see, passages, told };
}

const reverted = (text: string, changes: readonly PageChange[]): string =>
  changes
    .flatMap(({ passages }) => passages)
    .reduceRight(
      (rest, { is, removed }) => rest.slice(0, is.from) + textOfPieces(removed) + rest.slice(is.to),
      text,
    );

test('after any edits, partitions and reloads, the passages lead from the text last seen to the present one', async () => {
  const edit = fc.record({
    type: fc.constantFrom('ana', 'ana', 'bo'),
    at: fc.nat(40),
    removes: fc.nat(4),
    adds: fc.nat(3),
  });
  const step = fc.oneof(
    { weight: 3, arbitrary: edit },
    fc.record({ type: fc.constantFrom('meet', 'meet', 'see') }),
  );
  await fc.assert(
    fc.property(fc.array(step, { minLength: 10, maxLength: 40 }), async steps => {
      // No letter is used twice, so a set of letters says what somebody has seen.
      let next = 0x4e00;
      const letters = (count: number): string =>
        Array.from({ length: count }, () => String.fromCharCode(next++)).join('');
      // A repair writes letters a second time. The next tests have those.
      const { anas, bos, exchange: meet, see, passages } = returning(letters(12));
      let lastSeen = bos.text();
      let known = new Set(lastSeen);
      for (const one of steps) {
        if ('at' in one) {
          const page = one.type === 'ana' ? anas : bos;
          const from = one.at % (page.text().length + 1);
          const removed = page.text().slice(from, from + one.removes);
          const added = letters(one.adds);
          page.replace(from, from + removed.length, added);
          if (page === bos) known = new Set([...known, ...added].filter(letter => !removed.includes(letter)));
          continue;
        }
        meet();
        const found = await passages();
        const before = reverted(bos.text(), found);
        expect(new Set(before)).toEqual(known);
        const inOrder = (text: string, other: string) => [...text].filter(letter => other.includes(letter));
        expect(inOrder(before, lastSeen)).toEqual(inOrder(lastSeen, before));
        if (one.type === 'meet') continue;
        see();
        lastSeen = bos.text();
        known = new Set(lastSeen);
      }
    }),
    { numRuns: 25 },
  );
});

test('words that came and went, an undone deletion and a repair are no changes', async () => {
  const { ana, anas, meet, told } = returning('Keep 30 days.');
  anas.replace(0, 0, 'Oops ');
  meet();
  anas.replace(0, 5, '');
  anas.edit([{ from: 0, to: 4, insert: '' }], true);
  anas.revert('undo');
  meet();
  ana.replica.automatically(() => anas.replace(13, 13, '\n'));
  meet();
  expect(await told()).toEqual([]);
});

test('unseen words stay marked where a repair has put them', async () => {
  const { ana, anas, meet, told } = returning('One. Two.');
  anas.replace(4, 4, ' New');
  meet();
  ana.replica.automatically(() => {
    anas.replace(13, 13, ' New');
    anas.replace(4, 8, '');
  });
  meet();
  expect(await told()).toEqual([['', ' New']]);
});

test('Put back restores one passage, and leaves later work alone', async () => {
  const { anas, bos, meet, told, passages } = returning('Keep 30 days.\nTwo people go.\nEnd.');
  anas.replace(14, 29, '');
  anas.replace(5, 6, '9');
  meet();
  expect(await told()).toEqual([
    ['3', '9'],
    ['Two people go.\n', ''],
  ]);
  const [number, rule] = await passages();
  expect(number).toMatchObject({ kind: 'replaced', removed: '30', added: '90' });
  anas.replace(18, 18, ' Later.');
  meet();
  putBack(bos, rule!);
  expect(bos.text()).toBe('Keep 90 days.\nTwo people go.\nEnd. Later.');
});

test('a board tells what happened to its cards, and a card its history', async () => {
  const { ana, bo, meet, reader, news, see } = returning('');
  const catalogue = ana.valuesOf(catalogueIdOf(nobleCrypto, bo.spaceId));
  const edit = <Result>(run: (document: Document) => Result): Result => {
    let result!: Result;
    ana.valuesOf(boardId).transact(document => void (result = run(document)));
    meet();
    return result;
  };
  const layout = () => new SpaceLayout(reader.replica, bo.spaceId);
  const facts = () => readFacts(reader, layout(), boardId, news().unseenIn(boardId));
  catalogue.transact(document => addDocument(document, boardId, 'board', 'Sprint'));
  const [open, done] = edit(document => [addColumn(document, 'Open'), addColumn(document, 'Done')] as const);
  const card = edit(document => addCard(document, open, 'Antennas')!);
  expect((await facts()).map(({ action }) => action)).toEqual(['created']);
  see(boardId);

  const passing = edit(document => addCard(document, open, 'Mistake')!);
  edit(document => trashNode(document.tree(boardTree), passing, selfOf(ana)));
  edit(document => addCard(document, open, 'Boots'));
  edit(moveCard(card, done, 0));
  edit(setCardValue(card, 'done', true));
  const [moved, isDone] = ['“Antennas” was moved, and is in Done', '“Antennas” is done'];
  expect((await facts()).map(fact => factSentence(bo, boardId, fact))).toEqual([
    '“Boots” was added',
    moved,
    isDone,
  ]);
  const history = await readCardHistory(reader, layout(), boardId, keyOf(card));
  expect(history.map(fact => factSentence(bo, boardId, fact))).toEqual([
    '“Antennas” was added',
    moved,
    isDone,
  ]);

  see(boardId);
  edit(document => document.tree(boardTree).set(card, 'title', 'Masts'));
  const renamed = await withFormerValues(reader, layout(), boardId, news().unseenIn(boardId), await facts());
  expect(renamed.map(fact => factSentence(bo, boardId, fact))).toEqual([
    'The card “Antennas” was renamed to “Masts”',
  ]);

  catalogue.transact(document => removeDocument(document, boardId, { name: 'Ana', wallMs: 1 }));
  meet();
  expect((await facts()).map(({ action }) => action)).toEqual(['deleted']);
});

test('only what a present author writes after catching up comes live', () => {
  const live = new LiveLogs();
  const log: ReplicaId = peer(1).replicaId;
  const note = (atMs: number, count: number, ahead?: number) =>
    live.note(
      { online: true, peers: ahead === undefined ? [] : [{ ...peer(1), ahead }] },
      new Map([[log, count]]),
      atMs,
    );
  note(0, 2, 0);
  note(settleMs, 3, 2);
  note(2 * settleMs, 5, 0);
  note(3 * settleMs, 7);
  expect([4, 5, 6, 7].map(sequence => live.cameLive(log, sequence))).toEqual([false, true, true, false]);
});

test('what a linked author writes directly after meeting comes live', () => {
  const live = new LiveLogs();
  const log: ReplicaId = peer(1).replicaId;
  live.note({ online: true, peers: [peer(1, { lengthWhenMet: 5 })] }, new Map([[log, 7]]), 0);
  expect([4, 5, 6].map(sequence => live.cameLive(log, sequence))).toEqual([false, true, true]);
  live.note({ online: true, peers: [peer(1, { lengthWhenMet: 9 })] }, new Map([[log, 10]]), 1);
  expect([8, 9].map(sequence => live.cameLive(log, sequence))).toEqual([false, true]);
});

test('edits of four documents are four unsent changes', () => {
  const { ana, meet } = twoDevices();
  for (const digit of '1234')
    for (const key of 'ab') ana.pageOf(digit.repeat(32) as DocumentId).replace(0, 0, key);
  meet();
  const { pill } = countedInChanges(status({ type: 'offline', changes: 8 }), ana.replica as Replica, boardId);
  expect(pill).toEqual({ type: 'offline', changes: 4 });
});
