import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { catalogueIdOf } from '../base/ids.ts';
import type { Space } from '../space/space.ts';
import { soon } from '../space/spaces.testing.ts';
import { TestNetwork, type TestSpaceOptions } from '../space/testing.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { openWorkspace } from './index.ts';
import { cardValues } from './model/card-values.ts';
import { readReview } from './model/review.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

async function open(name: string, options: TestSpaceOptions = {}) {
  const space = await network.open(name, options);
  space.presence.set({ name });
  return [await openWorkspace(space), space] as const;
}
const noticesIn = ({ runtime }: Space) =>
  readReview(runtime.replica.document(catalogueIdOf(nobleCrypto, runtime.spaceId))).map(({ text }) => text);
const time = {
  start: '2098-06-14T12:00:00.000Z',
  end: '2098-06-14T14:00:00.000Z',
  timeZone: 'Europe/Berlin',
};

test('documents are listed in their folders, renamed, deleted and restored, and stay after reopening', async () => {
  const [workspace, space] = await open('Ana');
  expect(await openWorkspace(space)).toBe(workspace);
  const seen: string[] = [];
  workspace.subscribe(list =>
    seen.push(list.map(({ folder, title }) => [...folder, title].join('/')).join()),
  );
  space.page.set('# Welcome');
  space.page.insert(9, '\nNo change of the list.');
  const page = workspace.create('page', 'Notes', { folder: ['Club', 'Boats'] });
  page.text.set('Tide at noon');
  workspace.create('poll', 'When?', { folder: ['Club'] });
  page.delete();
  expect(() => workspace.open('page', 'Notes')).toThrow('no page has');
  expect(() => page.rename('Log')).toThrow('was deleted');
  page.restore();
  page.rename('Log');
  expect(seen).toEqual([
    'Welcome',
    'Club/Boats/Notes,Welcome',
    'Club/Boats/Notes,Club/When?,Welcome',
    'Club/When?,Welcome',
    'Club/Boats/Notes,Club/When?,Welcome',
    'Club/Boats/Log,Club/When?,Welcome',
  ]);
  await space.close();
  expect(() => workspace.create('board', 'Late')).toThrow('closed');
  const [reopened] = await open('Ana');
  expect(reopened.open('page', page.id).toJSON()).toEqual({
    title: 'Log',
    deleted: false,
    text: 'Tide at noon',
  });
});

test('concurrent edits of one card are all kept, and reach a subscriber', { tags: 'rest' }, async () => {
  const [[ana, anas], [bo, bos]] = [await open('Ana'), await open('Bo')];
  const board = ana.create('board', 'Jobs');
  const id = board.addCard('To do', { title: 'Shed', note: 'Paint it.', tags: ['old'], people: ['Cy'] });
  board.updateCard(id, { note: 'Paint it green.' });
  await network.sync(anas, bos);
  const other = bo.open('board', 'Jobs');
  const notify = vi.fn();
  board.subscribe(notify);
  board.updateCard(id, { note: 'First: Paint it green.', tags: ['wood'], due: '2098-03-12' });
  expect(notify).toHaveBeenCalledTimes(1);
  other.updateCard('Shed', {
    title: '=Shed',
    note: 'Paint it green. Twice.',
    tags: ['old', 'paint'],
    people: ['Bo'],
  });
  other.moveCard(id, 'Done');
  other.addComment(id, 'Dry now');
  await network.sync(anas, bos);
  expect(board.toJSON()).toEqual(other.toJSON());
  expect(notify.mock.lastCall![0]).toBe(board.toJSON());
  const card = board.toJSON().columns[2]!.cards[0]!;
  expect(card).toMatchObject({
    note: 'First: Paint it green. Twice.',
    due: '2098-03-12',
    people: ['Bo'],
    comments: [{ name: 'Bo', text: 'Dry now' }],
  });
  expect(card.tags.toSorted()).toEqual(['paint', 'wood']);
  expect(board.toCSV()).toContain(`Done,"'=Shed"`);

  board.updateCard(id, { ...card, note: '', due: null, archived: true });
  board.moveColumn(board.addColumn('Ideas'), 0);
  board.renameColumn('Done', 'Over');
  board.deleteColumn('Doing');
  board.deleteCard(board.addCard('Ideas', { title: 'Gone' }));
  expect(board.toJSON().columns).toMatchObject([
    { title: 'Ideas', cards: [] },
    { title: 'To do' },
    { title: 'Over', cards: [{ note: '', due: null, archived: true }] },
  ]);
});

