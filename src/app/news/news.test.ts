import { expect, test } from 'vitest';
import { guestIdPrefix, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { joinWaitingList, moveUp } from '../../services/bookings/waiting-list.ts';
import { withdrawRequest } from '../../guests/members/guest-requests.ts';
import { reconcile } from '../../guests/members/intake.ts';
import { itemOf } from '../../guests/members/items.ts';
import { addGuestLink } from '../../services/guest-links/links.ts';
import { requestIdOf, markRemoved, storeAnswer } from '../../services/guest-links/records.ts';
import { handleOf, mentionsOf } from '../../ui/mentions.ts';
import { beginThread, deleteComment, readThreads, reply } from '../comments/comments.ts';
import { addCard, addColumn, assign, boardTree, readBoard } from '../../workspace/model/board.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { trashNode } from '../../workspace/model/edits.ts';
import { Note } from '../../workspace/model/notes.ts';
import { Directory } from '../../workspace/model/people.ts';
import { selfOf } from '../people/directory.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { guestSentence, messageFor } from './guest-bookings.ts';
import { News } from './news.ts';
import { datedTitle } from '../../base/time-span.ts';
import { cancelFor } from '../../guests/members/on-behalf.ts';
import { upcoming } from '../documents/bookings/content.ts';

const [boardId, pageId, pollId, sheetId] = ['a', 'b', 'd', 'e'].map(digit => digit.repeat(32)) as [
  DocumentId,
  DocumentId,
  DocumentId,
  DocumentId,
];
const thread = '7'.repeat(32);

/** Bo's news. The replicas' clocks are virtual, so `cameMs` says whether what Ana writes is before or after he came. */
function club(cameMs = 0) {
  const { ana, bo, meet } = twoDevices();
  Object.assign(bo.opening, { wallMs: cameMs });
  const news = new News(bo);
  ana.catalogue.transact(catalogue => {
    addDocument(catalogue, boardId, 'board', 'Jobs');
    addDocument(catalogue, pageId, 'page', 'Plan');
  });
  ana.valuesOf(boardId).transact(document => void addCard(document, addColumn(document, 'To do'), 'Oars'));
  const card = readBoard(ana.valuesOf(boardId).document).columns[0]!.cards[0]!;
  const found = (reader = news) => {
    meet();
    reader.scan();
    return reader.entries.map(({ type, text }) => `${type} ${text}`);
  };
  return { ana, bo, news, card, found };
}

test('assignments, mentions, replies and polls are found once, and outlast a reload', () => {
  const { ana, bo, news, card, found } = club();
  ana.pageOf(pageId).replace(0, 0, 'Plan\nAsk @bo, not bo@bo.org or @Bob');
  expect(found()).toEqual(['mention Ask @bo, not bo@bo.org or @Bob']);
  const said = (session: typeof ana, text: string) => ({ ...session.profile(), wallMs: 1, text });
  bo.valuesOf(pageId).transact(document =>
    beginThread(
      document,
      thread,
      { anchor: bo.pageOf(pageId).anchorOf(0, 4), quote: 'Plan' },
      said(bo, 'When?'),
    ),
  );
  news.dismissAll();
  expect(found()).toEqual([]);
  ana.pageOf(pageId).replace(0, 0, 'Our ');
  ana.valuesOf(pageId).transact(document => reply(document, thread, said(ana, 'Soon')));
  ana.valuesOf(boardId).transact(document => {
    assign(card.id, selfOf(bo), true, new Directory())(document);
    addComment(card.id, { by: selfOf(ana), wallMs: 1, text: 'Two' })(document);
  });
  new Note(ana, boardId, boardTree, card.id).page.replace(0, 0, 'From @Bo');
  ana.catalogue.transact(catalogue => addDocument(catalogue, pollId, 'poll', 'When?'));
  const all = ['assigned Oars', 'mention From @Bo', 'poll ', 'reply Soon', 'comment Two'].sort();
  expect(found().sort()).toEqual(all);
  expect(found(new News(bo)).sort()).toEqual(all);
  news.readIn(boardId, card.key);
  news.show(pollId);
  expect([found(), news.commentsIn(pageId)]).toEqual([['reply Soon'], 1]);
});

test('a deleted comment leaves the news, also with its card', () => {
  const { ana, card, found } = club();
  const said = { ...ana.profile(), wallMs: 1, text: 'Rude' };
  const place = { anchor: ana.pageOf(pageId).anchorOf(0, 0), quote: '' };
  ana.valuesOf(pageId).transact(document => beginThread(document, thread, place, said));
  ana.valuesOf(boardId).transact(addComment(card.id, { by: selfOf(ana), wallMs: 1, text: 'Also' }));
  expect(found().sort()).toEqual(['comment Also', 'comment Rude']);
  ana
    .valuesOf(pageId)
    .transact(document => deleteComment(document, thread, readThreads(document)[0]!.comments[0]!.id));
  expect(found()).toEqual(['comment Also']);
  ana.valuesOf(boardId).transact(document => void trashNode(document.tree(boardTree), card.id, selfOf(ana)));
  expect(found()).toEqual([]);
});

test('a document is marked by what others change in it, until it is seen', () => {
  const { bo, news, found } = club();
  expect([found(), news.isChanged(pageId)]).toEqual([[], true]);
  news.see(pageId, news.unseenIn(pageId));
  bo.pageOf(pageId).replace(0, 0, '@Bo');
  expect([found(), news.isChanged(boardId), news.isChanged(pageId)]).toEqual([[], true, false]);
});

test('in a newly joined space only mentions of the user’s name are news, once they have one', () => {
  const { ana, bo, news, card, found } = club(8e15);
  const page = ana.pageOf(pageId);
  bo.setProfile({ name: 'Member 123', colour: 1 });
  page.replace(0, 0, 'Plan\n@Bo books\n@everyone comes');
  const said = (text: string) => ({ ...ana.profile(), wallMs: 1, text });
  ana.valuesOf(pageId).transact(document => {
    beginThread(document, thread, { anchor: page.anchorOf(0, 4), quote: 'Plan' }, said('@Bo, when?'));
    reply(document, thread, said('@everyone, when?'));
  });
  ana.valuesOf(boardId).transact(addComment(card.id, { by: selfOf(ana), wallMs: 1, text: '@Bo prints' }));
  expect([found(), news.isChanged(boardId)]).toEqual([[], false]);
  bo.setProfile({ name: 'Bo', colour: 1 });
  expect(found().sort()).toEqual(['mention @Bo books', 'mention @Bo prints', 'mention @Bo, when?']);
  news.dismissAll();
  // A late part of the first copy.
  new Note(ana, boardId, boardTree, card.id).page.replace(0, 0, 'From @Bo');
  expect([found(), news.isChanged(boardId)]).toEqual([['mention From @Bo'], false]);
  news.dismissAll();
  bo.setProfile({ name: 'Ana', colour: 1 });
  expect(found(new News(bo))).toEqual([]);
});

test('news names a guest who was promoted from the waiting list, with a message, while they have the place', () => {
  // She began to wait before Bo came.
  const { bo, news, found } = club(5);
  const id = guestIdPrefix.padEnd(32, '2') as DeviceId;
  const sheet = bo.valuesOf(sheetId);
  const { document } = sheet;
  bo.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Climbing'));
  sheet.transact(() => addSlotNode(document, { title: 'Wall', kind: 'slot', places: 1 }));
  const slot = readBookings(document, sheetId).slots[0]!;
  const request = { item: itemOf(slot).id, place: 0, since: 1, waits: true } as const;
  const name = requestIdOf({ id }, request);
  sheet.transact(() => {
    const answer = { revision: 1, name: 'Una', replies: {}, requests: [request] };
    storeAnswer(document, { id, answer, hash: '' }, { receivedMs: 1 });
    joinWaitingList(document, slot, { deviceId: id, who: 'Una', colour: 1, wallMs: 1 }, name);
  });
  expect(found()).toEqual([]);
  for (const step of moveUp(document, sheetId, bo.group, 2)) sheet.transact(step);
  expect(found()).toEqual([]);
  bo.group.requests.set(name, { type: 'confirmed', place: 1 });
  found();
  found();
  expect(news.entries.map(entry => [guestSentence(bo, entry), messageFor(bo, entry, 'Climbing')])).toEqual([
    [
      'Una (guest) moved up from the waiting list',
      'Hello Una, you moved up from the waiting list. Your place is confirmed: Climbing, Wall',
    ],
  ]);
  sheet.transact(() => withdrawRequest(document, name));
  expect(found()).toEqual([]);
});

test('the answer to a booking is news, unless the person watched it come', () => {
  const { bo, news, found } = club();
  bo.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Boats'));
  const ask = (title: string, type: 'confirmed' | 'taken') =>
    bo.valuesOf(sheetId).transact(document => {
      addSlotNode(document, { title, kind: 'slot', places: 1 });
      const slot = readBookings(document, sheetId).slots.at(-1)!;
      const random = crypto.getRandomValues(new Uint8Array(8));
      const name = addRequest(document, {
        deviceId: bo.deviceId,
        who: 'Bo',
        colour: 1,
        slot,
        place: 1,
        wallMs: 5,
        random,
      });
      bo.group.requests.set(name, { type, place: 1 });
    });
  news.show(sheetId);
  ask('Kayak', 'confirmed');
  news.show(undefined);
  ask('Canoe', 'taken');
  expect(found()).toEqual(['refused Canoe']);
});

test('a name is matched as text, in any script', () => {
  expect([
    mentionsOf('C++ (Bo)', 'hi @c++!'),
    mentionsOf('Ирина К', '@ирина @Иринаа'),
    mentionsOf('', '@'),
  ]).toEqual([[3], [0], []]);
});

test('a mention reaches one person, and no namesake', () => {
  const all = ['Sam Hill', 'Sam Wood', 'Ana', 'Ana Lopez', 'Kim', 'Kim', 'Bo Li'].map((name, at) => ({
    name,
    deviceId: String(at).repeat(32) as DeviceId,
  }));
  const people = { everyone: () => all, devicesOf: (id: DeviceId) => [id] };
  const reached = (text: string) =>
    all.filter(({ name, deviceId }) => mentionsOf(name, text, people, deviceId).length > 0);
  for (const person of all) expect(reached(`@${handleOf(person, all)} please`)).toEqual([person]);
  expect(['@Sam pay', '@bo pay', '@everyone'].map(reached)).toEqual([[], [all[6]], all]);
});

test('news says which slot a guest asked for, changed and cancelled, and forgets a removed guest', () => {
  const { bo, news, found } = club();
  const id = guestIdPrefix.padEnd(32, '1') as DeviceId;
  const sheet = bo.valuesOf(sheetId);
  const { document } = sheet;
  bo.catalogue.transact(catalogue => {
    addDocument(catalogue, sheetId, 'bookings', 'Shifts');
    const link = { id: 'f'.repeat(64), documentId: sheetId, showsNames: false, lockMark: '' };
    addGuestLink(catalogue, { ...link, ending: new Uint8Array(), secret: undefined, endedMs: 1 });
  });
  for (const title of ['Grill', 'Cakes'])
    sheet.transact(() => addSlotNode(document, { title, kind: 'slot', places: 1 }));
  const items = readBookings(document, sheetId).slots.map(slot => itemOf(slot).id);
  for (const revision of [1, 2, 3]) {
    const requests = items.slice(revision - 1, revision).map(item => ({ item, place: 0, since: revision }));
    const answer = { revision, name: 'Pia', replies: {}, requests };
    sheet.transact(() => storeAnswer(document, { id, answer, hash: '' }, { receivedMs: revision }));
    reconcile({
      kind: 'bookings',
      documentId: sheetId,
      document,
      transact: edit => sheet.transact(edit),
      decisions: bo.group,
      nowMs: 1,
    });
    found();
  }
  expect(news.entries.map(entry => [guestSentence(bo, entry), entry.text])).toEqual([
    ['Pia (guest) asked for a place', 'Grill'],
    ['Pia (guest) changed a booking', 'Grill → Cakes'],
    ['Pia (guest) cancelled', 'Cakes'],
  ]);
  sheet.transact(() => markRemoved(document, id));
  expect(found()).toEqual([]);
});

test('a mention quotes its whole line, also what is typed after it was found', () => {
  const { ana, found } = club();
  const page = ana.pageOf(pageId);
  const start = 'For the big summer party at the boat house, with all the neighbours from the street: @Bo';
  page.replace(0, 0, `Plan\n${start}`);
  expect(found()).toEqual([`mention ${start}`]);
  page.replace(page.text().length, page.text().length, ' brings bread.\nNext line');
  expect(found()).toEqual([`mention ${start} brings bread.`]);
});

test('[BOOK11] a member who is put on a shift finds it in What’s new and Coming up, until it is cancelled', () => {
  const { ana, bo, found } = club();
  ana.catalogue.transact(catalogue => addDocument(catalogue, sheetId, 'bookings', 'Shifts'));
  const when = { startMs: 8e12, endMs: 8e12 + 3.6e6, zone: 'UTC', isAllDay: false, label: 'Gate' };
  let requestId = '';
  ana.valuesOf(sheetId).transact(document => {
    addSlotNode(document, { title: datedTitle(when), kind: 'slot', places: 1, when });
    const slot = readBookings(document, sheetId).slots[0]!;
    const [deviceId, member, random] = [ana.deviceId, bo.deviceId, new Uint8Array(8)];
    requestId = addRequest(document, { deviceId, member, who: 'Bo', colour: 1, slot, place: 1, random });
  });
  expect(found()).toContainEqual(expect.stringMatching(/^booked-for Gate/));
  expect([upcoming(ana, sheetId).length, upcoming(bo, sheetId).length]).toEqual([0, 1]);
  ana.valuesOf(sheetId).transact(document => cancelFor(document, requestId));
  expect(found()).toContainEqual(expect.stringMatching(/^cancelled-for Gate/));
  expect(upcoming(bo, sheetId)).toEqual([]);
});

test('a poll’s comment is news, and a reply for whoever has commented before', () => {
  const { ana, bo, found } = club();
  bo.catalogue.transact(catalogue => addDocument(catalogue, pollId, 'poll', 'When?'));
  ana.valuesOf(pollId).transact(addComment('poll', { by: selfOf(ana), wallMs: 1, text: 'Evenings?' }));
  expect(found()).toEqual(['comment Evenings?']);
  bo.valuesOf(pollId).transact(addComment('poll', { by: selfOf(bo), wallMs: 2, text: 'Yes' }));
  ana.valuesOf(pollId).transact(addComment('poll', { by: selfOf(ana), wallMs: 3, text: 'Good' }));
  expect(found()).toContain('reply Good');
});
