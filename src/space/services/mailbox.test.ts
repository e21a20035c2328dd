/** What the mailbox promises, one story each. The `year` scenario searches their combinations. */
import { expect, test, vi } from 'vitest';
import { Member } from '../../sim/year/member.ts';
import { dayMs, inClub, keepOnly, visit } from './club.testing.ts';
import { MemoryBlob } from '../../sim/year/file-store.ts';
import { AssertionError } from '../../base/assert.ts';
import { Rights } from '../../sim/year/rights.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import { toHex } from '../../base/bytes.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { encryptLabel } from '../../services/mailbox/label.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { portsOf } from '../mailbox/ports.ts';
import { run } from '../mailbox/run.ts';

test.each([0, 200])(
  '[MAIL10] a member’s removal survives the loss of the server’s folder after %i days',
  { tags: 'rest' },
  days =>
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

test(
  '[MAIL10] an access list ends the old link also in a mailbox that was switched off',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const guest = new Member(world, 'Guest', ana.runtime.locks.shareLink());
      ana.mailbox.setOn(false);
      await world.sleep(5000);
      await keepOnly(world, ana, bo);
      expect(ana.mailbox.status).toMatchObject({ isLockPending: false, hasLeftovers: false });
      await ana.runtime.close();
      await visit(world, guest);
      expect(guest.page.text()).toBe('');
    }),
);

test('nothing is promised about a removal while the host does not answer', { tags: 'rest' }, () =>
  inClub(async ({ ana, bo }, world) => {
    world.host.isDown = true;
    await ana.runtime.locks.candidates();
    expect(ana.promises.areGuestsKnown).toBe(false);
    await keepOnly(world, ana, bo);
    expect(ana.promises).toMatchObject({ isAccessListHandedOver: false, canClose: false });
    world.host.isDown = false;
    await ana.mailbox.sync();
    expect(ana.promises).toEqual({ isAccessListHandedOver: true, canClose: true, areGuestsKnown: true });
  }),
);

test(
  '[MAIL13] the others learn that a full mailbox lacks changes, until these arrive',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      world.host.limits.mailboxMegabytes = 0;
      const refused = 'refused'.repeat(1000);
      await visit(world, ana, refused);
      await bo.visit();
      expect(await bo.mailbox.sync()).toMatchObject({ isIncomplete: true });
      expect(bo.promises.canClose).toBe(false);
      await bo.runtime.close();
      world.host.limits.mailboxMegabytes = 1;
      await visit(world, ana);
      await bo.visit();
      await bo.mailbox.sync();
      expect([bo.page.text(), bo.promises.canClose]).toEqual([`#${refused}`, true]);
    }),
);

test(
  '[MAIL13] a device that has the new key, but not the edits that the access list depends on, reports its mailbox sync as incomplete',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const earlier = ana.mailboxName;
      world.host.isDown = true;
      ana.append('unsent');
      await keepOnly(world, ana, bo);
      world.host.isDown = false;
      await ana.mailbox.sync();
      await ana.runtime.close();
      for (const name of world.host.folder.keys()) if (name !== earlier) world.host.folder.delete(name);
      await bo.visit();
      await world.sleep(10_000);
      expect([bo.mailboxName, bo.page.text()]).toEqual([ana.mailboxName, '#']);
      expect(await bo.mailbox.sync()).toMatchObject({ isIncomplete: true });
      expect(bo.promises.canClose).toBe(false);
    }),
);

test('[MAIL14] a device does not empty a mailbox that others use', { tags: 'rest' }, () =>
  inClub(async ({ ana }, world) => {
    const before = world.host.partsOf(ana.mailboxName);
    expect(await ana.mailbox.withdraw()).toBe(false);
    expect(world.host.partsOf(ana.mailboxName)).toEqual(expect.arrayContaining(before));
  }),
);

test(
  '[LOCK22] a device that knows of its removal passes the access list on, and none of its edits',
  { tags: 'rest' },
  () =>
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
    }),
);

const contentOf = (bytes: number) => new MemoryBlob(Uint8Array.from({ length: bytes }, (_, at) => at % 251));

test(
  '[MAIL15] a guest gets a file from the mailbox alone, also after a crash in mid-upload and after a key rotation',
  { tags: 'slow' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const stored = () =>
        [...world.host.folder.keys()]
          .flatMap(name => world.host.partsOf(name))
          .filter(({ size }) => size > 100_000).length;
      world.host.fileBytesMax = Infinity;
      const { id } = await ana.files.add(contentOf(1_500_000));
      while (stored() < 2) await world.sleep(10);
      expect([ana.promises.canClose, ana.mailbox.isSending]).toEqual([false, true]);
      await ana.crash();
      await ana.visit();
      await world.sleep(10_000);
      expect([ana.promises.canClose, stored()]).toEqual([true, 6]);
      await keepOnly(world, ana, bo);
      const guest = new Member(world, 'Guest', ana.runtime.locks.shareLink());
      await ana.runtime.close();
      expect(stored()).toBe(6);
      await guest.visit();
      await guest.mailbox.sync();
      expect((await guest.files.get(id)?.blob())?.size).toBe(1_500_000);
      guest.files.get(id)?.delete();
      await guest.runtime.close();
      await visit(world, ana);
      expect(stored()).toBe(0);
    }),
);

