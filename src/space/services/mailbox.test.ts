/** What the mailbox promises, one story each. The `year` scenario searches their combinations. */
import { expect, test } from 'vitest';
import { Member } from '../../sim/year/member.ts';
import { VirtualWorld } from '../../sim/year/world.ts';

const dayMs = 24 * 3_600_000;

/** Ana, Bo and Eli have met, and the mailbox is on. Only Ana, the founder, is open. */
function inClub(story: (club: Record<'ana' | 'bo' | 'eli', Member>, world: VirtualWorld) => Promise<void>) {
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const ana = new Member(world, 'Ana');
    await ana.visit();
    ana.append('#');
    ana.mailbox.setOn(true);
    const link = ana.runtime.locks.shareLink();
    const [bo, eli] = [new Member(world, 'Bo', link), new Member(world, 'Eli', link)];
    await Promise.all([bo.visit(), eli.visit()]);
    await world.sleep(15_000);
    await Promise.all([bo.runtime.close(), eli.runtime.close()]);
    await story({ ana, bo, eli }, world);
  });
}
async function visit(world: VirtualWorld, member: Member, text = ''): Promise<void> {
  await member.visit();
  await world.sleep(5000);
  if (text !== '') member.append(text);
  await world.sleep(5000);
  await member.runtime.close();
}
async function keepOnly(world: VirtualWorld, { runtime }: Member, staying: Member): Promise<void> {
  const stay = [staying.runtime.replica.deviceId];
  expect(await runtime.locks.lock({ stay, name: 'Ana' })).toEqual({ ok: true });
  await world.sleep(5000);
}

test.each([0, 200])('[MAIL10] a removal outlives a folder that is lost after %i days', days =>
  inClub(async ({ ana, bo, eli }, world) => {
    await keepOnly(world, ana, bo);
    if (days > 0) await ana.runtime.close();
    await world.sleep(days * dayMs);
    world.host.folder.clear();
    await world.sleep(20_000);
    await visit(world, ana);
    await visit(world, bo, 'secret');
    await visit(world, eli);
    await visit(world, ana);
    expect([ana.page.text(), eli.page.text()]).toEqual(['#secret', '#']);
  }),
);

test('[MAIL10] a lock ends the old link also in a mailbox that was switched off', () =>
  inClub(async ({ ana, bo }, world) => {
    const guest = new Member(world, 'Guest', ana.runtime.locks.shareLink());
    ana.mailbox.setOn(false);
    await world.sleep(5000);
    await keepOnly(world, ana, bo);
    expect(ana.mailbox.status).toMatchObject({ isLockPending: false, hasLeftovers: true });
    await ana.runtime.close();
    await visit(world, guest);
    expect(guest.page.text()).toBe('');
  }));

test('nothing is promised about a removal while the host does not answer', () =>
  inClub(async ({ ana, bo }, world) => {
    world.host.isDown = true;
    await ana.runtime.locks.candidates();
    expect(ana.promises.areGuestsKnown).toBe(false);
    await keepOnly(world, ana, bo);
    expect(ana.promises).toMatchObject({ isLockHandedOver: false, canClose: false });
    world.host.isDown = false;
    await ana.mailbox.sync();
    expect(ana.promises).toEqual({ isLockHandedOver: true, canClose: true, areGuestsKnown: true });
  }));

test('[MAIL13] the others learn that a full mailbox lacks changes, until these arrive', () =>
  inClub(async ({ ana, bo }, world) => {
    world.host.limits.mailboxMegabytes = 0;
    await visit(world, ana, 'refused');
    await bo.visit();
    expect(await bo.mailbox.sync()).toMatchObject({ isIncomplete: true });
    expect(bo.promises.canClose).toBe(false);
    await bo.runtime.close();
    world.host.limits.mailboxMegabytes = 1;
    await visit(world, ana);
    await bo.visit();
    await bo.mailbox.sync();
    expect([bo.page.text(), bo.promises.canClose]).toEqual(['#refused', true]);
  }));

test('[MAIL14] a device does not empty a mailbox that others use', () =>
  inClub(async ({ ana }, world) => {
    const before = world.host.partsOf(ana.mailboxName);
    expect(await ana.mailbox.withdraw()).toBe(false);
    expect(world.host.partsOf(ana.mailboxName)).toEqual(expect.arrayContaining(before));
  }));

test('[LOCK22] a device that knows of its removal passes the lock on, and none of its edits', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    await keepOnly(world, ana, bo);
    await ana.runtime.close();
    await eli.visit();
    await world.sleep(5000);
    eli.append('spite');
    world.host.isDown = true;
    await bo.visit();
    await world.sleep(20_000);
    expect([bo.page.text(), bo.mailboxName]).toEqual(['#', ana.mailboxName]);
  }));
