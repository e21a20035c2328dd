/** Admins, added devices and recovery codes, on whole runtimes in virtual time. */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { newAccessList } from '../../replica/access/new-access-list.ts';
import { ciphers } from '../../sim/year/device.ts';
import { Member } from '../../sim/year/member.ts';
import { claim, linkBy, pairedDevice } from '../../sim/year/newcomers.ts';
import type { VirtualWorld } from '../../sim/year/world.ts';
import { inClub, visit } from '../services/club.testing.ts';
import { within } from '../until.ts';
import { formatCode, parseCode, recoveryCodeOf } from './code.ts';
import { endReplacedLinks } from './replaced-code.ts';

const idOf = ({ runtime }: Member) => runtime.replica.deviceId;
const rootOf = ({ runtime }: Member) => runtime.replica.gate?.records[0]?.batch.id;

async function remove(world: VirtualWorld, admin: Member, ...gone: Member[]): Promise<void> {
  await admin.visit();
  const { locks } = admin.runtime;
  const stay = (await locks.candidates())
    .map(({ deviceId }) => deviceId)
    .filter(id => !gone.map(idOf).includes(id));
  expect(await locks.lock({ stay, name: admin.name })).toEqual({ ok: true });
  await world.sleep(8000);
}
async function printCode(
  world: VirtualWorld,
  { runtime }: Member,
  ...replaced: ReturnType<typeof recoveryCodeOf>[]
) {
  const code = recoveryCodeOf(ciphers, world.system.randomBytes(16));
  await (
    await runtime.locks.load()
  ).codes.register(
    code.key,
    replaced.map(({ key }) => key),
  );
  await world.sleep(5000);
  return code;
}

test.each([false, true])(
  '[LOCK25] an admin’s access list is followed unasked (after an earlier key rotation: %s)',
  { tags: 'slow' },
  hasLock =>
    inClub(async ({ ana, bo, eli }, world) => {
      ana.acceptsOffers = false;
      if (hasLock) await remove(world, ana);
      await bo.visit();
      await world.sleep(5000);
      expect(await bo.runtime.locks.addAdmin(idOf(eli))).toBe(false);
      expect(await ana.runtime.locks.addAdmin(idOf(bo))).toBe(true);
      await ana.runtime.close();
      await remove(world, bo, eli);
      await remove(world, bo);
      await visit(world, ana);
      expect([ana.mailboxName, ana.mayWrite(eli)]).toEqual([bo.mailboxName, false]);
      expect(ana.runtime.locks.state.admins?.toSorted()).toEqual([ana, bo].map(idOf).sort());
    }),
);

test.each(['no grant', 'a made-up grant', 'the rights of a removed admin'])(
  '[LOCK25] [LOCK26] an access list with %s is adopted by nobody',
  { tags: 'rest' },
  kind =>
    inClub(async ({ ana, eli }, world) => {
      if (kind.includes('removed')) await ana.runtime.locks.addAdmin(idOf(eli));
      await remove(world, ana);
      await eli.visit();
      await world.sleep(5000);
      eli.runtime.setOnline(false);
      if (kind.includes('removed')) await remove(world, ana, eli);
      const [before, { replica, driver, locks }] = [ana.mailboxName, eli.runtime];
      const grants = kind.includes('made-up')
        ? [{ issuer: toHex(ana.device.deviceKey), signature: new Uint8Array(64) }]
        : [];
      const request = {
        own: eli.device,
        name: '',
        stay: [],
        storageKeys: [],
        grants,
        line: (await locks.load()).admins.context.chain(),
      };
      driver.record(newAccessList(ciphers, request, world.system.randomBytes(48)));
      await world.sleep(100);
      ana.runtime.locks.loaded?.receive([...replica.batchesBeyond(new Map())]);
      await world.sleep(2000);
      expect([ana.mailboxName, ana.runtime.locks.isRemoved]).toEqual([before, false]);
    }),
);

test.each(
  [false, true].flatMap(hasLock => ['', 'Eli', 'Dev', 'Eli Dev'].map(admins => [hasLock, admins] as const)),
)(
  '[LOCK27] [LOCK28] two admins remove while apart, and both removals hold (locked: %s; also admins: %s)',
  { tags: 'slow' },
  (hasLock, admins) =>
    inClub(async ({ ana, bo, eli }, world) => {
      const [cy, dev] = ['Cy', 'Dev'].map(name => new Member(world, name, ana.runtime.locks.shareLink())) as [
        Member,
        Member,
      ];
      for (const one of [cy, dev]) await visit(world, one);
      for (const one of [bo, eli, dev])
        if (one === bo || admins.includes(one.name)) await ana.runtime.locks.addAdmin(idOf(one));
      if (hasLock) await remove(world, ana);
      await visit(world, bo);
      world.host.isDown = true;
      await remove(world, ana, eli);
      await ana.runtime.close();
      await remove(world, bo, dev);
      await visit(world, cy);
      await bo.runtime.close();
      world.host.isDown = false;
      for (const one of [ana, cy, bo, ana, cy, bo, ana, cy]) {
        await visit(world, one);
        expect(one.mayWrite(one === ana ? eli : dev)).toBe(false);
      }
      for (const one of [ana, bo, cy])
        expect([one.mailboxName, one.mayWrite(eli), one.mayWrite(dev)]).toEqual([
          ana.mailboxName,
          false,
          false,
        ]);
    }),
);

