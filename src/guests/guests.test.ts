/** Guest links on whole runtimes in virtual time. The stand-in cipher hides nothing; formats.test.ts has the real one. */
import { expect, test, vi } from 'vitest';
import { firstPageIdOf, type DocumentId } from '../base/ids.ts';
import { readBookings, sheetTree } from '../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../services/bookings/sheet-edits.ts';
import { diskOf, mailboxesOf } from '../sim/year/erasures.ts';
import { itemsOf, openAsGuest } from '../sim/year/guest.ts';
import { addGuestDocuments, pollId, shiftsId } from '../sim/year/guests.ts';
import { Member } from '../sim/year/member.ts';
import type { VirtualWorld } from '../sim/year/world.ts';
import { dayMs, inClub, keepOnly, visit } from '../space/services/club.testing.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { datedTitle, encodeSpan } from '../base/time-span.ts';
import { removeDocument } from '../workspace/model/catalogue.ts';
import { addAnswer, pollTree, readPoll, vote } from '../workspace/model/poll.ts';
import type { GuestClient } from './client.ts';
import { forecastOf } from './forecast.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import { replyOf } from './members/guest-requests.ts';
import { entryOf, invitationOf } from '../services/guest-links/links.ts';
import { readGuests, sharedNames } from '../services/guest-links/records.ts';
import { claim, linkBy } from '../sim/year/newcomers.ts';
import { Rights } from '../sim/year/rights.ts';
import {
  readClosing,
  readRespondents,
  setClosed,
  hasInbox,
  isCounting,
  readResult,
} from '../workspace/model/date-poll.ts';
import { Directory } from '../workspace/model/people.ts';
import { trashNode } from '../workspace/model/edits.ts';
import { LinkMailboxes } from './members/link-mailboxes.ts';

const rest = { tags: 'rest' };
const roundsMs = 30_000;

async function linkTo(
  { guests }: Member,
  ...wanted: Parameters<Member['guests']['create']>
): Promise<string> {
  const link = await guests.create(...wanted);
  if (typeof link === 'string') throw new Error(link);
  await guests.sync();
  return guests.fragmentOf(link);
}
type Club = Record<'ana' | 'bo' | 'eli', Member> & {
  world: VirtualWorld;
  link: string;
  pia: GuestClient;
  settle: (...guests: GuestClient[]) => Promise<void>;
};
const withLink = (documentId: DocumentId, story: (club: Club) => Promise<void>, places?: number) =>
  inClub(async (members, world) => {
    addGuestDocuments(members.ana, places);
    await world.sleep(3000);
    const link = await linkTo(members.ana, documentId);
    const pia = await openAsGuest(world, link);
    const settle = async (...guests: GuestClient[]): Promise<void> => {
      await world.sleep(roundsMs);
      for (const guest of [pia, ...guests]) await guest.refresh();
    };
    await story({ ...members, world, link, pia, settle });
  });
const valuesOf = ({ runtime }: Member, id = pollId) => runtime.documents.valuesOf(id);
const votersOn = (member: Member) =>
  readPoll(valuesOf(member).document).answers.map(({ voters }) => voters.map(({ name }) => name).join());
const sayYes = (guest: GuestClient, at: number, name = 'Pia') =>
  guest.reply(name, { [itemsOf(guest)[at]!]: 'y' });
const book = (guest: GuestClient, at: number, name = 'Pia') => guest.book(name, itemsOf(guest)[at]!);
const statesOf = (...guests: GuestClient[]) =>
  guests.flatMap(({ requests }) => requests.map(({ state }) => state));
const removeAll = (member: Member, id: DocumentId) =>
  member.guests.removeAnswers(
    id,
    readGuests(valuesOf(member, id).document).map(guest => guest.id),
  );
const later = encodeSpan({
  startMs: Date.UTC(2031, 0),
  endMs: Date.UTC(2031, 0, 2),
  zone: 'UTC',
  isAllDay: true,
});

