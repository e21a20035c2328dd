import { expect, test } from 'vitest';
import { nobleCrypto } from '../base/crypto.ts';
import { fileMailboxKeysOf, mailboxKeysOf } from '../services/mailbox/keys.ts';
import { VirtualDevice } from '../sim/year/device.ts';
import { diskOf, mailboxesNamed, mailboxesOf } from '../sim/year/erasures.ts';
import { MemoryBlob } from '../sim/year/file-store.ts';
import { editWith, fillWorkspace, markedIn, shownBy } from '../sim/year/marked-words.ts';
import { openProgram, type Program } from '../sim/year/programs.ts';
import { VirtualWorld } from '../sim/year/world.ts';
import { fileLinkOf } from './files/address.ts';
import type { SpaceOptions } from './options.ts';

type Person = Program & { readonly device: VirtualDevice };

class Committee {
  readonly world = new VirtualWorld(1);
  #words = 0;
  readonly word = () => `zebra${String(this.#words++)}z`;

  async join(name: string, link?: string, options: SpaceOptions = { mailbox: true }) {
    const person = await this.open(new VirtualDevice(this.world, name, link), options);
    await this.world.sleep(10_000);
    return person;
  }
  async open(device: VirtualDevice, options: SpaceOptions = { mailbox: true }): Promise<Person> {
    return { device, ...(await openProgram(this.world, device, options)) };
  }
  async keepOnly({ space }: Person, ...staying: Person[]) {
    const stay = staying.map(one => one.space.runtime.replica.deviceId);
    expect(await space.locks.lock({ name: 'Ana', stay })).toEqual({ ok: true });
    await this.world.sleep(10_000);
  }
  /** The marked words on its disk, and in every mailbox that its keys open. */
  async foundBy({ device }: Person) {
    const { keys, replica } = device.runtime;
    const mailboxes = [keys.storage, ...(replica.gate?.olderKeys() ?? [])]
      .map(key => mailboxKeysOf(nobleCrypto, key))
      .flatMap(one => [one, one.readers ?? [], fileMailboxKeysOf(nobleCrypto, one)].flat());
    const names = mailboxes.map(({ name }) => name);
    return markedIn((await diskOf(device)) + mailboxesNamed(this.world, names));
  }
  /** Writes every kind of document, value and file, and deletes half. Returns the words that no longer show. */
  async fill(ana: Person) {
    const { space, workspace } = ana;
    fillWorkspace(ana, this.word);
    const attach = async () => {
      const name = `${this.word()}.txt`;
      return space.files.add(new MemoryBlob(new TextEncoder().encode(name)), { name });
    };
    const [kept, deleted] = [await attach(), await attach()];
    space.page.insert(0, fileLinkOf(kept.name, kept.id));
    await this.world.sleep(10_000);
    space.files.get(deleted.id)!.delete();
    const ofPage = await attach();
    const page = workspace.create('page', this.word());
    page.text.set(fileLinkOf('File', ofPage.id));
    page.delete();
    await this.world.sleep(10_000);
    const shown = markedIn(shownBy(ana));
    const gone = markedIn(await diskOf(ana.device)).filter(word => !shown.includes(word));
    expect(Math.min(shown.length, gone.length)).toBeGreaterThan(20);
    return { shown, gone, fileOfPage: markedIn(ofPage.name)[0]! };
  }
}

function story(run: (committee: Committee, world: VirtualWorld) => Promise<void>) {
  const committee = new Committee();
  return committee.world.run(() => run(committee, committee.world));
}
const among = (found: readonly string[], words: readonly string[]) =>
  words.filter(word => found.includes(word));

test('[READER1] [READER2] [READER3] [READER5] [ERASE22] [ERASE23] [MAIL12] [MAIL30] a reader, a removed member, a newcomer after an erasure and the server get nothing that they were not given', () =>
  story(async (committee, world) => {
    const ana = await committee.join('Ana');
    const bo = await committee.join('Bo', ana.space.link);
    const eli = await committee.join('Eli', ana.space.link);
    await eli.space.close();
    await committee.keepOnly(ana, bo);
    const { shown, gone, fileOfPage } = await committee.fill(ana);
    expect(among(await committee.foundBy(bo), gone)).toEqual(gone);

    const removed = await committee.open(eli.device);
    const reader = await committee.join('Rita', ana.space.locks.link('read'));
    expect(await committee.foundBy(removed)).toEqual([]);
    expect(shownBy(reader)).toBe(shownBy(ana));
    // Until an erasure, that file is still in the list.
    expect(among(await committee.foundBy(reader), gone)).toEqual([fileOfPage]);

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
