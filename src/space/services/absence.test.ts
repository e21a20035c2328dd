/** Bookings, files, persons and key rotations among members who are never online together. */
import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { readShownSlots } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import { MemoryBlob } from '../../sim/year/file-store.ts';
import { Member } from '../../sim/year/member.ts';
import type { VirtualWorld } from '../../sim/year/world.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { withdrawClaims } from '../files/withdraw-claims.ts';
import { lateEditsOf } from '../access/late-edits.ts';
import { LogReader } from '../reading/log-reader.ts';
import { dayMs, inClub, keepOnly, makeAdmins, visit } from './club.testing.ts';

const sheetId = 'ab'.repeat(16) as DocumentId;
const sheetOf = ({ runtime }: Member) => runtime.documents.valuesOf(sheetId);
const idOf = ({ runtime }: Member) => runtime.replica.deviceId;

function addSheet(member: Member): void {
  member.catalogue.transact(document => addDocument(document, sheetId, 'bookings', ''));
  sheetOf(member).transact(document => addSlotNode(document, { title: 'Hall', kind: 'seats', places: 9 }));
}
/** Returns a function that reads the request's state. */
async function book(world: VirtualWorld, member: Member, place: number) {
  await member.visit();
  await world.sleep(2000);
  const request = { deviceId: idOf(member), who: '', colour: 1, place, random: world.system.randomBytes(8) };
  let requestId = '';
  sheetOf(member).transact(
    document =>
      (requestId = addRequest(document, { ...request, slot: readShownSlots(document, sheetId)[0]! })),
  );
  await world.sleep(16_000);
  await member.runtime.close();
  return () => member.decisions.decisionOf(requestId)?.type;
}
async function takeOver(world: VirtualWorld, member: Member): Promise<void> {
  await member.visit();
  await world.sleep(2000);
  expect(await member.takeover.takeOver()).toBeUndefined();
  await world.sleep(5000);
}

test(
  '[AGREE33] a Raft leader stops once it learns that another device took over, and both see what it confirmed before that',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      addSheet(ana);
      await makeAdmins(world, ana, bo);
      await ana.runtime.close();
      await takeOver(world, bo);
      const his = await book(world, bo, 1);
      await ana.visit();
      ana.runtime.setOnline(false);
      const hers = await book(world, ana, 1);
      expect([his(), hers()]).toEqual(['confirmed', 'confirmed']);
      const later = await book(world, ana, 2);
      expect(later()).toBeUndefined();
      for (const one of [bo, ana]) {
        await visit(world, one);
        expect(
          conflictsIn(sheetOf(one).document, sheetId, [], name => one.decisions.owners(name)),
        ).toHaveLength(1);
      }
      expect([his(), hers(), later()]).toEqual(['confirmed', 'taken', 'confirmed']);
    }),
);

test('[AGREE41] [AGREE32] an editor does not take over, but a restored device does, by an offer that the others can accept', () =>
  inClub(async ({ ana, bo }, world) => {
    addSheet(ana);
    await book(world, ana, 1);
    await visit(world, bo);
    await bo.visit();
    expect(await bo.takeover.takeOver()).toEqual({ reason: 'not-admin' });
    await bo.runtime.close();
    const restored = new Member(world, 'Cy', bo.runtime.locks.shareLink());
    restored.restoredMs = 1;
    await visit(world, restored);
    await takeOver(world, restored);
    expect(restored.runtime.locks.state.isFounder).toBe(true);
    expect([(await book(world, restored, 1))(), (await book(world, restored, 2))()]).toEqual([
      'taken',
      'confirmed',
    ]);
    ana.acceptsOffers = false;
    await restored.visit();
    await ana.visit();
    await world.sleep(10_000);
    expect(ana.runtime.locks.state.offer?.deviceId).toBe(idOf(restored));
    expect(ana.runtime.replica.group?.view().leader?.isSelf).toBe(true);
  }));

test('[VOTE12] a choice of who confirms bookings is pending until the devices have met, and a forced takeover replaces it', () =>
  inClub(async ({ ana, bo }, world) => {
    addSheet(ana);
    ana.group.confirmers.choose(idOf(bo));
    await world.sleep(3000);
    expect(ana.group.confirmers.status()).toMatchObject({ voters: [idOf(ana)], pending: 'meeting' });
    await visit(world, bo);
    expect(ana.group.confirmers.status()).toMatchObject({ voters: [idOf(bo)], pending: undefined });
    await takeOver(world, ana);
    await visit(world, bo);
    expect(ana.group.confirmers.status()).toEqual({
      choice: idOf(ana),
      count: 3,
      voters: [idOf(ana)],
      pending: undefined,
    });
  }));

test('[VOTE14] a chosen majority forms at once, and a voter that was replaced learns it from the mailbox', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    addSheet(ana);
    await Promise.all([bo.visit(), eli.visit()]);
    ana.group.confirmers.choose('majority', 5);
    await world.sleep(5000);
    // Five were chosen, and three are there.
    expect(ana.group.confirmers.status()).toMatchObject({ voters: { length: 3 }, pending: 'meeting' });
    await eli.crash();
    await world.sleep(50_000);
    expect(ana.group.confirmers.status().voters).toContain(idOf(eli));
    await world.sleep(30_000);
    expect(ana.group.confirmers.status().voters).not.toContain(idOf(eli));
    await Promise.all([ana, bo].map(one => one.runtime.close()));
    await eli.visit();
    await world.sleep(5000);
    expect(eli.group.confirmers.isLeftBehind).toBe(true);
    await Promise.all([ana.visit(), bo.visit()]);
    await world.sleep(5000);
    expect(eli.group.confirmers.isLeftBehind).toBe(false);
  }));