test('[GUEST7] of two guests the first gets the last place, and only once the Raft group has decided', () =>
  withLink(shiftsId, async ({ ana, bo, world, link, pia, settle }) => {
    await ana.runtime.close();
    await book(pia, 0);
    const quin = await openAsGuest(world, link);
    await book(quin, 0, 'Quin');
    expect([statesOf(pia, quin), quin.waiting]).toEqual([['sent', 'sent'], 1]);
    await bo.visit();
    await settle(quin);
    expect([statesOf(pia, quin), quin.waiting]).toEqual([['received', 'received'], 0]);
    await bo.runtime.close();
    await ana.visit();
    await settle(quin);
    expect(statesOf(pia, quin)).toEqual(['confirmed', 'taken']);

    const laptop = await openAsGuest(world, pia.personalFragment);
    await laptop.cancel(laptop.answer.name, laptop.requests[0]!);
    await book(quin, 0, 'Quin');
    expect(statesOf(laptop)).toEqual(['cancelling']);
    await settle(quin);
    expect([statesOf(pia), statesOf(quin)]).toEqual([[], ['confirmed']]);
  }));

test('[GUEST7] guests get every ticket, also one that is cancelled in the same round', rest, () =>
  withLink(
    shiftsId,
    async ({ ana, world, link, pia, settle }) => {
      await ana.runtime.close();
      const guests = await Promise.all(Array.from({ length: 17 }, () => openAsGuest(world, link)));
      for (const guest of guests) await book(guest, 2);
      await ana.visit();
      await settle(...guests);
      expect(statesOf(...guests)).toEqual([...Array<string>(16).fill('confirmed'), 'taken']);
      await guests[0]!.cancel('Quin', guests[0]!.requests[0]!);
      await book(pia, 2);
      await settle();
      expect(statesOf(pia)).toEqual(['confirmed']);
    },
    16,
  ),
);

test(
  '[GUEST5] writers that ingest different revisions while partitioned converge to the later one',
  { tags: 'slow' },
  () =>
    withLink(pollId, async ({ ana, bo, world, pia, settle }) => {
      ana.mailbox.setOn(false);
      await visit(world, bo);
      await sayYes(pia, 0);
      await visit(world, ana);
      await visit(world, ana);
      await sayYes(pia, 1, 'Pia B');
      await visit(world, bo);
      expect([votersOn(ana), votersOn(bo)]).toEqual([
        ['Pia (guest)', '', ''],
        ['', 'Pia B (guest)', ''],
      ]);
      await Promise.all([ana.visit(), bo.visit()]);
      await settle();
      for (const member of [ana, bo]) expect(votersOn(member)).toEqual(['', 'Pia B (guest)', '']);
      const written = ana.runtime.replica.delivered.length;
      await settle();
      expect(ana.runtime.replica.delivered.length).toBe(written);
    }),
);

test(
  '[GUEST6] a guest’s yes does not move with its date, and a poll accepts no answer once guests see it closed',
  rest,
  () =>
    withLink(pollId, async ({ ana, pia, settle }) => {
      await sayYes(pia, 0);
      await settle();
      valuesOf(ana).transact(
        document => void document.tree(pollTree).set(readPoll(document).answers[0]!.id, 'when', later),
      );
      await settle();
      expect([votersOn(ana), pia.answer.replies]).toEqual([['', '', ''], {}]);
      valuesOf(ana).transact(({ root }) => void root.set('closed', [['Ana', 1]]));
      await settle();
      await sayYes(pia, 1);
      await settle();
      expect([votersOn(ana), pia.delivery]).toEqual([['', '', ''], 'unsent']);
    }),
);

test('[GUEST6] a request for a slot that has moved, or beyond the limit, is refused', rest, () =>
  withLink(shiftsId, async ({ ana, pia, settle }) => {
    for (const at of [0, 1, 2]) await book(pia, at);
    valuesOf(ana, shiftsId).transact(document => {
      document.root.set('limit', 1);
      document.tree(sheetTree).set(readBookings(document, shiftsId).slots[0]!.id, 'when', later);
    });
    await settle();
    expect(statesOf(pia)).toEqual(['refused', 'confirmed', 'refused']);
  }),
);

test('[GUEST8] a member that was offline does not publish an outdated view to guests', rest, () =>
  withLink(pollId, async ({ ana, bo, world, pia, settle }) => {
    await visit(world, bo);
    valuesOf(ana).transact(document => void addAnswer(document, 'Never'));
    await settle();
    await ana.runtime.close();
    const { view } = pia;
    await bo.visit();
    await settle();
    expect([itemsOf(pia).length, pia.view]).toEqual([4, view]);
  }),
);

test(
  '[GUEST9] after the server has lost its folder, the published view and a guest’s answer come back',
  rest,
  () =>
    withLink(pollId, async ({ ana, world, link, pia, settle }) => {
      await sayYes(pia, 0);
      world.host.folder.clear();
      expect((await openAsGuest(world, link)).state).toBe('missing');
      await settle();
      await settle();
      expect([votersOn(ana)[0], pia.delivery]).toEqual(['Pia (guest)', 'received']);
    }),
);