test(
  'a poll counts one vote for each person, follows its rules, and tells voters of a rename',
  { tags: 'rest' },
  async () => {
    const [[ana, anas], [bo, bos]] = [await open('Ana'), await open('Bo')];
    const poll = ana.create('poll', 'Where?');
    for (const answer of ['North', 'South']) poll.vote(poll.addAnswer(answer));
    poll.vote('South');
    await network.sync(anas, bos);
    bo.open('poll', 'Where?').vote('North');
    await network.sync(anas, bos);
    expect(poll.toMarkdown()).toBe('# Where?\n\n- North: 1 (Bo)\n- South: 1 (Ana)\n');
    poll.renameAnswer('North', 'East');
    expect(noticesIn(anas)).toEqual(['renamed “North”, which you voted for. It is now “East”.']);
    poll.vote('South', null);
    poll.vote(poll.addAnswer('', time), 'maybe');
    expect(poll.toJSON()).toMatchObject({
      several: true,
      answers: [{ count: 1 }, { count: 0 }, { time, maybe: ['Ana'] }],
    });

    const voters: string[] = [];
    poll.subscribe(({ answers }) => voters.push(...answers[0]!.yes));
    bos.presence.set({ name: 'Bodil' });
    await expect.poll(() => voters, soon).toEqual(['Bodil']);
    poll.setRules({ closed: true });
    expect(() => poll.vote('East')).toThrow('is closed');
    poll.setRules({ closed: false, by: 'tally' });
    expect(() => poll.vote('East')).toThrow('takes count()');
    poll.count('South');
    expect(poll.toCSV()).toContain('East,0\r\nSouth,1\r\n');
  },
);

test(
  'of two who book one slot at once, one gets it; a cancelled slot is free again',
  { tags: 'rest' },
  async () => {
    const [[ana, anas], [bo, bos]] = [await open('Ana', { store: true }), await open('Bo', { store: true })];
    const sheet = ana.create('bookings', 'Boats');
    const slot = sheet.addSlot('Dinghy', { time });
    await network.sync(anas, bos);
    const sheets = [sheet, bo.open('bookings', 'Boats')];
    const outcomes = await Promise.all(sheets.map(one => one.book(slot)));
    expect(outcomes.map(({ status }) => status).sort()).toEqual(['confirmed', 'taken']);
    const won = outcomes.findIndex(({ status }) => status === 'confirmed');
    const [winner, loser, { id }] = [sheets[won]!, sheets[1 - won]!, outcomes[won]!];
    expect(() => loser.cancel(id)).toThrow('no booking');
    const freed = new Promise<void>(resolve => {
      loser.subscribe(({ slots }) => {
        if (slots[0]!.bookings.some(({ status }) => status === 'cancelled')) resolve();
      });
    });
    winner.cancel(id);
    await freed;
    expect(await loser.book(slot)).toMatchObject({ status: 'confirmed', place: 1 });
  },
);

test('seats are chosen, every ticket is given out once, and limits hold', { tags: 'rest' }, async () => {
  const [ana] = await open('Ana', { store: true });
  const sheet = ana.create('bookings', 'Concert');
  const seats = sheet.addSlot('Row A', { kind: 'seats', places: 4 });
  const tickets = sheet.addSlot('Standing', { places: 12 });
  expect(await sheet.book(seats, { place: 3 })).toMatchObject({ status: 'confirmed', place: 3 });
  const places = new Set<number | string>();
  for (let n = 0; n < 13; n++) {
    const outcome = await sheet.book(tickets);
    places.add(outcome.status === 'confirmed' ? outcome.place : outcome.status);
  }
  expect([places.size, [...places].at(-1)]).toEqual([13, 'taken']);
  expect(sheet.toCSV()).toContain('Row A,3,Ana,Confirmed');
  await expect(sheet.book(seats, { place: 5 })).rejects.toThrow('1 to 4');
  const over = sheet.addSlot('Over', {
    time: { ...time, start: '2001-01-01T00:00Z', end: '2001-01-02T00:00Z' },
  });
  await expect(sheet.book(over)).rejects.toMatchObject({ reason: 'past' });
  sheet.setLimit(13);
  await expect(sheet.book(seats)).rejects.toMatchObject({ reason: 'limit' });
});