test(
  '[MAIL15] files that are too large or do not fit are named, and keep nothing else out',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana }, world) => {
      world.host.fileBytesMax = 1_400_000;
      world.host.limits.mailboxMegabytes = 1;
      for (const bytes of [1_500_000, 1_200_000])
        await ana.files.add(contentOf(bytes), { name: String(bytes) });
      await world.sleep(10_000);
      await ana.files.add(contentOf(900_000));
      await world.sleep(10_000);
      expect(ana.mailbox.status).toMatchObject({
        isCurrent: true,
        filesLeftOut: [
          { name: '1200000', reason: 'no-room' },
          { name: '1500000', reason: 'too-large' },
        ],
      });
      expect(ana.promises.canClose).toBe(false);
    }),
);

test(
  '[MAIL12] switching off while offline reaches the mailbox at a later visit, and later edits do not',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      ana.runtime.setOnline(false);
      ana.mailbox.setOn(false);
      await visit(world, ana, 'private');
      await visit(world, ana);
      await visit(world, bo);
      expect([bo.mailbox.status.isOn, bo.page.text()]).toEqual([false, '#']);
    }),
);

test(
  '[MAIL20] a mailbox sync that began under the old key does not move a recovery code’s encrypted link',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const checked = vi.fn();
      ana.write('<1>');
      await new Rights(world, checked).codeOutlasts(ana, async () => {
        ana.line = { delayMs: 1500, uploadBytesMax: 3000 };
        await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
        void ana.mailbox.sync();
        await world.sleep(60_000);
      });
      expect(checked).toHaveBeenCalledOnce();
    }),
);

test('[MAIL7] a small edit gets through a connection that aborts the larger merged upload', () =>
  inClub(async ({ ana }, world) => {
    ana.line = { delayMs: 20, uploadBytesMax: 600 };
    ana.append('a');
    await world.sleep(6000);
    expect(ana.mailbox.status).toMatchObject({ isCurrent: true, failure: undefined });
  }));

test(
  '[MAIL10] access lists in earlier mailboxes are renewed before they expire, and all come back after a loss, even across a crash',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const earlier: string[] = [];
      const locked = () => earlier.filter(name => world.host.partsOf(name).some(({ isLock }) => isLock));
      while (earlier.length < 6) {
        earlier.push(ana.mailboxName);
        await keepOnly(world, ana, bo);
      }
      await ana.runtime.close();
      for (const days of [5, 50, 5, 50]) {
        await world.sleep(days * dayMs);
        await world.host.mailboxes.sweep();
        expect(locked()).toEqual(earlier);
        await visit(world, ana);
      }
      world.host.folder.clear();
      await ana.visit();
      while (locked().length === 0) await world.sleep(5);
      await ana.crash();
      await visit(world, ana);
      expect(locked()).toEqual(earlier);
    }),
);

test(
  'a bug is reported with its cause and not blamed on the server, and the next sync proceeds',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana }, world) => {
      const cause = new AssertionError('planted');
      const report = vi.spyOn(ana.runtime.platform, 'reportError').mockReturnValue();
      const upload = vi.spyOn(Exchange.prototype, 'upload').mockImplementation(() => {
        throw cause;
      });
      expect(await ana.mailbox.sync().finally(() => upload.mockRestore())).toMatchObject({
        localError: 'planted',
      });
      expect(report.mock.calls).toMatchObject([[{ cause }]]);
      await world.sleep(5000);
      expect(ana.mailbox.status.failure).toBeUndefined();
    }),
);

test(
  'signing an access list reports failure if the device does not then switch to its key',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana: { runtime } }) => {
      vi.spyOn(await runtime.locks.load(), 'onEffect').mockReturnValue();
      expect(await runtime.locks.lock({ stay: [], name: 'Ana' })).toEqual({
        ok: false,
        reason: 'moving',
        isSigned: true,
      });
    }),
);

test(
  '[MAIL26] an upload’s summary counts only for that upload, and only with a writer’s signature',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      await keepOnly(world, ana, bo);
      const { platform, replica, spaceId } = ana.runtime;
      const keys = mailboxKeysOf(nobleCrypto, ana.runtime.keys.storage);
      const ports = portsOf(ana.runtime, {
        ...(await platform.load.mailbox(spaceId)),
        request: vi.fn(),
        uploadKey: vi.fn(),
        keeperOf: vi.fn(),
      });
      const id = 'a'.repeat(32);
      const counts = async (named: Member, signer: Member, announced = id) => {
        const exchange = new Exchange(ports, replica, keys);
        const summary = { device: toHex(named.device.deviceKey), runs: [] };
        const label = await run(
          encryptLabel({ ...ports, signAsDevice: signer.device.sign }, keys, id, summary),
        );
        await run(exchange.receiveLabel(announced, label!));
        return !exchange.isNews(announced);
      };
      expect(await counts(bo, bo)).toBe(true);
      expect(await counts(bo, bo, 'b'.repeat(32))).toBe(false);
      expect(await counts(bo, eli)).toBe(false);
      expect(await counts(eli, eli)).toBe(false);
    }),
);