test('[GUEST10] a removed answer frees its place and stays out, and its guest can answer again', rest, () =>
  withLink(shiftsId, async ({ ana, bo, pia, settle }) => {
    await book(pia, 0);
    await settle();
    removeAll(ana, shiftsId);
    await bo.visit();
    await settle();
    expect(pia.delivery).toBe('removed');
    expect(readBookings(valuesOf(bo, shiftsId).document, shiftsId).requests).toMatchObject([
      { who: 'A guest', isWithdrawn: true },
    ]);
    await book(pia, 0);
    await settle();
    expect(statesOf(pia)).toEqual(['confirmed']);
  }),
);

const endings: Record<string, (club: Club) => unknown> = {
  'ending it': ({ ana }) => ana.guests.end(ana.guests.links[0]!),
  'deleting its document': ({ ana }) =>
    ana.catalogue.transact(catalogue => removeDocument(catalogue, pollId, { name: 'Ana', wallMs: 1 })),
  'a removal': ({ ana, bo, world }) => keepOnly(world, ana, bo),
  erasing: ({ ana }) => ana.runtime.locks.eraseHistory('Ana'),
};
test.for(Object.entries(endings))('[GUEST11] %s ends a link, and keeps the last answer', rest, ([, end]) =>
  withLink(pollId, async club => {
    const { ana, eli, world, link, pia, settle } = club;
    await visit(world, eli);
    await sayYes(pia, 0);
    await end(club);
    await settle();
    await visit(world, eli);
    expect([pia.state, (await openAsGuest(world, link)).state]).toEqual(['ended', 'ended']);
    expect(votersOn(ana)[0]).toBe('Pia (guest)');
  }),
);

test('[GUEST3] turning on reading links keeps the guest link, and its key goes to writers only', rest, () =>
  withLink(pollId, async ({ ana, bo, eli, world, pia, settle }) => {
    const stay = [bo, eli].map(({ runtime }) => runtime.replica.deviceId);
    await ana.runtime.locks.lock({ stay, name: 'Ana', keepsLink: true });
    await settle();
    await visit(world, new Member(world, 'Reader', ana.runtime.locks.link('read')));
    const boxes = entryOf(ana.catalogue.document, ana.guests.links[0]!.id)
      .keys()
      .filter(key => key.startsWith('key/'));
    expect(boxes).toEqual([...stay, ana.runtime.replica.deviceId, 'space'].sort().map(name => `key/${name}`));
    await ana.runtime.close();
    await sayYes(pia, 0);
    await bo.visit();
    await settle();
    expect(pia.delivery).toBe('received');
  }),
);

test('[GUEST12] a guest keeps their name under the next link', () =>
  withLink(shiftsId, async ({ ana, world, link, settle }) => {
    const storage = new Map<string, string>();
    const quin = await openAsGuest(world, link, storage);
    await book(quin, 0, 'Quin');
    await settle(quin);
    await keepOnly(world, ana);
    await settle(quin);
    expect(quin.state).toBe('ended');
    const back = await openAsGuest(world, await linkTo(ana, shiftsId), storage);
    expect(back.people.map(({ answer }) => answer.name)).toEqual(['Quin']);
  }));

test('a member’s later visit makes no request that the host refuses', () =>
  withLink(shiftsId, async ({ ana, world, pia, settle }) => {
    await book(pia, 0);
    await ana.runtime.close();
    const refused: string[] = [];
    world.host.intercept = async (request, _from, serve) => {
      const reply = await serve();
      if (reply.type === 'refused' && request.type === 'put') refused.push(reply.reason);
      return reply;
    };
    await ana.visit();
    await settle();
    expect([statesOf(pia), refused]).toEqual([['confirmed'], []]);
  }));

