import { expect, test } from 'vitest';
import { guestIdPrefix, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { knownKinds } from '../../base/document-kinds.ts';
import { noReply } from '../../base/sheet-reply.ts';
import type { Answerable } from '../../guests/members/intake.ts';
import { itemOf } from '../../guests/members/items.ts';
import { readShownSlots, readRequests } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { closingKey, sharedQuestionKey } from '../../services/bookings/sign-up.ts';
import type { Document } from '../../crdt/document/document.ts';
import { opKey } from '../../crdt/context.ts';
import { cancelFor, answerFor, bookFor, type Entry } from '../../guests/members/on-behalf.ts';
import { joinWaitingList, readWaiters } from '../../services/bookings/waiting-list.ts';
import { trashNode } from '../model/edits.ts';
import { markRemoved, readGuest, storeAnswer } from '../../services/guest-links/records.ts';
import { writeDeleted, writeFile } from '../../space/files/file-list.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import { bytesRead, reopen } from '../../space/history/scene.testing.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { addCard, addColumn, boardTree, readBoard } from '../model/board.ts';
import { addDocument, placeDocument, removeDocument, renameDocument } from '../model/catalogue.ts';
import { Note } from '../model/notes.ts';
import { addAnswer, ballotOf, readPoll } from '../model/poll.ts';
import { idOf, inClass, sessionOf, type Class } from './class.testing.ts';
import { listChanges } from './list-changes.ts';
import { applyUndo } from './apply-undo.ts';
import { isEdit, planUndo, withPassagesBack } from './plan-undo.ts';
import { revertLatest, undo } from '../../sim/year/undoing/session.ts';
import { addComment, readComments } from '../model/card-comments.ts';
import { addUndoRecord } from './undo-records.ts';
import { changesBetween } from '../../replica/documents/changes-between.ts';
import { Directory } from '../model/people.ts';
import { cellKeyOf } from '../../base/cell-keys.ts';
import { addField, changeField, isBuiltIn, readFields } from '../model/board-fields.ts';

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
  '[WHO3] merge repairs, guests’ answers and opening a note are neither listed nor undone',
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

story('[WHO3] each setting of a sheet is listed and undone', [], async members => {
  const { teacher, kim, pause, undoKim } = members;
  const teachers = sessionOf(teacher).valuesOf(sheet);
  teachers.transact(({ root }) => root.set('question', 'Allergies?'));
  await pause();
  const settings = {
    description: 'Junk',
    limit: 9,
    offlineSignUp: true,
    [closingKey]: [0, ''],
    [sharedQuestionKey]: 'Allergies?',
  };
  for (const [key, value] of Object.entries(settings)) {
    const sinceMs = await pause();
    sessionOf(kim)
      .valuesOf(sheet)
      .transact(({ root }) => root.set(key, value));
    await pause();
    expect(teachers.document.root.get(key), key).toEqual(value);
    await undoKim(sinceMs);
    expect(teachers.document.root.get(key), key).toBeUndefined();
  }
  expect(await kimsChanges(members)).toContainEqual(['changed', sheet]);
});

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
  '[WHO6] undoing a person keeps what they added if someone has booked it, voted for it or written in it',
  ['rest'],
  async ({ kim, bo, pause, undoKim }) => {
    const session = sessionOf(kim);
    for (const title of ['Used', 'Unused']) {
      session.catalogue.transact(document => addDocument(document, idOf(title.length), 'page', title));
      session.valuesOf(sheet).transact(document => addSlotNode(document, { title, kind: 'slot', places: 1 }));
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
      addRequest(document, {
        ...self,
        who: 'Bo',
        slot: readShownSlots(document, sheet)[0]!,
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
  '[WHO8] a revoked link, a removed answer and a dropped file are listed, and not undone',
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

type Replacement = readonly [old: string, typed: string];

/** The text, Kim's edit, the teacher's reaction, the text after the undo, and what is listed as left. */
const reactions: readonly (readonly [string, Replacement, Replacement, string, string[]])[] = [
  ['Pay 120 now', ['120', '999'], ['999', '135'], 'Pay 135 now', ['120']],
  ['Pay 120 now', ['120', '999'], ['999', ''], 'Pay 120 now', []],
  ['Pay 120 now', ['120', '999'], ['9 now', '95 now'], 'Pay 9995 now', ['120']],
  ['Pay 120 now', ['120', '999'], ['now', 'soon'], 'Pay 120 soon', []],
  ['Pay 120 now', ['120', '1205'], ['1205', '1305'], 'Pay 1305 now', []],
  ['At 14:00 sharp', ['14', '15'], ['00', '30'], 'At 15:30 sharp', ['4']],
  ['A\nPay 120 now\nB', ['120', '999'], ['\nPay 999 now', ''], 'A\nB', ['120']],
  ['A\nBring maps\nB', ['Bring maps', ''], ['\n\n', '\nMaps!\n'], 'A\nMaps!\nB', ['Bring maps']],
  ['A.\nPay 120\nB', ['120', '999'], ['\nPay 999', ''], 'A.\nB', ['120']],
  ['Hello', ['Hello', 'Hello junk '], ['junk ', 'junk you'], 'Hello you', []],
];

story('[WHO12] text is put back only where nobody has acted since', ['rest'], async members => {
  const { teacher, kim, pause, undoKim } = members;
  const edit = (device: typeof kim, [old, typed]: Replacement): void => {
    const text = sessionOf(device).pageOf(page);
    for (const { from, to, insert } of changesBetween(text.text(), text.text().replace(old, typed)))
      text.replace(from, to, insert);
  };
  for (const [text, change, reaction, expected, left] of reactions) {
    const shown = sessionOf(teacher).pageOf(page);
    shown.replace(0, shown.text().length, '');
    shown.replace(0, 0, text);
    const sinceMs = await pause();
    edit(kim, change);
    await pause();
    edit(teacher, reaction);
    const steps = await undoKim(sinceMs);
    expect([shown.text(), steps.flatMap(({ earlier }) => earlier ?? [])]).toEqual([expected, left]);
  }
});

story(
  '[WHO8] the preview names the comments and guest links that go, and comments can be kept',
  ['rest'],
  async members => {
    const { teacher, kim, pause } = members;
    const values = sessionOf(teacher).valuesOf(board);
    const { document } = values;
    values.transact(() => void addCard(document, addColumn(document, 'Open'), 'Nets'));
    const card = [...document.tree(boardTree).walk()][1]!.id;
    await pause();
    const { self, valuesOf, catalogue } = sessionOf(kim);
    valuesOf(board).transact(copy => void addComment(card, { by: self, wallMs: 0, text: 'Torn' })(copy));
    catalogue.transact(list => {
      addDocument(list, idOf(30), 'poll', 'Mine');
      list
        .map('guestLinks')
        .map('id')
        .set('link', [1, idOf(30)]);
    });
    await pause();
    const request = { type: 'undo', devices: [self.deviceId], sinceMs: 0, keepsComments: false } as const;
    const { steps } = await planUndo(teacher.runtime, request);
    expect(steps.map(({ effect, title = '' }) => `${effect} ${title}`.trim())).toEqual([
      'deleted',
      'comment-deleted Torn',
      'guest-link-ends',
    ]);
    await undo(teacher, { ...request, keepsComments: true });
    await revertLatest(teacher);
    expect(readComments(document, card, new Directory()).map(({ text }) => text)).toEqual(['Torn']);
  },
);

story('[WHO14] an undo covers no later edit, and a member cannot record one', ['rest'], async members => {
  const { teacher, kim, bo, pause, undoKim } = members;
  kim.append('Junk. ');
  await undoKim(0);
  kim.append('Sorry. ');
  await pause();
  bo.append('Mine. ');
  await pause();
  const requestFor = ({ runtime }: typeof kim) =>
    ({ type: 'undo', devices: [runtime.replica.deviceId], sinceMs: 0, keepsComments: false }) as const;
  const { catalogue, replica } = sessionOf(bo);
  catalogue.transact(document =>
    addUndoRecord(document, replica, {
      request: requestFor(kim),
      wallMs: 0,
      logEnds: new Map([[kim.runtime.replica.replicaId, 1000]]),
      textCounters: [0, 0],
      documentCounters: new Map(),
    }),
  );
  await pause();
  await undo(teacher, requestFor(bo));
  expect(teacher.page.text()).toBe('Sorry. ');
});

story('[WHO13] reverting an undo keeps the word that someone has edited since', ['rest'], async members => {
  const { teacher, kim, bo, pause, undoKim } = members;
  teacher.append('Bring the maps along');
  await pause();
  kim.page.replace(0, kim.page.text().length, '');
  await undoKim(0);
  bo.page.replace(10, 11, 'c');
  await pause();
  await revertLatest(teacher);
  expect(teacher.page.text()).toBe('caps');
});

story('[WHO15] a card or column that someone has added again is not doubled', ['rest'], async members => {
  const { teacher, kim, pause, undoKim } = members;
  const teachers = sessionOf(teacher).valuesOf(board);
  const fill = (columns: Record<string, string[]>): void =>
    teachers.transact(document => {
      for (const [name, titles] of Object.entries(columns)) {
        const column =
          readBoard(document).columns.find(({ title }) => title === name)?.id ?? addColumn(document, name);
        for (const title of titles) addCard(document, column, title);
      }
    });
  const shown = () =>
    readBoard(teachers.document).columns.map(
      ({ title, cards }) =>
        `${title}: ${cards
          .map(card => card.title)
          .sort()
          .join(' ')}`,
    );
  fill({ Open: ['Nets', 'Oars', 'Rope', 'Sail'], Done: [], Later: ['Boat', 'Flag'] });
  const sinceMs = await pause();
  const { self, valuesOf } = sessionOf(kim);
  valuesOf(board).transact(document => {
    const tree = document.tree(boardTree);
    const [open, done, later] = tree.children();
    const [nets, oars, rope, sail] = tree.children(open);
    for (const node of [nets!, oars!, later!]) trashNode(tree, node, self);
    tree.move(rope!, { parent: done!, index: 0 });
    tree.set(sail!, 'title', 'Junk');
  });
  await pause();
  fill({ Open: ['nets', 'Rope', 'Sail'], Done: ['Oars'], Later: ['Flag'] });
  const reacted = shown();
  await undoKim(sinceMs);
  expect(shown()).toEqual(['Open: Junk Oars Rope Sail nets', 'Done: Oars Rope', 'Later: Boat Flag']);
  expect((await undoKim(sinceMs)).filter(isEdit)).toEqual([]);
  await revertLatest(teacher);
  await revertLatest(teacher);
  expect(shown()).toEqual(reacted);
});

story('[WHO17] a wiped page can be put back beside what was written on it', ['rest'], async members => {
  const { teacher, kim, bo, pause, undoKim } = members;
  const session = sessionOf(teacher);
  const text = 'Trip\nBring maps';
  session.pageOf(page).replace(0, 0, text);
  const sinceMs = await pause();
  sessionOf(kim).pageOf(page).replace(0, text.length, '');
  await pause();
  sessionOf(bo).pageOf(page).replace(0, 0, 'who deleted this?');
  await pause();
  const devices = [kim.runtime.replica.deviceId];
  const plan = await planUndo(teacher.runtime, { type: 'undo', devices, sinceMs, keepsComments: false });
  expect(plan.steps.filter(isEdit)).toEqual([]);
  const steps = withPassagesBack(plan.steps);
  applyUndo(
    teacher.runtime,
    session,
    { ...plan, steps },
    (id, edit) => void session.pageOf(id).revertEdit(edit, false),
    () => undefined,
  );
  expect(await undoKim(sinceMs)).toEqual([]);
  expect(sessionOf(bo).pageOf(page).text()).toBe(`who deleted this?\n${text}`);
});

story(
  '[WHO8] the plan names guests who lost a place or their turn, and keeps removed words apart',
  ['rest'],
  async members => {
    const { teacher, kim, pause, undoKim } = members;
    const names = ['Pia', 'Una', 'Leo'];
    const ids = names.map((_, n) => guestIdPrefix.padEnd(32, String(n)) as DeviceId);
    const requestIds = ids.map(id => `${id}.${'0'.repeat(16)}`);
    sessionOf(teacher).pageOf(page).replace(0, 0, 'a\nb');
    sessionOf(teacher)
      .valuesOf(sheet)
      .transact(document => {
        addSlotNode(document, { title: 'Wall', kind: 'slot', places: 2 });
        const slot = readShownSlots(document, sheet)[0]!;
        for (const [n, id] of ids.entries()) {
          const name = names[n]!;
          storeAnswer(
            document,
            { id, answer: { revision: 1, name, replies: {}, requests: [] }, hash: '' },
            { receivedMs: 1 },
          );
          const author = { deviceId: id, who: name, colour: 1, wallMs: 1 };
          if (name === 'Una') joinWaitingList(document, slot, author, requestIds[n]!);
          else addRequest(document, { ...author, slot, place: 1, random: requestIds[n]! });
        }
      });
    const sinceMs = await pause();
    sessionOf(kim)
      .valuesOf(sheet)
      .transact(document => {
        for (const requestId of requestIds) cancelFor(document, requestId);
        markRemoved(document, ids[2]!);
      });
    sessionOf(kim).pageOf(page).replace(2, 2, 'two');
    sessionOf(kim).pageOf(page).replace(0, 0, 'one');
    const steps = await undoKim(sinceMs);
    expect(steps.map(({ effect, title, text }) => [effect, title ?? text?.removed])).toEqual([
      ['text', 'one two'],
      ['guest-place', 'Pia'],
      ['guest-turn', 'Una'],
      ['guest-answer', undefined],
      ['guest-answer', undefined],
    ]);
  },
);

story(
  '[WHO18] what a person entered for others is undone, and comes back if the undo is reverted',
  [],
  async members => {
    const { teacher, kim, pause, undoKim } = members;
    const decisions = { decisionOf: () => undefined, owners: () => new Map<number, string>() };
    let serial = 0;
    const enter = (
      by: Class['kim'],
      name: string,
      documentId: DocumentId,
      act: (target: Answerable, entry: Entry) => unknown,
    ) => {
      const values = sessionOf(by).valuesOf(documentId);
      const kind = documentId === poll ? 'poll' : 'bookings';
      const target = {
        kind,
        documentId,
        document: values.document,
        transact: (edit: () => unknown) => void edit(),
        decisions,
        nowMs: 1,
      } as const;
      values.transact(() =>
        act(target, { name, by: by.runtime.replica.deviceId, random: new Uint8Array(20).fill(++serial) }),
      );
    };
    const answer = (by: Class['kim'], name: string, at: number) =>
      enter(by, name, poll, (target, entry) =>
        answerFor(target, entry, { [itemOf(readPoll(target.document).answers[at]!).id]: 'y' }),
      );
    const book = (name: string, place: 0 | 'waiting-list') =>
      enter(kim, name, sheet, (target, entry) =>
        bookFor(target, entry, readShownSlots(target.document, sheet)[0]!, place, noReply),
      );
    const shown = () => {
      const { document } = sessionOf(teacher).valuesOf(sheet);
      return [
        ...readPoll(sessionOf(teacher).valuesOf(poll).document).answers.map(({ voters }) =>
          voters.map(({ name }) => name).sort(),
        ),
        readRequests(document, sheet).flatMap(({ who, isWithdrawn }) => (isWithdrawn ? [] : who)),
        readWaiters(document, sheet).flatMap(({ who, hasLeft }) => (hasLeft ? [] : who)),
      ].map(names => names.join().replaceAll(' (guest)', ''));
    };
    sessionOf(teacher)
      .valuesOf(poll)
      .transact(document => ['Zoo', 'Lake'].forEach(title => void addAnswer(document, title)));
    sessionOf(teacher)
      .valuesOf(sheet)
      .transact(document => addSlotNode(document, { title: 'Bar', kind: 'tickets', places: 1 }));
    answer(teacher, 'Gran', 0);
    const sinceMs = await pause();
    for (const name of ['Gran', 'Ghost', 'Uncle']) answer(kim, name, 1);
    sessionOf(kim)
      .valuesOf(poll)
      .transact(document => void addAnswer(document, 'Moon'));
    answer(kim, 'Alien', 2);
    book('Fake', 0);
    book('Phantom', 'waiting-list');
    await pause();
    // Somebody else has acted on it since.
    answer(teacher, 'Uncle', 0);
    await pause();
    expect(shown()).toEqual(['Uncle', 'Ghost,Gran', 'Alien', 'Fake', 'Phantom']);
    expect(await kimsChanges(members)).toEqual(expect.arrayContaining([['changed', sheet]]));
    const steps = await undoKim(sinceMs);
    expect(steps.map(({ effect, title }) => `${effect} ${String(title)}`).sort()).toEqual([
      ...['Alien', 'Fake', 'Ghost', 'Phantom'].map(name => `entry-removed ${name}`),
      'entry-restored Gran',
      'item-deleted Moon',
    ]);
    expect(shown()).toEqual(['Gran,Uncle', '', '', '']);
    await revertLatest(teacher);
    await pause();
    expect(shown()).toEqual(['Uncle', 'Ghost,Gran', 'Alien', 'Fake', 'Phantom']);
    await undoKim(sinceMs);
    expect(shown()).toEqual(['Gran,Uncle', '', '', '']);
    expect(await undoKim(sinceMs)).toEqual([]);
  },
);

story(
  '[WHO5] cells and fields are undone, but a new field stays once others have filled it in',
  [],
  async members => {
    const { teacher, kim, pause, undoKim } = members;
    const edit = async (who: typeof kim, change: (document: Document) => unknown) => {
      sessionOf(who)
        .valuesOf(board)
        .transact(document => void change(document));
      await pause();
    };
    const [old, used, unused] = ['a', 'b', 'c'].map(digit => digit.repeat(12)) as [string, string, string];
    const set = (document: Document, field: string, value: number) =>
      document.tree(boardTree).set(readBoard(document).columns[0]!.cards[0]!.id, cellKeyOf(field), value);
    await edit(teacher, document => {
      addCard(document, addColumn(document, 'Open'), 'Nets');
      addField(document, { id: old, name: 'Count', type: 'number' });
      set(document, old, 1);
    });
    await edit(kim, document => {
      for (const id of [used, unused]) addField(document, { id, name: id, type: 'number' });
      set(document, old, 2);
      changeField(old, { name: 'Spoilt', type: 'date' })(document);
    });
    await edit(teacher, document => set(document, used, 3));
    await undoKim(0);
    const { document } = sessionOf(teacher).valuesOf(board);
    const fields = readFields(document).filter(field => !isBuiltIn(field));
    expect(fields.map(({ name, type }) => `${name} ${type}`)).toEqual(['Count number', `${used} number`]);
    expect(readBoard(document).columns[0]?.cards[0]?.cells).toEqual({ [old]: 1, [used]: 3 });
  },
);
