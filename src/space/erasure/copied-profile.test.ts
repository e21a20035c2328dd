/** A profile was copied, and history is erased by an admin who knows only what one copy has written. */
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { diskOf } from '../../sim/year/erasures.ts';
import type { Member } from '../../sim/year/member.ts';
import {
  addCard,
  beginBoard,
  boardTree,
  changeTags,
  moveCard,
  readBoard,
} from '../../workspace/model/board.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { beginPoll, readPoll, setSeveral, vote } from '../../workspace/model/poll.ts';
import { inClub, visit } from '../services/club.testing.ts';

const boardId = 'b'.repeat(32) as DocumentId;
const pollId = 'c'.repeat(32) as DocumentId;
const valuesOf = ({ runtime }: Member, id: DocumentId) => runtime.documents.valuesOf(id);
const columnOf = (document: Document, at: number) => readBoard(document).columns[at]!;

test.each(['only its own', 'both'])(
  '[ERASE6] the other copy’s edits of a board and a poll survive, or are offered (it has %s)',
  { tags: 'rest' },
  has =>
    inClub(async ({ ana, bo }, world) => {
      valuesOf(ana, boardId).transact(document => {
        beginBoard(document, ['To do', 'Done']);
        addCard(document, columnOf(document, 0).id, 'Rope');
      });
      valuesOf(ana, pollId).transact(document => {
        beginPoll(document, 'votes', ['North', 'South']);
        setSeveral(document, true);
      });
      ana.catalogue.transact(catalogue => {
        addDocument(catalogue, boardId, 'board', 'Boat');
        addDocument(catalogue, pollId, 'poll', 'Pier');
      });
      await visit(world, bo);
      const earlier = Object.values(bo.store.rows).map(rows => [rows, new Map(rows)] as const);
      const write = async (name: string, answer: number): Promise<void> => {
        await bo.visit();
        await world.sleep(5000);
        const board = valuesOf(bo, boardId);
        const rope = columnOf(board.document, 0).cards[0]!.id;
        board.transact(document =>
          changeTags(addCard(document, columnOf(document, 0).id, name)!, [], [name])(document),
        );
        board.transact(document => void document.tree(boardTree).set(rope, 'title', `Rope of ${name}`));
        if (name === 'copy') {
          board.transact(moveCard(rope, columnOf(board.document, 1).id, 0));
          board.transact(
            document =>
              void document.tree(boardTree).delete(addCard(document, columnOf(document, 0).id, 'hunter2')!),
          );
        }
        const voter = { deviceId: bo.runtime.replica.deviceId, name: 'Bo', colour: 1 };
        valuesOf(bo, pollId).transact(document =>
          vote(voter, readPoll(document).answers[answer]!.key)(document),
        );
        await world.sleep(5000);
        await bo.runtime.close();
      };
      await write('original', 0);
      const original = new Map(bo.store.rows.batch);
      await ana.runtime.locks.eraseHistory('Ana');
      for (const [rows, before] of earlier) {
        rows.clear();
        for (const [key, row] of before) rows.set(key, row);
      }
      bo.isProbe = true;
      world.host.isDown = true;
      await write('copy', 1);
      if (has === 'both') for (const [key, row] of original) bo.store.rows.batch.set(key, row);
      bo.isProbe = false;
      world.host.isDown = false;
      await visit(world, bo);
      for (const member of [ana, bo]) {
        const { columns } = readBoard(valuesOf(member, boardId).document);
        expect(columns.map(({ cards }) => cards.map(({ title, tags }) => [title, ...tags].join()))).toEqual([
          ['original,original', 'copy,copy'],
          ['Rope of original'],
        ]);
        expect(
          readPoll(valuesOf(member, pollId).document).answers.map(({ voters }) => voters.length),
        ).toEqual([1, 1]);
        expect(JSON.stringify(member.catalogue.document.map('review').toJSON())).toContain('Rope of copy');
        expect(await diskOf(member)).not.toContain('hunter2');
      }
    }),
);