test(
  '[GUEST12] erasing reaches published pages, keys, and removed and replaced names, also if the host is down',
  { tags: 'slow' },
  () =>
    withLink(shiftsId, async ({ ana, bo, eli, world, pia, settle }) => {
      const page = { title: 'Plan', nodes: ['wordOfPage'], atMs: 1, hash: '' };
      const reader = await openAsGuest(
        world,
        await linkTo(ana, firstPageIdOf(nobleCrypto, ana.runtime.spaceId), { page }),
      );
      const storage = new Map<string, string>();
      const quin = await openAsGuest(world, await linkTo(ana, pollId, { showsNames: true }), storage);
      await bo.visit();
      await book(pia, 0, 'wordOfRemoved');
      await sayYes(quin, 0, 'wordOfReplaced');
      await settle();
      await bo.runtime.close();
      await sayYes(quin, 0, 'Quin');
      removeAll(ana, shiftsId);
      await settle();
      const words = [
        'wordOfPage',
        'wordOfRemoved',
        'wordOfReplaced',
        ...ana.guests.links.map(({ secret }) => new TextDecoder('latin1').decode(secret)),
      ];
      const foundIn = (contents: string) => words.filter(word => contents.includes(word));
      expect(foundIn(await diskOf(ana))).toEqual(words);

      world.host.isDown = true;
      expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await ana.runtime.close();
      world.host.isDown = false;
      for (const member of [ana, bo, eli]) await member.visit();
      await settle(quin, reader);
      for (const member of [ana, bo, eli]) expect(foundIn(await diskOf(member))).toEqual([]);
      expect(foundIn(mailboxesOf(world, [ana, bo, eli]))).toEqual([]);
      expect([pia.state, quin.state, reader.state]).toEqual(['ended', 'ended', 'ended']);
      // Only their name stays, for the document's next link.
      expect([...storage].filter(([, value]) => value.includes('Quin'))).toEqual([
        [expect.stringMatching(/^peerloom\/guest\/name\//), 'Quin'],
      ]);
      expect(votersOn(bo)[0]).toBe('Quin (guest)');
    }),
);

test(
  '[GUEST13] a full poll of dates fits with all names, and beyond the limits guests are told',
  { tags: 'slow' },
  () =>
    withLink(pollId, async ({ ana, world, pia, settle }) => {
      const add = (count: number) =>
        valuesOf(ana).transact(document => {
          for (let n = 0; n < count; n++) addAnswer(document, `Day ${String(n)}`);
        });
      add(guestLimits.pollAnswers - 3);
      const link = await linkTo(ana, pollId, { showsNames: true });
      let last = pia;
      for (let n = 0; n <= guestLimits.guests; n++) {
        last = await openAsGuest(world, link);
        const name = Buffer.from(world.system.randomBytes(15)).toString('base64');
        await last.reply(
          name,
          Object.fromEntries(
            itemsOf(last).map(id => [id, (['y', 'm', 'n'] as const)[world.random.below(3)]!]),
          ),
        );
      }
      await settle(last);
      expect(readGuests(valuesOf(ana).document)).toHaveLength(guestLimits.guests);
      expect([last.delivery, last.view?.isFull, last.view?.content.kind]).toEqual(['sent', true, 'poll']);
      add(1);
      await ana.guests.sync();
      await pia.refresh();
      expect(itemsOf(pia)).toEqual(itemsOf(last));
      expect(pia.view?.content).toMatchObject({ kind: 'poll', reach: { more: 1 } });
    }),
);

test(
  '[GUEST12] an absent writer that took a removed answer in, or published a page, brings neither back',
  { tags: 'slow' },
  () =>
    withLink(shiftsId, async ({ ana, bo, world, pia, settle }) => {
      const page = { title: 'Plan', nodes: ['Draft'], atMs: 1, hash: '' };
      const pageId = firstPageIdOf(nobleCrypto, ana.runtime.spaceId);
      await linkTo(ana, pageId, { page });
      const quin = await openAsGuest(world, await linkTo(ana, pollId));
      ana.mailbox.setOn(false);
      await visit(world, bo);
      await ana.runtime.close();
      await book(pia, 0, 'wordOfSheet');
      await sayYes(quin, 0, 'wordOfPoll');
      await bo.visit();
      await settle();
      await bo.guests.updatePage(
        bo.guests.links.find(link => link.documentId === pageId)!,
        { ...page, nodes: ['wordOfPage'] },
      );
      await bo.runtime.close();
      const wordsOn = async (member: Member) =>
        new Set((await diskOf(member)).match(/wordOf(?:Sheet|Poll|Page)/g));
      expect((await wordsOn(bo)).size).toBe(3);
      await ana.visit();
      await settle();
      for (const id of [pollId, shiftsId]) removeAll(ana, id);
      expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await bo.visit();
      await settle();
      await settle();
      for (const member of [ana, bo]) expect(await wordsOn(member)).toEqual(new Set());
    }),
);

const selfOf = ({ name, runtime }: Member) => ({ deviceId: runtime.replica.deviceId, name, colour: 1 });

test(
  '[GUEST14] one browser answers for two, a second joins only by the personal link, and equal names stay apart',
  rest,
  () =>
    withLink(pollId, async ({ ana, world, link, settle }) => {
      const storage = new Map<string, string>();
      const phone = await openAsGuest(world, `${link}).`, storage);
      await sayYes(phone, 0, 'Mia');
      expect([phone.isOtherName(' mia'), phone.isOtherName('Tom')]).toEqual([false, true]);
      phone.person = phone.newPerson();
      world.host.isDown = true;
      await sayYes(phone, 1, 'Tom');
      world.host.isDown = false;
      const reloaded = await openAsGuest(world, link, storage);
      expect(reloaded.people.map(({ answer, delivery }) => `${answer.name} ${delivery}`)).toEqual([
        'Mia sent',
        'Tom sent',
      ]);
      await sayYes(await openAsGuest(world, phone.personalFragment), 2, 'Tom');
      await sayYes(await openAsGuest(world, link), 1, 'Mia');
      await settle();
      expect(votersOn(ana)).toEqual(['Mia (guest)', 'Mia (guest)', 'Tom (guest)']);
      expect(sharedNames(readGuests(valuesOf(ana).document), ['Ana', 'tom'])).toEqual(['Tom', 'Mia']);
    }),
);

test(
  '[GUEST15] with nobody online, requests keep their places and show to others until they are cancelled',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, link, pia, settle }) => {
      await ana.runtime.close();
      const quin = await openAsGuest(world, link);
      const waiting = async () => {
        const sue = await openAsGuest(world, link);
        return itemsOf(sue).map(item => sue.waitingFor(item).length);
      };
      await book(pia, 0);
      await book(quin, 0, 'Quin');
      await book(pia, 1);
      expect(await waiting()).toEqual([2, 1, 0]);
      await pia.cancel('Pia', pia.requests[1]!);
      expect(await waiting()).toEqual([2, 0, 0]);
      await ana.visit();
      await settle(quin);
      expect([statesOf(pia, quin), await waiting()]).toEqual([
        ['confirmed', 'taken'],
        [0, 0, 0],
      ]);
    }),
);