test(
  '[LOCK28] two admins who remove a third at once end on one chain of access lists',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      for (const one of [bo, eli]) await ana.runtime.locks.addAdmin(idOf(one));
      await remove(world, ana);
      await bo.visit();
      await world.sleep(5000);
      for (const admin of [ana, bo]) {
        admin.acceptsOffers = false;
        admin.runtime.setOnline(false);
      }
      for (const admin of [ana, bo]) await remove(world, admin, eli);
      for (const { runtime } of [ana, bo]) runtime.setOnline(true);
      await world.sleep(60_000);
      for (const { runtime } of [ana, bo]) runtime.locks.answer(true);
      await world.sleep(60_000);
      expect([rootOf(bo), bo.mayWrite(eli)]).toEqual([rootOf(ana), false]);
    }),
);

test(
  '[LOCK29] a device is added only if both confirm, and is then the same person with the same rights',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      for (const refuses of [false, true])
        await expect(pairedDevice(world, ana, (_, isNew) => isNew !== refuses)).rejects.toMatchObject({
          reason: 'declined',
        });
      expect(ana.runtime.locks.state.admins).toBeUndefined();
      const numbers = new Set<string>();
      const phone = (await pairedDevice(world, ana, number => numbers.add(number).size === 1))!;
      await world.sleep(3000);
      await phone.answerPairing();
      expect(phone.persons.ours).toEqual([phone, ana].map(idOf));
      await remove(world, phone, eli);
      bo.acceptsOffers = false;
      await visit(world, bo);
      expect(bo.mayWrite(eli)).toBe(false);
    }),
);

test.each(['the mailbox', 'a member'])(
  '[LOCK31] five key rotations later, a recovery code brings the founder back from %s',
  source =>
    inClub(async ({ ana, bo, eli }, world) => {
      const code = await printCode(world, ana);
      for (let locks = 0; locks < 5; locks++) await remove(world, ana);
      await visit(world, bo);
      await ana.crash();
      bo.acceptsOffers = false;
      world.host.isDown = source === 'a member';
      if (world.host.isDown) await bo.visit();
      const laptop = new Member(world, 'Laptop', await linkBy(world, code, ana, 5000));
      await laptop.visit();
      expect(await claim(world, laptop, code)).toBe(true);
      await laptop.answerPairing();
      expect([laptop.page.text(), laptop.persons.ours]).toEqual(['#', [laptop, ana].map(idOf)]);
      await remove(world, laptop, eli);
      await visit(world, bo);
      expect([bo.mailboxName, bo.mayWrite(eli)]).toEqual([laptop.mailboxName, false]);
    }),
);

test(
  '[LOCK31] a space does not count as recovered if its only source leaves mid-transfer',
  { tags: 'slow' },
  () =>
    inClub(async ({ ana }, world) => {
      const code = await printCode(world, ana);
      const laptop = new Member(world, 'Laptop', await linkBy(world, code, ana));
      world.host.isDown = true;
      for (let pastes = 0; pastes < 30; pastes++) {
        ana.append('x'.repeat(100_000));
        await world.sleep(100);
      }
      await laptop.visit();
      const claimed = claim(world, laptop, code, 120_000);
      const { driver, replica } = laptop.runtime;
      expect(await within(world.system, 10_000, driver, () => replica.delivered.length > 20)).toBe(true);
      await ana.crash();
      expect(await claimed).toBe(false);
      expect(replica.delivered.length).toBeLessThan(ana.runtime.replica.delivered.length);
      await ana.visit();
      expect(await claim(world, laptop, code)).toBe(true);
      expect(laptop.page.text().length).toBe(ana.page.text().length);
    }),
);

test(
  '[LOCK30] [LOCK26] the recovery code of a removed person, and a replaced code, get no later key',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, eli }, world) => {
      await remove(world, ana);
      await eli.visit();
      await world.sleep(5000);
      const [his, old, root] = [await printCode(world, eli), await printCode(world, ana), rootOf(ana)];
      const current = await printCode(world, ana, old);
      await remove(world, ana, eli);
      expect(rootOf(ana)).not.toBe(root);
      for (const code of [his, old, current]) {
        const device = new Member(world, 'New', await linkBy(world, code, ana));
        await device.visit();
        expect([await claim(world, device, code), device.mailboxName === ana.mailboxName]).toEqual([
          code === current,
          code === current,
        ]);
      }
    }),
);

test('[LOCK33] the link in a replaced code ends: at once if its owner is an admin, and otherwise admins are asked', () =>
  inClub(async ({ ana, eli }, world) => {
    await eli.visit();
    for (const owner of [ana, eli]) {
      const old = await printCode(world, owner);
      const link = await linkBy(world, old, ana);
      await printCode(world, owner, old);
      expect(ana.runtime.locks.state.replacedCodes).toEqual([idOf(owner)]);
      expect(await endReplacedLinks(owner.runtime, owner.name)).toBeUndefined();
      await world.sleep(8000);
      if (owner === eli) {
        expect(ana.runtime.locks.state.replacedCodes).toEqual([idOf(eli)]);
        await remove(world, ana);
      }
      const finder = new Member(world, 'Finder', link);
      await visit(world, finder);
      expect([finder.page.text(), ana.runtime.locks.state.replacedCodes]).toEqual(['', undefined]);
      expect(eli.mailboxName).toBe(ana.mailboxName);
    }
  }));

test('a recovery code may be typed loosely, and a wrong character is noticed', () => {
  const secret = Uint8Array.from({ length: 16 }, (_, at) => at);
  const text = formatCode(secret, 'example.org/club');
  expect(parseCode(` ${text.toLowerCase().replaceAll('-', ' ').replace('0', 'O')} `)).toEqual({
    secret,
    address: 'example.org/club',
    version: 1,
  });
  expect([text.replace('2', '3'), text.slice(1), ''].map(parseCode)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
