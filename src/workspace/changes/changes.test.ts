import { expect, test } from 'vitest';
import { guestIdPrefix, type DeviceId } from '../../base/ids.ts';
import { addBookable, addWish, readBookables } from '../../bookings/booking-sheet.ts';
import { opKey } from '../../crdt/context.ts';
import { markRemoved, readGuest } from '../../guests/members/records.ts';
import { writeDeleted, writeFile } from '../../space/files/file-list.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import { bytesRead, reopen } from '../../space/history/scene.testing.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { addCard, addColumn, boardTree } from '../model/board.ts';
import {
  addDocument,
  knownKinds,
  placeDocument,
  removeDocument,
  renameDocument,
} from '../model/catalogue.ts';
import { Note } from '../model/notes.ts';
import { addAnswer, ballotOf } from '../model/poll.ts';
import { idOf, inClass, sessionOf, type Class } from './class.testing.ts';
import { listChanges } from './list-changes.ts';
import { isEdit } from './plan-undo.ts';

const page = idOf(10);
const board = idOf(11);
const poll = idOf(12);
const sheet = idOf(13);
const guest = guestIdPrefix.padEnd(32, '0') as DeviceId;

function story(name: string, tags: string[], run: (members: Class) => Promise<void>): void {
  test(name, { tags, timeout: 120_000 }, () =>
    inClass(async members => {
      sessionOf(members.teacher).catalogue.transact(catalogue => {
        for (const [n, kind] of knownKinds.entries()) addDocument(catalogue, idOf(10 + n), kind, kind);
      });
      await members.pause();
      await run(members);
    }),
  );
}

async function kimsChanges({ teacher: { runtime }, kim }: Class, spanMs = Infinity) {
  const reader = await LogReader.open(runtime.driver, runtime.replica);
  const { changes } = await listChanges(
    reader,
    runtime.spaceId,
    [kim.runtime.replica.deviceId],
    spanMs,
    Infinity,
  );
  return changes.map(({ action, subject }) => [action, subject]);
}

story(
  '[WHO3] repairs, guests’ answers and opening a note are neither listed nor undone',
  [],
  async members => {
    const { teacher, kim, pause, undoKim } = members;
    sessionOf(teacher)
      .valuesOf(board)
      .transact(document => {
        document
          .tree(boardTree)
          .set(addCard(document, addColumn(document, 'Open'), 'Nets')!, 'note', 'Imported');
      });
    await pause();
    const session = sessionOf(kim);
    const [, card] = session.valuesOf(board).document.tree(boardTree).walk();
    new Note(session, board, boardTree, card!.id).settle();
    session.valuesOf(poll).transact(document => ballotOf(guest)(document).add('answer'));
    session.replica.automatically(() => kim.append('Repair. '));
    expect(await undoKim(0)).toEqual([]);
    expect(await kimsChanges(members)).toEqual([]);

    // More sections than a batch holds.
    for (let n = 0; n < 50; n++) {
      kim.append('x');
      session.replica.automatically(() => kim.append('.'));
    }
    await undoKim(0);
    expect(teacher.page.text()).toBe(`Repair. ${'.'.repeat(50)}`);
  },
);

story('[WHO4] the list has each action, and reads only the end of a long log', ['rest'], async members => {
  const { scene, teacher, kim, pause } = members;
  await scene.type(kim, 1600);
  await scene.settle();
  const { catalogue, self, pageOf } = sessionOf(kim);
  pageOf(page).replace(0, 0, 'Junk');
  catalogue.transact(document => {
    renameDocument(document, board, 'Junk');
    placeDocument(document, kim.page.documentId, poll, page);
    removeDocument(document, sheet, self);
  });
  await pause();
  await reopen(teacher);
  await pause();
  const recent = await bytesRead(teacher, async () => {
    expect(await kimsChanges(members, 5000)).toEqual([
      ['deleted', sheet],
      ['moved', poll],
      ['renamed', board],
      ['changed', page],
    ]);
  });
  expect(recent).toBeLessThan((await bytesRead(teacher, () => kimsChanges(members))) / 2);
});

story(
  '[WHO6] what they added stays if someone has booked it, voted for it or written in it',
  ['rest'],
  async ({ kim, bo, pause, undoKim }) => {
    const session = sessionOf(kim);
    for (const title of ['Used', 'Unused']) {
      session.catalogue.transact(document => addDocument(document, idOf(title.length), 'page', title));
      session.valuesOf(sheet).transact(document => addBookable(document, { title, kind: 'slot', places: 1 }));
      session
        .valuesOf(poll)
        .transact(document =>
          ballotOf(title === 'Used' ? guest : session.self.deviceId)(document).add(
            opKey(addAnswer(document, title)),
          ),
        );
    }
    await pause();
    const { valuesOf, pageOf, self } = sessionOf(bo);
    pageOf(idOf('Used'.length)).replace(0, 0, 'Mine');
    valuesOf(sheet).transact(document =>
      addWish(document, {
        ...self,
        who: 'Bo',
        bookable: readBookables(document, sheet)[0]!,
        place: 1,
        random: new Uint8Array(8),
      }),
    );
    expect((await undoKim(0)).map(({ effect, title = '' }) => `${effect} ${title}`.trim())).toEqual([
      'kept',
      'deleted',
      'item-deleted Unused',
      'item-kept Used',
      'item-deleted Unused',
      'item-kept Used',
      'votes',
    ]);
  },
);

story(
  '[WHO8] an ended link, a removed answer and a dropped file are named, and stay so',
  ['rest'],
  async ({ teacher, kim, pause, undoKim }) => {
    const files = fileListIdOf(teacher.runtime.spaceId);
    const file = { id: 'f'.repeat(64), name: 'Essay.pdf', type: '', size: 1, addedBy: undefined, addedMs: 0 };
    sessionOf(teacher)
      .valuesOf(files)
      .transact(list => writeFile(list, file));
    sessionOf(teacher).catalogue.transact(document =>
      document.map('guestLinks').map('id').set('link', [1, poll]),
    );
    await pause();
    const session = sessionOf(kim);
    session.valuesOf(files).transact(list => writeDeleted(list, file.id, 1));
    session.valuesOf(poll).transact(document => markRemoved(document, guest));
    session.catalogue.transact(document => document.map('guestLinks').map('id').set('ended', 1));
    const steps = await undoKim(0);
    expect(steps.map(({ effect }) => effect)).toEqual(['file', 'guest-answer', 'guest-link']);
    expect(steps.filter(isEdit)).toEqual([]);
    expect(readGuest(teacher.runtime.replica.document(poll), guest)?.isRemoved).toBe(true);
  },
);

story('[WHO3] nothing from before an erasure is attributed or comes back', ['rest'], async members => {
  const { scene, teacher, kim, pause, undoKim } = members;
  const session = sessionOf(kim);
  kim.append('Before');
  session.replica.automatically(() => kim.append('.'));
  session.replica.automatically(() =>
    session.valuesOf(board).transact(document => addColumn(document, 'Open')),
  );
  session.catalogue.transact(document => removeDocument(document, page, session.self));
  await pause();
  expect(await teacher.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
  await scene.settle(30_000);
  expect([await kimsChanges(members), await undoKim(0), kim.page.text()]).toEqual([[], [], 'Before.']);
});