test(
  '[GUEST15] a request without an entry in the queue, as from 1.1, counts by the inbox’s order',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, link, pia, settle }) => {
      await ana.runtime.close();
      const [quin, sue] = [await openAsGuest(world, link), await openAsGuest(world, link)];
      await book(pia, 2);
      world.host.intercept = async (request, _address, serve) =>
        request.type === 'put' && !request.isLock ? { type: 'refused', reason: 'mailbox-full' } : serve();
      await book(quin, 2, 'Quin');
      world.host.intercept = undefined;
      await book(sue, 2, 'Sue');
      await ana.visit();
      await settle(quin, sue);
      expect(statesOf(pia, quin, sue)).toEqual(['confirmed', 'confirmed', 'taken']);
    }),
);

test(
  '[GUEST7] with the Raft leader online at 100 ms latency, a guest is confirmed within three virtual seconds',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, pia }) => {
      ana.line = { ...ana.line, delayMs: 50 };
      await world.sleep(5000);
      await book(pia, 0);
      await world.sleep(3000);
      await pia.refresh();
      expect(statesOf(pia)).toEqual(['confirmed']);
    }),
);

test('[GUEST6] an answer that arrives just before the closing is published counts', rest, () =>
  withLink(pollId, async ({ ana, world, pia, settle }) => {
    const directory = new Directory();
    valuesOf(ana).transact(
      document => void setClosed(selfOf(ana), true, directory, { awaitsGuests: true })(document),
    );
    world.host.intercept = async (request, _address, serve) => {
      if (request.type === 'put' && request.owner === ana.guests.links[0]!.id && pia.delivery === 'none')
        await sayYes(pia, 0);
      return serve();
    };
    await settle();
    const { document } = valuesOf(ana);
    expect([
      pia.delivery,
      readClosing(document, readRespondents(document, directory), directory)?.late,
    ]).toEqual(['received', []]);
  }),
);

