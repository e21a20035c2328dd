/**
 * Each limit of docs/limits.md that needs no screen, at its value and one past it (GUEST13). Only the new thing is
 * refused, and what exists can be read and cancelled. Limits that take long to reach are lowered.
 * src/app/limits.test.ts has those that need a browser. Those that need a server or other constants are in
 * `rooms.test.ts` and `mailboxes.test.ts` of the signaling server, `crowded.test.ts` and `many-devices.test.ts`.
 */
import { expect, onTestFinished, test } from 'vitest';
import { firstPageIdOf, type DocumentId } from '../base/ids.ts';
import { mailboxPartsMax, resourcesMax, bookingRequestsMax } from '../base/limits.ts';
import { fileBytesMax } from '../services/files/layout.ts';
import { placesMax, readBookings } from '../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../services/bookings/sheet-edits.ts';
import { slotEdits } from '../services/bookings/dated-slots.ts';
import { Bookings } from '../consensus/machine/bookings.ts';
import { admit } from '../services/mailbox/admission.ts';
import type { Put } from '../services/mailbox/messages.ts';
import { MemoryBlob } from '../sim/year/file-store.ts';
import { itemsOf, openAsGuest } from '../sim/year/guest.ts';
import { addGuestDocuments, pollId, shiftsId } from '../sim/year/guests.ts';
import type { Member } from '../sim/year/member.ts';
import { withPrograms } from '../sim/year/programs.ts';
import { boatTimes, sheetIn } from '../sim/year/season.ts';
import type { VirtualWorld } from '../sim/year/world.ts';
import { inClub } from '../space/services/club.testing.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { addAnswer, pollTree, readPoll } from '../workspace/model/poll.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { GuestClient } from './client.ts';
import { noReply } from '../base/sheet-reply.ts';
import { sharedQuestionKey } from '../services/bookings/sign-up.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import { readGuests } from '../services/guest-links/records.ts';

type Lowered = Partial<Record<keyof typeof guestLimits, number>>;

interface Club {
  readonly ana: Member;
  readonly world: VirtualWorld;
  readonly pia: GuestClient;
  readonly open: () => Promise<GuestClient>;
  readonly settle: (...guests: GuestClient[]) => Promise<void>;
  readonly edit: Member['catalogue']['transact'];
}

/** Of the sheet's three slots, the last has thirty places. */
const withLink = (documentId: DocumentId, lowered: Lowered, story: (club: Club) => Promise<void>) => () =>
  inClub(async ({ ana }, world) => {
    const real = { ...guestLimits };
    onTestFinished(() => void Object.assign(guestLimits, real));
    Object.assign(guestLimits, lowered);
    addGuestDocuments(ana, 30);
    const link = await ana.guests.create(documentId, { showsNames: true });
    if (typeof link === 'string') throw new Error(link);
    await ana.guests.sync();
    const open = () => openAsGuest(world, ana.guests.fragmentOf(link));
    const pia = await open();
    const settle = async (...guests: GuestClient[]): Promise<void> => {
      await world.sleep(6000);
      for (const guest of [pia, ...guests]) await guest.refresh();
    };
    const edit: Club['edit'] = change => ana.runtime.documents.valuesOf(documentId).transact(change);
    await story({ ana, world, pia, open, settle, edit });
  });
const withWorkspace = (story: (workspace: Workspace) => Promise<void> | void) => () =>
  withPrograms(10, async open => story((await open('Ana')).workspace));

const book = (guest: GuestClient, reply = noReply) => guest.book('Pia', itemsOf(guest).at(-1)!, 0, reply);
const statesOf = ({ requests }: GuestClient) => requests.map(({ state }) => state);
const noise = (world: VirtualWorld, length: number): string =>
  Buffer.from(world.system.randomBytes(length)).toString('base64').slice(0, length);
const votesOf = ({ runtime }: Member): number[] =>
  readPoll(runtime.replica.document(pollId)).answers.map(({ voters }) => voters.length);

