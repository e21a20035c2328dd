import { expect, test } from 'vitest';
import { utf8 } from '../base/bytes.ts';
import { Writer } from '../base/codec.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { catalogueIdOf } from '../base/ids.ts';
import { mailboxesOf } from '../sim/year/erasures.ts';
import { MemoryBlob } from '../sim/year/file-store.ts';
import { editWith, markedIn, shownBy } from '../sim/year/marked-words.ts';
import { hasPiece } from '../storage/file-store.ts';
import { fileLinkOf } from './files/address.ts';
import { story, type Person } from './readers/committee.testing.ts';

const among = (found: readonly string[], words: readonly string[]) =>
  words.filter(word => found.includes(word));

test('[READER1] [READER2] [READER3] [READER5] [ERASE22] [ERASE23] [MAIL12] [MAIL30] a reader, a removed member, a newcomer after an erasure and the server get nothing that they were not given', () =>
  story(async (committee, world) => {
    const ana = await committee.join('Ana');
    const bo = await committee.join('Bo', ana.space.link);
    const eli = await committee.join('Eli', ana.space.link);
    await eli.space.close();
    await committee.keepOnly(ana, bo);
    const { shown, gone } = await committee.fill(ana);
    expect(among(await committee.foundBy(bo), gone)).toEqual(gone);

    const removed = await committee.open(eli.device);
    const reader = await committee.join('Rita', ana.space.locks.link('read'));
    expect(await committee.foundBy(removed)).toEqual([]);
    expect(shownBy(reader)).toBe(shownBy(ana));
    expect(among(await committee.foundBy(reader), gone)).toEqual([]);
    expect(reader.space.files.list()).toHaveLength(1);

    // Bo's uploads stay behind while he is away.
    bo.space.page.insert(0, 'Bo ');
    await world.sleep(10_000);
    await Promise.all([bo, reader, removed].map(({ space }) => space.close()));
    expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await world.sleep(30_000);
    const newcomer = await committee.join('Nik', ana.space.link);
    expect(shownBy(newcomer)).toBe(shownBy(ana));
    expect(newcomer.space.files.list()).toHaveLength(1);
    expect(among(await committee.foundBy(newcomer), gone)).toEqual([]);
    expect(among(markedIn(mailboxesOf(world)), gone)).toEqual([]);

    newcomer.space.page.insert(0, `${committee.word()} `);
    await world.sleep(10_000);
    await newcomer.space.close();
    expect(among(markedIn(mailboxesOf(world)), shown).length).toBeGreaterThan(20);
    ana.space.mailbox.setOn(false);
    await world.sleep(30_000);
    expect(markedIn(mailboxesOf(world))).toEqual([]);
  }));

test(
  '[READER4] [READER6] a reader gets what is restored, and the whole history once it may edit',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      await committee.keepOnly(ana);
      const { gone } = await committee.fill(ana);
      const reader = await committee.join('Rita', ana.space.locks.link('read'));
      for (const edit of ['restorePage', 'restoreCard', 'undo'] as const)
        editWith(ana, edit, 0, committee.word);
      await world.sleep(10_000);
      expect(among(markedIn(shownBy(reader)), gone).length).toBeGreaterThan(3);
      expect(shownBy(reader)).toBe(shownBy(ana));

      await reader.space.close();
      reader.device.openLink(ana.space.link);
      const writer = await committee.open(reader.device);
      await world.sleep(20_000);
      writer.space.page.insert(0, 'Rita ');
      await world.sleep(10_000);
      expect(ana.space.page.toString()).toMatch(/^Rita /);
      expect(shownBy(writer)).toBe(shownBy(ana));
      expect(among(await committee.foundBy(writer), gone)).toEqual(gone);
    }),
);

test(
  '[READER3] [READER4] [READER5] a reader gets a file that only the trash links to once its page is restored, and not before',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      await committee.keepOnly(ana);
      const [name, content] = [committee.word(), committee.word()];
      const { id, size } = await ana.space.files.add(new MemoryBlob(utf8(content)), { name });
      const page = ana.workspace.create('page', 'Page');
      page.text.set(fileLinkOf('File', id));
      await world.sleep(10_000);
      page.delete();
      const reader = await committee.join('Rita', ana.space.locks.link('read'));
      // A newcomer's claim names the file's id above the floor.
      const bo = await committee.join('Bo', ana.space.link);
      await world.sleep(20_000);
      expect(bo.space.files.get(id)?.status.local).toBe('here');
      expect(reader.space.files.list()).toEqual([]);
      const { node } = await reader.space.files.driver.start();
      const entry = ana.space.files.driver.list;
      node.setList(entry);
      node.fetch(id, size, () => undefined);
      await world.sleep(20_000);
      expect(hasPiece(node.copies.records.get(id), 0)).toBe(false);
      expect(among(await committee.foundBy(reader), [name, content])).toEqual([]);

      await Promise.all([reader.space.close(), bo.space.close()]);
      ana.space.runtime.documents
        .valuesOf(catalogueIdOf(nobleCrypto, ana.space.runtime.spaceId))
        .transact(catalogue => void catalogue.map('documents').map(page.id).set('removed', false));
      await world.sleep(30_000);
      await ana.space.close();
      const { space } = await committee.open(reader.device);
      await world.sleep(20_000);
      expect(space.files.list().map(file => file.name)).toEqual([name]);
      expect(await (await space.files.get(id)!.blob()).text()).toBe(content);
    }),
);