test(
  '[VOTE11] three devices being online together once does not end booking through the server mailbox',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      addSheet(ana);
      await Promise.all([bo.visit(), eli.visit()]);
      await world.sleep(60_000);
      await Promise.all([ana, bo, eli].map(one => one.crash()));
      const state = await book(world, bo, 1);
      for (const one of [ana, bo]) await visit(world, one);
      expect(state()).toBe('confirmed');
    }),
);

test(
  '[AGREE34] [LOCK23] a new device that has met nobody takes over from the founder, confirms bookings, and is followed',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      addSheet(ana);
      await keepOnly(world, ana, bo);
      await visit(world, bo);
      const cy = new Member(world, 'Cy', ana.runtime.locks.shareLink());
      await book(world, ana, 1);
      await cy.visit();
      await world.sleep(3000);
      await keepOnly(world, cy, bo);
      expect([(await book(world, cy, 1))(), (await book(world, cy, 2))()]).toEqual(['taken', 'confirmed']);
      await visit(world, bo);
      expect(bo.mailboxName).toBe(cy.mailboxName);
    }),
);

test(
  '[AGREE34] bookings go on after the removal of a device whose takeover only the Raft leader has seen',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      addSheet(ana);
      await makeAdmins(world, ana, bo, eli);
      await ana.runtime.close();
      await takeOver(world, bo);
      await visit(world, ana);
      await bo.runtime.close();
      await visit(world, eli);
      world.host.isDown = true;
      await takeOver(world, eli);
      await visit(world, bo);
      await eli.crash();
      world.host.isDown = false;
      await ana.visit();
      await keepOnly(world, ana, bo);
      await ana.runtime.close();
      await visit(world, bo);
      expect((await book(world, ana, 1))()).toBe('confirmed');
    }),
);

test(
  '[AGREE33] a Raft leader stops at a takeover although the founder has been replaced twice since',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      const lock = async (member: Member): Promise<void> => {
        await member.visit();
        await world.sleep(5000);
        await keepOnly(world, member, ana, bo, eli);
      };
      addSheet(ana);
      await lock(ana);
      await visit(world, ana);
      await lock(bo);
      await takeOver(world, bo);
      await bo.runtime.close();
      await lock(eli);
      await eli.runtime.close();
      await visit(world, ana);
      expect((await book(world, ana, 1))()).toBeUndefined();
    }),
);

test('[AGREE22] two devices become one person through the mailbox, without the Raft leader', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    await ana.runtime.close();
    await bo.visit();
    await bo.persons.ask(idOf(eli));
    for (const one of [bo, eli, bo]) {
      await one.visit();
      await world.sleep(1000);
      await one.answerPairing();
      await one.runtime.close();
    }
    expect(bo.persons.ours).toEqual([idOf(bo), idOf(eli)]);
  }));

test.each(['withdraws', 'falls silent'])(
  'a file is no longer safe when its other holder %s',
  { tags: 'rest' },
  what =>
    inClub(async ({ ana, bo }, world) => {
      const { id } = await ana.files.add(new MemoryBlob(new Uint8Array(9)));
      await bo.visit();
      await world.sleep(10_000);
      expect(ana.files.get(id)?.status.isSafe).toBe(true);
      await ana.runtime.close();
      if (what === 'withdraws') await withdrawClaims(bo.files, bo.mailbox);
      await bo.crash();
      if (what !== 'withdraws') await world.sleep(32 * dayMs);
      await visit(world, ana);
      expect(ana.files.get(id)?.status.isSafe).toBe(false);
    }),
);

test(
  '[LOCK24] what a removed device wrote later can be undone, and what others wrote on top stays',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      addSheet(ana);
      await visit(world, eli, ' notes');
      world.host.isDown = true;
      await keepOnly(world, ana, bo);
      await ana.runtime.close();
      await eli.visit();
      eli.page.write([{ from: 0, to: 7, insert: 'Milk' }]);
      sheetOf(eli).transact(document => {
        document.tree('bookables').delete(readShownSlots(document, sheetId)[0]!.id);
        addSlotNode(document, { title: 'Sofa', kind: 'slot', places: 1 });
        document.root.set('limit', 1);
      });
      await visit(world, bo, '!');
      await ana.visit();
      await visit(world, bo);
      expect(ana.page.text()).toBe('Milk!');
      const { replica, spaceId, documents } = ana.runtime;
      const edits = await lateEditsOf(new LogReader(replica), spaceId, ana.catalogue.document, idOf(eli));
      expect(edits.map(({ removed, added }) => [removed[0], added[0]])).toEqual([
        ['# notes', 'Milk'],
        ['Hall', 'Sofa'],
      ]);
      for (const { documentId, text, undo } of edits) {
        documents.textOf(documentId).revertEdit(text, false);
        for (const step of undo) documents.valuesOf(documentId).transact(step);
      }
      const { document } = sheetOf(ana);
      expect([ana.page.text().replace('!', ''), ana.page.text().length]).toEqual(['# notes', 8]);
      expect([
        readShownSlots(document, sheetId).map(({ title }) => title),
        document.root.get('limit'),
      ]).toEqual([['Hall'], undefined]);
    }),
);