/** Pia sees `count` bookings, each with its slot, and cancels them all. */
async function expectCancellable({ ana, pia, settle }: Club, count: number): Promise<void> {
  const confirmed = pia.requests.filter(
    ({ state, item }) => state === 'confirmed' && itemsOf(pia).includes(item),
  );
  expect(confirmed).toHaveLength(count);
  for (const request of confirmed) expect(await pia.cancel('Pia', request)).toBe(true);
  await settle();
  const owners = ana.runtime.replica.group?.machine?.confirmed().map(({ wish: requestId }) => requestId);
  expect(owners?.filter(requestId => requestId.startsWith(pia.person.id))).toEqual([]);
}

/** Two requests reach the sheet's limit, and another guest's arrives too late to be stopped by its page. */
const pastAllGuests = (limit: 'requests' | 'requestsOpen') =>
  withLink(shiftsId, { [limit]: 2 }, async club => {
    const { ana, pia, open, settle } = club;
    const quin = await open();
    await ana.runtime.close();
    for (const guest of [pia, pia, quin]) expect(await book(guest)).toBe(true);
    await ana.visit();
    await settle(quin);
    expect([statesOf(quin), pia.exhausted, await book(pia)]).toEqual([['refused'], limit, false]);
    await expectCancellable(club, 2);
    expect(pia.exhausted).toBe(limit === 'requests' ? limit : undefined);
  });