test.for([
  ['a winner', [1, 1, 0], 1],
  ['a tie', [1, 0], undefined],
] as const)(
  '[GUEST6] a poll that is closed offline waits for the answers on the server: %s',
  rest,
  ([, votes, winner]) =>
    withLink(pollId, async ({ ana, bo, eli, world, link, pia, settle }) => {
      for (const { runtime } of [ana, bo, eli]) runtime.setOnline(false);
      for (const [n, at] of votes.entries())
        await sayYes(await openAsGuest(world, link), at, `Parent ${String(n)}`);
      const { document } = valuesOf(ana);
      const directory = new Directory();
      const awaitsGuests = hasInbox(ana.catalogue.document, pollId);
      // Alone, her vote would win.
      valuesOf(ana).transact(vote(selfOf(ana), readPoll(document).answers[2]!.key));
      valuesOf(ana).transact(setClosed(selfOf(ana), true, directory, { awaitsGuests, atMs: 0 }));
      await world.sleep(roundsMs);
      expect([isCounting(document), readResult(document, directory).winner]).toEqual([true, undefined]);
      ana.runtime.setOnline(true);
      await settle();
      const result = readResult(document, directory);
      expect([isCounting(document), result.winner]).toEqual([false, winner && result.answers[winner]]);
      expect(pia.view?.content).toMatchObject({
        isClosed: true,
        ...(winner === undefined && { undecided: 'tie' }),
      });
      await sayYes(pia, 0);
      expect([pia.delivery, pia.person.received.replies]).toEqual(['unsent', {}]);
    }),
);

test('[GUEST1] a view without names shows nobody’s choices, and a guest still sees their own', () =>
  withLink(pollId, async ({ ana, pia, settle }) => {
    valuesOf(ana).transact(document => ['Zoo', 'Lake'].forEach(title => void addAnswer(document, title)));
    await settle();
    const replies = { [itemsOf(pia).at(-1)!]: 'y' } as const;
    await pia.reply('Pia', replies);
    await settle();
    expect([pia.view?.showsNames, Object.values(pia.view?.receipts ?? {})]).toEqual([
      false,
      [{ revision: 1 }],
    ]);
    expect([pia.delivery, pia.answer.replies]).toEqual(['received', replies]);
  }));

test(
  '[GUEST16] a receipt names the choices that were renamed or deleted, until its guest answers again',
  rest,
  () =>
    withLink(pollId, async ({ ana, pia, settle }) => {
      valuesOf(ana).transact(document => ['Zoo', 'Lake'].forEach(title => void addAnswer(document, title)));
      await settle();
      await pia.reply('Pia', Object.fromEntries(itemsOf(pia).map(id => [id, 'y'])));
      valuesOf(ana).transact(document => {
        const nodeOf = (wanted: string) =>
          readPoll(document).answers.find(({ title }) => title === wanted)!.id;
        document.tree(pollTree).set(nodeOf('Zoo'), 'title', 'Museum');
        trashNode(document.tree(pollTree), nodeOf('Lake'), selfOf(ana));
      });
      await settle();
      expect(pia.person.changes).toMatchObject([
        { was: 'Zoo', item: expect.any(String) as string },
        { was: 'Lake' },
      ]);
      await pia.reply('Pia', pia.answer.replies);
      await settle();
      expect(pia.person.changes).toEqual([]);
    }),
);

test('[GUEST1] no published view contains an invitation to a space, however it is wrapped or cut', rest, () =>
  withLink(pollId, async ({ ana, world, link }) => {
    const invitation = `https://club.test/s${ana.runtime.locks.shareLink()}`;
    const secret = invitation.split('#')[1]!;
    const harmless = ['https://club.test/#Anfahrt-und-Parken-am-See', `https://club.test/guest.html#${link}`];
    const texts = [
      `(${invitation}).`,
      secret,
      `https://mail.test/?to=${encodeURIComponent(invitation)}`,
      ...harmless,
    ];
    valuesOf(ana).transact(({ root }) => void root.set('description', texts.join(' ')));
    const page = {
      title: invitation.slice(0, -2),
      nodes: [...texts, ['a', ['Start'], invitation] as const],
      atMs: 1,
      hash: '',
    };
    for (const fragment of [
      await linkTo(ana, firstPageIdOf(nobleCrypto, ana.runtime.spaceId), { page }),
      link,
    ]) {
      const view = JSON.stringify((await openAsGuest(world, fragment)).view);
      expect([secret.slice(4, 14), ...harmless].filter(text => view.includes(text))).toEqual(harmless);
    }
  }),
);