test.each([{}, { mailbox: true }])(
  '[MAIL31] a member who returns reads the access lists before it sends anything (%o)',
  options =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const bo = await committee.join('Bo', ana.space.link, options);
      const eli = await committee.join('Eli', ana.space.link, {});
      await Promise.all([bo.space.close(), eli.space.close()]);
      await committee.keepOnly(ana, bo);
      await ana.space.close();
      // A removed member need not ask the server, or believe it.
      eli.device.line = { ...eli.device.line, delayMs: 3_600_000 };
      const removed = await committee.open(eli.device, {});
      await world.sleep(15_000);
      expect(removed.space.status.accessUnchecked).toBe(true);
      bo.device.line = { ...bo.device.line, delayMs: 1000 };
      const returned = await committee.open(bo.device, options);
      returned.space.page.insert(0, committee.word());
      await world.sleep(30_000);
      expect(await committee.foundBy(removed)).toEqual([]);
      expect(returned.space.status.accessUnchecked).toBe(false);
    }),
);

test('[MAIL31] members connect although the mailbox fails, and their status says so', () =>
  story(async (committee, world) => {
    const ana = await committee.join('Ana');
    const bo = await committee.join('Bo', ana.space.link);
    bo.space.page.insert(0, 'Bo');
    await world.sleep(5000);
    await bo.space.close();
    world.host.isDown = true;
    ana.space.page.insert(0, 'Ana ');
    const { space } = await committee.open(bo.device);
    await world.sleep(3000);
    expect([space.page.toString(), space.status.accessUnchecked]).toEqual(['Ana Bo', true]);
  }));

test(
  '[ERASE23] an absent member’s edits merge with keys and members that an erasure has replaced by hashes',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const bo = await committee.join('Bo', ana.space.link);
      const club = ({ space }: Person) => space.document('club');
      for (const key of ['zebra1z', 'again']) club(ana).map('members').set(key, { phone: 1 });
      club(ana).map('members').map('zebra1z').text('note').insert(0, 'note');
      club(ana).map('sets').twoPhaseSet('banned').add('kept');
      await world.sleep(10_000);
      bo.space.network.setOnline(false);
      club(bo).map('members').map('zebra1z').text('note').insert(2, 'late');
      club(bo).map('members').set('again', { phone: 2 });
      club(bo).map('members').set('new', { phone: 3 });
      for (const person of [ana, bo]) club(person).map('sets').twoPhaseSet('banned').add('zebra2z');
      club(ana).map('sets').twoPhaseSet('banned').remove('zebra2z');
      for (const key of ['zebra1z', 'again']) club(ana).map('members').delete(key);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      bo.space.network.setOnline(true);
      await world.sleep(30_000);
      const newcomer = await committee.join('Nik', ana.space.link);
      club(newcomer).map('sets').twoPhaseSet('banned').add('zebra2z');
      await world.sleep(10_000);
      for (const person of [ana, bo, newcomer]) {
        expect(club(person).toJSON()).toEqual({
          members: { again: { phone: 2 }, new: { phone: 3 } },
          sets: { banned: ['kept'] },
        });
        expect(await committee.foundBy(person)).toEqual([]);
      }
    }),
);

test(
  '[ERASE4] an erasure removes the amounts of deleted counters, which then count from 0',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const bo = await committee.join('Bo', ana.space.link);
      const club = ({ space }: Person) => space.document('club').map('accounts');
      const amounts = [987_655_321_000, 987_656_321_000, 987_657_321_000] as const;
      const amountsOn = async ({ space }: Person) => {
        const { batches } = await space.runtime.platform.disk.load();
        const disk = Buffer.concat(batches.map(({ bytes }) => bytes));
        return amounts.filter(amount => disk.includes(Buffer.from(new Writer().varUint(amount).finish())));
      };
      club(ana).counter('deleted').add(amounts[0]);
      club(ana).map('nested').counter('debt').add(-amounts[1]);
      club(ana).gCounter('grown').increment(amounts[2]);
      club(ana).counter('kept').add(7);
      await world.sleep(10_000);
      bo.space.network.setOnline(false);
      club(bo).counter('kept').add(1);
      club(bo).counter('deleted').add(5);
      for (const key of ['deleted', 'nested', 'grown']) club(ana).delete(key);
      expect(await amountsOn(ana)).toEqual(amounts);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      bo.space.network.setOnline(true);
      await world.sleep(30_000);
      club(bo).counter('deleted').add(2);
      await world.sleep(10_000);
      for (const person of [ana, bo])
        expect([club(person).toJSON(), await amountsOn(person)]).toEqual([{ deleted: 2, kept: 8 }, []]);
    }),
);
