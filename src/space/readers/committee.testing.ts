/** Programs in virtual time, and searches of their disks and mailboxes for marked words. */
import { expect } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { fileMailboxKeysOf, mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { diskOf, mailboxesNamed } from '../../sim/year/erasures.ts';
import { MemoryBlob } from '../../sim/year/file-store.ts';
import { fillWorkspace, markedIn, shownBy } from '../../sim/year/marked-words.ts';
import { openProgram, type Program } from '../../sim/year/programs.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import { fileLinkOf } from '../files/address.ts';
import type { SpaceOptions } from '../options.ts';

export type Person = Program & { readonly device: VirtualDevice };

export class Committee {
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
    const [ofPage, ofCard] = [await attach(), await attach()];
    const page = workspace.create('page', this.word());
    page.text.set(fileLinkOf('File', ofPage.id) + fileLinkOf('Also on the first page', kept.id));
    page.delete();
    const board = workspace.create('board', 'Files');
    board.deleteCard(
      board.addCard(board.addColumn('Open'), { title: 'File', note: fileLinkOf('File', ofCard.id) }),
    );
    await this.world.sleep(10_000);
    const shown = markedIn(shownBy(ana));
    const gone = markedIn(await diskOf(ana.device)).filter(word => !shown.includes(word));
    expect(Math.min(shown.length, gone.length)).toBeGreaterThan(20);
    return { shown, gone };
  }
}

export function story(run: (committee: Committee, world: VirtualWorld) => Promise<void>) {
  const committee = new Committee();
  return committee.world.run(() => run(committee, committee.world));
}