test('[GUEST3] a recovered device publishes in a restricted space that has no other writer', rest, () =>
  inClub(async ({ ana }, world) => {
    addGuestDocuments(ana);
    await keepOnly(world, ana);
    const code = await new Rights(world, () => undefined).printCode(ana);
    const pia = await openAsGuest(world, await linkTo(ana, shiftsId));
    await world.sleep(roundsMs);
    await ana.crash();
    await book(pia, 0);
    const phone = new Member(world, 'Phone', await linkBy(world, code, ana));
    await phone.visit();
    expect(await claim(world, phone, code)).toBe(true);
    expect(phone.takeover.recover()).toBeUndefined();
    await world.sleep(roundsMs);
    await pia.refresh();
    expect(statesOf(pia)).toEqual(['confirmed']);
  }),
);

test(
  '[GUEST9] guests’ visits keep the published view, the inbox and the queue from expiring, and an unused link expires',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, link, pia }) => {
      await ana.runtime.close();
      await book(pia, 0);
      const after = async (days: number) => {
        await world.sleep(days * dayMs);
        await world.host.mailboxes.sweep();
        const sue = await openAsGuest(world, link);
        return [sue.state, sue.waiting, sue.waitingFor(itemsOf(pia)[0]!).length];
      };
      for (const days of [59, 59]) expect(await after(days)).toEqual(['open', 1, 1]);
      expect(await after(ana.guests.keptDays + 1)).toEqual(['missing', 0, 0]);
    }),
);

test('[GUEST17] a member whose clock is a year ahead hides no slot, refuses no request and cancels no booking', () =>
  withLink(shiftsId, async ({ ana, bo, world, link, pia, settle }) => {
    await book(pia, 0);
    await settle();
    await ana.runtime.close();
    const sue = await openAsGuest(world, link);
    await book(sue, 0, 'Sue');
    bo.clockOffsetMs = 365 * dayMs;
    await bo.visit();
    await settle(sue);
    expect(itemsOf(pia)).toHaveLength(3);
    expect(statesOf(pia, sue)).toEqual(['confirmed', 'received']);
    await bo.runtime.close();
    await book(pia, 2);
    await ana.visit();
    await settle();
    expect(statesOf(pia)).toEqual(['confirmed', 'confirmed']);
  }));

test(
  '[GUEST17] past bookings make room in an answer, and stay although a member’s clock is a year behind',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, pia, settle }) => {
      const { document } = valuesOf(ana, shiftsId);
      valuesOf(ana, shiftsId).transact(() => {
        for (let day = 2; day < 22; day++) {
          const startMs = Date.UTC(2030, 0, day, 9);
          const when = { startMs, endMs: startMs + 3_600_000, zone: 'UTC', isAllDay: false, label: 'Court' };
          addSlotNode(document, { title: datedTitle(when), kind: 'slot', places: 1, when });
        }
      });
      await settle();
      for (let at = 0; at < guestLimits.requestsPerGuest; at++) await book(pia, at);
      await settle();
      world.skippedMs += 30 * dayMs;
      await settle();
      await ana.runtime.close();
      expect(await book(pia, 20)).toBe(true);
      ana.clockOffsetMs = -365 * dayMs;
      await ana.visit();
      await settle();
      const confirmed = () => ana.runtime.replica.group?.machine?.confirmed();
      expect(confirmed()).toHaveLength(21);
      await pia.cancel('Pia', pia.requests.at(-1)!);
      await settle();
      expect(confirmed()).toHaveLength(20);
    }),
);

test('[GUEST18] a guest’s predicted outcome counts a member’s competing request, and ignores a later guest', () =>
  withLink(shiftsId, async ({ ana, bo, world, link, pia, settle }) => {
    await ana.runtime.close();
    await bo.visit();
    await world.sleep(2000);
    valuesOf(bo, shiftsId).transact(document => {
      const slot = readBookings(document, shiftsId).slots[2]!;
      addRequest(document, { ...selfOf(bo), who: 'Bo', slot, place: 0, random: new Uint8Array(8) });
    });
    await world.sleep(5000);
    await bo.runtime.close();
    const quin = await openAsGuest(world, link);
    await book(pia, 2);
    await book(quin, 2, 'Quin');
    await pia.refresh();
    const forecasts = () =>
      [pia, quin].map(({ view, person }) => forecastOf(view!, person, person.requests[0]!));
    expect([...statesOf(pia), ...forecasts()]).toEqual(['sent', 'first', 'contested']);
    await bo.visit();
    await settle(quin);
    expect([...statesOf(pia), ...forecasts()]).toEqual(['received', 'first', 'contested']);
  }));