test('without a Raft leader a booking waits, until it is aborted, its slot is deleted or the space closes', async () => {
  const [ana, space] = await open('Ana');
  const sheet = ana.create('bookings', 'Boats');
  const slot = sheet.addSlot('Dinghy');
  await expect(sheet.book(slot, { signal: AbortSignal.timeout(20) })).rejects.toMatchObject({
    name: 'TimeoutError',
  });
  const deleted = sheet.book(sheet.addSlot('Canoe'));
  sheet.deleteSlot('Canoe');
  expect(await deleted).toMatchObject({ status: 'cancelled' });
  await Promise.all([expect(sheet.book(slot)).rejects.toMatchObject({ name: 'SpaceClosed' }), space.close()]);
  const [reopened] = await open('Ana');
  expect(reopened.open('bookings', 'Boats').toJSON().slots[0]!.bookings).toMatchObject([
    { status: 'cancelled' },
    { status: 'requested', mine: true },
  ]);
});

test('an invalid call is reported, and changes nothing', async () => {
  const [ana] = await open('Ana');
  const [board, poll, sheet] = [
    ana.create('board', 'Jobs'),
    ana.create('poll', 'When?'),
    ana.create('bookings', 'Hall'),
  ];
  const [card = ''] = ['To do', 'Done'].map(column => board.addCard(column, { title: 'Twin' }));
  poll.addAnswer('Soon');
  const all = () => JSON.stringify([ana.list(), board, poll, sheet]);
  const before = all();
  const mistakes: [() => unknown, string][] = [
    [() => ana.create('sheet' as never, 'A'), 'one of page, board, poll, bookings'],
    [() => ana.create('page', 'A', { folder: 'Club' as never }), 'array of strings'],
    [() => ana.open('poll', board.id), 'no poll has'],
    [() => board.addCard('Later', { title: 'A' }), 'no column has'],
    [() => board.addCard(card, { title: 'A' }), 'no column has'],
    [() => board.addCard('Done', 'A' as never), 'must be an object'],
    [() => board.addCard('Done', {} as never), 'title must be a string'],
    [() => board.addCard('Done', { title: 'A'.repeat(201) }), '200 characters'],
    [() => board.updateCard(card, { title: 'A', due: '2027-02-30' }), 'due must be a day'],
    [() => board.updateCard(card, { notes: 'A' } as never), 'got notes'],
    [() => board.deleteCard('Twin'), 'use its id'],
    [() => board.deleteCard(board.toJSON().columns[0]!.id), 'no card has'],
    [() => board.moveCard(card, 'Done', -1), '0 or more'],
    [() => poll.vote('Soon', 'maybe'), 'one of yes, null'],
    [() => poll.addAnswer('A', { ...time, start: '2098-06-14T12:00' }), 'time needs'],
    [() => sheet.addSlot('A', { time: { ...time, timeZone: 'Mars/Base' } }), 'Mars/Base'],
    [() => sheet.addSlot('A', { places: 401 }), '1 to 400'],
  ];
  for (const [call, message] of mistakes) expect(call).toThrow(message);
  expect(all()).toBe(before);
  await expect(openWorkspace(Promise.resolve() as never)).rejects.toThrow('await openSpace()');
});

test('an item is found by the title that it was added with, however accents and spaces are written', async () => {
  const [workspace] = await open('Ana');
  const sheet = workspace.create('bookings', ' Café\r');
  for (const title of [' Café\r', 'Cafe\u0301']) expect(workspace.open('bookings', title)).toBe(sheet);
  sheet.addSlot('Dinghy', { time });
  await sheet.request('Dinghy');
  expect(sheet.toJSON().slots[0]?.bookings).toHaveLength(1);
  sheet.addSlot('Dinghy', { time: { ...time, end: '2098-06-14T15:00:00Z' } });
  await expect(sheet.book('Dinghy')).rejects.toMatchObject({ reason: 'ambiguous' });
  const poll = workspace.create('poll', 'When?');
  poll.addAnswer('Lunch', time);
  poll.vote('Lunch');
  expect(poll.toJSON().answers[0]?.count).toBe(1);
});

test.each(cardValues)(
  'a program sets, reads, exports and clears $key of a card',
  async ({ key, type, label, columnNames }) => {
    const [workspace] = await open('Ana');
    const board = workspace.create('board', 'Jobs', { columns: ['Open'] });
    const [set, cleared] = type === 'date' ? ['2038-04-03', null] : [true, false];
    const id = board.addCard('Open', { title: 'Paint', [key]: set });
    const read = () => board.toJSON().columns[0]?.cards[0]?.[key];
    expect(read()).toBe(set);
    expect(board.toCSV()).toContain(label);
    // So that our own CSV comes back in.
    expect(label).toMatch(columnNames);
    for (const value of [cleared, set]) {
      board.updateCard(id, { [key]: value });
      expect(read()).toBe(value);
    }
    expect(() => board.updateCard(id, { [key]: 'soon' })).toThrow(`${key} must be`);
  },
);