const limits: Record<string, () => Promise<unknown>> = {
  'guest links in a space': withLink(shiftsId, { links: 2 }, async club => {
    const { ana, pia, settle } = club;
    await book(pia);
    expect(await ana.guests.create(pollId)).toMatchObject({ documentId: pollId });
    expect(await ana.guests.create(pollId)).toBe('too-many');
    // As after a merge.
    Object.assign(guestLimits, { links: 1 });
    await settle();
    await expectCancellable(club, 1);
  }),

  'guests in a document': withLink(shiftsId, { guests: 2, guestsEver: 3 }, async club => {
    const { ana, pia, open, settle } = club;
    const others = [await open(), await open(), await open()];
    for (const guest of [pia, ...others]) await book(guest);
    await settle(...others);
    const deliveries = () => others.map(({ delivery }) => delivery);
    expect([pia.view?.isFull, deliveries()]).toEqual([true, ['received', 'sent', 'sent']]);
    for (const at of [0, 1]) {
      const guest = readGuests(ana.runtime.replica.document(shiftsId)).find(
        ({ id }) => id === others[at]!.person.id,
      );
      ana.guests.removeAnswers(shiftsId, [guest!.id]);
      await settle(...others);
    }
    expect(deliveries()).toEqual(['removed', 'removed', 'sent']);
    await expectCancellable(club, 1);
  }),

  'changes by one guest, in a sheet': withLink(shiftsId, { revisions: 3 }, async club => {
    const { pia, settle } = club;
    for (let n = 0; n < 3; n++) expect(await book(pia)).toBe(true);
    expect([pia.person.isOutOfChanges, await book(pia)]).toEqual([true, false]);
    await settle();
    await expectCancellable(club, 3);
  }),

  'changes by one guest, in a poll': withLink(pollId, { revisions: 2 }, async ({ ana, pia, settle }) => {
    const vote = (at: number) => pia.reply('Pia', { [itemsOf(pia)[at]!]: 'y' });
    expect([await vote(0), await vote(1), await vote(2)]).toEqual([true, true, false]);
    await settle();
    expect([votesOf(ana), await pia.reply('Pia', {})]).toEqual([[0, 1, 0], true]);
    await settle();
    expect(votesOf(ana)).toEqual([0, 0, 0]);
  }),

  'choices that guests see': withLink(pollId, { pollAnswers: 3 }, async ({ ana, pia, settle, edit }) => {
    const before = itemsOf(pia);
    await pia.reply('Pia', { [before[2]!]: 'y' });
    edit(document => document.tree(pollTree).move(addAnswer(document, 'New'), { parent: 'root', index: 0 }));
    await settle();
    expect([itemsOf(pia), pia.view?.content]).toMatchObject([before, { reach: { more: 1 } }]);
    expect(votesOf(ana).toSorted()).toEqual([0, 0, 0, 1]);
    expect(await pia.reply('Pia', {})).toBe(true);
    await settle();
    expect(votesOf(ana)).toEqual([0, 0, 0, 0]);
  }),

  'slots that guests are offered': withLink(shiftsId, { slots: 3 }, async club => {
    const { pia, settle, edit } = club;
    await book(pia);
    expect(sheetIn(pia).reach).toBeUndefined();
    for (const change of slotEdits(boatTimes(0, 1), 1, false)) edit(change);
    await settle();
    expect(sheetIn(pia)).toMatchObject({ reach: { more: 1 }, items: [{}, {}, {}, { isOutside: true }] });
    await expectCancellable(club, 1);
  }),

  'coming bookings of one guest': withLink(shiftsId, {}, async club => {
    const { pia, settle } = club;
    for (let n = 0; n <= guestLimits.requestsPerGuest; n++) await book(pia);
    await settle();
    expect(statesOf(pia).at(-1)).toBe('refused');
    await expectCancellable(club, guestLimits.requestsPerGuest);
  }),

  'the limit per person, when it is lowered': withLink(shiftsId, {}, async club => {
    const { pia, settle, edit } = club;
    for (let n = 0; n < 2; n++) await book(pia);
    await settle();
    edit(({ root }) => root.set('limit', 1));
    await book(pia);
    await settle();
    expect(statesOf(pia)).toEqual(['confirmed', 'confirmed', 'refused']);
    await expectCancellable(club, 2);
  }),

  'coming bookings of all guests': pastAllGuests('requestsOpen'),
  'requests by guests in a sheet’s life': pastAllGuests('requests'),

  'one guest’s replies to the question': withLink(shiftsId, {}, async club => {
    const { pia, settle } = club;
    const reply = { text: '寿'.repeat(guestLimits.replyLength), isShared: true };
    for (let n = 0; n < 17; n++) expect(await book(pia, reply)).toBe(true);
    expect([pia.fitsReply('Pia', reply), await book(pia, reply)]).toEqual([false, false]);
    await settle();
    await expectCancellable(club, 17);
  }),

  'what guests see of a sheet': withLink(shiftsId, {}, async club => {
    const { world, pia, settle, edit } = club;
    await book(pia);
    const times = boatTimes(0, 400).map(when => ({ ...when, label: noise(world, 150) }));
    for (const change of slotEdits(times, 1, true)) edit(change);
    await settle();
    // Half the slots fit, less the two of a day that would be cut.
    expect(sheetIn(pia).reach?.more).toBe(403 - guestLimits.slots / 2 + 2);
    await expectCancellable(club, 1);
  }),

  'what guests see of shared replies': withLink(shiftsId, {}, async club => {
    const { world, pia, settle, edit } = club;
    const confirmed = () => sheetIn(pia).items.find(({ names }) => names.length > 0);
    edit(({ root }) => ['question', sharedQuestionKey].forEach(key => root.set(key, 'Dish?')));
    const replies = Array.from({ length: 5 }, () => noise(world, guestLimits.replyLength));
    for (const text of replies) await book(pia, { text, isShared: true });
    await settle();
    expect(confirmed()?.replies).toEqual(replies);
    // Each further slot takes less room than the replies.
    const times = boatTimes(0, 400).map(when => ({ ...when, label: noise(world, 150) }));
    for (let count = 0, step = 300; !sheetIn(pia).lacksReplies; count += step, step = 2) {
      for (const change of slotEdits(times.slice(count, count + step), 1, true)) edit(change);
      await settle();
    }
    expect([confirmed()?.names.length, confirmed()?.replies, sheetIn(pia).reach]).toEqual([
      5,
      undefined,
      undefined,
    ]);
    expect(pia.requests.map(request => pia.person.replyTo(request).text)).toEqual(replies);
    await expectCancellable(club, 5);
  }),

  'coming bookings of all guests, with waiting lists': withLink(
    shiftsId,
    { requestsOpen: 2 },
    async ({ pia, settle, open }) => {
      const quin = await open();
      const [item = ''] = itemsOf(pia);
      await quin.book('Quin', item);
      await pia.wait('Pia', item);
      await pia.wait('Pia', item);
      await settle();
      expect([statesOf(pia), pia.exhausted]).toEqual([['received', 'refused'], 'requestsOpen']);
      expect(await pia.cancel('Pia', pia.requests[0]!)).toBe(true);
      await settle();
      expect([statesOf(pia), pia.exhausted]).toEqual([[], undefined]);
    },
  ),

  'what guests see of a poll': withLink(
    pollId,
    { pollAnswers: 400 },
    async ({ ana, world, pia, settle, edit }) => {
      const before = itemsOf(pia);
      await pia.reply('Pia', { [before[0]!]: 'y' });
      await settle();
      for (let n = 0; n < 397; n++) edit(document => addAnswer(document, noise(world, 200)));
      await settle();
      expect([itemsOf(pia), ana.guests.statusOf(ana.guests.links[0]!)]).toEqual([before, 'too-large']);
      expect(await pia.reply('Pia', {})).toBe(true);
      await settle();
      expect(Math.max(...votesOf(ana))).toBe(0);
    },
  ),

  'a page for guests': withLink(pollId, { pageLength: 100 }, async ({ ana, world }) => {
    const pageOf = (length: number) => {
      const blank = { title: '', nodes: [''], atMs: 1, hash: '' };
      return { ...blank, nodes: ['x'.repeat(length - JSON.stringify(blank).length)] };
    };
    const link = await ana.guests.create(firstPageIdOf(nobleCrypto, ana.runtime.spaceId), {
      page: pageOf(100),
    });
    if (typeof link === 'string') throw new Error(link);
    expect(await ana.guests.updatePage(link, pageOf(101))).toBe('too-large');
    await ana.guests.sync();
    const { view } = await openAsGuest(world, ana.guests.fragmentOf(link));
    expect(view?.content).toMatchObject({ nodes: pageOf(100).nodes });
  }),

  'things to book in a space, passed by a merge': withLink(shiftsId, {}, async club => {
    const { ana, world, pia, settle, edit } = club;
    await book(pia);
    await settle();
    for (let n = 1; n < resourcesMax; n++) {
      ana.group.client.book(
        `wish ${String(n)}`,
        { resource: `slot ${String(n)}`, places: 1, place: 1 },
        () => undefined,
      );
      if (n % 32 === 0) await world.sleep(300);
    }
    edit(document => addSlotNode(document, { title: 'Late', kind: 'slot', places: 1 }));
    await settle();
    const late = sheetIn(pia).items.find(({ label }) => label === 'Late');
    await pia.book('Pia', late!.id);
    await settle();
    expect(statesOf(pia)).toEqual(['confirmed', 'refused']);
    expect(readBookings(ana.runtime.replica.document(shiftsId), shiftsId).slots).toHaveLength(4);
    await expectCancellable(club, 1);
  }),

  'things to book in a space': withWorkspace(workspace => {
    const sheet = workspace.create('bookings', 'Hall');
    for (let n = 0; n < resourcesMax; n++) sheet.addSlot(`Slot ${String(n)}`);
    expect(() => sheet.addSlot('Late')).toThrow('1024 slots');
    expect(sheet.toMarkdown()).toContain('Slot 1023');
    sheet.deleteSlot('Slot 0');
    sheet.addSlot('Late');
  }),

  'places in a slot': withWorkspace(workspace => {
    const sheet = workspace.create('bookings', 'Hall');
    sheet.addSlot('Stalls', { places: placesMax });
    expect(() => sheet.addSlot('Circle', { places: placesMax + 1 })).toThrow('400');
    expect(sheet.toJSON().slots).toMatchObject([{ places: placesMax }]);
  }),

  'a card’s title, note and comment': withWorkspace(workspace => {
    const board = workspace.create('board', 'Tasks');
    const [title, note, comment] = ['t'.repeat(200), 'n'.repeat(20_000), 'c'.repeat(4000)];
    const card = board.addCard(board.addColumn('Soon'), { title, note });
    board.addComment(card, comment);
    const before = board.toJSON();
    expect(() => board.updateCard(card, { title: `${title}!` })).toThrow('200');
    expect(() => board.updateCard(card, { note: `${note}!` })).toThrow(/20,?000/);
    expect(() => board.addComment(card, `${comment}!`)).toThrow(/4,?000/);
    expect(board.toJSON()).toEqual(before);
    expect(board.toCSV()).toContain(note);
    board.deleteCard(card);
  }),

  'requests in a space’s life': () => {
    const bookings = new Bookings();
    bookings.offer('boat', 1);
    for (let n = 0; n < bookingRequestsMax; n++) bookings.want(String(n), 'boat', 1);
    expect([bookings.decision(String(bookingRequestsMax - 1))?.state.type, bookings.hasRoom('boat')]).toEqual(
      ['taken', false],
    );
    expect(bookings.want('more', 'boat', 1)).toMatchObject({ reason: 'full' });
    expect(bookings.confirmed()).toHaveLength(1);
    bookings.cancel('0');
    expect(bookings.confirmed()).toEqual([]);
    return Promise.resolve();
  },

  'a file, and the files on a device': () =>
    inClub(async ({ ana }) => {
      const { id } = await ana.files.add(new MemoryBlob(new Uint8Array(10)));
      const huge = Object.defineProperty(new Blob([]), 'size', { value: fileBytesMax + 1 });
      await expect(ana.files.add(huge)).rejects.toMatchObject({ reason: 'too-large' });
      ana.disk.isFull = true;
      await expect(ana.files.add(new MemoryBlob(new Uint8Array(20)))).rejects.toMatchObject({
        reason: 'no-room',
      });
      expect([ana.files.list().length, (await ana.files.get(id)?.blob())?.size]).toEqual([1, 10]);
    }),

  'a file on the server': () =>
    inClub(async ({ ana, bo }, world) => {
      const most = world.host.fileBytesMax;
      await bo.runtime.close();
      const add = (bytes: number) => ana.files.add(new MemoryBlob(new Uint8Array(bytes)));
      const [fitting, larger] = [await add(most), await add(most + 1)];
      await world.sleep(10_000);
      await ana.runtime.close();
      await bo.visit();
      await bo.mailbox.sync();
      expect((await bo.files.get(fitting.id)?.blob())?.size).toBe(most);
      expect(bo.files.get(larger.id)?.status.local).toBeOneOf(['waiting', 'absent']);
      await ana.visit();
      await world.sleep(10_000);
      expect((await bo.files.get(larger.id)?.blob())?.size).toBe(most + 1);
    }),

  'a full server': withLink(shiftsId, {}, async club => {
    const { world, pia, open, settle } = club;
    await book(pia);
    await settle();
    const quin = await open();
    // As `admit` does: only a access part whose owner has one is accepted.
    world.host.intercept = async (request, address, serve) =>
      request.type === 'put' && address === 'guests' && request.owner !== pia.person.owner
        ? { type: 'refused', reason: 'host-full' }
        : serve();
    await book(quin);
    expect([quin.failure, quin.delivery]).toEqual(['host-full', 'unsent']);
    await expectCancellable(club, 1);
  }),

  'a mailbox': () => {
    const parts = Array.from({ length: mailboxPartsMax - 1 }, (_, n) => ({
      id: String(n),
      owner: 'ana',
      isLock: false,
      size: 1,
    }));
    const put = {
      owner: 'ana',
      isLock: false,
      replaces: [],
      seenLocks: [],
      bytes: new Uint8Array(1),
    } as unknown as Put;
    const room = { mailboxBytesMax: Infinity, address: Infinity, host: Infinity };
    expect(admit(parts, put, 'last', room)).toEqual({ ok: true, drops: [] });
    parts.push({ ...parts[0]!, id: 'last' });
    const refused: unknown = expect.objectContaining({ ok: false, reason: 'mailbox-full' });
    expect(admit(parts, put, 'more', room)).toEqual(refused);
    const noBytes = { ...room, mailboxBytesMax: 0 };
    expect(admit(parts.slice(1), put, 'more', noBytes)).toEqual(refused);
    // Compacting, removing a device and a guest's cancelling need no room.
    expect(admit(parts, { ...put, replaces: ['0', '1'] }, 'pack', noBytes).ok).toBe(true);
    expect(admit(parts, { ...put, isLock: true }, 'lock', noBytes).ok).toBe(true);
    return Promise.resolve();
  },
};

const inFirstTier = ['changes by one guest, in a sheet', 'slots that guests are offered'];

for (const [name, reach] of Object.entries(limits))
  test(`[GUEST13] ${name}`, inFirstTier.includes(name) ? {} : { tags: 'rest' }, reach);