test(
  '[GUEST20] the largest answer is ingested, and its replies outlast an answer that lacks them',
  rest,
  () =>
    withLink(
      shiftsId,
      async ({ ana, pia, settle }) => {
        const name = '寿'.repeat(guestLimits.nameLength);
        const reply = { text: '寿'.repeat(100), isShared: false };
        while (pia.fitsReply(name, reply))
          expect(await pia.book(name, itemsOf(pia)[2]!, 0, reply)).toBe(true);
        const expected = pia.requests.map(() => reply.text);
        expect(expected.length).toBeGreaterThan(15);
        const { document } = valuesOf(ana, shiftsId);
        for (let round = 0; round < 2; round++) {
          await settle();
          expect(
            document
              .map('wishes')
              .keys()
              .map(requestId => replyOf(document, requestId)),
          ).toEqual(expected);
          pia.person.remember({ ...pia.person.own, questionReplies: undefined });
          await pia.rename('Pia', pia.person);
        }
      },
      30,
    ),
);

test('unsent ticks survive a reload, until an answer is sent', () =>
  withLink(pollId, async ({ world, link }) => {
    const storage = new Map<string, string>();
    const reload = () => openAsGuest(world, link, storage);
    const first = await reload();
    const draft = { name: 'Quin', replies: { [itemsOf(first)[0]!]: 'y' as const } };
    first.storeDraft(draft);
    const second = await reload();
    expect(second.restoreDraft()).toEqual(draft);
    await second.reply(draft.name, draft.replies);
    second.storeDraft({});
    expect((await reload()).restoreDraft()).toEqual({});
  }));

test('the guests’ view is not reported as published if the document changed during its upload', () =>
  withLink(pollId, async ({ ana, world, pia }) => {
    const add = (text: string) => valuesOf(ana).transact(({ root }) => void root.set('description', text));
    const publish = vi.spyOn(LinkMailboxes.prototype, 'publish');
    publish.mockImplementation(function (this: LinkMailboxes, ...view) {
      publish.mockRestore();
      add('Late');
      return this.publish(...view);
    });
    add('Early');
    await ana.guests.sync();
    while (!ana.guests.isSettled) await world.sleep(50);
    await pia.refresh();
    expect(JSON.stringify(pia.view)).toContain('Late');
  }));

test(
  '[GUEST23] a freed place goes to the first who waits, although a request for it comes in the same round',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, link, pia, settle }) => {
      const [quin, ravi, sol] = [
        await openAsGuest(world, link),
        await openAsGuest(world, link),
        await openAsGuest(world, link),
      ];
      await book(pia, 0);
      await quin.wait('Quin', itemsOf(quin)[0]!);
      await ravi.wait('Ravi', itemsOf(ravi)[0]!);
      await settle(quin, ravi);
      const lineOf = () =>
        [quin, ravi].flatMap(({ requests }) =>
          requests.map(({ state, position }) => [state, position].join()),
        );
      expect(lineOf()).toEqual(['received,1', 'received,2']);
      await ana.runtime.close();
      await pia.cancel('Pia', pia.requests[0]!);
      await book(sol, 0, 'Sol');
      // A page of 1.3 repeated a request without its mark.
      ravi.person.remember({
        ...ravi.answer,
        revision: 2,
        requests: ravi.requests.map(one => ({ ...one, waits: undefined })),
      });
      await ravi.refresh();
      await ana.visit();
      await settle(quin, ravi, sol);
      expect([lineOf(), statesOf(sol)]).toEqual([['confirmed,', 'received,1'], ['taken']]);

      removeAll(ana, shiftsId);
      expect((await ana.runtime.locks.eraseHistory('Ana')).ok).toBe(true);
      await world.sleep(roundsMs);
      expect(await diskOf(ana)).not.toMatch(/Quin|Ravi/);
    }),
);

test(
  '[GUEST24] the published view has its creator’s name only within the invitation line that she has approved',
  rest,
  () =>
    withLink(shiftsId, async ({ ana, world, pia }) => {
      const shownWith = async (line: string) =>
        (
          await openAsGuest(
            world,
            await linkTo(ana, pollId, { invitation: invitationOf(line, 'Ana'), language: 'de' }),
          )
        ).view;
      expect([pia.view?.invitation, pia.view?.language]).toEqual([undefined, undefined]);
      expect(await shownWith(' Ana invites you ')).toMatchObject({
        invitation: { line: 'Ana invites you', name: 'Ana' },
        language: 'de',
      });
      for (const line of ['The club invites you', ' '])
        expect(JSON.stringify(await shownWith(line))).not.toContain('Ana');
    }),
);
